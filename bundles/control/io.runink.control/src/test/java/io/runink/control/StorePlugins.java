package io.runink.control;

import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.Plugin;
import io.runink.api.plugin.Plugins;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** One plugin, whose datasets are in an external system. */
final class StorePlugins implements Plugins {

    @Override
    public List<Plugin> installed() {
        return List.of(
                new Plugin(
                        "store",
                        "1.0.0",
                        "00",
                        Path.of("store.jar"),
                        List.of(
                                new ConnectorDescriptor(
                                        "store",
                                        List.of("source", "sink"),
                                        "store",
                                        List.of(),
                                        List.of(),
                                        List.of(),
                                        ConnectorDescriptor.HOST,
                                        5_000),
                                new ConnectorDescriptor(
                                        "csv", List.of("source", "sink"), "store", List.of())),
                        List.of()));
    }

    @Override
    public List<Plugin> catalogue() {
        return installed();
    }

    @Override
    public Plugin install(String nameOrFile) {
        throw new UnsupportedOperationException(nameOrFile);
    }

    @Override
    public Plugin remove(String name) {
        throw new UnsupportedOperationException(name);
    }

    @Override
    public Map<String, String> configuration(String plugin) {
        return Map.of();
    }

    @Override
    public void configure(String plugin, String key, String value) {
        throw new UnsupportedOperationException(plugin);
    }
}
