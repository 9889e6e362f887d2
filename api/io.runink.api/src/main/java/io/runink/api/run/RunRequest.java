package io.runink.api.run;

import io.runink.api.dag.DagArchive;
import io.runink.api.dag.PartitionKey;
import io.runink.api.dag.Placeholders;
import io.runink.api.dag.Proposal;
import io.runink.api.herd.Connection;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.RowReplay;
import io.runink.api.plugin.Plugin;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A request to run a DAG.
 *
 * @param archive the DAG to run
 * @param inputs the replacement source URIs, by node name
 * @param outputs the replacement URIs of sinks and the dead-letter queue, by node name
 * @param isolation the requested level; null for the herd's level
 * @param best whether to fall back to a weaker level if the machine lacks the requested one; only
 *     for {@code runi demo}
 * @param dryRun whether sinks discard their rows and the dead-letter queue is written to {@code
 *     rejections}, as in an audit
 * @param rejections the dead-letter queue file of a dry run; otherwise null
 * @param workspace the base directory for relative paths
 * @param builds plugin builds to use instead of the installed ones
 * @param recordings the directory for the slices' Java Flight Recordings; null for none
 * @param access the permissions of output files, such as {@code rw-r--r--}; empty for owner-only
 * @param again for each incremental source that rereads rows, the column value to start from
 * @param partition the partition that fills placeholders; empty for all data
 * @param deployment the deployment for which the partition counts as completed; otherwise empty
 * @param retried the run that it repeats; empty for none
 * @param replay the rejected rows that it replays; null for none
 * @param engine the engine to use where possible; empty to run only on this node
 * @param parameters the specified values of parameters; the herd or the DAG supplies the others
 * @param connections the connections of the run that it must reproduce, whose addresses must not
 *     have changed; usually empty
 * @param task the idempotency key of the DAG's task, or {@link #NEW_TASK}; empty to forbid tasks
 */
