/**
 * Taint analysis on the typed flow, which tracks columns that require masking from sources to
 * sinks.
 */
@NullMarked
package io.runink.compile.masking;

import org.jspecify.annotations.NullMarked;
