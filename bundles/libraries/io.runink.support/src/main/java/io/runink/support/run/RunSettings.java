package io.runink.support.run;

import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The plugin settings of a run, which are fixed when it is planned. They are stored in reserved
 * entries of the run's {@code again}, which older nodes retain and ignore.
 *
 * @param values by {@code PLUGIN/KEY}, and by {@code PLUGIN/KEY@NODE} for the override of a node
 */
public record RunSettings(SortedMap<String, String> values) {

    public static final RunSettings NONE = new RunSettings(new TreeMap<>());

    /** Followed by a plugin. The entry has one line for each of its values. */
    private static final String PREFIX = "/settings/";

    public RunSettings {
        values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
    }

    /** Returns the settings that a run recorded. */
    public static RunSettings of(RunRecord run) {
        RunOrigin origin = run.origin();
        return origin == null ? NONE : of(origin.again());
    }

    /** Returns the settings that {@link #addedTo} stored. */
    public static RunSettings of(Map<String, String> again) {
        SortedMap<String, String> values = new TreeMap<>();
        again.forEach((entry, text) -> {
            if (entry.startsWith(PREFIX)) {
                String plugin = entry.substring(PREFIX.length());
                text.lines()
                        .map(it -> it.split("=", 2))
                        .filter(it -> it.length == 2)
                        .forEach(it -> values.put(plugin + "/" + it[0], it[1]));
            }
        });
        return new RunSettings(values);
    }

    /** Returns the entries with these settings in place of any others. */
    public SortedMap<String, String> addedTo(Map<String, String> again) {
        SortedMap<String, String> all = new TreeMap<>(again);
        all.keySet().removeIf(it -> it.startsWith(PREFIX));
        values.forEach((name, value) -> {
            String[] parts = name.split("/", 2);
            all.merge(PREFIX + parts[0], parts[1] + "=" + value + "\n", String::concat);
        });
        return all;
    }

    /** Returns the values of a plugin on a node, by key; empty if the run recorded none. */
    public Map<String, String> on(String node, String plugin) {
        Map<String, String> own = new TreeMap<>();
        values.forEach((name, value) -> {
            if (name.startsWith(plugin + "/") && !name.contains("@")) {
                own.put(
                        name.substring(plugin.length() + 1),
                        values.getOrDefault(name + "@" + node, value));
            }
        });
        return own;
    }
}
