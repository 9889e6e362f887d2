package io.runink.servicekit.forward;

import io.runink.api.node.ClusterStorage.BackupContents;
import io.runink.service.Caller;
import io.runink.service.cluster.ClusterAdmin;

/**
 * Sends calls that need the master key from a worker to a voting node. That node authorizes and
 * executes them as it does for a remote caller, so the key and the secrets stay there.
 */
public interface Forwarder {

    /** Returns whether this node is a worker that has no master key, in an upgraded cluster. */
    boolean required();

    /** Executes a call at most once, and passes its warnings to the caller. */
    <Q, R> R forward(ForwardedCall<Q, R> call, Caller caller, Q request);

    /** Copies a new backup of a voting node to a file on this node. */
    BackupContents backup(Caller caller, ClusterAdmin.BackupFile request);
}
