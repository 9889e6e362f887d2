package io.runink.compile.scenario;

import io.runink.api.dag.DatasetFiles;
import io.runink.api.dag.DatasetUri;
import io.runink.api.error.EditDistance;
import io.runink.api.error.Location;
import io.runink.api.run.RunIds;
import io.runink.api.scenario.Scenario;
import io.runink.api.scenario.Tag;
import io.runink.compile.binding.FormatOptions;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.Problems;
import io.runink.compile.graph.TopologicalOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Sorts a file's scenarios by dependency. A scenario follows those whose outputs or rejected rows
 * it reads, and those that its {@code @requires} tags name.
 */
public final class ScenarioOrder {

    private final List<Scenario> scenarios;
    private final Path workspace;
    private final Problems problems;
    private final Map<String, Integer> byName = new HashMap<>();

    /** The scenario that writes each path. */
    private final Map<Path, Integer> writers = new HashMap<>();

    /** The scenarios that append to each directory, keyed by a representative added file. */
    private final Map<Path, Set<Integer>> adders = new LinkedHashMap<>();

    private ScenarioOrder(List<Scenario> scenarios, Path workspace, Problems problems) {
        this.scenarios = scenarios;
        this.workspace = workspace;
        this.problems = problems;
    }

    /** Returns the sorted scenario names. The result is invalid if an error was reported. */
    public static List<String> of(List<Scenario> scenarios, Path workspace, Problems problems) {
        return new ScenarioOrder(scenarios, workspace, problems).order();
    }

    /** Returns the scenarios whose outputs or rejected rows a scenario reads. */
    static List<String> producers(List<Scenario> all, Scenario one, Path workspace) {
        ScenarioOrder order = new ScenarioOrder(all, workspace, new Problems());
        IntStream.range(0, all.size()).forEach(order::written);
        return order.before(all.indexOf(one)).stream().map(it -> all.get(it).name()).toList();
    }

    /** Checks that the scenarios required by a scenario exist in the file. */
    public static void required(List<Scenario> all, Scenario one, Problems problems) {
        ScenarioOrder order = new ScenarioOrder(all, Path.of(""), problems);
        for (int i = 0; i < all.size(); i++) {
            order.byName.put(all.get(i).name(), i);
        }
        Stream.concat(one.tags("requires"), one.tags("each"))
                .forEach(tag -> tag.texts("").forEach(it -> order.required(it, tag.place())));
    }

    private List<String> order() {
        for (int i = 0; i < scenarios.size(); i++) {
            byName.put(scenarios.get(i).name(), i);
            written(i);
        }
        List<Set<Integer>> before = new ArrayList<>();
        for (int i = 0; i < scenarios.size(); i++) {
            before.add(before(i));
        }
        TopologicalOrder order = new TopologicalOrder(before);
        List<Integer> cycle = order.cycle();
        if (!cycle.isEmpty()) {
            problems.add(
                    CompileError.SCENARIO_CIRCLE,
                    scenarios.get(cycle.getFirst()).place(),
                    "the scenarios depend on each other in a cycle: "
                            + String.join(" after ", cycle.stream().map(this::quoted).toList()),
                    "change one of them to read another dataset, or remove a @requires");
        }
        return order.order().stream().map(it -> scenarios.get(it).name()).toList();
    }

    private String quoted(int scenario) {
        return "'" + scenarios.get(scenario).name() + "'";
    }

    private Optional<DatasetUri> dataset(Tag tag) {
        return tag.text()
                .flatMap(DatasetUri::parse)
                .filter(uri -> !uri.discards())
                .map(uri -> uri.resolve(workspace));
    }

    private void written(int scenario) {
        for (Tag tag : scenarios.get(scenario).tags()) {
            DatasetUri dataset = dataset(tag).orElse(null);
            if (dataset == null || !(tag.name().equals("sink") || tag.name().equals("dlq"))) {
                continue;
            }
            if (FormatOptions.addsFile(tag)) {
                adders.computeIfAbsent(dataset.added(RunIds.ANY).path(), _ -> new LinkedHashSet<>())
                        .add(scenario);
                continue;
            }
            Integer other = writers.putIfAbsent(dataset.path(), scenario);
            if (other != null && other != scenario) {
                problems.add(
                        CompileError.SAME_DATASET,
                        tag.place(),
                        "'"
                                + tag.text().orElse("")
                                + "' is also written by scenario "
                                + quoted(other),
                        "write to another path");
            }
        }
    }

    private Set<Integer> before(int scenario) {
        Set<Integer> before = new LinkedHashSet<>();
        for (Tag tag : scenarios.get(scenario).tags()) {
            Optional<Reference> reference = Reference.of(tag);
            if (reference.isPresent()) {
                before.addAll(referenced(reference.get(), scenario));
            } else if (tag.name().equals("source")) {
                dataset(tag).stream()
                        .flatMap(it -> writers(it.path()).stream())
                        .filter(it -> it != scenario)
                        .forEach(before::add);
            } else if (tag.name().equals("requires") || tag.name().equals("each")) {
                for (String name : tag.texts("")) {
                    required(name, tag.place()).ifPresent(before::add);
                }
            }
        }
        return before;
    }

    /** Returns the other scenarios with a sink that a reference matches. */
    private List<Integer> referenced(Reference reference, int reader) {
        List<Map.Entry<Integer, String>> sinks = new ArrayList<>();
        for (int i = 0; i < scenarios.size(); i++) {
            for (Tag tag : scenarios.get(i).tags("sink").toList()) {
                sinks.add(Map.entry(i, tag.text().orElse("")));
            }
        }
        sinks.removeIf(it -> it.getKey() == reader);
        return reference.matches(sinks, Map.Entry::getValue).stream()
                .map(Map.Entry::getKey)
                .toList();
    }

    private Set<Integer> writers(Path read) {
        Set<Integer> found = new LinkedHashSet<>();
        Integer writer = writers.get(read);
        if (writer != null) {
            found.add(writer);
        }
        adders.forEach((file, scenarios) -> {
            if (DatasetFiles.means(read, file)) {
                found.addAll(scenarios);
            }
        });
        return found;
    }

    private Optional<Integer> required(String name, Location place) {
        Optional<Integer> found = Optional.ofNullable(byName.get(name));
        if (found.isEmpty()) {
            problems.add(
                    CompileError.REQUIRED_UNKNOWN,
                    place,
                    "required scenario '" + name + "' is not in the file",
                    EditDistance.nearest(name, byName.keySet())
                            .map(near -> "did you mean '" + near + "'?")
                            .orElseGet(() ->
                                    "use one of "
                                            + String.join(
                                                    ", ",
                                                    byName.keySet().stream().sorted().toList())));
        }
        return found;
    }
}
