package io.runink.service.run;

import io.runink.api.error.Problem;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Queries the runs of all herds through an index of the history. It does not check permissions.
 * Each run occurs once, even if both the history and the Barn have it.
 */
public interface RunCatalog {

    Comparator<RunRecord> NEWEST_FIRST =
            Comparator.comparing(RunRecord::started).thenComparing(RunRecord::run).reversed();

    /**
     * The runs that existed at one time. The methods throw if the selected period has a damaged
     * record.
     */
    interface Snapshot {
        /** Returns runs, newest first. A record is read only when the stream reaches it. */
        Stream<RunRecord> select(RunFilter filter);

        /** Returns the times at which runs started, newest first, without reading any record. */
        Stream<Instant> starts(RunFilter filter);

        int count(RunFilter filter);
    }

    /**
     * The result of an aggregate.
     *
     * @param damage the reasons why runs may be missing from it
     */
    record Summary<K, V>(Map<K, V> values, List<Problem> damage) {}

    /**
     * Returns the runs in the history and in the Barn.
     *
     * @param recent the runs in the Barn
     */
    Snapshot snapshot(Collection<RunRecord> recent);

    /** Returns the runs in the history that have exactly these IDs, in any order. */
    Stream<RunRecord> recorded(Collection<String> ids);

    /** Returns the runs in the history whose IDs have a prefix. This searches their days. */
    Stream<RunRecord> withPrefix(String prefix);

    /**
     * Summarizes the runs in the history and in the Barn.
     *
     * @param recent the runs in the Barn
     */
    <K, V> Summary<K, V> summarize(RunAggregate<K, V> aggregate, Collection<RunRecord> recent);

    /** Drops the details of a run, so that thousands of runs fit in memory. */
    static RunRecord withoutDetails(RunRecord run) {
        RunReport report = run.report();
        return new RunRecord(
                run.run(),
                run.herd(),
                run.scenario(),
                run.dagDigest(),
                List.of(),
                run.started(),
                run.status(),
                List.of(),
                report == null
                        ? null
                        : new RunReport(
                                report.run(),
                                report.herd(),
                                report.status(),
                                report.dag(),
                                report.isolation(),
                                report.rows(),
                                List.of(),
                                List.of(),
                                report.dlq(),
                                report.millis(),
                                report.problems().stream().limit(1).toList()),
                run.origin());
    }
}
