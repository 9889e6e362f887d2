package io.runink.barn.state.failover;

import io.runink.api.barn.BarnImage;
import io.runink.api.node.NodeState;
import io.runink.api.run.NodeFit;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.Reach;
import io.runink.api.run.RunRecord;
import java.util.Comparator;
import java.util.Optional;

/** Decides whether and where a lost node's run continues. All methods are pure. */
public final class Takeover {

    private Takeover() {}

    /** Whether a new attempt may start while the outcome of the previous one is unknown. */
    public static boolean moves(QueuedRun queued) {
        Reach reach = queued.reach();
        return reach != null && !reach.outside();
    }

    /** Finds a node to finish a held or committed run, preferably one that sees all its files. */
    public static Optional<String> heir(
            RunRecord run, QueuedRun queued, String gone, BarnImage image) {
        return image.nodes().values().stream()
                .filter(it -> inherits(it, run, queued, gone))
                .min(
                        Comparator.comparing(
                                it -> !it.offer().storages().contains(queued.rejections())))
                .map(NodeState::name);
    }

    /**
     * Whether a node can finish a held or committed run. Files need only be renamed, but external
     * data is published by a slice, which has the requirements of the run.
     */
    public static boolean inherits(NodeState node, RunRecord run, QueuedRun queued, String gone) {
        if (node.name().equals(gone) || node.status() != NodeState.Status.READY) {
            return false;
        }
        return run.publications().stream().anyMatch(RunRecord.Publication::remote)
                ? queued.assignment().attempt() != null
                        && NodeFit.lacks(queued, run.lock(), node).isEmpty()
                : node.offer().storages().containsAll(queued.storages());
    }
}
