package io.runink.operations;

import io.runink.api.access.Policy;
import io.runink.api.access.Principal;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCluster;
import io.runink.api.barn.BarnImage;
import io.runink.api.error.RuninkException;
import io.runink.api.log.DecisionLog;
import io.runink.service.Caller;
import io.runink.service.gateway.Gateway;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;

/** References the Barn directly, so that the HTTP server starts only when the Barn is ready. */
@Component(service = Gateway.class)
public final class DefaultGateway implements Gateway {

    /** Limits the work that unauthenticated probes cause. */
    private static final Duration READINESS_AGE_MAX = Duration.ofSeconds(1);

    private final Services services;
    private final Barn barn;
    private final BarnCluster cluster;
    private boolean ready;
    private long readyExpiresNanos = System.nanoTime();

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    volatile @Nullable DecisionLog decisions;

    @Activate
    public DefaultGateway(
            @Reference Services services, @Reference Barn barn, @Reference BarnCluster cluster) {
        this.services = services;
        this.barn = barn;
        this.cluster = cluster;
    }

    @Override
    public boolean mayUpload(Caller caller, UploadPermission permission) {
        if (caller.who().kind() == Principal.Kind.OWNER) {
            return true;
        }
        ServiceContext context = new ServiceContext(services, caller);
        return herds(permission).anyMatch(it -> context.may(permission.action(), it));
    }

    @Override
    public void authorizeUpload(Caller caller, UploadPermission permission) {
        if (!mayUpload(caller, permission)) {
            String herd = permission.herd().isEmpty() ? Policy.ALL : permission.herd();
            new ServiceContext(services, caller).require(permission.action(), herd);
        }
    }

    private Stream<String> herds(UploadPermission permission) {
        if (!permission.herd().isEmpty()) {
            return Stream.of(permission.herd());
        }
        BarnImage image = barn.image();
        // A policy can exist before its herd is registered.
        return Stream.of(
                        Stream.of(Policy.ALL),
                        image.herds().keySet().stream(),
                        image.governance().policies().keySet().stream())
                .flatMap(it -> it)
                .distinct();
    }

    @Override
    public String pseudonym(String user) {
        DecisionLog log = decisions;
        return log == null ? "unknown" : log.digest(user);
    }

    @Override
    public Optional<X509ExtendedKeyManager> certificate() {
        return cluster.certificate();
    }

    @Override
    public synchronized boolean ready() {
        if (System.nanoTime() - readyExpiresNanos >= 0) {
            ready = hasLeader();
            readyExpiresNanos = System.nanoTime() + READINESS_AGE_MAX.toNanos();
        }
        return ready;
    }

    private boolean hasLeader() {
        try {
            BarnCluster.Status status = cluster.status();
            return status.state().equals("ready") && status.leader() != null;
        } catch (RuninkException e) {
            return false;
        }
    }
}
