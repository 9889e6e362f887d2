package io.runink.step.gather.join;

import io.runink.spi.step.StepContext;
import io.runink.spi.step.StepOutput;
import io.runink.step.gather.block.BlockStore;
import io.runink.step.gather.block.BlockWindow;
import io.runink.step.gather.block.Blocks;
import io.runink.step.gather.block.GatheredBatches;
import io.runink.step.gather.block.GatheredBatches.Part;
import io.runink.step.gather.block.HashIndex;
import java.io.IOException;
import java.util.BitSet;
import java.util.SplittableRandom;

/** A join that builds an in-memory hash table of the second input. */
final class HashJoin implements JoinStrategy {

    private final JoinKind kind;
    private final JoinColumns columns;
    private final BlockStore second;
    private final BlockWindow first;
    private final HashIndex index;
    private final GatheredBatches batches;

    /** The positions of the rows of the second input that have been joined. */
    private final BitSet matched;

    private final int[] matches = new int[Blocks.CACHED_ROWS];

    /** The pairs of rows that were not emitted yet. */
    private final int[] firstRows = new int[Blocks.CACHED_ROWS];

    private final int[] secondRows = new int[Blocks.CACHED_ROWS];
    private int pairs;

    HashJoin(StepContext context, JoinKind kind, JoinColumns columns, BlockStore second) {
        this.kind = kind;
        this.columns = columns;
        this.second = second;
        first = new BlockWindow(columns.first());
        batches = GatheredBatches.output(context);
        matched = new BitSet(second.rows());
        index = new HashIndex(second, first, columns.keys(), new SplittableRandom());
    }

    @Override
    public void first(byte[] block, int offset, int length, StepOutput output) throws IOException {
        int rows = first.load(block, offset, length);
        for (int from = 0; from < rows; from += matches.length) {
            probe(Blocks.first(1) + from, Math.min(matches.length, rows - from), output);
        }
    }

    private void probe(int start, int rows, StepOutput output) throws IOException {
        index.find(start, rows, matches);
        long filtered = 0;
        for (int i = 0; i < rows; i++) {
            int row = start + i;
            if (kind == (matches[i] < 0 ? JoinKind.INNER : JoinKind.ANTI)) {
                filtered++;
            } else if (matches[i] < 0) {
                pair(row, Blocks.NONE, output);
            } else {
                for (int place = matches[i]; place >= 0; place = index.next(place, row)) {
                    matched.set(second.position(index.row(place)));
                    pair(row, index.row(place), output);
                }
            }
        }
        emitPairs(output);
        output.filtered(filtered);
    }

    private void pair(int firstRow, int secondRow, StepOutput output) throws IOException {
        if (pairs == firstRows.length) {
            emitPairs(output);
        }
        firstRows[pairs] = firstRow;
        secondRows[pairs++] = secondRow;
    }

    private void emitPairs(StepOutput output) throws IOException {
        second.prefetch(secondRows, pairs);
        batches.add(
                pairs,
                output::emit,
                new Part(first, columns.firstPlaces(), firstRows),
                new Part(second, columns.secondPlaces(), secondRows));
        pairs = 0;
    }

    @Override
    public void end(StepOutput output) throws IOException {
        if (kind == JoinKind.FULL) {
            for (int block = 1; block <= second.blocks(); block++) {
                emitUnmatched(block, output);
            }
        } else {
            output.filtered((long) second.rows() - matched.cardinality());
        }
        batches.flush(output::emit);
    }

    private void emitUnmatched(int block, StepOutput output) throws IOException {
        int count = 0;
        for (int i = 0; i < second.rows(block); i++) {
            int row = Blocks.first(block) + i;
            if (!matched.get(second.position(row))) {
                secondRows[count++] = row;
            }
            if (count == secondRows.length || i == second.rows(block) - 1) {
                batches.add(
                        count,
                        output::emit,
                        new Part(second, columns.secondPlaces(), secondRows),
                        new Part(second, columns.alonePlaces(), secondRows));
                count = 0;
            }
        }
    }

    @Override
    public void close() {
        batches.close();
        index.close();
        first.close();
    }
}
