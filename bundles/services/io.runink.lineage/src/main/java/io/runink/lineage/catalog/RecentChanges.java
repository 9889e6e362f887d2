package io.runink.lineage.catalog;

import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.dataset.DatasetChange;
import io.runink.dataset.DatasetChange.Cause;
import io.runink.dataset.DatasetId;
import io.runink.dataset.DatasetRecords;
import io.runink.service.catalog.DatasetDetail.RecentChange;
import io.runink.service.history.EndedRun;
import io.runink.service.run.RunDefinition;
import io.runink.service.run.RunFilter;
import io.runink.servicekit.context.PastRuns;
import io.runink.servicekit.context.ServiceContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Merges the runs in the history with the other changes, which are in the dataset's record. */
record RecentChanges(
        ServiceContext context, DatasetRecords records, Endpoints endpoints, PipelineParts parts) {

    static final int CHANGES_MAX = 20;

    /** Limits the search among the runs of a pipeline that seldom changes the dataset. */
    private static final int RUNS_MAX = 2000;

    /**
     * Returns the latest changes, newest first.
     *
     * @param contracts whether the caller may read contracts, which name the secrets of masks
     */
    List<RecentChange> of(CatalogEntry entry, boolean contracts) {
        List<DatasetChange> recorded =
                entry.in(records).stream()
                        .flatMap(it -> it.changes().stream())
                        // An erasure that has found nothing here has no periods.
                        .filter(it -> !it.periods().none())
                        .toList();
        List<RecentChange> all = new ArrayList<>();
        recorded.stream()
                .filter(it -> it.cause().inHistory())
                .map(DatasetChange::until)
                .max(Comparator.naturalOrder())
                .ifPresent(it -> all.addAll(runs(entry, it)));
        Set<String> runs = all.stream().map(RecentChange::reference).collect(Collectors.toSet());
        for (DatasetChange it : recorded) {
            if (!it.cause().inHistory() || !runs.contains(it.reference())) {
                String reference =
                        contracts || it.cause() != Cause.REPLACED_SECRET ? it.reference() : "";
                all.add(
                        new RecentChange(
                                it.cause().text(),
                                it.until(),
                                it.periods().describe(),
                                reference,
                                null,
                                null));
            }
        }
        return all.stream()
                .distinct()
                .sorted(Comparator.comparing(RecentChange::at).reversed())
                .limit(CHANGES_MAX)
                .toList();
    }

    private List<RecentChange> runs(CatalogEntry entry, Instant until) {
        Set<String> writers = entry.writers().map(Use::pipeline).collect(Collectors.toSet());
        Set<DatasetId> ids = entry.ids();
        RunFilter filter =
                RunFilter.ALL
                        .through(until)
                        .withoutInternal()
                        .where(it ->
                                it.herd().equals(entry.herd())
                                        && writers.contains(it.scenario())
                                        && it.status().ended());
        return new PastRuns(context)
                .select(filter)
                .limit(RUNS_MAX)
                .flatMap(it -> change(it, ids).stream())
                .limit(CHANGES_MAX)
                .toList();
    }

    private Optional<RecentChange> change(RunRecord run, Set<DatasetId> ids) {
        RunReport report = run.report();
        RunDefinition definition = RunDefinition.of(run).orElse(null);
        if (report == null || definition == null) {
            return Optional.empty();
        }
        boolean built =
                endpoints.task(context, definition).isPresent()
                        && !Collections.disjoint(ids, parts.built(context, run.herd(), run.run()));
        List<Endpoint> changed =
                endpoints.of(context, definition).stream()
                        .filter(it ->
                                run.status() == RunStatus.COMPLETED
                                        && ids.contains(it.dataset().id()))
                        .filter(it -> changes(it, report))
                        .toList();
        if (!built && changed.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new RecentChange(
                        (definition.replay() ? Cause.REPLAY : Cause.RUN).text(),
                        EndedRun.of(run, report).until(),
                        run.partition().isEmpty() ? List.of() : List.of(run.partition()),
                        run.run(),
                        run.scenario(),
                        rows(changed, report)));
    }

    private static boolean changes(Endpoint endpoint, RunReport report) {
        return switch (endpoint.role()) {
            case READS -> false;
            case REPLACES, TASK_WRITES -> true;
            case ADDS -> outputs(endpoint, report).anyMatch(it -> it.changed(true));
            case REJECTS -> report.rows().quarantined() > 0;
        };
    }

    private static @Nullable Long rows(List<Endpoint> changed, RunReport report) {
        return changed.stream()
                .flatMap(it ->
                        it.role() == Endpoint.Role.REJECTS
                                ? Stream.of(report.rows().quarantined())
                                : outputs(it, report).map(RunReport.Output::rows))
                .reduce(Long::sum)
                .orElse(null);
    }

    private static Stream<RunReport.Output> outputs(Endpoint endpoint, RunReport report) {
        return report.outputs().stream().filter(it -> it.name().equals(endpoint.node()));
    }
}
