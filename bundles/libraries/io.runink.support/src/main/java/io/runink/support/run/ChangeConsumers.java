package io.runink.support.run;

import io.runink.api.dag.Node;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.support.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/** Names the consumers of change logs, such as PostgreSQL's replication slots. */
public final class ChangeConsumers {

    private ChangeConsumers() {}

    /** Returns the name that the sources with one consumer have in common. */
    public static String group(Node.Source source) {
        List<String> group = source.options().get(ConnectorDescriptor.GROUP);
        return group == null ? "/" + source.name() : String.join(",", group);
    }

    /**
     * Returns the name of a consumer that has no bookmark yet. A repeated first run gets the same
     * name, and so leaves no second slot behind.
     *
     * @param barn the ID of the Barn
     * @param group the result of {@link #group}
     * @param variant empty unless the run has parameters, or a deployment replaces its datasets
     */
    public static String name(
            String barn, String herd, String scenario, String group, String variant) {
        String all = String.join("\0", barn, herd, scenario, group, variant);
        String words = scenario.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "_");
        // PostgreSQL allows 63 characters.
        return "runink_"
                + words.substring(0, Math.min(words.length(), 30))
                + "_"
                + Sha256.hex(all.getBytes(StandardCharsets.UTF_8)).substring(0, 16);
    }
}
