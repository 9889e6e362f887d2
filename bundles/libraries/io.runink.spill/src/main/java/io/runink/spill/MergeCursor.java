package io.runink.spill;

import io.runink.spi.spill.SpillFile;
import java.util.Arrays;
import java.util.List;

/**
 * A k-way merge of sorted runs, using a tree of losers (Knuth, vol. 3, 5.4.1). For equal keys the
 * earlier run wins, which keeps the sort stable.
 */
final class MergeCursor implements RowCursor {

    /** The leading words of each run's key are cached, and decide most comparisons. */
    private static final int WORDS = 4;

    private final RunReader[] readers;
    private final boolean[] ended;
    private final long[] words;

    /** The run that lost at each inner node. The leaf of run r is node r + k. */
    private final int[] losers;

    private int winner = -1;

    MergeCursor(SpillFile file, List<ExternalSort.Run> runs, int blockBytes) {
        readers = new RunReader[runs.size()];
        Arrays.setAll(readers, run -> new RunReader(file, runs.get(run), blockBytes));
        ended = new boolean[readers.length];
        words = new long[readers.length * WORDS];
        losers = new int[readers.length];
    }

    @Override
    public boolean next() {
        if (winner < 0) {
            winner = play(1);
            return !ended[winner];
        }
        int best = winner;
        advance(best);
        for (int node = (best + readers.length) >>> 1; node > 0; node >>>= 1) {
            int other = losers[node];
            if (precedes(other, best)) {
                losers[node] = best;
                best = other;
            }
        }
        winner = best;
        return !ended[best];
    }

    /** Builds a subtree and returns its winner. */
    private int play(int node) {
        if (node >= readers.length) {
            advance(node - readers.length);
            return node - readers.length;
        }
        int left = play(2 * node);
        int right = play(2 * node + 1);
        boolean leftWins = precedes(left, right);
        losers[node] = leftWins ? right : left;
        return leftWins ? left : right;
    }

    private void advance(int run) {
        RunReader reader = readers[run];
        if (!reader.next()) {
            ended[run] = true;
            reader.close();
            Arrays.fill(words, run * WORDS, (run + 1) * WORDS, -1);
            return;
        }
        for (int word = 0; word < WORDS; word++) {
            words[run * WORDS + word] = reader.keyWord(8 * word);
        }
    }

    private boolean precedes(int one, int other) {
        for (int word = 0; word < WORDS; word++) {
            long own = words[one * WORDS + word];
            long others = words[other * WORDS + word];
            if (own != others) {
                return Long.compareUnsigned(own, others) < 0;
            }
        }
        if (ended[one] || ended[other]) {
            return ended[other];
        }
        int compared = readers[one].compare(readers[other]);
        return compared != 0 ? compared < 0 : one < other;
    }

    @Override
    public byte[] bytes() {
        return readers[winner].bytes();
    }

    @Override
    public int key() {
        return readers[winner].key();
    }

    @Override
    public int keyLength() {
        return readers[winner].keyLength();
    }

    @Override
    public int row() {
        return readers[winner].row();
    }

    @Override
    public int rowLength() {
        return readers[winner].rowLength();
    }

    @Override
    public void close() {
        for (RunReader reader : readers) {
            reader.close();
        }
    }
}
