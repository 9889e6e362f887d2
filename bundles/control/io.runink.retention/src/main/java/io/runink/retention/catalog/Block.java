package io.runink.retention.catalog;

import io.runink.support.SipHash;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The index entries of some runs in one history file, as columns that take 40 bytes per run. IDs
 * and partitions are 64-bit hashes. The arrays are never changed.
 *
 * @param earliest the least of the starts
 * @param latest the greatest of the starts
 * @param starts in nanoseconds since the epoch
 * @param kinds indexes into {@link Month#kinds}
 */
record Block(
        String file,
        long earliest,
        long latest,
        long[] ids,
        long[] starts,
        long[] partitions,
        long[] offsets,
        int[] lengths,
        int[] kinds) {

    /** Adding a run copies its block. */
    static final int RUNS_MAX = 1024;

    private static final SipHash HASH = new SipHash(0, 0);

    /** A run, and the position of its line. */
    record Entry(
            String file, long id, long start, long partition, long offset, int length, int kind) {}

    /** Creates a block from at least one entry. */
    static Block of(List<Entry> entries) {
        long[] starts = entries.stream().mapToLong(Entry::start).toArray();
        return new Block(
                entries.getFirst().file(),
                LongStream.of(starts).min().orElseThrow(),
                LongStream.of(starts).max().orElseThrow(),
                entries.stream().mapToLong(Entry::id).toArray(),
                starts,
                entries.stream().mapToLong(Entry::partition).toArray(),
                entries.stream().mapToLong(Entry::offset).toArray(),
                entries.stream().mapToInt(Entry::length).toArray(),
                entries.stream().mapToInt(Entry::kind).toArray());
    }

    int size() {
        return ids.length;
    }

    Entry entry(int i) {
        return new Entry(file, ids[i], starts[i], partitions[i], offsets[i], lengths[i], kinds[i]);
    }

    Stream<Entry> entries() {
        return IntStream.range(0, size()).mapToObj(this::entry);
    }

    /** Returns the hash of an ID or a partition; 0 for an empty string. */
    static long hash(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return text.isEmpty() ? 0 : HASH.hash(bytes, 0, bytes.length);
    }

    /** Converts a time. The result saturates outside the years 1678 to 2261. */
    static long nanos(Instant time) {
        return TimeUnit.NANOSECONDS.convert(
                Duration.ofSeconds(time.getEpochSecond(), time.getNano()));
    }
}
