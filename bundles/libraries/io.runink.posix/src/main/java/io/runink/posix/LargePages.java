package io.runink.posix;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/**
 * Allocates private memory in transparent huge pages of 2 MiB, if the kernel supports them. For a
 * large hash table, they reduce TLB misses on random access and page faults while it is filled.
 */
public final class LargePages {

    /** Smaller allocations use 4 KiB pages. */
    public static final long BYTES_MIN = 2L << 20;

    private static final int PROT_READ_WRITE = 0x1 | 0x2;
    private static final int MAP_PRIVATE_ANONYMOUS = 0x2 | 0x20;
    private static final int MADV_HUGEPAGE = 14;

    private LargePages() {}

    /**
     * Maps zero-initialized memory until the arena is closed.
     *
     * @param bytes the size, at least 1
     */
    // Safe because closing the arena invalidates the segment before it is unmapped.
    @SuppressWarnings("restricted")
    public static MemorySegment map(long bytes, Arena arena) {
        long address = Libc.MMAP.callLong(0, bytes, PROT_READ_WRITE, MAP_PRIVATE_ANONYMOUS, -1, 0);
        if (address < 0) {
            throw Errno.refusal("mmap", (int) -address);
        }
        // Only a hint: the memory is usable even if the kernel has no huge pages.
        Libc.MADVISE.call(address, bytes, MADV_HUGEPAGE);
        return MemorySegment.ofAddress(address)
                .reinterpret(bytes, arena, it -> Libc.MUNMAP.call(it.address(), bytes));
    }
}
