package io.runink.support.home;

import io.runink.api.node.HomeReplica;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The governance files of a home. The methods apply whether the home is standalone, replicates its
 * files, or belongs to a cluster in which a node is too old to replicate. Only this interface and
 * its implementations distinguish these cases, which can change while a server runs.
 */
public interface HomeStore {

    /** The files whose upkeep, such as retention or delivery, is a node's task. */
    enum Duty {
        /** Those that it has written, because no other node has them. */
        OWN,
        /** Those of all nodes. */
        ALL,
        /** None of the replicated files, because another node has the task. */
        NONE
    }

    static HomeStore of(HomeReplica replica) {
        return () -> replica;
    }

    /** Returns the replica, whose methods do nothing unless files are replicated. */
    HomeReplica replica();

    /**
     * Returns this node's duty.
     *
     * @param chosen whether it performs the task for the cluster, usually because it leads
     */
    default Duty duty(BooleanSupplier chosen) {
        if (!replica().active()) {
            return Duty.OWN;
        }
        return chosen.getAsBoolean() ? Duty.ALL : Duty.NONE;
    }

    /** Returns the name that marks a node's files; empty if a home has only its own. */
    default String writer(String node) {
        return replica().active() ? node : "";
    }

    /** Brings files into this home from the replica, or else by asking the other nodes. */
    default void fetch(Runnable askPeers) {
        if (replica().active()) {
            var _ = replica().sync();
        } else {
            askPeers.run();
        }
    }

    /** Reads a file. A node deletes a copy before replacing it, so an absence is checked again. */
    default <T> Optional<T> find(Supplier<Optional<T>> read) {
        return read.get().or(() -> replica().active() ? read.get() : Optional.empty());
    }

    /** Writes a copy that only other nodes need, and returns whether it did. */
    default boolean share(BooleanSupplier write) {
        return replica().active() && write.getAsBoolean();
    }

    /**
     * Returns whether locks and settings are facts of a cluster. Unlike the Barn, a standalone home
     * responds at once. Do not use the result for decisions about files.
     */
    default boolean usesFacts() {
        return replica().active();
    }
}
