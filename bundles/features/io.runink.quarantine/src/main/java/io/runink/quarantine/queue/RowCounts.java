package io.runink.quarantine.queue;

import io.runink.api.run.RunRecord;
import io.runink.service.quarantine.QuarantineService.QuarantineGroup;
import io.runink.service.quarantine.QuarantineService.RowState;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Accumulates the counts of one group of rejected rows. */
final class RowCounts {

    private final Set<String> runs = new TreeSet<>();
    private final Set<String> pipelines = new TreeSet<>();
    private final Set<String> herds = new TreeSet<>();
    private final Map<RowState, Long> byState = new EnumMap<>(RowState.class);
    private @Nullable Instant since;

    void add(RunRecord run, RowState state, long rows) {
        runs.add(run.run());
        pipelines.add(run.scenario());
        herds.add(run.herd());
        byState.merge(state, rows, Long::sum);
        if (state == RowState.OPEN
                && rows > 0
                && (since == null || run.started().isBefore(since))) {
            since = run.started();
        }
    }

    QuarantineGroup group(String name) {
        long open = byState.getOrDefault(RowState.OPEN, 0L);
        long replayed = byState.getOrDefault(RowState.REPLAYED, 0L);
        long discarded = byState.getOrDefault(RowState.DISCARDED, 0L);
        long superseded = byState.getOrDefault(RowState.SUPERSEDED, 0L);
        return new QuarantineGroup(
                name,
                open + replayed + discarded + superseded,
                open,
                replayed,
                discarded,
                superseded,
                since,
                List.copyOf(runs),
                List.copyOf(pipelines),
                List.copyOf(herds));
    }
}
