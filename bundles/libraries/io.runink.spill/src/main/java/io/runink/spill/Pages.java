package io.runink.spill;

import io.runink.posix.LargePages;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * An off-heap arena that allocates sequentially from pages, up to a limit. Pages are created on
 * demand and reused; an allocation larger than a page gets a dedicated one. Addresses increase with
 * each allocation and consist of the page index and the offset in the page.
 */
public final class Pages implements AutoCloseable {

    private static final int PAGE_BYTES_MIN = 4 << 10;

    /** An offset has this many bits, so the largest standard page is one huge page. */
    private static final int OFFSET_BITS = 21;

    /** From this limit on, pages are huge pages, which avoid TLB misses on random access. */
    private static final long HUGE_FROM_BYTES = 16 << 20;

    /** A smaller limit is divided into this many pages, so that the last one wastes little. */
    private static final int PAGES_MIN = 64;

    /** The most address space to reserve in advance, which counts toward {@code RLIMIT_DATA}. */
    private static final int REGION_BYTES_MAX = 512 << 20;

    private final Arena arena = Arena.ofShared();
    private final long memoryBytes;
    private final int pageBytes;

    /** Standard pages, reused after {@link #clear}. Oversized pages are freed instead. */
    private final List<ByteBuffer> spare = new ArrayList<>();

    private final List<OffHeapArray> oversized = new ArrayList<>();
    private ByteBuffer[] pages = new ByteBuffer[PAGES_MIN];
    private int[] fills = new int[PAGES_MIN];
    private int count;
    private long held;
    private long reserved;

    /** One mapping for the first huge pages. Only those that are used take memory. */
    private ByteBuffer region = ColumnReader.EMPTY;

    private int regionUsed;

    /** The number of leading pages whose addresses are their offsets in the region. */
    private int contiguous;

    /** Stores the result of {@link #prefetch}, so that the compiler does not remove the reads. */
    @SuppressWarnings("unused")
    private int touched;

    /** Creates an arena with a memory limit. */
    public Pages(long memoryBytes) {
        this.memoryBytes = memoryBytes;
        long page = Long.highestOneBit(Math.max(1, memoryBytes / PAGES_MIN));
        this.pageBytes =
                memoryBytes >= HUGE_FROM_BYTES
                        ? 1 << OFFSET_BITS
                        : (int) Math.max(page, PAGE_BYTES_MIN);
    }

    /**
     * Allocates uninitialized memory.
     *
     * @return its address, or -1 if the arena is full; an empty arena accepts any size
     */
    public long allocate(int bytes) {
        return allocate(bytes, false);
    }

    /**
     * Allocates uninitialized memory.
     *
     * @param always whether to allocate even beyond the limit
     */
    long allocate(int bytes, boolean always) {
        int last = count - 1;
        if (last >= 0 && bytes <= pages[last].capacity() - fills[last]) {
            long address = address(last) + fills[last];
            fills[last] += bytes;
            return address;
        }
        int page = Math.max(bytes, pageBytes);
        if (held + page + reserved > memoryBytes && held > 0 && !always) {
            return -1;
        }
        if (count == pages.length) {
            pages = Arrays.copyOf(pages, 2 * count);
            fills = Arrays.copyOf(fills, 2 * count);
        }
        pages[count] = make(page);
        fills[count] = bytes;
        held += page;
        if (contiguous == count && page == pageBytes && address(count) < regionUsed) {
            contiguous++;
        }
        return address(count++);
    }

    private ByteBuffer make(int bytes) {
        if (bytes == pageBytes) {
            if (!spare.isEmpty()) {
                return spare.removeLast();
            }
            if (regionUsed == 0 && bytes >= LargePages.BYTES_MIN) {
                long size = Math.min(memoryBytes, REGION_BYTES_MAX) / bytes * bytes;
                region = OffHeapArray.view(LargePages.map(size, arena));
            }
            if (regionUsed < region.capacity()) {
                regionUsed += bytes;
                return region.slice(regionUsed - bytes, bytes).order(region.order());
            }
            return OffHeapArray.view(
                    bytes < LargePages.BYTES_MIN
                            ? arena.allocate(bytes, 16)
                            : LargePages.map(bytes, arena));
        }
        OffHeapArray own = new OffHeapArray(bytes);
        oversized.add(own);
        return own.buffer();
    }

