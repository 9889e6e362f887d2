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
 * Finds nodes for a run that does not fit on any single node. Such runs are rare, so nothing is
 * cached and each search examines every node.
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
     * Returns the search for a class; null if its runs are not split. A run that fits on an idle
     * node waits for one, because rows cost more to move between nodes than in shared memory.
     */
    static @Nullable GangSearch of(NodeTable nodes, RunClass those) {
        return those.gang() && !nodes.everFits(those) ? new GangSearch(nodes, those) : null;
    }

    /** Returns whether a run of the class fits now, on one node or as a gang. */
    static boolean fits(NodeTable nodes, RunClass those) {
        GangSearch gang = of(nodes, those);
        return gang == null ? nodes.fits(those) : gang.now(null).isPresent();
    }

    /** Returns whether a run of the class would fit if all nodes were idle. */
    static boolean everFits(NodeTable nodes, RunClass those) {
        GangSearch gang = of(nodes, those);
        return gang == null ? nodes.everFits(those) : gang.ever(null).isPresent();
    }

    /** Returns whether a node is eligible for some of the slices. */
    boolean suits(int node) {
        return suited.has(node);
    }

    /**
     * Returns a layout in which a run of the class could start now.
     *
     * @param closed the excluded nodes; null for none
     */
    Optional<Gang.Layout> now(@Nullable NodeSet closed) {
        return gang.layOut(rooms(closed, false));
    }

    /** Returns a layout that would be possible if all nodes were idle. */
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
