/** Pure functions that generate rows that a contract version accepts, with some values fixed. */
@NullMarked
package io.runink.evolution.row;

import org.jspecify.annotations.NullMarked;
