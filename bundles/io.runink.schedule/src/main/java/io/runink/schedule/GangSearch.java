package io.runink.schedule;

import io.runink.api.plan.Gang;
import io.runink.api.plan.Usage;
import io.runink.api.run.NodeFit;
import io.runink.api.run.QueuedRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds nodes for a run that none can hold by itself. Such runs are few, so nothing is remembered:
 * each search looks at every node.
 */
final class GangSearch {

    private final NodeTable nodes;
    private final RunClass those;
    private final Gang gang;
    private final NodeSet suited;

    private GangSearch(NodeTable nodes, RunClass those) {
        this.nodes = nodes;
        this.those = those;
        this.gang = Objects.requireNonNull(those.needs().gang());
        QueuedRun guest = Objects.requireNonNull(those.first()).run().asGuest();
        this.suited = nodes.suiting(guest, RunClass.Terms.of(guest, those.needs().terms().lock()));
    }

    /**
     * The search for such runs; null where they stay together. Those that an empty node could hold
     * do, and wait for it: rows cost more between nodes than in shared memory.
     */
    static @Nullable GangSearch of(NodeTable nodes, RunClass those) {
        return those.gang() && !nodes.everFits(those) ? new GangSearch(nodes, those) : null;
    }

    /** Whether such a run has room now, on one node or as a gang. */
    static boolean fits(NodeTable nodes, RunClass those) {
        GangSearch gang = of(nodes, those);
        return gang == null ? nodes.fits(those) : gang.now(null).isPresent();
    }

    /** The same if the nodes were empty. */
    static boolean everFits(NodeTable nodes, RunClass those) {
        GangSearch gang = of(nodes, those);
        return gang == null ? nodes.everFits(those) : gang.ever(null).isPresent();
    }

    /** Whether a node could have some of the slices. */
    boolean suits(int node) {
        return suited.has(node);
    }

    /**
     * Where such a run could start now.
     *
     * @param closed nodes that it may not take; null for none
     */
    Optional<Gang.Layout> now(@Nullable NodeSet closed) {
        return gang.layOut(rooms(closed, false));
    }

    /** The same if the nodes were empty. */
    Optional<Gang.Layout> ever(@Nullable NodeSet closed) {
        return gang.layOut(rooms(closed, true));
    }

    private List<Gang.Room> rooms(@Nullable NodeSet closed, boolean empty) {
        List<Gang.Room> rooms = new ArrayList<>();
        for (int node = 0; node < nodes.size(); node++) {
            boolean open = suited.has(node) && (closed == null || !closed.has(node));
            if (open && (empty || !nodes.meets(those, node))) {
                Usage free =
                        empty
                                ? Usage.capacity(NodeFit.capacity(nodes.state(node).offer()))
                                : new Usage(
                                        Long.MAX_VALUE,
                                        nodes.cpu(node),
                                        nodes.memory(node),
                                        Long.MAX_VALUE);
                rooms.add(new Gang.Room(nodes.state(node).name(), free, those.nodes().has(node)));
            }
        }
        return rooms;
    }
}
