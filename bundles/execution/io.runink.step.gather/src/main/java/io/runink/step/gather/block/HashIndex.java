package io.runink.step.gather.block;

import io.runink.step.gather.rows.JoinKeys;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/**
 * Finds the rows of a store that have the key of a row in other blocks. The entries are sorted by
 * hash, so the rows of a key are adjacent and in input order, however many there are. A directory
 * has the first entry of each bucket. Keys that contain a null match nothing.
 */
public final class HashIndex implements AutoCloseable {

    private final KeyWord[] key;
    private final KeyWord[] probeKey;
    private final KeyHash hash;
    private final RowIndex index;
    private final int buckets;
    private final int[] hashes = new int[Blocks.CACHED_ROWS];
    private final int[] ends = new int[Blocks.CACHED_ROWS];
    private final int[] ranks = new int[Blocks.CACHED_ROWS];
    private final int[] candidates = new int[Blocks.CACHED_ROWS];
    private final long[] stored = new long[Blocks.CACHED_ROWS];
    private final long[] wanted = new long[Blocks.CACHED_ROWS];
    private final long[] differences = new long[Blocks.CACHED_ROWS];
    private final BlockStore store;
    private int count;

    /** Indexes a store, which must not change afterward. */
    public HashIndex(BlockStore store, Blocks probe, JoinKeys keys, RandomGenerator random) {
        this.store = store;
        key = KeyWord.of(store, keys.second());
        probeKey = KeyWord.of(probe, keys.first());
        hash = new KeyHash(key.length, random);
        index = new RowIndex(store.rows());
        for (int block = 1; block <= store.blocks(); block++) {
            for (int from = 0; from < store.rows(block); from += hashes.length) {
                add(Blocks.first(block) + from, Math.min(hashes.length, store.rows(block) - from));
            }
        }
        index.sort(0, count, RowIndex.RANK_BITS);
        buckets = Math.max(1, count);
        writeDirectory();
    }

    private void add(int first, int rows) {
        hash.compute(key, first, rows, hashes);
        for (int i = 0; i < rows; i++) {
            if (hashes[i] != KeyHash.NULL) {
                index.set(count++, hashes[i], first + i);
            }
        }
    }

    private void writeDirectory() {
        int place = 0;
        for (int bucket = 0; bucket <= buckets; bucket++) {
            while (place < count && bucket(index.rank(place)) < bucket) {
                place++;
            }
            index.spare.putInt(4 * bucket, place);
        }
    }

    private int bucket(int rank) {
        return (int) (((long) Math.max(0, rank) * buckets) >>> RowIndex.RANK_BITS);
    }

    /**
     * Looks up at most {@link Blocks#CACHED_ROWS} consecutive rows. Each stage is a short loop, so
     * that its cache misses overlap.
     *
     * @param places receives the entry of each row's first match, or -1
     */
    public void find(int first, int rows, int[] places) {
        hash.compute(probeKey, first, rows, hashes);
        findBuckets(rows, places);
        for (int i = 0; i < rows; i++) {
            if (ranks[i] < hashes[i]) {
                places[i] = lowerBound(places[i] + 1, ends[i], hashes[i]);
            }
        }
        for (int i = 0; i < rows; i++) {
            candidates[i] = places[i] < ends[i] ? index.row(places[i]) : Blocks.NONE;
            differences[i] = candidates[i] == Blocks.NONE || hashes[i] == KeyHash.NULL ? 1 : 0;
        }
        store.prefetch(candidates, rows);
        compareCandidates(first, rows);
        for (int i = 0; i < rows; i++) {
            if (differences[i] != 0) {
                places[i] = match(places[i], hashes[i], first + i);
            }
        }
    }

    /** Marks the rows whose key is not known to have the same bits as that of their candidate. */
    private void compareCandidates(int first, int rows) {
        Selection selected = Selection.of(candidates, 0, rows);
        for (int word = 0; word < key.length; word++) {
            if (key[word].kind() == KeyWord.Kind.STRING) {
                Arrays.fill(differences, 0, rows, 1);
                return;
            }
            if (!key[word].zero() || !probeKey[word].zero()) {
                key[word].lane().gather(selected, stored);
                probeKey[word].lane().read(first, rows, wanted);
                for (int i = 0; i < rows; i++) {
                    differences[i] |= stored[i] ^ wanted[i];
                }
            }
        }
    }

    private void findBuckets(int rows, int[] places) {
        for (int i = 0; i < rows; i++) {
            long bounds = index.spare.getLong(4 * bucket(hashes[i]));
            places[i] = (int) bounds;
            ends[i] = (int) (bounds >>> Integer.SIZE);
        }
        for (int i = 0; i < rows; i++) {
            ranks[i] = index.rank(Math.min(places[i], buckets - 1));
        }
    }

    /** The search is binary, because a frequent key may share the bucket. */
    private int lowerBound(int from, int to, int rank) {
        int low = from;
        int high = to;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (index.rank(middle) < rank) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private int match(int from, int rank, int probeRow) {
        for (int place = from; place < count && index.rank(place) == rank; place++) {
            if (KeyWord.compare(key, index.row(place), probeKey, probeRow) == 0) {
                return place;
            }
        }
        return -1;
    }

    /** Returns the entry of a row's next match, or -1. */
    public int next(int place, int probeRow) {
        return match(place + 1, index.rank(place), probeRow);
    }

    /** Returns the stored row of an entry. */
    public int row(int place) {
        return index.row(place);
    }

    @Override
    public void close() {
        index.close();
    }
}
