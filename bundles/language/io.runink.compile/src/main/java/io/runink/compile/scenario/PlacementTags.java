package io.runink.compile.scenario;

import io.runink.api.dag.Placement;
import io.runink.api.dag.Placement.Amount;
import io.runink.api.error.EditDistance;
import io.runink.api.plan.Resources;
import io.runink.api.scenario.Scenario;
import io.runink.api.scenario.Tag;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.Problems;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads placement constraints from {@code @requires} and {@code @affinity}. Resource amounts nested
 * in a source, step or sink apply to its slice. Labels always apply to the whole run, wherever its
 * slices are placed.
 */
public final class PlacementTags {

    private static final String REQUIRES = "requires";
    private static final String AFFINITY = "affinity";
    private static final String LABEL = "label";
    private static final String APART = "apart";
    private static final String NEAR = "colocate_with";

    /** Matches {@code name} or {@code name=value}. */
    private static final Pattern LABELS = Pattern.compile("[^=\\s][^=]{0,127}(=.{0,127})?");

    private static final Pattern NAMES = Pattern.compile("\\S.{0,127}");

    private final Problems problems;

    private PlacementTags(Problems problems) {
        this.problems = problems;
    }

    /** Reports each invalid value. */
    public static void check(Scenario scenario, Problems problems) {
        PlacementTags tags = new PlacementTags(problems);
        List<Tag> all = all(scenario).toList();
        all.stream().filter(it -> it.name().equals(REQUIRES)).forEach(tags::amount);
        tags.texts(all, LABEL, LABELS);
        tags.texts(all, APART, NAMES);
        for (Tag tag : all) {
            if (tag.name().equals(AFFINITY) && tag.arguments().isEmpty()) {
                tags.wrong(
                        tag,
                        "'@affinity' has no arguments, expected 'label' or 'apart'",
                        "write @affinity(label=\"zone=eu\")");
            }
        }
    }

    /**
     * Reports each colocation target that does not exist. Existing targets are always colocated,
     * because such a run is never split across nodes.
     *
     * @param known the names of the sources, steps and sinks, and the step types
     */
    public static void near(Scenario scenario, Collection<String> known, Problems problems) {
        PlacementTags tags = new PlacementTags(problems);
        all(scenario)
                .filter(it -> it.name().equals(AFFINITY))
                .forEach(tag ->
                        tag.texts(NEAR).stream()
                                .filter(it -> !known.contains(it))
                                .forEach(it ->
                                        tags.wrong(
                                                tag,
                                                "the scenario has no step '"
                                                        + it
                                                        + "' to colocate with",
                                                EditDistance.nearest(it, known)
                                                        .map(near -> "did you mean '" + near + "'?")
                                                        .orElse(
                                                                "specify a step of this"
                                                                        + " scenario"))));
    }

    /**
     * Returns the placement constraints, or null if there are none.
     *
     * @param tags the originating tag of each DAG node
     */
    public static @Nullable Placement of(Scenario scenario, Map<String, Tag> tags) {
        PlacementTags reader = new PlacementTags(new Problems());
        SortedMap<String, Amount> amounts = new TreeMap<>();
        scenario.tags(REQUIRES)
                .forEach(it -> reader.amount(it).ifPresent(one -> add(amounts, "", one)));
        tags.forEach((node, tag) ->
                inside(tag)
                        .filter(it -> it.name().equals(REQUIRES))
                        .forEach(
                                it -> reader.amount(it).ifPresent(one -> add(amounts, node, one))));
        List<Tag> all = all(scenario).toList();
        List<String> labels = reader.texts(all, LABEL, LABELS);
        List<String> apart = reader.texts(all, APART, NAMES);
        List<String> near = reader.texts(all, NEAR, NAMES);
        return amounts.isEmpty() && labels.isEmpty() && apart.isEmpty() && near.isEmpty()
                ? null
                : new Placement(amounts, labels, apart, near);
    }

    /** Returns the CPU that a step or its scenario requires, in thousandths; 0 if neither does. */
    public static int cpuMillis(Scenario scenario, Tag step) {
        PlacementTags reader = new PlacementTags(new Problems());
        return Stream.concat(scenario.tags(REQUIRES), inside(step))
                .filter(it -> it.name().equals(REQUIRES))
                .flatMap(it -> reader.amount(it).stream())
                .mapToInt(Amount::cpuMillis)
                .max()
                .orElse(0);
    }

