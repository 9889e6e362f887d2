/**
 * Formats rejected rows for the dead-letter queue: the original row, with sensitive values masked,
 * and every rule that it violates. Used by all code that rejects rows, mainly validation.
 */
@NullMarked
package io.runink.slice.deadletter;

import org.jspecify.annotations.NullMarked;
