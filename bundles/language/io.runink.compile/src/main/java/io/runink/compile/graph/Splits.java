package io.runink.compile.graph;

import io.runink.api.error.Location;
import io.runink.api.scenario.Tag;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.Problems;
import io.runink.compile.diagnostic.SourceText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Reads splits, which route rows to ports by condition. A split becomes edge conditions instead of
 * a DAG node.
 */
public final class Splits {

    /** The name of the split step. */
    public static final String STEP = "split";

    /** The condition that matches rows not routed to any other port. */
    private static final String OTHERWISE = "otherwise";

    /** Keys that are not ports. */
    private static final Set<String> PLACING = Set.of("name", "from");

    /** Maximum number of ports per split. */
    private static final int PORTS_MAX = 64;

    private final Problems problems;

    /** The conditions by split name and port. */
    private final Map<String, SequencedMap<String, Condition>> splits = new LinkedHashMap<>();

    public Splits(Problems problems) {
        this.problems = problems;
    }

    /** Reads the ports from a split's tag. */
    public void add(String name, Tag tag) {
        SequencedMap<String, Condition> ports = new LinkedHashMap<>();
        Optional<Tag.Argument> rest = Optional.empty();
        int unnamed = 0;
        for (Tag.Argument argument : tag.arguments()) {
            if (argument.key().isEmpty() || argument.value() instanceof Tag.Value.Nested) {
                unnamed += argument.key().isEmpty() ? 1 : 0;
            } else if (PLACING.contains(argument.key())) {
                // These keys position the split in the graph.
            } else if (!(argument.value() instanceof Tag.Value.Text text)) {
                wrong(
                        argument.place(),
                        "port '" + argument.key() + "' of '" + name + "' has no condition",
                        "write " + argument.key() + "=\"condition\"");
            } else if (!text.text().strip().equals(OTHERWISE)) {
                ports.put(argument.key(), Condition.of(SourceText.of(argument, text.text())));
            } else if (rest.isPresent()) {
                wrong(
                        argument.place(),
                        "'" + name + "' has two 'otherwise' ports",
                        "give one of them a condition");
            } else {
                rest = Optional.of(argument);
            }
        }
        rest.ifPresent(it -> ports.put(it.key(), Condition.otherwise(List.copyOf(ports.values()))));
        if (unnamed > 1 || ports.size() > PORTS_MAX || ports.size() <= rest.stream().count()) {
            wrong(
                    tag.place(),
                    unnamed > 1
                            ? "'" + name + "' has a condition without a port"
                            : ports.size() > PORTS_MAX
                                    ? "'" + name + "' has more than " + PORTS_MAX + " ports"
                                    : "'" + name + "' has no port with a condition",
                    "write @step(\"split\", name=\"route\", high=\"price > 100\","
                            + " low=\"otherwise\")");
        }
        splits.put(name, ports);
    }

    private void wrong(Location place, String message, String remedy) {
        problems.add(CompileError.SPLIT, place, message, remedy);
    }

    boolean isSplit(String name) {
        return splits.containsKey(name);
    }

    /** Returns the qualified port names of all splits, as used in {@code from}. */
    List<String> ports() {
        List<String> all = new ArrayList<>();
        splits.forEach((name, ports) -> ports.keySet().forEach(it -> all.add(name + "." + it)));
        return all;
    }

    /** Returns the split that owns a qualified port name, or any other name unchanged. */
    String owner(String reference) {
        int dot = reference.lastIndexOf('.');
        String owner = dot < 0 ? "" : reference.substring(0, dot);
        SequencedMap<String, Condition> ports = splits.get(owner);
        return ports != null && ports.containsKey(reference.substring(dot + 1)) ? owner : reference;
    }

    /** Returns the qualified port names of one split, as used in {@code from}. */
    List<String> ports(String split) {
        return splits.getOrDefault(split, new LinkedHashMap<>()).keySet().stream()
                .map(it -> split + "." + it)
                .toList();
    }

    /** Returns the condition of a port. */
    Condition condition(String reference) {
        String owner = owner(reference);
        Condition condition =
                splits.getOrDefault(owner, new LinkedHashMap<>())
                        .get(reference.substring(owner.length() + 1));
        if (condition == null) {
            throw new IllegalArgumentException("unknown port '" + reference + "'");
        }
        return condition;
    }
}
