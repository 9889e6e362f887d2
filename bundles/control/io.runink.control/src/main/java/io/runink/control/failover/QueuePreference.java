package io.runink.control.failover;

import io.runink.api.barn.BarnImage;
import io.runink.api.node.NodeOffer;
import io.runink.api.node.NodeState;
import io.runink.api.plan.Usage;
import io.runink.api.run.NodeFit;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.Reach;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Keeps a run on the nodes that can write its dead-letter queue, while any is available. */
public final class QueuePreference {

    /** Nodes offer a directory only after a run has named it, which takes them less than this. */
    private static final Duration OFFERED_WITHIN = Duration.ofSeconds(10);

    private QueuePreference() {}

    /** Returns the run as the scheduler must see it. */
    public static QueuedRun applied(QueuedRun run, BarnImage image, Instant now) {
        Reach reach = run.reach();
        if (reach == null || reach.rejections().isEmpty()) {
            return run;
        }
        List<NodeState> offering =
                image.nodes().values().stream()
                        .filter(it -> it.offer().storages().contains(reach.rejections()))
                        .toList();
        boolean available =
                offering.isEmpty()
                        ? !reach.rejections().startsWith(NodeOffer.own(""))
                                && now.isBefore(run.notBefore().plus(OFFERED_WITHIN))
                        : offering.stream().anyMatch(it -> suits(run, it));
        return available ? run.reaching(reach.strict()) : run;
    }

    /** Ignores plugins, secrets and scripts, which a node is about to copy. */
    private static boolean suits(QueuedRun run, NodeState node) {
        SortedSet<String> storages = new TreeSet<>(run.storages());
        storages.removeIf(NodeFit::copied);
        Usage capacity = Usage.capacity(NodeFit.capacity(node.offer()));
        return NodeFit.lacks(run.reaching(new Reach(storages, false)), List.of(), node).isEmpty()
                && (!run.portable().isEmpty()
                        || Usage.of(run.assignment().plan()).fitsIn(capacity));
    }
}
