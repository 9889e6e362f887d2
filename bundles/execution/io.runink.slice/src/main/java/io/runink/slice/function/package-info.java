/**
 * Calls user functions: loads their classes, and converts columns to records and back. Implements
 * {@code call} steps.
 */
@NullMarked
package io.runink.slice.function;

import org.jspecify.annotations.NullMarked;
