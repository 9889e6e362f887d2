package io.runink.spill;

import io.runink.spi.spill.Spill;
import io.runink.support.SipHash;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A set of any number of keys within a memory limit, which reports immediately whether a key is
 * new. It stores a 128-bit {@link SipHash} of each key. Two of n keys collide with a probability of
 * about n²/2¹²⁹, or 1.5 in 10²¹ for a billion keys.
 *
 * <p>Keys are stored in an in-memory hash table, which spills to disk as a sorted run when it is
 * full. As in an LSM tree, four runs of one level are merged into one of the next. Runs are read
 * only if an in-memory Bloom filter does not exclude the key. The filter grows to three quarters of
 * the memory, at the expense of the table. In 64 MiB, that is ten bits per key for up to 40 million
 * keys, and fewer beyond.
 */
public final class SpilledKeySet implements AutoCloseable {

    private static final long MEMORY_MIN = 64 << 10;

    /** The number of runs of one level that triggers a merge. */
    private static final int RUNS_MAX = 4;

    private static final int BITS_PER_KEY = 10;

    /** A new filter is sized for this multiple of the keys, because rebuilding it is slow. */
    private static final int ROOM = 4;

    /** The batch size for lookups, large enough to overlap their memory accesses. */
    public static final int NOTED_MAX = 256;

    private final long memoryBytes;
    private final Spill spill;
    private final SipHash fingerprint;
    private final byte[] searched = new byte[FingerprintRun.BLOCK_BYTES];
    private final int blockBytes;
    private final List<FingerprintRun> runs = new ArrayList<>();
    private FingerprintTable keys;
    private long spilledKeys;

    /** The filter of all keys on disk; null until the first spill. */
    private @Nullable BloomFilter filter;

    /** Two words per queued key; {@code taken} specifies whether to add it. */
    private long[] noted = new long[2 * NOTED_MAX];

    private boolean[] taken = new boolean[NOTED_MAX];
    private int notes;

    /**
     * Creates an empty set.
     *
     * @param memoryBytes the memory limit; at least 64 KiB are used
     * @param spill the scratch space, used only once the memory is full
     */
    public SpilledKeySet(long memoryBytes, Spill spill) {
        this(memoryBytes, spill, new SplittableRandom());
    }

    private SpilledKeySet(long memoryBytes, Spill spill, SplittableRandom random) {
        this.memoryBytes = Math.max(MEMORY_MIN, memoryBytes);
        this.spill = spill;
        this.fingerprint = new SipHash(random.nextLong(), random.nextLong());
        this.blockBytes = Math.clamp(this.memoryBytes / 64, 4 << 10, 64 << 10);
        // Growing to this size temporarily needs a quarter more.
        this.keys = new FingerprintTable(this.memoryBytes / 4 * 3);
    }

    /** Returns the number of keys. */
    public long size() {
        return spilledKeys + keys.size();
    }

    /** Returns whether any keys were written to disk. */
    public boolean spilled() {
        return !runs.isEmpty();
    }

    /** Returns whether {@link #settle} must be called before another key can be queued. */
    public boolean full() {
        return notes == NOTED_MAX;
    }

    /**
     * Queues a key until {@link #settle}. In a table larger than the CPU cache, looking up many
     * keys together takes little longer than looking up one.
     *
     * @param take whether to add the key instead of only looking it up
     */
    public void note(RowBytes key, boolean take) {
        fingerprint.compute(key.array(), 0, key.length());
        noted[2 * notes] = fingerprint.high();
        noted[2 * notes + 1] = low();
        taken[notes++] = take;
    }

    /** Processes the queued keys in order, and reports the indexes of those already present. */
    public void settle(IntConsumer known) {
        keys.prefetch(noted, notes);
        expectOnDisk();
        for (int i = 0; i < notes; i++) {
            long high = noted[2 * i];
            long low = noted[2 * i + 1];
            boolean there =
                    taken[i] ? !add(high, low) : keys.contains(high, low) || onDisk(high, low);
            if (there) {
                known.accept(i);
            }
        }
        notes = 0;
    }

