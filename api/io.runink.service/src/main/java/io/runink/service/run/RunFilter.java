package io.runink.service.run;

import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import java.time.Instant;
import java.util.function.Predicate;

/**
 * Selects runs.
 *
 * @param since the earliest start
 * @param until the latest start
 * @param partition empty for any
 */
public record RunFilter(Instant since, Instant until, String partition, Predicate<RunKind> kinds) {

    public static final RunFilter ALL = new RunFilter(Instant.MIN, Instant.MAX, "", _ -> true);

    public static final RunFilter COMPLETED = ALL.where(it -> it.status() == RunStatus.COMPLETED);

    public RunFilter from(Instant time) {
        return new RunFilter(time, until, partition, kinds);
    }

    public RunFilter through(Instant time) {
        return new RunFilter(since, time, partition, kinds);
    }

    public RunFilter inPartition(String key) {
        return new RunFilter(since, until, key, kinds);
    }

    public RunFilter where(Predicate<RunKind> test) {
        return new RunFilter(since, until, partition, kinds.and(test));
    }

    public RunFilter ofPipeline(String herd, String scenario) {
        return where(it -> it.herd().equals(herd) && it.scenario().equals(scenario));
    }

    public RunFilter withoutInternal() {
        return where(it -> it.purpose() != RunPurpose.TRIAL);
    }

    public boolean matches(RunRecord run) {
        return !run.started().isBefore(since)
                && !run.started().isAfter(until)
                && (partition.isEmpty() || partition.equals(run.partition()))
                && kinds.test(RunKind.of(run));
    }
}
