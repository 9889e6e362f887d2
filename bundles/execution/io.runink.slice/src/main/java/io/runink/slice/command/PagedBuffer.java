package io.runink.slice.command;

import io.runink.spi.spill.SpillFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * A buffer of a batch written by an external program. It is read one page at a time, because a row
 * needs several buffers of each column. Offsets supplied by the program are bounds-checked.
 */
final class PagedBuffer {

    /** A column has about three buffers, so the pages of a thousand columns fit in memory. */
    private static final int PAGE_BYTES = 8 * 1024;

    private final SpillFile body;
    private final long from;
    private final long length;
    private ByteBuffer page = ByteBuffer.allocate(0);
    private long start;
    private int held;

    /** Creates a buffer over a range of a message body. */
    PagedBuffer(SpillFile body, long from, long length) {
        this.body = body;
        this.from = from;
        this.length = length;
    }

    /** Returns the page that contains the most recently requested bytes. */
    byte[] page() {
        return page.array();
    }

    /** Loads bytes into the page; returns their offset in it. */
    int at(long position, int count) {
        if (count < 0 || position < start || position > start + held - count) {
            if (position < 0 || count < 0 || position > length - count) {
                throw new InvalidOutputException("a value outside of its buffer");
            }
            held = (int) Math.min(Math.max(count, PAGE_BYTES), length - position);
            start = position;
            if (page.capacity() < held) {
                page = ByteBuffer.allocate(held).order(ByteOrder.LITTLE_ENDIAN);
            }
            body.read(from + position, page.array(), 0, held);
        }
        return (int) (position - start);
    }

    /** Returns an element of an array of fixed-width integers. */
    long number(long place, int width) {
        int at = at(place * width, width);
        return switch (width) {
            case Byte.BYTES -> page.get(at);
            case Short.BYTES -> page.getShort(at);
            case Integer.BYTES -> page.getInt(at);
            default -> page.getLong(at);
        };
    }

    boolean bit(long place) {
        return ((number(place >> 3, 1) >> (place & 7)) & 1) != 0;
    }
}
