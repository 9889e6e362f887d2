/**
 * Warms up the JVM while a slice waits for its claim, by running a small pipeline until classes are
 * loaded and row loops are compiled.
 */
@NullMarked
package io.runink.slice.warmup;

import org.jspecify.annotations.NullMarked;
