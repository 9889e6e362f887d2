package io.runink.step.gather.block;

import io.runink.spill.KeyPart;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;

/**
 * The rows of a store in key order. They are sorted by the first key bits that differ, and each
 * range of ties by the bits that follow. The sort is stable, and no input causes quadratic time.
 */
final class SortedRows implements AutoCloseable {

    /**
     * Entries with sorted ranks, whose ties are still to be sorted.
     *
     * @param word the index of the first key word that may differ within a tie
     * @param offset the first byte that may differ, if that word is a string
     */
    private record Ties(int from, int to, int word, int offset) {}

    /** Most smaller ties lie within the rows that were prefetched for output. */
    private static final int PREFETCHED_FROM = Blocks.CACHED_ROWS / 8;

    private final KeyWord[] key;
    private final RowIndex index;
    private final BlockStore store;
    private final int[] selected = new int[Blocks.CACHED_ROWS];
    private final Deque<Ties> unsorted = new ArrayDeque<>();

    SortedRows(BlockStore store, List<KeyPart> parts) {
        key =
                Arrays.stream(KeyWord.of(store, parts))
                        .filter(it -> !it.zero())
                        .toArray(KeyWord[]::new);
        this.store = store;
        index = new RowIndex(store.rows());
        for (int block = 1; block <= store.blocks(); block++) {
            fill(store.position(Blocks.first(block)), Blocks.first(block), store.rows(block));
        }
        unsorted.push(new Ties(0, store.rows(), 0, 0));
    }

    private void fill(int place, int first, int rows) {
        for (int i = 0; i < rows; i++) {
            index.set(place + i, 0, first + i);
        }
    }

    /** Reads the rows at some positions. Ties are sorted on demand, so that output starts early. */
    void read(int from, int count, int[] rows) {
        if (!unsorted.isEmpty()) {
            prefetch(from, count);
        }
        while (!unsorted.isEmpty() && unsorted.getFirst().from < from + count) {
            sortFirst(unsorted.pop());
        }
        for (int i = 0; i < count; i++) {
            rows[i] = index.row(from + i);
        }
    }

    private void prefetch(int from, int count) {
        for (int i = 0; i < count; i++) {
            selected[i] = index.row(from + i);
        }
        store.prefetch(selected, count);
    }

    private void sortFirst(Ties ties) {
        int from = ties.from;
        while (from + 1 < ties.to && index.rank(from) != index.rank(from + 1)) {
            from++;
        }
        int to = from + 1;
        while (to < ties.to && index.rank(to) == index.rank(from)) {
            to++;
        }
        if (to < ties.to) {
            unsorted.push(new Ties(to, ties.to, ties.word, ties.offset));
        }
        if (to - from > 1 && ties.word < key.length) {
            sort(from, to, ties.word, ties.offset);
        }
    }

    private void sort(int from, int to, int word, int offset) {
        long first = key[word].get(index.row(from), offset);
        long differing = 0;
        for (int at = from; at < to; at += selected.length) {
            int count = Math.min(selected.length, to - at);
            if (to - from > PREFETCHED_FROM) {
                prefetch(at, count);
            }
            differing |= read(at, at + count, key[word], offset, first);
        }
        int bits = Long.bitCount(differing);
        if (bits > 0) {
            rank(from, to, differing);
            index.sort(from, to, Math.min(bits, RowIndex.RANK_BITS));
        }
        // If some strings end here and others do not, each tie must look at this word again.
        boolean mixed = key[word].continues(first) != key[word].continues(first ^ differing);
        if (bits > RowIndex.RANK_BITS || mixed) {
            unsorted.push(new Ties(from, to, word, offset));
        } else if (key[word].continues(first)) {
            unsorted.push(new Ties(from, to, word, offset + KeyWord.STRING_BYTES));
        } else if (word + 1 < key.length) {
            unsorted.push(new Ties(from, to, word + 1, 0));
        }
    }

    /** Copies a word of each row to the working space, and returns the bits that differ. */
    private long read(int from, int to, KeyWord word, int offset, long first) {
        long differing = 0;
        for (int place = from; place < to; place++) {
            long value = word.get(index.row(place), offset);
            index.spare.putLong(8 * place, value ^ Long.MIN_VALUE);
            differing |= value ^ first;
        }
        return differing;
    }

    private void rank(int from, int to, long differing) {
        int excess = Math.max(0, Long.bitCount(differing) - RowIndex.RANK_BITS);
        for (int place = from; place < to; place++) {
            long bits = Long.compress(index.spare.getLong(8 * place), differing);
            index.set(place, bits >>> excess, index.row(place));
        }
    }

    @Override
    public void close() {
        index.close();
    }
}
