package io.runink.cli.server;

import io.runink.api.barn.BarnImage;
import io.runink.api.node.NodeOffer;
import io.runink.api.plan.Assignment;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.cli.console.NumberFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Runs of a node. Whoever empties a node has to know of all of them, but reads the names of those
 * alone whose herds the policies show.
 *
 * @param seen the runs that the caller may see
 * @param others how many more there are
 */
record NodeRuns(List<String> seen, int others) {

    /**
     * What a node works on or has to finish; held runs only wait there.
     *
     * @param image all that the Barn has
     */
    static List<String> atWork(String node, BarnImage image) {
        return image.assignments().values().stream()
                .filter(it -> it.uses(node))
                .map(Assignment::run)
                .filter(it -> {
                    RunRecord run = image.runs().get(it);
                    return run != null && run.status() != RunStatus.HELD;
                })
                .toList();
    }

    /** What fails once a node is forgotten: the runs that it has, and those that no other takes. */
    static List<String> bound(String node, BarnImage image) {
        List<String> bound = new ArrayList<>();
        for (RunRecord run : image.runs().values()) {
            Assignment placed = image.assignments().get(run.run());
            QueuedRun queued = image.automation().queue().get(run.run());
            boolean waits =
                    run.status() == RunStatus.PENDING
                            && queued != null
                            && queued.storages().contains(NodeOffer.own(node));
            boolean there = placed != null && placed.agent().equals(node);
            if (!run.status().ended() && (waits || there)) {
                bound.add(run.run());
            }
        }
        return bound;
    }

    /**
     * The same runs as somebody sees them.
     *
     * @param visible all runs that they may see
     */
    static NodeRuns of(List<String> runs, Set<String> visible) {
        List<String> seen = runs.stream().filter(visible::contains).toList();
        return new NodeRuns(seen, runs.size() - seen.size());
    }

    int count() {
        return seen.size() + others;
    }

    /** Their names, and how many have none here. */
    String text(NumberFormatter numbers) {
        List<String> parts = new ArrayList<>(seen);
        if (others > 0) {
            parts.add(numbers.count(others, "run") + " that you may not see");
        }
        return String.join(", ", parts);
    }
}
