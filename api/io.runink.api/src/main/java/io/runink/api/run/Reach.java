package io.runink.api.run;

import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Which nodes can work on a run, and what becomes of it if its node is lost.
 *
 * @param storages that a node must see: some of {@link io.runink.api.node.NodeOffer#storages}
 * @param outside whether it may change something that its commit does not decide about: then it is
 *     not begun anew while its former node may still work on it
 * @param lost how many nodes were lost while they worked on it
 * @param portable the slices that may work on other nodes while none can hold the run, as a {@link
 *     io.runink.api.plan.Gang}; empty for a run that stays together, and in records of earlier
 *     versions
 */
public record Reach(
        SortedSet<String> storages, boolean outside, int lost, SortedSet<String> portable) {

    public Reach {
        storages = Collections.unmodifiableSortedSet(new TreeSet<>(storages));
        portable =
                portable == null
                        ? Collections.emptySortedSet()
                        : Collections.unmodifiableSortedSet(new TreeSet<>(portable));
    }

    /** A run that stays together. */
    public Reach(SortedSet<String> storages, boolean outside, int lost) {
        this(storages, outside, lost, Collections.emptySortedSet());
    }

    /** A run that no node was lost with. */
    public Reach(SortedSet<String> storages, boolean outside) {
        this(storages, outside, 0);
    }

    /** The same once so many nodes were lost with it. */
    public Reach withLost(int nodes) {
        return new Reach(storages, outside, nodes, portable);
    }

    /**
     * Which nodes can have guests of it: these read no dataset, so they need only what is copied.
     */
    Reach ofGuests() {
        SortedSet<String> copied = new TreeSet<>(storages);
        copied.removeIf(it -> !NodeFit.copied(it));
        return new Reach(copied, outside, lost, portable);
    }
}
