package io.runink.spill;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/**
 * Iterates over the records of a {@link RowBuffer} in key order, using a stable radix sort.
 *
 * <p>Most bits of an encoded key are the same in all rows. An index entry is therefore one word:
 * the first key bits that differ within a range of records, followed by the record's address.
 * Entries are sorted as numbers, and each range of equal bits is sorted again by the bits that
 * follow. No input can cause quadratic time.
 */
final class SortedIndex implements RowCursor {

    /** The key words examined at once, enough for a decimal and an integer. */
    private static final int WORDS = 4;

    /** The number of records whose cache misses overlap. */
    private static final int PREFETCHED = 64;

    /** Entries whose keys are equal before the given byte offset, in insertion order. */
    private record Range(int from, int to, int keyOffset) {}

    private final RowBuffer rows;
    private final int count;
    private final int addressBits;
    private final ByteBuffer index;
    private final RadixSort radix;
    private final Deque<Range> unsorted = new ArrayDeque<>();
    private final long[] first = new long[WORDS];
    private final long[] words = new long[WORDS];
    private final long[] masks = new long[WORDS];

    private final RowBytes record = new RowBytes();
    private final long[] upcoming = new long[PREFETCHED];
    private int next;

    SortedIndex(RowBuffer rows) {
        this.rows = rows;
        this.count = Math.toIntExact(rows.count());
        this.addressBits = rows.addressBits();
        this.index = rows.index((long) count * RowBuffer.SORT_BYTES);
        this.radix = new RadixSort(index, count, addressBits);
        int[] place = {0};
        rows.visit(address -> index.putLong(8 * place[0]++, address));
        if (count > 1) {
            unsorted.push(new Range(0, count, 0));
        }
        while (!unsorted.isEmpty()) {
            sort(unsorted.pop());
        }
    }

    private long entry(int place) {
        return index.getLong(8 * place);
    }

    private long address(int place) {
        return entry(place) & ((1L << addressBits) - 1);
    }

    private void sort(Range range) {
        int end = range.keyOffset() + WORDS * RowBuffer.WORD_BYTES;
        boolean longer = findDifferences(range) > end;
        int differing = 0;
        int bits = 0;
        for (int word = 0; word < WORDS; word++) {
            differing += Long.bitCount(masks[word]);
            // Retain the most significant bits that fit below the entry's sign bit.
            while (bits + Long.bitCount(masks[word]) > 63 - addressBits) {
                masks[word] &= masks[word] - 1;
            }
            bits += Long.bitCount(masks[word]);
        }
        if (bits > 0) {
            pack(range);
            radix.sort(range.from(), range.to(), bits);
        }
        if (bits < differing) {
            pushTies(range, bits, range.keyOffset());
        } else if (longer) {
            pushTies(range, bits, end);
        }
    }

    /** Sets the masks to the key bits that differ, and returns the length of the longest key. */
    private int findDifferences(Range range) {
        Arrays.fill(masks, 0);
        int longest = rows.keyWords(address(range.from()), range.keyOffset(), first);
        for (int place = range.from() + 1; place < range.to(); place++) {
            longest = Math.max(longest, rows.keyWords(address(place), range.keyOffset(), words));
            for (int word = 0; word < WORDS; word++) {
                masks[word] |= words[word] ^ first[word];
            }
        }
        return longest;
    }

    /** Stores the masked key bits in the entries. */
    private void pack(Range range) {
        for (int place = range.from(); place < range.to(); place++) {
            long address = address(place);
            rows.keyWords(address, range.keyOffset(), words);
            long bits = 0;
            for (int word = 0; word < WORDS; word++) {
                long mask = masks[word];
                if (mask != 0) {
                    bits = (bits << Long.bitCount(mask)) | Long.compress(words[word], mask);
                }
            }
            index.putLong(8 * place, (bits << addressBits) | address);
        }
    }

    private void pushTies(Range range, int bits, int keyOffset) {
        int from = range.from();
        for (int to = from + 1; to <= range.to(); to++) {
            if (to == range.to() || (bits > 0 && (entry(to) ^ entry(from)) >>> addressBits != 0)) {
                if (to - from > 1) {
                    unsorted.push(new Range(from, to, keyOffset));
                }
                from = to;
            }
        }
    }

    /** Returns the address of the next record, or -1 if there is none. */
    long nextAddress() {
        if (next == count) {
            return -1;
        }
        if (next % PREFETCHED == 0) {
            int size = Math.min(count - next, PREFETCHED);
            for (int i = 0; i < size; i++) {
                upcoming[i] = address(next + i);
            }
            rows.prefetch(upcoming, size);
        }
        return upcoming[next++ % PREFETCHED];
    }

    @Override
    public boolean next() {
        long address = nextAddress();
        if (address < 0) {
            return false;
        }
        record.clear();
        rows.load(address, record);
        return true;
    }

    @Override
    public byte[] bytes() {
        return record.array();
    }

    @Override
    public int key() {
        return RowBuffer.HEADER_BYTES;
    }

    @Override
    public int keyLength() {
        return RowBytes.getInt(record.array(), 0);
    }

    @Override
    public int row() {
        return RowBuffer.HEADER_BYTES + keyLength();
    }

    @Override
    public int rowLength() {
        return RowBytes.getInt(record.array(), 4);
    }

    @Override
    public void close() {
        // The cursor does not own the buffer.
    }
}
