package io.runink.operations;

import io.runink.api.node.SettingsReplica;
import io.runink.operations.settings.ClusterSettings;
import io.runink.operations.settings.SettingsStores;
import io.runink.servicekit.Services;
import java.util.Map;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Lets other modules wait for the cluster's settings. */
@Component(service = SettingsReplica.class)
public final class DefaultSettingsReplica implements SettingsReplica {

    private final ClusterSettings settings;

    @Activate
    public DefaultSettingsReplica(@Reference Services services) {
        this.settings = new ClusterSettings(new SettingsStores(services));
    }

    @Override
    public Map<String, String> sync() {
        return settings.sync();
    }
}
