package io.runink.step.gather.block;

import io.runink.spill.KeyPart;
import io.runink.spill.RowCursor;
import io.runink.spill.RowFile;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/** Merges sorted runs of blocks. For equal keys the earlier run wins, which keeps a sort stable. */
final class RunMerge implements AutoCloseable {

    /** Receives rows, which are valid only during the call. */
    interface Sink {
        void accept(Blocks blocks, int[] rows, int count) throws IOException;
    }

    private final BlockWindow window;
    private final KeyWord[] key;

    /** The number of key words that each run caches: those up to the start of the first string. */
    private final int cached;

    /** A binary heap of the runs that have rows. */
    private Run[] heap = new Run[0];

    private int size;

    RunMerge(BlockLayout layout, List<KeyPart> parts) {
        window = new BlockWindow(layout);
        key = KeyWord.of(window, parts);
        cached =
                (int)
                        Math.min(
                                key.length,
                                Arrays.stream(key)
                                                .takeWhile(it -> it.kind() != KeyWord.Kind.STRING)
                                                .count()
                                        + 1);
    }

    void merge(RowFile file, List<BlockSort.Run> runs, Sink sink) throws IOException {
        window.reserve(runs.stream().mapToInt(BlockSort.Run::largestBlock).sum());
        int position = 0;
        heap = new Run[runs.size()];
        for (BlockSort.Run run : runs) {
            heap[size] = new Run(file.read(run.from(), run.to()), size + 1, position);
            size += heap[size].load() ? 1 : 0;
            position += run.largestBlock();
        }
        Arrays.sort(heap, 0, size, this::compare);
        int[] rows = new int[Blocks.CACHED_ROWS];
        while (size > 0) {
            sink.accept(window, rows, take(rows));
            if (heap[0].row == heap[0].end) {
                if (!heap[0].load()) {
                    heap[0] = heap[--size];
                }
                siftDown();
            }
        }
    }

    /** Collects rows until the array is full or a block has ended, and returns their number. */
    private int take(int[] rows) {
        int count = 0;
        while (count < rows.length) {
            Run run = heap[0];
            rows[count++] = run.row++;
            if (run.row == run.end) {
                break;
            }
            run.readKey(false);
            siftDown();
        }
        return count;
    }

    private void siftDown() {
        Run run = heap[0];
        int at = 0;
        for (int child = 1; child < size; child = 2 * at + 1) {
            int least =
                    child + 1 < size && compare(heap[child + 1], heap[child]) < 0
                            ? child + 1
                            : child;
            if (compare(run, heap[least]) < 0) {
                break;
            }
            heap[at] = heap[least];
            at = least;
        }
        heap[at] = run;
    }

    private int compare(Run one, Run other) {
        for (int i = 0; i < cached; i++) {
            if (one.words[i] != other.words[i]) {
                return one.words[i] < other.words[i] ? -1 : 1;
            }
        }
        int order = KeyWord.compare(key, one.row, key, other.row);
        return order != 0 ? order : Integer.compare(one.block, other.block);
    }

    @Override
    public void close() {
        window.close();
    }

    private final class Run {
        private final RowCursor cursor;
        private final int block;
        private final int position;
        private final long[] words = new long[cached];
        private int row;
        private int end;

        Run(RowCursor cursor, int block, int position) {
            this.position = position;
            this.cursor = cursor;
            this.block = block;
        }

        /** Loads the next block; returns false if there is none. */
        boolean load() {
            if (!cursor.next()) {
                cursor.close();
                return false;
            }
            row = Blocks.first(block);
            end =
                    row
                            + window.load(
                                    block,
                                    position,
                                    cursor.bytes(),
                                    cursor.row(),
                                    cursor.rowLength());
            readKey(true);
            return true;
        }

        void readKey(boolean newBlock) {
            for (int i = 0; i < cached; i++) {
                if (newBlock || !key[i].zero()) {
                    words[i] = key[i].get(row, 0);
                }
            }
        }
    }
}
