package io.runink.operations.settings;

import io.runink.api.barn.Barn;
import io.runink.api.command.KernelInfo;
import io.runink.api.node.HomeReplica;
import io.runink.api.node.HomeSettings;
import io.runink.api.node.NodeLink;
import io.runink.servicekit.Services;
import java.util.function.Supplier;

/** The places that hold settings: the Barn, this home and the homes of the other nodes. */
public record SettingsStores(
        KernelInfo kernel,
        Supplier<Barn> barn,
        Supplier<NodeLink> link,
        Supplier<HomeSettings> home,
        Supplier<HomeReplica> replica) {

    public SettingsStores(Services services) {
        this(
                services.kernel(),
                services.lazy(Barn.class),
                services.lazy(NodeLink.class),
                services.lazy(HomeSettings.class),
                services.lazy(HomeReplica.class));
    }
}
