package io.runink.compliance.erasure;

import io.runink.api.barn.BarnImage;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.compliance.pipeline.VisiblePipelines;
import io.runink.service.compliance.ComplianceError;
import io.runink.service.history.WrittenDatasets;
import io.runink.service.run.RunPurpose;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Detects runs that could restore the rows that an erasure deletes. */
final class ConcurrentRuns {

    /** Runs in these states may still write rows, or have staged rows that are not visible. */
    private static final Set<RunStatus> OPEN =
            EnumSet.of(RunStatus.RUNNING, RunStatus.COMMITTING, RunStatus.HELD);

    private ConcurrentRuns() {}

    /** Returns the runs of the pipelines that have a matching status. */
    private static Stream<RunRecord> runs(
            BarnImage image, VisiblePipelines all, Predicate<RunStatus> status) {
        Set<List<String>> pipelines =
                all.list().stream()
                        .map(it -> List.of(it.run().herd(), it.run().scenario()))
                        .collect(Collectors.toSet());
        return image.runs().values().stream()
                .filter(it -> status.test(it.status()))
                .filter(it -> pipelines.contains(List.of(it.herd(), it.scenario())));
    }

    /** Fails while a run could restore the rows that the erasure deletes. */
    static void requireIdle(BarnImage image, VisiblePipelines all) {
        List<RunRecord> open = runs(image, all, OPEN::contains).toList();
        if (!open.isEmpty()) {
            RunRecord run = open.getFirst();
            throw ComplianceError.RUN_OPEN.exception(
                    "run '%s' of '%s' is '%s', and may write the person's rows again"
                            .formatted(run.run(), run.scenario(), run.status().text()),
                    run.status() == RunStatus.HELD
                            ? "publish or discard it, then approve again"
                            : "wait for it to finish, then approve again");
        }
    }

    /**
     * Fails if a run completed during the erasure, because it may have read the deleted rows.
     *
     * @param before the runs that had completed when the erasure started
     */
    static void requireNoNewRuns(BarnImage image, VisiblePipelines all, Set<String> before) {
        requireIdle(image, all);
        // The first run of a new pipeline may also have copied the rows.
        Set<String> herds = all.herds();
        Stream<RunRecord> published =
                image.runs().values().stream()
                        .filter(it ->
                                it.status() == RunStatus.COMPLETED && herds.contains(it.herd()))
                        .filter(it -> RunPurpose.of(it) != RunPurpose.TRIAL)
                        .filter(it -> !WrittenDatasets.of(it).isEmpty());
        Stream.concat(runs(image, all, RunStatus.COMPLETED::equals), published)
                .filter(it -> !before.contains(it.run()))
                .findFirst()
                .ifPresent(it -> {
                    throw ComplianceError.RUN_OPEN.exception(
                            ("run '%s' of '%s' ran during the erasure, and may have written the"
                                            + " rows again")
                                    .formatted(it.run(), it.scenario()),
                            "approve again; if the pipeline runs often, pause its deployment"
                                    + " first");
                });
    }

    /** Returns the IDs of the completed runs. */
    static Set<String> completed(BarnImage image) {
        return image.runs().values().stream()
                .filter(it -> it.status() == RunStatus.COMPLETED)
                .map(RunRecord::run)
                .collect(Collectors.toSet());
    }
}
