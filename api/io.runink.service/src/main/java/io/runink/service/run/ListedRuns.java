package io.runink.service.run;

import io.runink.api.run.RunRecord;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * A snapshot of runs that are in memory.
 *
 * @param runs newest first
 */
public record ListedRuns(List<RunRecord> runs) implements RunCatalog.Snapshot {

    @Override
    public Stream<RunRecord> select(RunFilter filter) {
        return runs.stream().filter(filter::matches);
    }

    @Override
    public Stream<Instant> starts(RunFilter filter) {
        return select(filter).map(RunRecord::started);
    }

    @Override
    public int count(RunFilter filter) {
        return Math.toIntExact(select(filter).count());
    }
}
