package io.runink.lineage.catalog;

import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.service.catalog.PipelineCatalog.PipelineRunCounts;
import io.runink.service.history.WrittenDatasets;
import io.runink.service.run.RunAggregate;
import io.runink.service.run.RunDefinition;
import io.runink.service.run.RunPurpose;
import io.runink.service.run.RunSummary;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The runs of one pipeline, summarized in constant space.
 *
 * @param recent the most recent runs, newest first
 * @param latest the latest run that is not a replay
 * @param published the latest such run that completed and has outputs, which excludes audits
 */
record PipelineRuns(
        PipelineRunCounts counts,
        List<RunSummary> recent,
        @Nullable Execution latest,
        @Nullable Execution published) {

    static final PipelineRuns NONE =
            new PipelineRuns(new PipelineRunCounts(0, 0, 0, 0), List.of(), null, null);

    /** Summarizes all runs except internal ones, by {@link #key}. */
    static final RunAggregate<String, PipelineRuns> ALL =
            new RunAggregate<>(
                    "pipelines-2",
                    String.class,
                    PipelineRuns.class,
                    PipelineRuns::entry,
                    PipelineRuns::plus);

    /** The console compares up to 24 runs side by side. */
    static final int RECENT_MAX = 25;

    private static final Comparator<RunSummary> NEWEST_FIRST =
            Comparator.comparing(RunSummary::started).thenComparing(RunSummary::run).reversed();

    /**
     * A run.
     *
     * @param definition null if it is internal, or has recorded no options
     * @param task whether it has executed a task
     */
    record Execution(RunSummary run, @Nullable RunDefinition definition, boolean task) {}

    /** Returns the key of a pipeline. Herd names contain no slash. */
    static String key(String herd, String scenario) {
        return herd + "/" + scenario;
    }

    private static Optional<Map.Entry<String, PipelineRuns>> entry(RunRecord run) {
        return RunPurpose.of(run) == RunPurpose.TRIAL
                ? Optional.empty()
                : Optional.of(Map.entry(key(run.herd(), run.scenario()), of(run)));
    }

    private static PipelineRuns of(RunRecord record) {
        RunStatus status = record.status();
        boolean regular = RunPurpose.of(record) != RunPurpose.REPLAY;
        RunOrigin origin = record.origin();
        // A report does not list the datasets that a task declares.
        boolean task = origin != null && origin.task() != null;
        boolean writes =
                status == RunStatus.COMPLETED && (task || !WrittenDatasets.of(record).isEmpty());
        Execution execution =
                new Execution(RunSummary.of(record), RunDefinition.of(record).orElse(null), task);
        return new PipelineRuns(
                new PipelineRunCounts(
                        status.ended() ? 0 : 1,
                        status == RunStatus.COMPLETED ? 1 : 0,
                        status == RunStatus.FAILED ? 1 : 0,
                        status == RunStatus.CANCELLED ? 1 : 0),
                List.of(execution.run()),
                regular ? execution : null,
                regular && writes ? execution : null);
    }

    private PipelineRuns plus(PipelineRuns other) {
        return new PipelineRuns(
                new PipelineRunCounts(
                        counts.active() + other.counts.active(),
                        counts.completed() + other.counts.completed(),
                        counts.failed() + other.counts.failed(),
                        counts.cancelled() + other.counts.cancelled()),
                Stream.concat(other.recent.stream(), recent.stream())
                        .sorted(NEWEST_FIRST)
                        .limit(RECENT_MAX)
                        .toList(),
                newer(latest, other.latest),
                newer(published, other.published));
    }

    private static @Nullable Execution newer(@Nullable Execution one, @Nullable Execution other) {
        return other == null || (one != null && NEWEST_FIRST.compare(one.run(), other.run()) < 0)
                ? one
                : other;
    }
}
