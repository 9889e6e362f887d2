package io.runink.agent.slice;

import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import java.util.Collection;
import java.util.Comparator;

/**
 * How many bytes a run will read where no file says it, which decides how its slices compile. With
 * the quick compiler alone, which suits small runs, ciphers and parsers stay slow for ever. Pure.
 */
public final class ExpectedInput {

    /**
     * Nobody can tell. Slices then compile as for much, which costs a small run far less than the
     * opposite costs a large one; none is kept warm for the next, which will know.
     */
    public static final long UNKNOWN = -1;

    /** About a row of the benchmarks, by which the bound between the two ways was measured. */
    private static final long ROW_BYTES = 100;

    private ExpectedInput() {}

    /** As much as the last run of its scenario that completed. */
    public static long of(RunRecord run, Collection<RunRecord> all) {
        return all.stream()
                .filter(it -> it.status() == RunStatus.COMPLETED)
                .filter(it -> it.herd().equals(run.herd()) && it.scenario().equals(run.scenario()))
                .max(Comparator.comparing(RunRecord::started))
                .map(RunRecord::report)
                .map(RunReport::rows)
                .map(it -> it.read() * ROW_BYTES)
                .orElse(UNKNOWN);
    }
}
