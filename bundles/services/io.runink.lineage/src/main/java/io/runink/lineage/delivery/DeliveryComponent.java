package io.runink.lineage.delivery;

import io.runink.api.barn.Barn;
import io.runink.api.command.KernelInfo;
import io.runink.api.node.HomeReplica;
import io.runink.api.node.NodeLink;
import io.runink.api.secret.SecretProvider;
import io.runink.support.home.FileKind;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** Delivers lineage to catalogs while a server runs, including events from earlier CLI commands. */
@Component(
        service = {},
        immediate = true)
public final class DeliveryComponent {

    /** Sorted by ascending service ranking, as Declarative Services provides them. */
    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    private volatile List<SecretProvider> secrets = List.of();

    private final KernelInfo kernel;
    private final DeliveryThreads deliveries;

    /** Called by Declarative Services. */
    @Activate
    public DeliveryComponent(
            @Reference KernelInfo kernel,
            @Reference Barn barn,
            @Reference HomeReplica replica,
            @Reference NodeLink link) {
        this.kernel = kernel;
        deliveries =
                new DeliveryThreads(
                        barn,
                        replica,
                        link::leads,
                        FileKind.LINEAGE.in(kernel.home()),
                        this::secret,
                        InstantSource.system());
    }

    /** Looks up a secret in the vault first, then in lower-ranked providers. */
    private Optional<byte[]> secret(String herd, String name) {
        return secrets.reversed().stream().flatMap(it -> it.open(herd, name).stream()).findFirst();
    }

    @Activate
    void start() {
        if (kernel.server()) {
            deliveries.start();
        }
    }

    @Deactivate
    void stop() {
        deliveries.close();
    }
}