    /**
     * Reserves part of the limit for other use, replacing the previous reservation.
     *
     * @return whether the reservation fits; always true for an empty arena
     */
    public boolean reserve(long bytes) {
        if (held + bytes > memoryBytes && held > 0) {
            return false;
        }
        reserved = bytes;
        return true;
    }

    /** Returns the page that contains an address. */
    public MemorySegment page(long address) {
        return MemorySegment.ofBuffer(buffer(address));
    }

    /** Returns the page that contains an address, as a little-endian buffer. */
    public ByteBuffer buffer(long address) {
        return pages[(int) (address >>> OFFSET_BITS)];
    }

    /** Returns a buffer in which every address is an offset, if there is one. */
    public Optional<ByteBuffer> region() {
        return contiguous == count ? Optional.of(region) : Optional.empty();
    }

    /** Returns the offset of an address in its page. */
    public static int offset(long address) {
        return (int) address & ((1 << OFFSET_BITS) - 1);
    }

    /** Returns the address of a page's first byte. */
    static long address(int page) {
        return (long) page << OFFSET_BITS;
    }

    /**
     * Loads up to 128 bytes at each address into the CPU cache, ignoring negative addresses. The
     * cache misses overlap, since no branch depends on the bytes.
     */
    public void prefetch(long[] addresses, int size, int bytes) {
        int read = 0;
        // The shorter the loop, the more of its reads the CPU starts at once.
        int last = Math.min(bytes, 128) - 1;
        if (contiguous == count && count > 0) {
            touched = touch(region, addresses, size, Math.max(0, last));
            return;
        }
        for (int distance = 0; distance < last + 64; distance += 64) {
            int offset = Math.min(distance, last);
            for (int i = 0; i < size; i++) {
                if (addresses[i] >= 0) {
                    ByteBuffer page = buffer(addresses[i]);
                    read |= page.get(Math.min(offset(addresses[i]) + offset, page.limit() - 1));
                }
            }
        }
        touched = read;
    }

    private static int touch(ByteBuffer region, long[] addresses, int size, int last) {
        int read = 0;
        int limit = region.limit() - 1 - last;
        for (int i = 0; i < size; i++) {
            int at = Math.min(Math.max((int) addresses[i], 0), limit);
            read |= region.get(at) | region.get(at + last);
        }
        return read;
    }

    /** Returns whether a page contains the bytes of an array range at an offset. */
    static boolean contains(ByteBuffer page, int at, byte[] bytes, int from, int length) {
        if (length < 8) {
            int same = 0;
            while (same < length && page.get(at + same) == bytes[from + same]) {
                same++;
            }
            return same == length;
        }
        int last = length - 8;
        for (int i = 0; i < last; i += 8) {
            if (page.getLong(at + i) != RowBytes.getLong(bytes, from + i)) {
                return false;
            }
        }
        return page.getLong(at + last) == RowBytes.getLong(bytes, from + last);
    }

    /** Returns the number of pages in use. */
    int count() {
        return count;
    }

    /** Returns the number of allocated bytes in a page. */
    int fill(int page) {
        return fills[page];
    }

    /** Frees all allocations. */
    public void clear() {
        contiguous = 0;
        // The pages are reused in their original order.
        for (int i = count - 1; i >= 0; i--) {
            if (pages[i].capacity() == pageBytes) {
                spare.add(pages[i]);
            }
        }
        oversized.forEach(OffHeapArray::close);
        oversized.clear();
        count = 0;
        held = 0;
        reserved = 0;
    }

    @Override
    public void close() {
        if (arena.scope().isAlive()) {
            oversized.forEach(OffHeapArray::close);
            arena.close();
        }
    }
}
