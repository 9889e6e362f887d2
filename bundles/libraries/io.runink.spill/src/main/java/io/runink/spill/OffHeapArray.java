package io.runink.spill;

import io.runink.posix.LargePages;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Zero-initialized off-heap memory, valid until it is closed. */
public final class OffHeapArray implements AutoCloseable {

    private final Arena arena = Arena.ofShared();
    private final MemorySegment segment;

    public OffHeapArray(long bytes) {
        segment =
                bytes < LargePages.BYTES_MIN
                        ? arena.allocate(bytes, 64)
                        : LargePages.map(bytes, arena);
    }

    MemorySegment segment() {
        return segment;
    }

    /** Returns a view of memory of less than 2 GiB. */
    public ByteBuffer buffer() {
        return view(segment);
    }

    /**
     * Returns a little-endian view. Accesses to a buffer take the JIT compiler a fraction of the
     * time of those to a segment, which matters in runs of a few seconds.
     */
    static ByteBuffer view(MemorySegment memory) {
        return memory.asByteBuffer().order(ByteOrder.LITTLE_ENDIAN);
    }

    @Override
    public void close() {
        if (arena.scope().isAlive()) {
            arena.close();
        }
    }
}
