package io.runink.kernel.plugin;

import io.runink.api.node.HomeSettings;
import io.runink.api.plugin.Plugin;
import io.runink.kernel.error.PluginError;
import io.runink.kernel.plugin.store.AvailablePlugins;
import io.runink.kernel.plugin.store.PluginPins;
import io.runink.kernel.plugin.store.PluginStore;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The installed, removed and pinned builds, as the values of {@link HomeSettings}. */
final class PluginSelection {

    private final PluginRegistry registry;
    private final PluginStore store;
    private final AvailablePlugins available;

    PluginSelection(PluginRegistry registry, PluginStore store, AvailablePlugins available) {
        this.registry = registry;
        this.store = store;
        this.available = available;
    }

    Map<String, String> read() {
        Map<String, String> values = new TreeMap<>();
        registry.exclusively(() -> {
            for (var entry : store.installations().all().entrySet()) {
                String name = entry.getKey();
                if (entry.getValue().removed() && bundled(name).isPresent()) {
                    values.put(HomeSettings.PLUGIN + name, HomeSettings.REMOVED);
                } else if (entry.getValue().offered().isEmpty()) {
                    registry.installed(name)
                            .ifPresent(it -> values.put(HomeSettings.PLUGIN + name, it.sha256()));
                }
            }
        });
        for (PluginPins.Line pin : store.pins().all()) {
            values.put(HomeSettings.PIN + pin.plugin() + "/" + pin.scenario(), pin.sha256());
        }
        return values;
    }

    void select(String name, String value, Path jar) {
        if (value.isEmpty() && bundled(name).isPresent()) {
            String build = registry.adopt(bundled(name).orElseThrow().jar()).sha256();
            // The registry records nothing if the same bytes were installed from another file.
            store.installations().put(name, store.installations().of(name).with(build, true));
        } else if (!value.isEmpty() && !value.equals(HomeSettings.REMOVED)) {
            registry.adopt(receive(name, value, jar));
        } else if (registry.installed(name).isPresent()) {
            registry.remove(name);
        }
    }

    void pin(String name, String scenario, String digest, Path jar) {
        if (digest.isEmpty()) {
            store.pins().remove(name, scenario);
            return;
        }
        if (registry.installed(name).filter(it -> it.sha256().equals(digest)).isEmpty()) {
            receive(name, digest, jar);
        }
        store.pins().put(new PluginPins.Line(name, digest, scenario));
    }

    /** Returns a stored jar. */
    Path jar(String name, String digest) {
        return store.find(name, digest)
                .orElseThrow(() ->
                        PluginError.STORE.exception(
                                "the jar of plugin '" + name + "' is missing from the home",
                                "install it again"));
    }

    /** Verifies and stores a build, and returns its path. */
    private Path receive(String name, String digest, Path jar) {
        Plugin build = registry.kept().receive(jar, digest);
        if (!build.name().equals(name)) {
            throw PluginError.ALTERED.exception(
                    "the jar for plugin '" + name + "' contains '" + build.name() + "'",
                    "install the plugin again");
        }
        return build.jar();
    }

    private Optional<Plugin> bundled(String name) {
        return available.ofCatalogue().stream().filter(it -> it.name().equals(name)).findFirst();
    }
}
