package io.runink.barn;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnImage;
import io.runink.api.command.KernelInfo;
import io.runink.api.command.ServiceLookup;
import io.runink.api.node.HomeReplica;
import io.runink.barn.cluster.Membership;
import io.runink.barn.replica.BarnAccess;
import io.runink.barn.replica.ClusterReplica;
import io.runink.barn.replica.StandaloneReplica;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/**
 * Provides the replica at once. A standalone home starts no thread and never waits for the Barn.
 */
@Component(
        service = {HomeReplica.class, ReplicaService.class},
        immediate = true)
public final class ReplicaService implements HomeReplica {

    private final HomeReplica replica;

    private record Access(BarnNode node) implements BarnAccess {
        @Override
        public Barn get() {
            return node.barn();
        }

        @Override
        public BarnImage local() {
            return node.barn().state().image();
        }
    }

    @Activate
    public ReplicaService(
            @Reference KernelInfo kernel,
            @Reference BarnNode node,
            @Reference ServiceLookup lookup) {
        if (Membership.exists(node.folder())) {
            var started =
                    new ClusterReplica(
                            kernel.home(),
                            new Access(node),
                            new LinkService(node),
                            new S3Plugin(kernel.distribution(), lookup));
            started.responders().forEach(node.responders()::add);
            replica = started;
        } else {
            replica = new StandaloneReplica();
        }
    }

    Optional<ClusterReplica> clustered() {
        return replica instanceof ClusterReplica started ? Optional.of(started) : Optional.empty();
    }

    @Deactivate
    void stop() {
        clustered().ifPresent(ClusterReplica::close);
    }

    @Override
    public boolean active() {
        return replica.active();
    }

    @Override
    public List<String> sync() {
        return replica.sync();
    }

    @Override
    public boolean isCurrent(String directory) {
        return replica.isCurrent(directory);
    }

    @Override
    public void publish(Collection<Path> paths) {
        replica.publish(paths);
    }

    @Override
    public void publish(Collection<Path> paths, String run, long token) {
        replica.publish(paths, run, token);
    }

    @Override
    public <T> T change(Collection<Path> paths, Supplier<T> change) {
        return replica.change(paths, change);
    }

    @Override
    public List<String> confirm() {
        return replica.confirm();
    }
}
