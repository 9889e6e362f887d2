package io.runink.lineage.catalog;

import io.runink.api.herd.Connection;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.service.catalog.PipelineCatalog.PipelineRunCounts;
import io.runink.service.history.WrittenDatasets;
import io.runink.service.run.RunAggregate;
import io.runink.service.run.RunPurpose;
import io.runink.service.run.RunSummary;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The runs of one pipeline, summarized in constant space.
 *
 * @param recent the most recent runs, newest first
 * @param latest the latest run that is not a replay
 * @param published the latest such run that completed and has outputs, which excludes audits
 * @param writers the latest completed run for each combination of DAG and outputs, including
 *     replays, newest first
 */
record PipelineRuns(
        PipelineRunCounts counts,
        List<RunSummary> recent,
        @Nullable Execution latest,
        @Nullable Execution published,
        List<Execution> writers) {

    static final PipelineRuns NONE =
            new PipelineRuns(new PipelineRunCounts(0, 0, 0, 0), List.of(), null, null, List.of());

    /** Summarizes all runs except internal ones, by {@link #key}. */
    static final RunAggregate<String, PipelineRuns> ALL =
            new RunAggregate<>(
                    "pipelines-1",
                    String.class,
                    PipelineRuns.class,
                    PipelineRuns::entry,
                    PipelineRuns::plus);

    /** The console compares up to 24 runs side by side. */
    static final int RECENT_MAX = 25;

    /** Bounds the index. A dataset that only older combinations wrote has no last run. */
    private static final int WRITERS_MAX = 50;

    private static final Comparator<RunSummary> NEWEST_FIRST =
            Comparator.comparing(RunSummary::started).thenComparing(RunSummary::run).reversed();

    /** A run, with the workspace and the overrides that determine its datasets. */
    record Execution(RunSummary run, @Nullable RunOrigin origin) {

        /** Returns a key that is shared by runs that write partitions of the same datasets. */
        private List<String> destination() {
            if (origin == null) {
                return List.of(run.dag());
            }
            // The overrides of a run contain its partition in place of the placeholders.
            String outputs = origin.outputs().toString();
            if (!origin.partition().isEmpty()) {
                outputs =
                        origin.deployment().isEmpty()
                                ? outputs.replace(origin.partition(), "*")
                                : outputs.replaceAll("[0-9]+", "*");
            }
            // Like partitions, the outputs for all values of a parameter form one dataset.
            String addresses =
                    origin.connections().values().stream()
                            .map(Connection::address)
                            .toList()
                            .toString();
            return List.of(run.dag(), origin.deployment(), origin.workspace(), outputs, addresses);
        }
    }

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
        Execution execution = new Execution(RunSummary.of(record), origin);
        return new PipelineRuns(
                new PipelineRunCounts(
                        status.ended() ? 0 : 1,
                        status == RunStatus.COMPLETED ? 1 : 0,
                        status == RunStatus.FAILED ? 1 : 0,
                        status == RunStatus.CANCELLED ? 1 : 0),
                List.of(execution.run()),
                regular ? execution : null,
                regular && writes ? execution : null,
                writes ? List.of(execution) : List.of());
    }

    private PipelineRuns plus(PipelineRuns other) {
        Set<List<String>> seen = new HashSet<>();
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
                newer(published, other.published),
                Stream.concat(other.writers.stream(), writers.stream())
                        .sorted(Comparator.comparing(Execution::run, NEWEST_FIRST))
                        .filter(it -> seen.add(it.destination()))
                        .limit(WRITERS_MAX)
                        .toList());
    }

    private static @Nullable Execution newer(@Nullable Execution one, @Nullable Execution other) {
        return other == null || (one != null && NEWEST_FIRST.compare(one.run(), other.run()) < 0)
                ? one
                : other;
    }
}
