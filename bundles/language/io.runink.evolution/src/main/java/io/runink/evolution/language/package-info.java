/**
 * Sets of strings as deterministic automata, and a search for strings that are in some sets but not
 * others. These pure functions decide whether one regular expression implies another.
 */
@NullMarked
package io.runink.evolution.language;

import org.jspecify.annotations.NullMarked;
