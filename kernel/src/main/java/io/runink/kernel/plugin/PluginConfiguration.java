package io.runink.kernel.plugin;

import io.runink.api.plugin.ConfigKey;
import io.runink.api.plugin.Plugin;
import io.runink.kernel.error.ConfigError;
import java.io.IOException;
import java.util.Dictionary;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.service.cm.Configuration;
import org.osgi.service.cm.ConfigurationAdmin;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The settings of plugins and services, which Config Admin stores under their names. */
final class PluginConfiguration {

    private static final Logger LOG = LoggerFactory.getLogger(PluginConfiguration.class);

    /** Excludes the properties that Config Admin adds. */
    private static final Pattern KEY = Pattern.compile("(?!service\\.|felix\\.|:).+");

    private static final Pattern INTEGER = Pattern.compile("-?[0-9]{1,19}");

    private final ConfigurationAdmin admin;

    /**
     * A plugin or service that has settings.
     *
     * @param name its PID, which for a plugin is its name
     * @param keys the supported settings
     */
    record Configurable(String name, List<ConfigKey> keys) {

        static Configurable of(Plugin plugin) {
            return new Configurable(plugin.name(), plugin.settings());
        }
    }

    PluginConfiguration(ConfigurationAdmin admin) {
        this.admin = admin;
    }

    /** Returns the effective value of every key. */
    Map<String, String> values(Configurable it) {
        Map<String, String> values = new TreeMap<>();
        Dictionary<String, Object> set = properties(it.name());
        for (ConfigKey key : it.keys()) {
            values.put(key.name(), Long.toString(value(it, key, set)));
        }
        return values;
    }

    /** Returns the effective value. A stored value that is out of range is ignored. */
    private static long value(
            Configurable it, ConfigKey key, @Nullable Dictionary<String, Object> set) {
        Object raw = set == null ? null : set.get(key.name());
        if (raw == null) {
            return key.standard();
        }
        try {
            long value = Long.parseLong(raw.toString().strip());
            if (value >= key.min() && value <= key.max()) {
                return value;
            }
        } catch (NumberFormatException e) {
            // Logged below, with the valid range.
        }
        LOG.warn(
                "{}: {} is '{}', expected {} to {}; {} is used",
                it.name(),
                key.name(),
                raw,
                key.min(),
                key.max(),
                key.standard());
        return key.standard();
    }

    void set(Configurable it, String name, String text) {
        store(it.name(), name, parse(it, name, text));
    }

    static long parse(Configurable it, String name, String text) {
        ConfigKey key =
                it.keys().stream()
                        .filter(known -> known.name().equals(name))
                        .findFirst()
                        .orElseThrow(() -> unknown(it, name));
        long value;
        try {
            value = Long.parseLong(text.strip());
        } catch (NumberFormatException e) {
            throw ConfigError.NUMBER.exception(
                    "value '"
                            + text
                            + "' of '"
                            + name
                            + "' is not an integer, expected "
                            + key.min()
                            + " to "
                            + key.max()
                            + ": "
                            + key.description(),
                    "specify an integer");
        }
        if (value < key.min() || value > key.max()) {
            throw ConfigError.BOUNDS.exception(
                    "value '"
                            + value
                            + "' of '"
                            + name
                            + "' is out of range, expected "
                            + key.min()
                            + " to "
                            + key.max()
                            + ": "
                            + key.description(),
                    "specify a value within the range");
        }
        return value;
    }

    /** Stores a value, or removes it if it is null. */
    synchronized void store(String pid, String name, @Nullable Long value) {
        try {
            Configuration configuration = admin.getConfiguration(pid, "?");
            Dictionary<String, Object> properties = configuration.getProperties();
            Map<String, Object> changed = new HashMap<>();
            if (properties != null) {
                changed.putAll(FrameworkUtil.asMap(properties));
            }
            changed.compute(name, (_, _) -> value);
            configuration.update(FrameworkUtil.asDictionary(changed));
        } catch (IOException e) {
            throw stored(pid, e);
        }
    }

    /** Returns the stored integers by PID, slash and key. Text is omitted: it could be a secret. */
    Map<String, String> stored() {
        Map<String, String> values = new TreeMap<>();
        for (Configuration configuration : list("*")) {
            String pid = configuration.getPid();
            if (!pid.startsWith("org.apache.")) {
                integers(configuration.getProperties())
                        .forEach((key, it) -> values.put(pid + "/" + key, it));
            }
        }
        return values;
    }

    /** Returns the stored integers of one PID, by key. */
    Map<String, String> stored(String pid) {
        return integers(properties(pid));
    }

    private static Map<String, String> integers(@Nullable Dictionary<String, Object> properties) {
        Map<String, String> values = new TreeMap<>();
        if (properties != null) {
            FrameworkUtil.asMap(properties)
                    .forEach((key, value) -> {
                        String text = value.toString().strip();
                        if (KEY.matcher(key).matches() && INTEGER.matcher(text).matches()) {
                            values.put(key, text);
                        }
                    });
        }
        return values;
    }

    /** Returns the stored values without creating an empty configuration as a side effect. */
    private @Nullable Dictionary<String, Object> properties(String pid) {
        List<Configuration> found = list(pid);
        return found.isEmpty() ? null : found.getFirst().getProperties();
    }

    private List<Configuration> list(String pid) {
        try {
            Configuration[] found = admin.listConfigurations("(service.pid=" + pid + ")");
            return found == null ? List.of() : List.of(found);
        } catch (IOException e) {
            throw stored(pid, e);
        } catch (InvalidSyntaxException e) {
            throw new IllegalStateException("the bundle name produced an invalid filter", e);
        }
    }

    private static RuntimeException unknown(Configurable it, String name) {
        String known = it.keys().stream().map(ConfigKey::name).collect(Collectors.joining(", "));
        return ConfigError.KEY.exception(
                "'"
                        + it.name()
                        + "' has no key '"
                        + name
                        + "', expected "
                        + (known.isEmpty() ? "none: it has no settings" : "one of " + known),
                "see 'runi config show " + it.name() + "'");
    }

    private static RuntimeException stored(String pid, IOException e) {
        return ConfigError.STORE.exception(
                "the configuration of '"
                        + pid
                        + "' cannot be read or written ("
                        + e.getMessage()
                        + ")",
                "check the disk and the owner of the home's 'config' directory");
    }
}
