package io.runink.servicekit.testing;

import io.runink.api.node.HomeSettings;
import java.nio.file.Path;
import java.util.Map;

/** Stores any value in the settings of {@link FakePlugins}, as in a standalone home. */
record FakeSettings(FakePlugins plugins) implements HomeSettings {

    @Override
    public Map<String, String> read() {
        return Map.of();
    }

    @Override
    public void write(String key, String value, Path content) {
        String[] parts = key.split("/", 3);
        plugins.configure(parts[1], parts[2], value);
    }

    @Override
    public void export(String key, String digest, Path target) {
        throw new UnsupportedOperationException("a standalone home shares no files");
    }

    @Override
    public String validate(String plugin, String key, String value) {
        return value;
    }
}
