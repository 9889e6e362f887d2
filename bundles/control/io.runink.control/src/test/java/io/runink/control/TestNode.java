package io.runink.control;

import io.runink.api.barn.BarnCommand;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.node.NodeOffer;
import io.runink.api.plan.Resources;
import io.runink.barn.state.testing.Samples;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The offer of a node with process isolation and capacity for a number of standard slices. */
final class TestNode {

    private final String name;
    private final int slices;
    private final SortedMap<String, String> labels = new TreeMap<>();
    private final SortedSet<IsolationLevel> levels = new TreeSet<>(List.of(IsolationLevel.PROCESS));
    private final SortedSet<String> plugins = new TreeSet<>();
    private final SortedSet<String> storages = new TreeSet<>();

    TestNode(String name, int slices) {
        this.name = name;
        this.slices = slices;
    }

    TestNode label(String key, String value) {
        labels.put(key, value);
        return this;
    }

    TestNode isolates(IsolationLevel level) {
        levels.add(level);
        return this;
    }

    TestNode has(String plugin) {
        plugins.add(plugin);
        return this;
    }

    TestNode sees(String storage) {
        storages.add(storage);
        return this;
    }

    NodeOffer offer() {
        return new NodeOffer(
                name,
                slices * Resources.STANDARD.memoryBytes(),
                slices * Resources.STANDARD.cpuMillis(),
                labels,
                levels,
                plugins,
                storages);
    }

    BarnCommand joins(long life) {
        return new BarnCommand.JoinNode(offer(), life, Samples.START);
    }
}
