package io.runink.spill;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** A stable sort of index entries. An entry is a positive word of key bits and an address. */
public final class RadixSort {

    /** Insertion sort is faster up to this size. */
    private static final int INSERTION_MAX = 48;

    /** Large ranges use digits of 11 bits, whose counters still fit in the first-level cache. */
    private static final int DIGIT_BITS_MAX = 11;

    private final ByteBuffer index;
    private final ByteBuffer spare;
    private final int addressBits;
    private final int[] counters = new int[1 << DIGIT_BITS_MAX];

    /** Creates a sort for an index that has its entries, followed by equally much working space. */
    public RadixSort(ByteBuffer index, int count, int addressBits) {
        this.index = index;
        this.spare = index.slice(8 * count, 8 * count).order(index.order());
        this.addressBits = addressBits;
    }

    /** Sorts a range of entries, whose addresses ascend, by the given number of key bits. */
    public void sort(int from, int to, int bits) {
        if (ascending(from, to)) {
            return;
        }
        if (to - from <= INSERTION_MAX) {
            insertionSort(from, to);
        } else {
            radixSort(from, to, bits);
        }
    }

    private boolean ascending(int from, int to) {
        int place = from + 1;
        while (place < to && entry(place - 1) < entry(place)) {
            place++;
        }
        return place >= to;
    }

    private long entry(int place) {
        return index.getLong(8 * place);
    }

    /** Stable, because addresses increase in insertion order. */
    private void insertionSort(int from, int to) {
        for (int place = from + 1; place < to; place++) {
            long entry = entry(place);
            int at = place;
            for (; at > from && entry(at - 1) > entry; at--) {
                index.putLong(8 * at, entry(at - 1));
            }
            index.putLong(8 * at, entry);
        }
    }

    private void radixSort(int from, int to, int bits) {
        int passes = Math.ceilDiv(bits, to - from < counters.length ? 7 : DIGIT_BITS_MAX);
        int digitBits = Math.ceilDiv(bits, passes);
        for (int pass = 0; pass < passes; pass++) {
            boolean even = pass % 2 == 0;
            int shift = pass * digitBits;
            int digits = 1 << Math.min(digitBits, bits - shift);
            distribute(
                    even ? index : spare,
                    even ? spare : index,
                    from,
                    to,
                    addressBits + shift,
                    digits);
        }
        if (passes % 2 == 1) {
            index.put(8 * from, spare, 8 * from, 8 * (to - from));
        }
    }

    /** One pass of a counting sort. */
    private void distribute(
            ByteBuffer source, ByteBuffer target, int from, int to, int shift, int digits) {
        Arrays.fill(counters, 0, digits, 0);
        for (int place = from; place < to; place++) {
            counters[(int) (source.getLong(8 * place) >>> shift) & (digits - 1)]++;
        }
        int start = from;
        for (int digit = 0; digit < digits; digit++) {
            int size = counters[digit];
            counters[digit] = start;
            start += size;
        }
        for (int place = from; place < to; place++) {
            long entry = source.getLong(8 * place);
            target.putLong(8 * counters[(int) (entry >>> shift) & (digits - 1)]++, entry);
        }
    }
}