    /** Starts all disk reads for the queued keys, so that the disk can overlap them. */
    private void expectOnDisk() {
        if (filter == null) {
            return;
        }
        filter.prefetch(noted, notes);
        for (int i = 0; i < notes; i++) {
            long high = noted[2 * i];
            if (filter.mayContain(high, noted[2 * i + 1])) {
                runs.forEach(run -> run.expect(high));
            }
        }
    }

    /** Adds a key; returns false if it was already present. */
    public boolean add(RowBytes key) {
        return add(key.array(), 0, key.length());
    }

    /** Adds a key; returns false if it was already present. */
    public boolean add(byte[] key, int offset, int length) {
        fingerprint.compute(key, offset, length);
        return add(fingerprint.high(), low());
    }

    private boolean add(long high, long low) {
        // A key is either on disk or in memory, so the lookup order does not matter.
        if (onDisk(high, low)) {
            return false;
        }
        FingerprintTable.Added added = keys.add(high, low);
        if (added == FingerprintTable.Added.FULL) {
            flush();
            added = keys.add(high, low);
        }
        return added == FingerprintTable.Added.YES;
    }

    /** Returns whether the set contains a key. */
    public boolean contains(RowBytes key) {
        fingerprint.compute(key.array(), 0, key.length());
        long high = fingerprint.high();
        long low = low();
        return keys.contains(high, low) || onDisk(high, low);
    }

    /** Returns the low word, replacing the all-zero fingerprint, which marks a free slot. */
    private long low() {
        long low = fingerprint.low();
        return (fingerprint.high() | low) == 0 ? 1 : low;
    }

    private boolean onDisk(long high, long low) {
        if (filter == null || !filter.mayContain(high, low)) {
            return false;
        }
        // Runs of higher levels come first because they contain the most keys.
        for (FingerprintRun run : runs) {
            if (run.contains(high, low, searched)) {
                return true;
            }
        }
        return false;
    }

    private void flush() {
        FingerprintRun run = FingerprintRunWriter.of(keys, spill, blockBytes);
        runs.add(run);
        spilledKeys += keys.size();
        keys.close();
        filter = filter(filter, run);
        for (int level = 0; mergeable(level); level++) {
            merge(level);
        }
        // Leave an eighth for I/O blocks and for growing the table.
        long room = memoryBytes / 8 * 7 - filter.bytes();
        keys = new FingerprintTable(Math.clamp(room, memoryBytes / 8, memoryBytes / 8 * 3));
    }

    /** Adds a new run's keys to the filter, or builds a larger filter if it is full. */
    private BloomFilter filter(@Nullable BloomFilter old, FingerprintRun run) {
        long bytesMax = memoryBytes / 4 * 3;
        long needed = Math.min(bytesMax, spilledKeys * BITS_PER_KEY / 8);
        // Sizes are rounded down to whole lines, so allow for one line less.
        if (old != null && old.bytes() > needed - BloomFilter.LINE_BYTES) {
            FingerprintRunWriter.addAll(run, old, blockBytes);
            return old;
        }
        if (old != null) {
            old.close();
        }
        BloomFilter larger = new BloomFilter(Math.min(bytesMax, ROOM * needed));
        runs.forEach(it -> FingerprintRunWriter.addAll(it, larger, blockBytes));
        return larger;
    }

    private boolean mergeable(int level) {
        return runs.stream().filter(it -> it.level() == level).count() >= RUNS_MAX;
    }

    private void merge(int level) {
        List<FingerprintRun> merged = runs.stream().filter(it -> it.level() == level).toList();
        runs.removeAll(merged);
        runs.add(FingerprintRunWriter.of(merged, spill, blockBytes, level + 1));
        runs.sort((one, other) -> Integer.compare(other.level(), one.level()));
    }

    @Override
    public void close() {
        keys.close();
        runs.forEach(FingerprintRun::close);
        runs.clear();
        if (filter != null) {
            filter.close();
        }
    }
}
