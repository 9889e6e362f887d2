package io.runink.operations.forward;

import io.runink.api.barn.Barn;
import io.runink.api.barn.Facts;
import io.runink.api.node.ClusterStorage.BackupContents;
import io.runink.api.node.NodeLink;
import io.runink.api.secret.Sealer;
import io.runink.service.Caller;
import io.runink.service.ServiceError;
import io.runink.service.cluster.ClusterAdmin;
import io.runink.servicekit.file.AtomicFile;
import io.runink.servicekit.forward.ForwardedCall;
import io.runink.servicekit.forward.Forwarder;
import java.io.IOException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Forwards calls over the cluster port. */
@Component(service = Forwarder.class)
public final class LinkForwarder implements Forwarder {
    private final Barn barn;
    private final NodeLink link;
    private final Sealer sealer;

    @Activate
    public LinkForwarder(@Reference Barn barn, @Reference NodeLink link, @Reference Sealer sealer) {
        this.barn = barn;
        this.link = link;
        this.sealer = sealer;
    }

    @Override
    public boolean required() {
        return !barn.alone()
                && !sealer.ready()
                && !link.voters().contains(barn.node())
                && barn.upgraded();
    }

    @Override
    public <Q, R> R forward(ForwardedCall<Q, R> call, Caller caller, Q request) {
        try (VoterCall voter = open()) {
            return voter.execute(call.name(), caller, request, call.response());
        }
    }

    @Override
    public BackupContents backup(Caller caller, ClusterAdmin.BackupFile request) {
        try (VoterCall voter = open()) {
            return voter.backup(caller, request);
        } catch (IOException e) {
            throw AtomicFile.unwritable(request.file().toString(), e);
        }
    }

    private VoterCall open() {
        // The voting nodes would refuse too, but with a less direct message.
        if (Facts.restricts(barn.node(), barn.image())) {
            throw ServiceError.NOT_FORWARDED.exception(
                    "worker '"
                            + barn.node()
                            + "' is restricted to the runs that are assigned to it",
                    "run the command on a voting node, or sign in to one with 'runi login'");
        }
        return VoterCall.open(link);
    }
}
