package io.runink.api.barn;

import io.runink.api.access.Principal;
import java.util.function.Consumer;

/**
 * The store of all control-plane state, replicated by Raft. The service is registered once a leader
 * is ready.
 */
public interface Barn {

    /**
     * A change, in log order.
     *
     * @param revision the Raft index of its entry
     * @param record the content of the change
     */
    record Change(long revision, BarnRecord record) {}

    /** An open watch. Closing it stops delivery. */
    interface Watch extends AutoCloseable {
        @Override
        void close();
    }

    /**
     * Submits a command and waits until it is durable.
     *
     * @return the revision at which its effect is visible
     * @throws io.runink.api.error.RuninkException if the state machine rejects it, or no leader
     *     responds in time
     */
    long submit(BarnCommand command);

    /**
     * Returns the current state. The read is linearizable: it reflects all acknowledged commands.
     */
    BarnImage image();

    /** The name of a standalone node. */
    String ALONE = "local";

    /** Returns the name of this node. */
    default String node() {
        return ALONE;
    }

    /**
     * Returns this Barn's ID, which is the same on all nodes and survives moves, restores and
     * upgrades. It identifies the issuer of fencing tokens when several Barns write to one system.
     *
     * @return 32 hexadecimal digits
     */
    String id();

    /** Returns whether this node is standalone. */
    default boolean alone() {
        return node().equals(ALONE);
    }

    /**
     * Returns, without waiting, whether every node is known to support all features of version 1.1.
     */
    default boolean upgraded() {
        return alone();
    }

    /** Returns, without waiting, whether every node is known to support dataset records. */
    default boolean recordsDatasets() {
        return alone();
    }

    /**
     * Delivers every change after a revision, in order, on one thread. If the node was disconnected
     * for a long time, one {@link BarnRecord.Compacted} may replace the missed changes; there are
     * no other gaps.
     *
     * @param after the last known revision, such as that of an image
     * @param listener the callback for each change, which must not block for long
     * @throws io.runink.api.error.RuninkException if changes after that revision were compacted
     */
    Watch watch(long after, Consumer<Change> listener);

    /**
     * Returns a view with a user's rights: commands are denied unless policies permit them, and
     * reads return only what the user may see. Other callers act as the platform itself.
     */
    Barn as(Principal who);
}
