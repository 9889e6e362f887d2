package io.runink.refresh.settled;

import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.PartitionSet;
import io.runink.servicekit.history.PlainRuns;
import java.time.temporal.ChronoUnit;
import java.util.BitSet;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** A mutable set of the {@link PlainRuns#number}s of partitions of one unit. */
final class PartitionBits {
    /** The number of bit 0. Without it, each set would begin with half a million hours. */
    private int offset;

    private BitSet bits = new BitSet();

    void add(int partition) {
        add(partition, partition);
    }

    void add(int first, int last) {
        if (bits.isEmpty()) {
            offset = first;
        } else if (first < offset) {
            // Spare capacity makes further copies rare.
            int shift = offset - first + bits.length();
            BitSet shifted = new BitSet();
            bits.stream().forEach(it -> shifted.set(it + shift));
            bits = shifted;
            offset -= shift;
        }
        bits.set(first - offset, last - offset + 1);
    }

    /** Adds those partitions of a set that have a unit. */
    void add(PartitionSet set, ChronoUnit unit) {
        set.ranges()
                .forEach((first, last) -> {
                    PartitionKey key = new PartitionKey(first);
                    if (key.unit() == unit) {
                        add(PlainRuns.number(key), PlainRuns.number(new PartitionKey(last)));
                    }
                });
    }

    boolean contains(int partition) {
        return partition >= offset && bits.get(partition - offset);
    }

    /** Returns the partitions in order. */
    IntStream stream() {
        int start = offset;
        return bits.stream().map(it -> it + start);
    }

    int size() {
        return bits.cardinality();
    }

    /** Returns the greatest partition below a limit, or {@link Integer#MIN_VALUE}. */
    int before(int limit) {
        int index = (int) Math.min(bits.length(), (long) limit - offset - 1);
        int found = index < 0 ? -1 : bits.previousSetBit(index);
        return found < 0 ? Integer.MIN_VALUE : found + offset;
    }

    /** Returns a copy with only the latest partitions. */
    PartitionBits latest(int count) {
        PartitionBits copy = new PartitionBits();
        copy.offset = offset;
        copy.bits.or(bits);
        int first = bits.length();
        for (int left = count; left > 0 && first > 0; ) {
            int end = bits.previousSetBit(first - 1) + 1;
            first = end == 0 ? 0 : Math.max(bits.previousClearBit(end - 1) + 1, end - left);
            left -= end - first;
        }
        copy.bits.clear(0, first);
        return copy;
    }

    PartitionSet ranges(ChronoUnit unit) {
        TreeMap<String, String> ranges = new TreeMap<>();
        for (int first = bits.nextSetBit(0); first >= 0; ) {
            int end = bits.nextClearBit(first);
            ranges.put(
                    PlainRuns.key(unit, first + offset).text(),
                    PlainRuns.key(unit, end - 1 + offset).text());
            first = bits.nextSetBit(end);
        }
        return new PartitionSet(ranges);
    }
}
