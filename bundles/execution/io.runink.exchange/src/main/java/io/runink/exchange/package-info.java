/**
 * Transport of Arrow batches between slices: a ring buffer in shared memory, and Arrow IPC over a
 * socket. Slices find {@code ArrowExchange} by ServiceLoader.
 */
@NullMarked
package io.runink.exchange;

import org.jspecify.annotations.NullMarked;
