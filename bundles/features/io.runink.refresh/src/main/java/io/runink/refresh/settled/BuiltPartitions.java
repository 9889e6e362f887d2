package io.runink.refresh.settled;

import io.runink.servicekit.history.PlainRuns;
import java.util.List;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The plain runs of one deployment, by partition. Times are those of {@link PlainRuns}, and 0 if a
 * partition has no run.
 */
final class BuiltPartitions {
    private final int offset;
    private final long[] first;
    private final @Nullable PlainRuns[] last;
    private final int[] index;

    BuiltPartitions(List<PlainRuns> all) {
        int min = Integer.MAX_VALUE;
        int max = Integer.MIN_VALUE;
        for (PlainRuns runs : all) {
            for (int i = 0; i < runs.size(); i++) {
                min = Math.min(min, runs.partition(i));
                max = Math.max(max, runs.partition(i));
            }
        }
        offset = all.isEmpty() ? 0 : min;
        first = new long[all.isEmpty() ? 0 : max - min + 1];
        last = new PlainRuns[first.length];
        index = new int[first.length];
        for (PlainRuns runs : all) {
            for (int i = 0; i < runs.size(); i++) {
                add(runs, i);
            }
        }
    }

    private void add(PlainRuns runs, int run) {
        int place = runs.partition(run) - offset;
        PlainRuns known = last[place];
        first[place] = known == null ? runs.from(run) : Math.min(first[place], runs.from(run));
        if (known == null || known.until(index[place]) < runs.until(run)) {
            last[place] = runs;
            index[place] = run;
        }
    }

    void forEach(IntConsumer action) {
        for (int i = 0; i < last.length; i++) {
            if (last[i] != null) {
                action.accept(i + offset);
            }
        }
    }

    /** Returns the runs that include a partition's last one; null if it has none. */
    @Nullable PlainRuns runs(int partition) {
        int place = partition - offset;
        return place >= 0 && place < last.length ? last[place] : null;
    }

    /** Returns the index of a partition's last run in its {@link #runs}. */
    int index(int partition) {
        return index[partition - offset];
    }

    /** Returns when its first run began. */
    long first(int partition) {
        return runs(partition) == null ? 0 : first[partition - offset];
    }

    /** Returns when its last run began. */
    long from(int partition) {
        PlainRuns runs = runs(partition);
        return runs == null ? 0 : runs.from(index(partition));
    }

    /** Returns when its last run ended. */
    long until(int partition) {
        PlainRuns runs = runs(partition);
        return runs == null ? 0 : runs.until(index(partition));
    }
}
