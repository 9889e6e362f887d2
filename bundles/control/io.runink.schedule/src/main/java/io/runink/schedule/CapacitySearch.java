package io.runink.schedule;

import io.runink.api.plan.Usage;
import java.util.List;

/**
 * Cached results of the search for nodes with capacity. Classes that differ only in herd or
 * priority share them, because a cluster has many herds but few kinds of runs.
 */
final class CapacitySearch {

    /**
     * The properties that determine where a run fits.
     *
     * @param herd the herd whose runs must not share a node; empty if there is no such constraint
     */
    record Key(String herd, Usage room, List<String> apart, RunClass.Terms terms) {
        static Key of(RunClass.Needs needs) {
            return new Key(
                    needs.apart().isEmpty() ? "" : needs.herd(),
                    needs.room(),
                    needs.apart(),
                    needs.terms());
        }
    }

    private final NodeSet nodes;

    /** The change count at which no node had capacity; negative if one had. */
    long fullSince = -1;

    /** A node that had capacity in the last search. */
    int hint = NodeTable.NOWHERE;

    /** Whether a node had capacity, and the table step for which that is valid. */
    boolean found;

    long foundAt = -1;

    /** Whether a run would fit on an idle node, and the offer count for which that is valid. */
    boolean ever;

    int everSince = -1;

    CapacitySearch(NodeSet nodes) {
        this.nodes = nodes;
    }

    /** Returns the eligible nodes, ignoring their current load. */
    NodeSet nodes() {
        return nodes;
    }
}
