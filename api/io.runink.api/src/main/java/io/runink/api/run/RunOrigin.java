package io.runink.api.run;

import io.runink.api.herd.Connection;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.RowReplay;
import java.time.ZoneId;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a run. Together with its DAG, they are sufficient to repeat it.
 *
 * @param deployment the deployment that it runs for; empty for a manual run
 * @param partition its partition; empty for all data
 * @param retried the run that it repeats; empty for none
 * @param workspace the base directory for relative paths
 * @param inputs the replacement source URIs, by DAG node
 * @param outputs the replacement sink URIs, by DAG node
 * @param isolation the requested level; null for the herd's level
 * @param again the values from which incremental sources reread rows, by source; keys that start
 *     with a slash store the bookmark mode, the plugin settings and the cause of the run
 * @param access the permissions of output files; empty for owner-only
 * @param replay the rejected rows that it replays; null for none, and in records of earlier
 *     versions
 * @param engine the engine that it used; empty for none, and in records of earlier versions
 * @param connections the connections that it was bound to, by name
 * @param parameters the values of all parameters of its DAG, by name
 * @param task the idempotency key of its task; null if it has none, or may not execute it
 */
public record RunOrigin(
        String deployment,
        String partition,
        String retried,
        String workspace,
        SortedMap<String, String> inputs,
        SortedMap<String, String> outputs,
        @Nullable IsolationLevel isolation,
        SortedMap<String, String> again,
        String access,
        @Nullable RowReplay replay,
        String engine,
        SortedMap<String, Connection> connections,
        SortedMap<String, String> parameters,
        @Nullable String task) {

    /** The reserved entry of {@code again} for a run whose values are not its deployment's. */
    public static final String OTHER_VALUES = "/other-values";

    /**
     * The reserved entry of {@code again} with which the Barn rejects a run or workflow while
     * another does the same work. It is not stored, so retries do not inherit it.
     */
    public static final String EXCLUSIVE = "/exclusive";

    /** The reserved entry of {@code again} with the time zone of the partition. */
    public static final String ZONE = "/zone";

    public RunOrigin {
        Objects.requireNonNull(deployment, "deployment is null");
        Objects.requireNonNull(partition, "partition is null");
        Objects.requireNonNull(retried, "retried is null");
        Objects.requireNonNull(workspace, "workspace is null");
        inputs = Collections.unmodifiableSortedMap(new TreeMap<>(inputs));
        outputs = Collections.unmodifiableSortedMap(new TreeMap<>(outputs));
        again = Collections.unmodifiableSortedMap(new TreeMap<>(again));
        Objects.requireNonNull(access, "access is null");
        engine = engine == null ? "" : engine;
        connections =
                connections == null
                        ? Collections.emptySortedMap()
                        : Collections.unmodifiableSortedMap(new TreeMap<>(connections));
        parameters =
                parameters == null
                        ? Collections.emptySortedMap()
                        : Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
    }

    /** Creates the origin of a run without a task. */
    public RunOrigin(
            String deployment,
            String partition,
            String retried,
            String workspace,
            SortedMap<String, String> inputs,
            SortedMap<String, String> outputs,
            @Nullable IsolationLevel isolation,
            SortedMap<String, String> again,
            String access,
            @Nullable RowReplay replay,
            String engine,
            SortedMap<String, Connection> connections,
            SortedMap<String, String> parameters) {
        this(
                deployment,
                partition,
                retried,
                workspace,
                inputs,
                outputs,
                isolation,
                again,
                access,
                replay,
                engine,
                connections,
                parameters,
                null);
    }

    /** Returns a copy whose run executes its task with the given idempotency key. */
    public RunOrigin withTask(String key) {
        return new RunOrigin(
                deployment,
                partition,
                retried,
                workspace,
                inputs,
                outputs,
                isolation,
                again,
                access,
                replay,
                engine,
                connections,
                parameters,
                key);
    }

    /** Returns a copy with the given entries. */
    public RunOrigin withAgain(SortedMap<String, String> entries) {
        return new RunOrigin(
                deployment,
                partition,
                retried,
                workspace,
                inputs,
                outputs,
                isolation,
                entries,
                access,
                replay,
                engine,
                connections,
                parameters,
                task);
    }

    /** Returns whether the run does its deployment's work, and so completes a partition. */
    public boolean asDeployed() {
        return !deployment.isEmpty() && !again.containsKey(OTHER_VALUES);
    }

    /** Returns whether the run has connections or parameters, which older nodes would ignore. */
    public boolean binds() {
        return !connections.isEmpty() || !parameters.isEmpty();
    }

    /** Creates the origin of a run without connections or parameters. */
    public RunOrigin(
            String deployment,
            String partition,
            String retried,
            String workspace,
            SortedMap<String, String> inputs,
            SortedMap<String, String> outputs,
            @Nullable IsolationLevel isolation,
            SortedMap<String, String> again,
            String access,
            @Nullable RowReplay replay,
            String engine) {
        this(
                deployment,
                partition,
                retried,
                workspace,
                inputs,
                outputs,
                isolation,
                again,
                access,
                replay,
                engine,
                new TreeMap<>(),
                new TreeMap<>());
    }

    /** Creates the origin of a run without an engine. */
    public RunOrigin(
            String deployment,
            String partition,
            String retried,
            String workspace,
            SortedMap<String, String> inputs,
            SortedMap<String, String> outputs,
            @Nullable IsolationLevel isolation,
            SortedMap<String, String> again,
            String access,
            @Nullable RowReplay replay) {
        this(
                deployment,
                partition,
                retried,
                workspace,
                inputs,
                outputs,
                isolation,
                again,
                access,
                replay,
                "");
    }

    /** Creates the origin of a run that is not a replay. */
    public RunOrigin(
            String deployment,
            String partition,
            String retried,
            String workspace,
            SortedMap<String, String> inputs,
            SortedMap<String, String> outputs,
            @Nullable IsolationLevel isolation,
            SortedMap<String, String> again,
            String access) {
        this(
                deployment,
                partition,
                retried,
                workspace,
                inputs,
                outputs,
                isolation,
                again,
                access,
                null);
    }

    /** Returns the time zone of the partition; UTC in records of earlier versions. */
    public ZoneId zone() {
        return ZoneId.of(again.getOrDefault(ZONE, "UTC"));
    }
}
