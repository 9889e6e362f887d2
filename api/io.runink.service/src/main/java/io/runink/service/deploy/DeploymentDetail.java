package io.runink.service.deploy;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.News;
import io.runink.api.deploy.Partition;
import io.runink.api.deploy.Project;
import io.runink.api.deploy.Rules;
import io.runink.api.run.Priority;
import io.runink.service.OneOf;
import io.runink.service.Revised;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * A deployment and its state. Durations are in ISO 8601.
 *
 * @param dag the digest of the DAG
 * @param stale the maximum age of its data
 * @param complete the first and last partition of each range with completed runs
 * @param by the deadline of each run
 * @param given the settings that a user specified, which remain when another DAG is deployed
 * @param parameters the values that a user specified
 * @param project the project that manages it; empty for none
 * @param applied the last apply of that project
 * @param server whether a server runs on this node
 * @param next the next scheduled times, with the offset of its time zone
 * @param open its runs that have not finished
 * @param waiting the scheduled time whose run waits for the previous run
 * @param latest the outcomes of the latest scheduled times and events, oldest first
 * @param stalled why it waits for a lost node or a missing input; null if it does not
 * @param scenarios its only scenario, or all those of its workflow
 * @param deployed the source, for text output
 * @param applies the latest applies of its project, oldest first, for text output
 * @param backfills its unfinished backfills, for text output of a single deployment
 */
public record DeploymentDetail(
        String herd,
        String name,
        String scenario,
        String dag,
        String schedule,
        String zone,
        String spread,
        List<DatasetTrigger> datasets,
        List<FileTrigger> files,
        String hook,
        @Nullable String stale,
        List<HookCall> calls,
        @OneOf(Rules.Late.class) String late,
        @OneOf(Rules.Overlap.class) String overlap,
        @Nullable String expires,
        @OneOf(Priority.class) String priority,
        @OneOf(Partition.class) String partition,
        SortedMap<String, String> complete,
        @Nullable String by,
        List<String> given,
        @Nullable String engine,
        String workspace,
        SortedMap<String, String> inputs,
        SortedMap<String, String> outputs,
        SortedMap<String, String> parameters,
        String project,
        Project.@Nullable Apply applied,
        boolean paused,
        String revision,
        boolean server,
        List<String> next,
        List<String> open,
        @Nullable Instant waiting,
        List<TriggerOutcome> latest,
        @Nullable String stalled,
        FailedPartitions failures,
        boolean workflow,
        List<String> scenarios,
        @JsonIgnore Deployed deployed,
        @JsonIgnore List<Project.Apply> applies,
        @JsonIgnore List<BackfillDetail> backfills)
        implements Revised {

    /**
     * The partitions that have failed, and have not completed or restarted since.
     *
     * @param latest the last few of them, newest first
     * @param incomplete whether this node could not read the whole run history
     */
    public record FailedPartitions(int count, List<PartitionStatus> latest, boolean incomplete) {}

    /** A dataset that starts a run, and the run that has published it since the last one. */
    public record DatasetTrigger(String uri, @Nullable String published) {}

    /**
     * Files that start a run.
     *
     * @param taken the files that started the last run
     * @param settled how long the files must remain unchanged
     */
    public record FileTrigger(String uri, @Nullable String taken, String settled) {}

    /** A call of a hook. The run is null until it has been created. */
    public record HookCall(String key, @Nullable String run, Instant called) {

        public static HookCall of(News.Call call) {
            return new HookCall(call.key(), call.run().isEmpty() ? null : call.run(), call.at());
        }
    }

    /**
     * The outcome of a range of scheduled times, or of an event.
     *
     * @param detail the ID of the run that started, or the reason why none did
     * @param cause the event; empty for the schedule
     */
    public record TriggerOutcome(
            Instant first,
            Instant last,
            @OneOf(Moments.Reason.class) String reason,
            String detail,
            String cause) {}
}
