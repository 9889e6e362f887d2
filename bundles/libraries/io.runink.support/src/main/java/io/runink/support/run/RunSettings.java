package io.runink.support.run;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The plugin settings of a run, which are fixed when it is planned. They are among its {@link
 * RunAttributes}.
 *
 * @param values by {@code PLUGIN/KEY}, and by {@code PLUGIN/KEY@NODE} for the override of a node
 */
public record RunSettings(SortedMap<String, String> values) {

    public static final RunSettings NONE = new RunSettings(new TreeMap<>());

    public RunSettings {
        values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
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
