package io.runink.servicekit.testing;

import io.runink.api.node.ClusterStorage.BackupContents;
import io.runink.service.Caller;
import io.runink.service.cluster.ClusterAdmin;
import io.runink.servicekit.forward.ForwardedCall;
import io.runink.servicekit.forward.Forwarder;

/** The forwarder of a node that has a master key. */
final class NoForwarder implements Forwarder {
    @Override
    public boolean required() {
        return false;
    }

    @Override
    public <Q, R> R forward(ForwardedCall<Q, R> call, Caller caller, Q request) {
        throw new UnsupportedOperationException();
    }

    @Override
    public BackupContents backup(Caller caller, ClusterAdmin.BackupFile request) {
        throw new UnsupportedOperationException();
    }
}
