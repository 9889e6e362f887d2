package io.runink.control.node;

import io.runink.api.barn.BarnImage;
import io.runink.api.barn.Facts;
import io.runink.api.node.NodeOffer;
import io.runink.api.node.NodeState;
import io.runink.api.node.SharedDirectories;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells whether a node has the files of a workspace that may belong to another node. The same path
 * can be a different directory on each machine, so the storages that they offer are compared.
 *
 * @param node the node that plans a run
 * @param home the node on which the workspace was deployed or submitted
 */
public record FileAccess(BarnImage image, String node, String home, Path workspace) {

    public FileAccess {
        workspace = workspace.toAbsolutePath().normalize();
    }

    /** Returns whether the node offers the workspace. Reads no files. */
    public boolean offersWorkspace() {
        return offers(workspace).orElse(false);
    }

    /** Returns whether a file is the same on both nodes, as far as is known. Reads no files. */
    public boolean shares(Path file) {
        return node.equals(home) || offers(file).orElseGet(this::offersWorkspace);
    }

    /** Returns empty if no run has used the file's directory. */
    private Optional<Boolean> offers(Path file) {
        NodeState state = image.nodes().get(node);
        // A forgotten node has left nothing to compare with.
        NodeState reference = image.nodes().getOrDefault(home, state);
        return innermost(file, Stream.ofNullable(reference))
                .map(it -> state != null && state.offer().storages().contains(it));
    }

    /** Returns whether a file belongs on this machine, which must be that of the node. */
    public boolean local(Path file) {
        return !Facts.enabled(image)
                || (shares(file) && (!file.startsWith(workspace) || Files.isDirectory(workspace)));
    }

    /** Returns the storage of a file; empty if it is neither here nor known to be elsewhere. */
    public Optional<String> storage(Path file) {
        if (local(file)) {
            return Optional.of(SharedDirectories.storage(file, workspace, node));
        }
        NodeState known = node.equals(home) ? null : image.nodes().get(home);
        return known == null
                ? innermost(
                        file, image.nodes().values().stream().filter(it -> !it.name().equals(node)))
                : innermost(file, Stream.of(known)).or(() -> Optional.of(NodeOffer.own(home)));
    }

    private static Optional<String> innermost(Path file, Stream<NodeState> nodes) {
        return nodes.flatMap(it -> it.offer().storages().stream())
                .filter(it ->
                        it.contains(" /") && file.startsWith(it.substring(it.indexOf(' ') + 1)))
                .max(Comparator.comparingInt(String::length));
    }
}
