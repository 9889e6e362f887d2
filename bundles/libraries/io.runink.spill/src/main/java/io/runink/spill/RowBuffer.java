package io.runink.spill;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Stores rows and their keys off-heap, up to a limit that includes the sort index. A record
 * consists of the key length, the row length, the key and the row. Spill files use the same layout.
 */
public final class RowBuffer implements AutoCloseable {

    static final int HEADER_BYTES = 8;

    /** Per row: an index entry and its copy during a radix sort. */
    static final int SORT_BYTES = 16;

    /** The key bytes in each of the {@link #keyWords}. */
    static final int WORD_BYTES = 7;

    /** Keeps an index below 2 GiB, the limit of a buffer. */
    private static final int ROWS_MAX = 1 << 26;

    private final Pages pages;
    private final int indexBytes;
    private long count;

    /** The size of the last record, as an estimate for the others. */
    private int lastLength;

    private @Nullable OffHeapArray index;

    /** Creates a buffer whose rows can be sorted. */
    public RowBuffer(long memoryBytes) {
        this(memoryBytes, SORT_BYTES);
    }

    /** Creates a buffer that reserves the given number of index bytes per row. */
    RowBuffer(long memoryBytes, int indexBytes) {
        this.pages = new Pages(memoryBytes);
        this.indexBytes = indexBytes;
    }

    /** Returns the number of rows. */
    public long count() {
        return count;
    }

    /** Adds a row; returns false if the buffer is full. The first row always fits. */
    public boolean add(RowBytes key, RowBytes row) {
        return add(key.array(), 0, key.length(), row.array(), 0, row.length());
    }

    boolean add(byte[] key, int keyAt, int keyLength, byte[] row, int rowAt, int rowLength) {
        if (count == ROWS_MAX || !pages.reserve((count + 1) * indexBytes)) {
            return false;
        }
        long address = pages.allocate(Math.addExact(HEADER_BYTES + keyLength, rowLength));
        if (address < 0) {
            return false;
        }
        ByteBuffer page = pages.buffer(address);
        int at = Pages.offset(address);
        page.putInt(at, keyLength);
        page.putInt(at + 4, rowLength);
        page.put(at + HEADER_BYTES, key, keyAt, keyLength);
        page.put(at + HEADER_BYTES + keyLength, row, rowAt, rowLength);
        lastLength = HEADER_BYTES + keyLength + rowLength;
        count++;
        return true;
    }

    /** A callback for records. */
    interface Visitor {
        void visit(long address);
    }

    /** Visits all records in insertion order. */
    void visit(Visitor visitor) {
        for (int i = 0; i < pages.count(); i++) {
            long address = Pages.address(i);
            long end = address + pages.fill(i);
            while (address < end) {
                visitor.visit(address);
                address += length(address);
            }
        }
    }

    /** Returns the size of a record. */
    int length(long address) {
        ByteBuffer page = pages.buffer(address);
        int at = Pages.offset(address);
        return HEADER_BYTES + page.getInt(at) + page.getInt(at + 4);
    }

    /** Appends a record to a buffer. */
    void load(long address, RowBytes into) {
        int length = length(address);
        int at = into.grow(length);
        pages.buffer(address).get(Pages.offset(address), into.array(), at, length);
    }

    /** Returns whether a record has the given key. */
    boolean keyed(long address, byte[] key, int from, int keyLength) {
        ByteBuffer page = pages.buffer(address);
        int at = Pages.offset(address);
        return page.getInt(at) == keyLength
                && Pages.contains(page, at + HEADER_BYTES, key, from, keyLength);
    }

    /** Loads records into the CPU cache, ignoring negative addresses. */
    void prefetch(long[] addresses, int size) {
        pages.prefetch(addresses, size, lastLength);
    }

    /** Returns the number of bits that the addresses of the records need. */
    int addressBits() {
        return 64 - Long.numberOfLeadingZeros(Pages.address(Math.max(1, pages.count())) - 1);
    }

    /** Allocates memory for an index, which {@link #clear} and {@link #close} free. */
    ByteBuffer index(long bytes) {
        dropIndex();
        OffHeapArray made = new OffHeapArray(Math.max(bytes, 1));
        index = made;
        return made.buffer();
    }

    /**
     * Reads part of a key as words whose unsigned order is that of the keys. A word has seven key
     * bytes, padded with zeros, and then their number, or 8 if more follow.
     *
     * @param offset the first key byte to read
     * @return the length of the key
     */
    int keyWords(long address, int offset, long[] into) {
        ByteBuffer page = pages.buffer(address);
        int at = Pages.offset(address);
        int keyLength = page.getInt(at);
        for (int i = 0; i < into.length; i++) {
            int from = offset + i * WORD_BYTES;
            int rest = Math.min(keyLength - from, 8);
            if (rest <= 0) {
                into[i] = 0;
                continue;
            }
            // Read the word that ends with these bytes. Given the header, it starts in the record.
            int length = Math.min(rest, WORD_BYTES);
            long word = Long.reverseBytes(page.getLong(at + HEADER_BYTES + from + length - 8));
            into[i] = (word << (64 - 8 * length)) | rest;
        }
        return keyLength;
    }

    /** Removes all rows. */
    void clear() {
        dropIndex();
        pages.clear();
        count = 0;
    }

    private void dropIndex() {
        if (index != null) {
            index.close();
            index = null;
        }
    }

    @Override
    public void close() {
        dropIndex();
        pages.close();
    }
}