public record RunRequest(
        DagArchive archive,
        Map<String, String> inputs,
        Map<String, String> outputs,
        @Nullable IsolationLevel isolation,
        boolean best,
        boolean dryRun,
        @Nullable Path rejections,
        Path workspace,
        List<Plugin> builds,
        @Nullable Path recordings,
        String access,
        SortedMap<String, String> again,
        String partition,
        String deployment,
        String retried,
        @Nullable RowReplay replay,
        String engine,
        SortedMap<String, String> parameters,
        SortedMap<String, Connection> connections,
        String task) {

    /** The {@code task} of a first attempt, whose ID becomes the key. */
    public static final String NEW_TASK = "*";

    /** The reserved entry of {@link #again} that {@link #inNewSlices} adds. */
    public static final String NEW_SLICES = "/new-slices";

    /**
     * The reserved entry of {@link #again} for a generated DAG that never runs again. Slices that
     * could serve only this DAG are not kept.
     */
    public static final String ONE_OFF = "/one-off";

    public RunRequest {
        Objects.requireNonNull(archive, "archive is null");
        inputs = Map.copyOf(inputs);
        outputs = Map.copyOf(outputs);
        Objects.requireNonNull(workspace, "workspace is null");
        builds = List.copyOf(builds);
        Objects.requireNonNull(access, "access is null");
        again = Collections.unmodifiableSortedMap(new TreeMap<>(again));
        Objects.requireNonNull(partition, "partition is null");
        Objects.requireNonNull(deployment, "deployment is null");
        Objects.requireNonNull(retried, "retried is null");
        Objects.requireNonNull(engine, "engine is null");
        parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
        connections = Collections.unmodifiableSortedMap(new TreeMap<>(connections));
    }

    /** Creates a request without parameters. */
    public RunRequest(
            DagArchive archive,
            Map<String, String> inputs,
            Map<String, String> outputs,
            @Nullable IsolationLevel isolation,
            boolean best,
            boolean dryRun,
            @Nullable Path rejections,
            Path workspace,
            List<Plugin> builds,
            @Nullable Path recordings,
            String access,
            SortedMap<String, String> again,
            String partition,
            String deployment,
            String retried,
            @Nullable RowReplay replay,
            String engine) {
        this(
                archive,
                inputs,
                outputs,
                isolation,
                best,
                dryRun,
                rejections,
                workspace,
                builds,
                recordings,
                access,
                again,
                partition,
                deployment,
                retried,
                replay,
                engine,
                new TreeMap<>(),
                new TreeMap<>(),
                "");
    }

    /** Creates a request without an engine. */
    public RunRequest(
            DagArchive archive,
            Map<String, String> inputs,
            Map<String, String> outputs,
            @Nullable IsolationLevel isolation,
            boolean best,
            boolean dryRun,
            @Nullable Path rejections,
            Path workspace,
            List<Plugin> builds,
            @Nullable Path recordings,
            String access,
            SortedMap<String, String> again,
            String partition,
            String deployment,
            String retried,
            @Nullable RowReplay replay) {
        this(
                archive,
                inputs,
                outputs,
                isolation,
                best,
                dryRun,
                rejections,
                workspace,
                builds,
                recordings,
                access,
                again,
                partition,
                deployment,
                retried,
                replay,
                "");
    }

    /** Creates a request that is not a replay. */
    public RunRequest(
            DagArchive archive,
            Map<String, String> inputs,
            Map<String, String> outputs,
            @Nullable IsolationLevel isolation,
            boolean best,
            boolean dryRun,
            @Nullable Path rejections,
            Path workspace,
            List<Plugin> builds,
            @Nullable Path recordings,
            String access,
            SortedMap<String, String> again,
            String partition,
            String deployment,
            String retried) {
        this(
                archive,
                inputs,
                outputs,
                isolation,
                best,
                dryRun,
                rejections,
                workspace,
                builds,
                recordings,
                access,
                again,
                partition,
                deployment,
                retried,
                null);
    }

    /** Creates an unpartitioned request that rereads no rows. */
    public RunRequest(
            DagArchive archive,
            Map<String, String> inputs,
            Map<String, String> outputs,
            @Nullable IsolationLevel isolation,
            boolean best,
            boolean dryRun,
            @Nullable Path rejections,
            Path workspace,
            List<Plugin> builds,
            @Nullable Path recordings,
            String access) {
        this(
                archive,
                inputs,
                outputs,
                isolation,
                best,
                dryRun,
                rejections,
                workspace,
                builds,
                recordings,
                access,
                new TreeMap<>(),
                "",
                "",
                "");
    }

    /** Returns a builder with the two required components. */
    public static RunRequestBuilder builder(DagArchive archive, Path workspace) {
        return new RunRequestBuilder(archive, workspace);
    }

    /** Returns a builder that starts with the components of this request. */
    public RunRequestBuilder toBuilder() {
        return builder(archive, workspace)
                .inputs(inputs)
                .outputs(outputs)
                .isolation(isolation)
                .best(best)
                .dryRun(dryRun)
                .rejections(rejections)
                .builds(builds)
                .recordings(recordings)
                .access(access)
                .again(again)
                .partition(partition)
                .deployment(deployment)
                .retried(retried)
                .replay(replay)
                .engine(engine)
                .parameters(parameters)
                .connections(connections)
                .task(task);
    }

    /** Returns a copy whose sources reread rows from the given values. */
    public RunRequest rereading(SortedMap<String, String> fromValues) {
        return toBuilder().again(fromValues).build();
    }

    /** Returns a copy that reuses no slice, so that earlier runs cannot affect its result. */
    public RunRequest inNewSlices() {
        SortedMap<String, String> entries = new TreeMap<>(again);
        entries.put(NEW_SLICES, "");
        return rereading(entries);
    }

    /** Returns a copy with {@link RunOrigin#EXCLUSIVE}, which all nodes must support. */
    public RunRequest exclusive() {
        SortedMap<String, String> entries = new TreeMap<>(again);
        entries.put(RunOrigin.EXCLUSIVE, "");
        return rereading(entries);
    }

    /** Returns a copy for a partition. */
    public RunRequest partitioned(String part) {
        return toBuilder().partition(part).build();
    }

    /** Returns a copy whose partition is in a time zone. */
    public RunRequest inZone(ZoneId zone) {
        SortedMap<String, String> entries = new TreeMap<>(again);
        entries.put(RunOrigin.ZONE, zone.getId());
        return rereading(entries);
    }

    /** Returns the time zone of the partition. The default is that of the scenario's trigger. */
    public ZoneId zone() {
        Proposal proposal = archive.dag().proposal();
        return ZoneId.of(
                again.getOrDefault(RunOrigin.ZONE, proposal == null ? "UTC" : proposal.zone()));
    }

    /** Describes an unfilled placeholder and its node; empty if there is none. */
    public Optional<String> openPlaceholder() {
        Map<String, String> replaced = new HashMap<>(inputs);
        replaced.putAll(outputs);
        return Placeholders.open(archive.dag(), replaced, workspace);
    }

    /** Returns a copy for the sample partition if one is needed, for tests and audits. */
    public RunRequest sampled() {
        return partition.isEmpty() && openPlaceholder().isPresent()
                ? partitioned(PartitionKey.SAMPLE.text())
                : this;
    }

    /** Returns a copy that runs for a deployment, optionally repeating a stopped or failed run. */
    public RunRequest inPlaceOf(String deployed, String run) {
        return toBuilder().deployment(deployed).retried(run).build();
    }

    /** Returns a copy with a DAG and URIs whose placeholders have been filled. */
    public RunRequest filled(
            DagArchive other, Map<String, String> otherInputs, Map<String, String> otherOutputs) {
        return toBuilder().archive(other).inputs(otherInputs).outputs(otherOutputs).build();
    }

    /** Returns a copy that replays an earlier run's rejected rows. */
    public RunRequest replaying(RowReplay rows) {
        return toBuilder().replay(rows).build();
    }

    /** Returns a copy that uses an engine. */
    public RunRequest on(String named) {
        return toBuilder().engine(named).build();
    }

    /** Creates a request with owner-only output permissions. */
    public RunRequest(
            DagArchive archive,
            Map<String, String> inputs,
            Map<String, String> outputs,
            @Nullable IsolationLevel isolation,
            boolean best,
            boolean dryRun,
            @Nullable Path rejections,
            Path workspace,
            List<Plugin> builds,
            @Nullable Path recordings) {
        this(
                archive,
                inputs,
                outputs,
                isolation,
                best,
                dryRun,
                rejections,
                workspace,
                builds,
                recordings,
                "");
    }

    /** Creates a request that uses the installed plugins. */
    public RunRequest(
            DagArchive archive,
            Map<String, String> inputs,
            Map<String, String> outputs,
            @Nullable IsolationLevel isolation,
            boolean best,
            boolean dryRun,
            @Nullable Path rejections,
            Path workspace) {
        this(
                archive,
                inputs,
                outputs,
                isolation,
                best,
                dryRun,
                rejections,
                workspace,
                List.of(),
                null);
    }
}
