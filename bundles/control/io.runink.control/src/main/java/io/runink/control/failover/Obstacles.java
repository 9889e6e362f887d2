package io.runink.control.failover;

import io.runink.api.barn.BarnImage;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Program;
import io.runink.api.herd.Herd;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.node.NodeLink;
import io.runink.api.node.NodeSecret;
import io.runink.api.node.NodeState;
import io.runink.api.plan.Assignment;
import io.runink.api.run.NodeFit;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.Reach;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunRequest;
import io.runink.api.run.Standing;
import io.runink.api.run.WaitReason;
import io.runink.control.node.DeploymentOwner;
import io.runink.control.node.FileAccess;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Explains why work waits for a lost node. All methods depend only on their arguments. */
public final class Obstacles {

    private Obstacles() {}

    /**
     * Returns why no node can plan a request in place of the absent node {@code home}.
     *
     * @param files the files that its runs require
     */
    public static Optional<String> of(
            RunRequest request, List<Path> files, String home, Herd herd, BarnImage image) {
        String manager =
                DeploymentOwner.manager(
                        home, request.workspace().toString(), request.engine(), image);
        if (manager.equals(home)) {
            return Optional.of(text(home, image, "no other node is ready"));
        }
        FileAccess access = new FileAccess(image, manager, home, request.workspace());
        return files.stream()
                .filter(it -> !access.shares(it))
                .findFirst()
                .map(it -> "only that node has the directory '" + it.getParent() + "'")
                .or(() ->
                        access.offersWorkspace()
                                ? Optional.empty()
                                : inWorkspace(request, home, herd, image))
                .map(it -> text(home, image, it));
    }

    /** Returns what a request needs in the workspace, other than datasets. */
    private static Optional<String> inWorkspace(
            RunRequest request, String home, Herd herd, BarnImage image) {
        Dag dag = request.archive().dag();
        IsolationLevel level = Objects.requireNonNullElse(request.isolation(), herd.isolation());
        Stream<String> programs =
                dag.nodes().stream()
                        .filter(it ->
                                level.compareTo(IsolationLevel.SANDBOX) < 0
                                        && Program.of(it).isPresent())
                        .map(it ->
                                "the program of '%s' runs in its workspace at isolation level '%s'"
                                        .formatted(it.name(), level.text()));
        List<String> used =
                dag.nodes().stream()
                        .flatMap(it -> dag.authority(it.name()).secrets().stream())
                        .filter(it ->
                                !image.governance().vault(herd.name()).secrets().containsKey(it))
                        .toList();
        Stream<String> secrets =
                Optional.ofNullable(image.nodes().get(home)).stream()
                        .flatMap(it -> it.offer().storages().stream())
                        .flatMap(it -> NodeSecret.parse(it).stream())
                        .filter(it ->
                                it.node().equals(home)
                                        && it.herd().equals(herd.name())
                                        && used.contains(it.name()))
                        .map(it ->
                                "secret '"
                                        + it.name()
                                        + "' is a file on that node, and is not in the vault");
        return Stream.concat(programs, secrets).findFirst();
    }

    /** Returns why a run waits for a lost node; empty if it does not. */
    public static Optional<String> of(QueuedRun queued, BarnImage image, Instant now) {
        RunRecord run = image.runs().get(queued.run());
        Assignment placed = image.assignments().get(queued.run());
        if (run == null || (placed == null && queued.notBefore().isAfter(now))) {
            return Optional.empty();
        }
        return placed == null
                ? unplaced(queued, run, image)
                : placed(queued, placed.agent(), image);
    }

    private static Optional<String> placed(QueuedRun queued, String node, BarnImage image) {
        NodeState state = image.nodes().get(node);
        Instant since = Standing.of(queued).placed();
        // A node without a server counts as lost, but executes the runs of its commands.
        if (state == null
                || state.status() != NodeState.Status.LOST
                || (since != null && since.isAfter(state.since()))) {
            return Optional.empty();
        }
        Reach reach = queued.reach();
        String why =
                reach == null
                        ? "it was submitted to an older version"
                        : reach.outside()
                                ? "a sink does not support takeover, a step uses hosts, or the run"
                                        + " selects a build of a plugin"
                                : "no ready node has the files and plugins to finish it";
        return Optional.of(text(node, image, why));
    }

    private static Optional<String> unplaced(QueuedRun queued, RunRecord run, BarnImage image) {
        List<NodeState> suited =
                image.nodes().values().stream()
                        .filter(it -> NodeFit.lacks(queued, run.lock(), ready(it)).isEmpty())
                        .toList();
        if (suited.isEmpty()
                || suited.stream().anyMatch(it -> it.status() != NodeState.Status.LOST)) {
            return Optional.empty();
        }
        String why =
                image.nodes().values().stream()
                        .filter(it -> it.status() == NodeState.Status.READY)
                        .findFirst()
                        .flatMap(it ->
                                NodeFit.lacks(queued, run.lock(), it)
                                        .map(lack -> "node '" + it.name() + "' " + lack))
                        .orElse("no other node is ready");
        return Optional.of(text(suited.getFirst().name(), image, why));
    }

    /** Adds the members that accept no runs yet to the reason why a run finds no node. */
    public static WaitReason withJoining(
            WaitReason reason, @Nullable NodeLink link, BarnImage image) {
        if (link == null
                || image.nodes().isEmpty()
                || (reason.cause() != WaitReason.Cause.NO_NODE
                        && reason.cause() != WaitReason.Cause.NO_ROOM)) {
            return reason;
        }
        String joining =
                link.others().stream()
                        .filter(it -> !image.nodes().containsKey(it))
                        .map(it -> "; node '" + it + "' is still joining, or has no server running")
                        .collect(Collectors.joining());
        return new WaitReason(reason.cause(), reason.reason() + joining, reason.change());
    }

    private static NodeState ready(NodeState node) {
        return new NodeState(node.offer(), node.life(), NodeState.Status.READY, node.since());
    }

    private static String text(String node, BarnImage image, String why) {
        return "waits for node '%s', which is %s: %s"
                .formatted(
                        node,
                        image.nodes().containsKey(node)
                                ? "lost"
                                : "not running a server, or was removed",
                        why);
    }
}
