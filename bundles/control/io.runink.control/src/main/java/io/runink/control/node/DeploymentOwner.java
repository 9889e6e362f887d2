package io.runink.control.node;

import io.runink.api.barn.BarnImage;
import io.runink.api.barn.Facts;
import io.runink.api.deploy.Deployment;
import io.runink.api.node.NodeState;
import io.runink.api.node.NodeState.Status;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Determines which node manages a deployment: normally the one where it was deployed, even while it
 * drains. If that node is lost or removed, a ready node takes over, preferably one with access to
 * the workspace. If two nodes briefly both claim it, the Barn lets only one start a run.
 */
public final class DeploymentOwner {

    private DeploymentOwner() {}

    /** Returns whether a node manages a deployment. */
    public static boolean is(String node, Deployment deployment, BarnImage image) {
        return is(node, deployment.node(), deployment.workspace(), deployment.engine(), image);
    }

    /** Returns whether a node manages a deployment or workflow that belongs to node {@code own}. */
    public static boolean is(
            String node, String own, String directory, String engine, BarnImage image) {
        return manager(own, directory, engine, image).equals(node);
    }

    /**
     * Returns whether a node is lost, forgotten or restricted, so that another must do its work.
     */
    public static boolean absent(String node, BarnImage image) {
        NodeState known = image.nodes().get(node);
        return !image.nodes().isEmpty()
                && (known == null || known.status() == Status.LOST || Facts.restricts(node, image));
    }

    /** Returns the node that manages work of node {@code own}; that node if no other can. */
    public static String manager(String own, String directory, String engine, BarnImage image) {
        // Older versions configure engines per node, and need the workspace to plan a run.
        boolean anywhere = Facts.enabled(image);
        if (!absent(own, image) || (!anywhere && !engine.isEmpty())) {
            return own;
        }
        Path workspace = Path.of(directory);
        List<NodeState> ready =
                image.nodes().values().stream()
                        .filter(it -> it.status() == Status.READY)
                        .filter(it -> !Facts.restricts(it.name(), image))
                        .toList();
        return ready.stream()
                .filter(it ->
                        anywhere
                                ? new FileAccess(image, it.name(), own, workspace).offersWorkspace()
                                : sees(it, workspace))
                .findFirst()
                .or(() ->
                        ready.stream()
                                .filter(_ -> anywhere)
                                .max(Comparator.comparingLong(it -> common(it, own, image))))
                .map(NodeState::name)
                .orElse(own);
    }

    /** Counts the directories that two nodes share. */
    private static long common(NodeState node, String other, BarnImage image) {
        return Optional.ofNullable(image.nodes().get(other)).stream()
                .flatMap(it -> it.offer().storages().stream())
                .filter(it -> it.contains(" /") && node.offer().storages().contains(it))
                .count();
    }

    /**
     * Returns the node for a deployment of a project: the one that has the project's files, since a
     * load balancer may send each apply to another node.
     *
     * @param node this node, which a new project gets
     */
    public static String of(String node, String project, String herd, Path root, BarnImage image) {
        String workspace = root.toAbsolutePath().toString();
        return image.automation().deployments(herd).stream()
                .filter(it -> it.project().equals(project) && it.workspace().equals(workspace))
                .map(Deployment::node)
                .filter(it -> image.nodes().containsKey(it))
                .findFirst()
                .orElse(node);
    }

    private static boolean sees(NodeState node, Path workspace) {
        return node.offer().storages().stream()
                .filter(it -> it.contains(" /"))
                .map(it -> Path.of(it.substring(it.indexOf(' ') + 1)))
                .anyMatch(workspace::startsWith);
    }
}
