package io.runink.operations.node;

import io.runink.api.barn.BarnImage;
import io.runink.api.node.NodeOffer;
import io.runink.api.plan.Assignment;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The runs of a node: the IDs of those that the caller may see, and the number of others. */
public record NodeRuns(List<String> visible, int others) {

    /** Returns the runs that a node still has to finish, which excludes held runs. */
    public static List<String> active(String node, BarnImage image) {
        return image.assignments().values().stream()
                .filter(it -> it.uses(node))
                .map(Assignment::run)
                .filter(it -> {
                    RunRecord run = image.runs().get(it);
                    return run != null && run.status() != RunStatus.HELD;
                })
                .toList();
    }

    /**
     * Returns the runs that fail if a node is forgotten: its own, and those that need its files.
     */
    public static List<String> dependent(String node, BarnImage image) {
        List<String> dependent = new ArrayList<>();
        for (RunRecord run : image.runs().values()) {
            Assignment placed = image.assignments().get(run.run());
            QueuedRun queued = image.automation().queue().get(run.run());
            boolean waits =
                    run.status() == RunStatus.PENDING
                            && queued != null
                            && queued.storages().contains(NodeOffer.own(node));
            boolean there = placed != null && placed.agent().equals(node);
            if (!run.status().ended() && (waits || there)) {
                dependent.add(run.run());
            }
        }
        return dependent;
    }

    /** Hides the IDs of the runs that are not visible. */
    public static NodeRuns of(List<String> runs, Set<String> visible) {
        List<String> seen = runs.stream().filter(visible::contains).toList();
        return new NodeRuns(seen, runs.size() - seen.size());
    }
}
