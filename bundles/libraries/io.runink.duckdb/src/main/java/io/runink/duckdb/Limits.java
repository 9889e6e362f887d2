package io.runink.duckdb;

import io.runink.spi.spill.SpillDirectory;
import org.jspecify.annotations.Nullable;

/**
 * The resources of a database. All are set explicitly, because DuckDB's defaults follow the host.
 *
 * @param memoryBytes the combined limit for rows and queries
 * @param directory where it spills, which it removes when it is closed; null if it cannot spill
 */
record Limits(long memoryBytes, int threads, @Nullable SpillDirectory directory) {

    /** With less memory, DuckDB cannot hold its own catalog. */
    private static final long MEMORY_BYTES_MIN = 16L << 20;

    /** DuckDB's documentation asks for at least 125 MB per thread. */
    private static final long THREAD_BYTES = 125_000_000;

    /** Half the threads that a slice may have. */
    private static final int THREADS_MAX = 64;

    Limits {
        memoryBytes = Math.max(MEMORY_BYTES_MIN, memoryBytes);
        threads = Math.clamp(Math.min(threads, memoryBytes / THREAD_BYTES), 1, THREADS_MAX);
    }

    /** Returns the size at which buffered rows, which cannot spill, are written to their table. */
    long bufferBytes() {
        return memoryBytes / 16;
    }
}
