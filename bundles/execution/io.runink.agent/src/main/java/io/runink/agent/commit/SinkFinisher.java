package io.runink.agent.commit;

import io.runink.api.dag.Edge;
import io.runink.api.dag.RemoteUri;
import io.runink.api.dag.TaskNode;
import io.runink.api.engine.StagingBucket;
import io.runink.api.error.Problem;
import io.runink.api.node.NodeState;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.SlicePlan;
import io.runink.api.run.RunRecord;
import io.runink.api.slice.SinkTask;
import io.runink.api.slice.SliceMessage.Committed;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Commits or aborts the data that the sinks of a run prepared in external systems. */
@FunctionalInterface
public interface SinkFinisher {

    /**
     * Executes the tasks. Idempotent.
     *
     * @param results receives the changes and warnings of the commits
     * @return the problems of the tasks that failed; empty if all succeeded
     */
    List<Problem> finish(Assignment assignment, List<SinkTask> tasks, Consumer<Committed> results)
            throws InterruptedException;

    /** Executes tasks whose results are not needed. */
    default List<Problem> finish(Assignment assignment, List<SinkTask> tasks)
            throws InterruptedException {
        return finish(assignment, tasks, _ -> {});
    }

    /** Returns tasks that undo any changes a run's sinks made in external systems. */
    static List<SinkTask> aborts(Assignment assignment) {
        List<SinkTask> tasks = new ArrayList<>();
        assignment
                .uris()
                .forEach((node, uri) -> {
                    // Only rejections leave a sink. A source may have the same URI as a sink.
                    boolean sink =
                            assignment.plan().crossings().stream()
                                    .filter(it -> it.kind() != Edge.Kind.REJECTIONS)
                                    .noneMatch(it -> it.from().equals(node));
                    // A task without outputs has a single slice, so no edge crosses from it.
                    boolean task =
                            assignment.plan().slices().stream()
                                    .anyMatch(it ->
                                            it.name().equals(TaskNode.SLICE)
                                                    && it.nodes().contains(node));
                    if (sink && !task && RemoteUri.parse(uri).isPresent()) {
                        tasks.add(new SinkTask(node, uri, null));
                    }
                });
        for (SlicePlan slice : assignment.plan().slices()) {
            // Any abort makes an engine's slice clear its bucket, so ensure that it has one.
            StagingBucket.of(slice.engine())
                    .ifPresent(it ->
                            tasks.add(new SinkTask(slice.nodes().getFirst(), it.address(), null)));
        }
        return tasks;
    }

    /**
     * Returns the task that commits a run's prepared data in an external system; empty if none of
     * its sinks writes there.
     */
    static Optional<SinkTask> commit(Assignment assignment, RunRecord.Publication publication) {
        // An engine's sources look like sinks in the plan, but precede them.
        List<String> order =
                assignment.plan().slices().stream().flatMap(it -> it.nodes().stream()).toList();
        return aborts(assignment).stream()
                .filter(it ->
                        RemoteUri.parse(it.uri())
                                .filter(uri -> uri.toString().equals(publication.target()))
                                .isPresent())
                .max(Comparator.comparingInt(it -> order.indexOf(it.node())))
                .map(it -> new SinkTask(it.node(), it.uri(), publication.staged()));
    }

    /** Returns the aborts of a discarded run. If it has moved, they revoke its commits first. */
    static List<SinkTask> discards(
            Assignment assignment, List<RunRecord.Publication> publications) {
        Map<String, String> prepared = new HashMap<>();
        if (assignment.stagingToken() != assignment.token()) {
            for (RunRecord.Publication it : publications) {
                commit(assignment, it).ifPresent(task -> prepared.put(task.node(), it.staged()));
            }
        }
        return aborts(assignment).stream()
                .map(it -> new SinkTask(it.node(), it.uri(), null, prepared.get(it.node())))
                .toList();
    }

    /** Returns whether a discard must succeed, because a lost node may otherwise still commit. */
    static boolean mustFence(List<SinkTask> discards, Collection<NodeState.Status> nodes) {
        return nodes.contains(NodeState.Status.LOST)
                && discards.stream().anyMatch(it -> it.revoked() != null);
    }
}