    private static void add(SortedMap<String, Amount> amounts, String node, Amount amount) {
        amounts.merge(
                node.isEmpty() ? Placement.STEPS : node,
                amount,
                (one, other) ->
                        new Amount(
                                Math.max(one.cpuMillis(), other.cpuMillis()),
                                Math.max(one.memoryBytes(), other.memoryBytes())));
    }

    /** Returns all tags of a scenario, including nested ones. */
    private static Stream<Tag> all(Scenario scenario) {
        return scenario.tags().stream().flatMap(it -> Stream.concat(Stream.of(it), inside(it)));
    }

    private static Stream<Tag> inside(Tag tag) {
        return tag.arguments().stream()
                .map(Tag.Argument::value)
                .filter(Tag.Value.Nested.class::isInstance)
                .map(it -> ((Tag.Value.Nested) it).tag())
                .flatMap(it -> Stream.concat(Stream.of(it), inside(it)));
    }

    /** Returns the distinct labels or names specified under a key. */
    private List<String> texts(List<Tag> all, String key, Pattern valid) {
        List<String> texts = new ArrayList<>();
        for (Tag tag : all) {
            if (!Set.of(REQUIRES, AFFINITY).contains(tag.name())) {
                continue;
            }
            List<String> given = new ArrayList<>(tag.texts(key));
            if (tag.name().equals(AFFINITY) && key.equals(LABEL)) {
                given.addAll(tag.texts(""));
            }
            for (String text : given) {
                if (valid.matcher(text).matches()) {
                    texts.add(text);
                } else {
                    wrong(
                            tag,
                            "'%s' of '@%s' is '%s', expected a name%s"
                                    .formatted(
                                            key,
                                            tag.name(),
                                            text,
                                            key.equals(LABEL) ? " or name=value" : ""),
                            key.equals(LABEL)
                                    ? "write label=\"zone=eu\""
                                    : "write apart=\"orders\"");
                }
            }
        }
        return texts.stream().distinct().sorted().toList();
    }

    /**
     * Returns the resource amounts in a {@code @requires}, or empty if they are absent or invalid.
     */
    private Optional<Amount> amount(Tag tag) {
        Tag.Argument cpu = tag.argument("cpu").orElse(null);
        Tag.Argument memory = tag.argument("memory").orElse(null);
        int before = problems.errors().size();
        int millis = cpu == null ? 0 : cpuMillis(tag, cpu);
        long bytes = memory == null ? 0 : memoryBytes(tag, memory);
        return problems.errors().size() > before || (millis == 0 && bytes == 0)
                ? Optional.empty()
                : Optional.of(new Amount(millis, bytes));
    }

    private int cpuMillis(Tag tag, Tag.Argument cpu) {
        String text = text(cpu.value());
        try {
            BigDecimal cores = new BigDecimal(text.strip());
            // Check the range first, because scaling 1e999999999 would expand every zero.
            if (cores.compareTo(BigDecimal.valueOf(Amount.CPU_MILLIS_MIN, 3)) >= 0
                    && cores.compareTo(BigDecimal.valueOf(Amount.CPU_MILLIS_MAX, 3)) <= 0) {
                return cores.movePointRight(3).intValue();
            }
        } catch (NumberFormatException e) {
            // Reported below, like any other invalid number of cores.
        }
        wrong(
                tag,
                "'cpu' of '@requires' is '" + text + "', expected 0.1 to 10000 cores",
                "write cpu=2");
        return 0;
    }

    private long memoryBytes(Tag tag, Tag.Argument memory) {
        String text = text(memory.value());
        Optional<Long> bytes =
                Resources.bytes(text)
                        .filter(it -> it >= Amount.MEMORY_MIN && it <= Amount.MEMORY_MAX);
        if (bytes.isEmpty()) {
            wrong(
                    tag,
                    "'memory' of '@requires' is '"
                            + text
                            + "', expected a size with a unit, at least the 256 MiB that every"
                            + " slice has",
                    "write memory=\"4 GiB\"");
        }
        return bytes.orElse(0L);
    }

    private static String text(Tag.Value value) {
        return value instanceof Tag.Value.Numeral number ? number.digits() : TagText.of(value);
    }

    private void wrong(Tag tag, String message, String remedy) {
        problems.add(CompileError.PLACEMENT, tag.place(), message, remedy);
    }
}
