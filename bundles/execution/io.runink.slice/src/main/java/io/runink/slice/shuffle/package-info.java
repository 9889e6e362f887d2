/**
 * Runs keyed steps on an engine: partitions rows by key, encodes them in blocks, and executes the
 * step on each partition. Used by engine tasks.
 */
@NullMarked
package io.runink.slice.shuffle;

import org.jspecify.annotations.NullMarked;
