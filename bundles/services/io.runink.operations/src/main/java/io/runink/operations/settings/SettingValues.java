package io.runink.operations.settings;

import io.runink.api.barn.SharedSettings;
import io.runink.api.node.HomeSettings;
import io.runink.api.plugin.ConfigKey;
import io.runink.api.plugin.Plugins;
import io.runink.service.plugin.ConfigService.HerdValue;
import io.runink.service.plugin.ConfigService.NodeValue;
import io.runink.service.plugin.ConfigService.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Describes the stored values of settings.
 *
 * @param shared null outside a cluster
 * @param node the node whose values are described
 * @param visible selects the herds that the caller may see
 */
public record SettingValues(
        Plugins plugins, @Nullable SharedSettings shared, String node, Predicate<String> visible) {

    /**
     * Describes one setting.
     *
     * @param uniform whether nodes cannot override it, as for checks and steps
     */
    public Setting of(String name, ConfigKey key, boolean uniform) {
        Map<String, String> stored = shared == null ? plugins.stored(name) : shared.ofPlugin(name);
        List<HerdValue> herds = new ArrayList<>();
        stored.forEach((entry, value) ->
                key.herd(entry)
                        .filter(visible)
                        .ifPresent(it -> herds.add(new HerdValue(it, value(key, value)))));
        String path = HomeSettings.CONFIG + name + "/" + key.name();
        String text =
                uniform
                        ? stored.get(key.name())
                        : shared == null
                                ? plugins.configuration(name).get(key.name())
                                : shared.effective(node).get(path);
        Map<String, String> own = shared == null || uniform ? Map.of() : shared.overrides(path);
        List<NodeValue> overrides = new ArrayList<>();
        own.forEach((other, value) -> overrides.add(new NodeValue(other, value(key, value))));
        String source = text == null ? "default" : "cluster";
        if (path.startsWith(SharedSettings.RETENTION)) {
            overrides.removeIf(it -> it.value() == value(key, text));
        } else if (own.containsKey(node)) {
            source = "node";
        }
        return new Setting(
                name,
                key.name(),
                value(key, text),
                key.standard(),
                key.min(),
                key.max(),
                key.description(),
                shared == null ? null : source,
                overrides,
                herds);
    }

    private static long value(ConfigKey key, @Nullable String text) {
        return text == null || text.isEmpty() ? key.standard() : Long.parseLong(text);
    }
}
