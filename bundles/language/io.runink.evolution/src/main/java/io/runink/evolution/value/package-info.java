/**
 * Pure functions that find a value that one contract version accepts and another rejects, or prove
 * that none exists.
 */
@NullMarked
package io.runink.evolution.value;

import org.jspecify.annotations.NullMarked;
