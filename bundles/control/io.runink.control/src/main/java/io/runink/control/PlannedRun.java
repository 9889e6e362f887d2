package io.runink.control;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.TaskNode;
import io.runink.api.deploy.RunCause;
import io.runink.api.herd.Herd;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.Plan;
import io.runink.api.plan.RowReplay;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRequest;
import io.runink.support.run.RunAttributes;
import io.runink.support.run.TrialOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A validated and planned request.
 *
 * @param uris the absolute URI of each node; see {@link DatasetResolver}
 * @param lock the digests of the plugins that the run uses
 * @param movable whether another node may take over its sinks in external systems
 */
record PlannedRun(
        RunRequest request,
        SortedMap<String, String> uris,
        Herd herd,
        Plan plan,
        List<String> lock,
        boolean movable) {

    /**
     * Registers the DAG in its herd. If it is already registered, the caller needs no permission to
     * register DAGs.
     *
     * @param store the Barn with unrestricted access
     */
    void record(Barn store, Barn caller) {
        String scenario = request.archive().dag().scenario();
        String digest = request.archive().digest();
        if (!scenario.equals(store.image().dags().get(herd.name() + "/" + digest))) {
            caller.submit(new BarnCommand.PutDag(herd.name(), scenario, digest));
        }
    }

    BarnCommand.OpenRun opened(String run, Instant started) {
        return opened(run, started, RunCause.UNKNOWN);
    }

    BarnCommand.OpenRun opened(String run, Instant started, RunCause cause) {
        return new BarnCommand.OpenRun(
                run,
                herd.name(),
                request.archive().dag().scenario(),
                request.archive().digest(),
                lock,
                started,
                origin(run, cause));
    }

    /** Returns the absolute URIs of the run's outputs that can trigger deployments. */
    List<String> published() {
        return published(request.archive().dag(), uris);
    }

    /** Like {@link #written}, without the dead-letter queue, which triggers nothing. */
    static List<String> published(Dag dag, SortedMap<String, String> uris) {
        SortedMap<String, String> others = new TreeMap<>(uris);
        dag.nodes(Node.Dlq.class).forEach(it -> others.remove(it.name()));
        return written(dag, others);
    }

    /** Returns the URIs that a DAG writes, given the URI of each node. */
    static List<String> written(Dag dag, SortedMap<String, String> uris) {
        Stream<String> sinks =
                uris.entrySet().stream()
                        .filter(it ->
                                !(dag.node(it.getKey()) instanceof Node.Source source)
                                        || source.options().containsKey(TrialOption.NAME))
                        .map(Map.Entry::getValue);
        Stream<String> declared =
                TaskNode.executed(dag, uris).stream()
                        .flatMap(it -> it.values(TaskNode.WRITES).stream());
        return Stream.concat(sinks, declared).toList();
    }

    /** Only a run whose request permits it gets a key, without which no agent executes a task. */
    private RunOrigin origin(String run, RunCause cause) {
        String key = request.task();
        boolean executes =
                !key.isEmpty()
                        && !request.dryRun()
                        && request.replay() == null
                        && TaskNode.executed(request.archive().dag(), uris).isPresent();
        RunOrigin origin = origin(cause);
        return executes ? origin.withTask(key.equals(RunRequest.NEW_TASK) ? run : key) : origin;
    }

    private RunOrigin origin(RunCause cause) {
        RowReplay replay = request.replay();
        return new RunOrigin(
                request.deployment(),
                request.partition(),
                request.retried(),
                request.workspace().toAbsolutePath().toString(),
                new TreeMap<>(request.inputs()),
                new TreeMap<>(request.outputs()),
                request.isolation(),
                RunAttributes.of(request).withZoneOf(request).withCause(cause).entries(),
                request.access(),
                replay == null ? null : replay.brief(),
                request.engine(),
                request.connections(),
                request.parameters());
    }

    /** Returns the run's URIs, with each output directory resolved to the file that it adds. */
    private SortedMap<String, String> uris(String run) {
        SortedMap<String, String> named = new TreeMap<>(uris);
        named.replaceAll((node, uri) ->
                DatasetUri.file(uri)
                        .filter(_ -> DatasetUri.folder(uri))
                        .map(it -> it.added(run).toString())
                        .orElse(uri));
        return named;
    }

    /** Adds the details that the agent needs to a placement. */
    Assignment complete(Assignment placed) {

        Path recordings = request.recordings();
        return (movable ? placed.movable() : placed)
                .resolved(uris(placed.run()), request.workspace().toAbsolutePath().toString())
                .recorded(recordings == null ? "" : recordings.toString())
                .accessible(request.access())
                .rereading(RunAttributes.of(request).withZoneOf(request).forAssignment().entries())
                .partitioned(request.partition())
                .replaying(request.replay())
                .binding(bound());
    }

    private Assignment.@Nullable Bound bound() {
        SortedMap<String, String> replaced = new TreeMap<>(request.inputs());
        replaced.putAll(request.outputs());
        return origin(RunCause.UNKNOWN).binds()
                ? new Assignment.Bound(request.connections(), request.parameters(), replaced)
                : null;
    }
}
