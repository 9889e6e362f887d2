package io.runink.compile.scenario;

import io.runink.api.dag.DatasetUri;
import io.runink.api.error.Location;
import io.runink.api.parameter.BoundValue;
import io.runink.api.parameter.Parameter;
import io.runink.api.parameter.ParameterSyntax;
import io.runink.api.scenario.Scenario;
import io.runink.api.scenario.Tag;
import io.runink.api.scenario.WorkflowStep;
import io.runink.api.scenario.WorkflowStep.Need;
import io.runink.api.scenario.WorkflowStep.On;
import io.runink.api.workflow.WorkflowError;
import io.runink.compile.diagnostic.Problems;
import io.runink.compile.diagnostic.SourcePositions;
import io.runink.compile.diagnostic.SourceText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a scenario's place in a workflow from {@code @requires} and {@code @each}. */
public final class WorkflowTags {
    private static final String REQUIRES = "requires";
    private static final String EACH = "each";

    /** The tags that apply to a workflow as a whole. */
    private static final Set<String> SHARED = Set.of("every", "cron", "on", "runs", "herd");

    private static final Pattern RESULT = Pattern.compile("(?<![\\w.\"'])result\\s*[.\\[]");

    private final List<Scenario> all;
    private final Scenario scenario;
    private final SourcePositions places;
    private final Problems problems;

    private WorkflowTags(
            List<Scenario> all, Scenario scenario, SourcePositions places, Problems problems) {
        this.all = all;
        this.scenario = scenario;
        this.places = places;
        this.problems = problems;
    }

    /** Returns a scenario's step; null if its file is not a workflow. */
    public static @Nullable WorkflowStep of(
            List<Scenario> all,
            Scenario scenario,
            List<Parameter> declared,
            Path workspace,
            SourcePositions places,
            Problems problems) {
        return isWorkflow(all)
                ? new WorkflowTags(all, scenario, places, problems).step(declared, workspace)
                : null;
    }

    /** Files that only order their scenarios are not workflows, and can be deployed one by one. */
    private static boolean isWorkflow(List<Scenario> all) {
        List<Tag> tags = all.stream().flatMap(it -> it.tags().stream()).toList();
        boolean task = all.stream().anyMatch(WorkflowTags::hasTask);
        return tags.stream()
                .anyMatch(it ->
                        switch (it.name()) {
                            case "workflow", EACH -> true;
                            case REQUIRES ->
                                    conditional(it) || (task && it.argument("").isPresent());
                            default -> false;
                        });
    }

    private static boolean conditional(Tag tag) {
        return tag.argument("when").isPresent() || tag.argument("on").isPresent();
    }

    private static boolean hasTask(Scenario one) {
        return one.tags("task").findAny().isPresent();
    }

    private WorkflowStep step(List<Parameter> declared, Path workspace) {
        checkWhole();
        Optional<Tag> each = scenario.tags(EACH).findFirst();
        scenario.tags(EACH)
                .skip(1)
                .forEach(it -> wrong(it.place(), "duplicate '@each'", "remove one"));
        String source = each.flatMap(Tag::text).orElse("");
        List<String> items = each.map(this::items).orElse(List.of());
        Map<String, BoundValue> samples = new HashMap<>();
        declared.forEach(it -> samples.put(it.name(), it.sample()));
        List<Need> needs = new ArrayList<>();
        scenario.tags(REQUIRES).forEach(it -> needs.addAll(needs(it, samples, items)));
        if (needs.stream().anyMatch(it -> it.scenario().equals(source) && it.on() != On.SUCCESS)) {
            wrong(
                    each.orElseThrow().place(),
                    "'@each' needs the result of '"
                            + source
                            + "', which it has only if it completes",
                    "remove 'on' from its @requires");
        }
        Stream.concat(
                        each.flatMap(Tag::text).stream(),
                        ScenarioOrder.producers(all, scenario, workspace).stream())
                .forEach(name -> {
                    if (needs.stream().noneMatch(it -> it.scenario().equals(name))) {
                        needs.add(new Need(name, On.SUCCESS));
                    }
                });
        String name = scenario.feature().isEmpty() ? all.getFirst().name() : scenario.feature();
        return new WorkflowStep(
                name, scenario.name(), needs, source, each.map(this::together).orElse(1), items);
    }

    private void checkWhole() {
        if (all.indexOf(scenario) >= WorkflowStep.SCENARIOS_MAX) {
            wrong(
                    scenario.place(),
                    "the workflow has more than " + WorkflowStep.SCENARIOS_MAX + " scenarios",
                    "use @each, or split it into workflows that trigger each other");
        }
        scenario.tags().stream()
                .filter(it ->
                        SHARED.contains(it.name())
                                || (it.name().equals("module")
                                        && it.argument("deployment").isPresent()))
                .filter(tag -> !all.stream().allMatch(it -> it.tags().contains(tag)))
                .forEach(it ->
                        wrong(
                                it.place(),
                                "'@"
                                        + it.name()
                                        + "' applies to one scenario, but the file is a workflow",
                                "move it above 'Feature:'"));
    }

    private List<Need> needs(Tag tag, Map<String, BoundValue> samples, List<String> items) {
        List<String> names = tag.texts("");
        String outcome = tag.text("on").orElse(On.SUCCESS.text());
        Optional<On> on =
                Stream.of(On.values()).filter(it -> it.text().equals(outcome)).findFirst();
        Tag.Argument when = tag.argument("when").orElse(null);
        String text = tag.text("when").orElse("");
        String cel = "";
        if (on.isEmpty()) {
            wrong(
                    tag.argument("on").orElseThrow().place(),
                    "'on' of '@requires' is '"
                            + outcome
                            + "', expected 'success', 'failure' or 'end'",
                    "write on=\"failure\"");
        } else if (conditional(tag) && (names.isEmpty() || (when != null && names.size() > 1))) {
            wrong(
                    tag.place(),
                    when == null
                            ? "'on' of '@requires' needs a scenario"
                            : "'when' of '@requires' needs exactly one scenario",
                    "write @requires(\"Load\", when=\"written > 0\") for each");
        } else if (when != null) {
            cel =
                    RunPolicyParser.condition(SourceText.of(when, text), samples, places, problems)
                            .orElse("");
            if (RESULT.matcher(text).find()) {
                named(names.getFirst()).ifPresent(it -> requireResult(it, when.place()));
            }
            if (ParameterSyntax.CEL.find(text).stream().anyMatch(it -> items.contains(it.name()))) {
                wrong(
                        when.place(),
                        "the condition is evaluated once, so it cannot use a row's parameter",
                        "filter the rows in the task that returns them");
            }
        }
        String condition = cel;
        return names.stream()
                .map(it -> new Need(it, on.orElse(On.SUCCESS), text, condition))
                .toList();
    }

    private Optional<Scenario> named(String name) {
        return all.stream().filter(it -> it.name().equals(name)).findFirst();
    }

    private void requireResult(Scenario source, Location place) {
        if (!hasTask(source) || source.tags(EACH).findAny().isPresent()) {
            wrong(
                    place,
                    "scenario '" + source.name() + "' has no result rows",
                    "refer to a scenario that has a @task and no @each");
        } else if (source.tags("step").findAny().isPresent()) {
            wrong(
                    place,
                    "the result of '" + source.name() + "' would ignore its steps",
                    "filter the rows in the task, and remove the steps");
        }
    }

    /** Returns the parameters that the scenario declares, and the source of its rows does not. */
    private List<String> items(Tag each) {
        Optional<Scenario> source = named(each.text().orElse(""));
        if (source.isEmpty()) {
            return List.of();
        }
        requireResult(source.get(), each.place());
        List<String> shared = parameters(source.get()).toList();
        List<String> items = parameters(scenario).filter(it -> !shared.contains(it)).toList();
        if (items.isEmpty()) {
            wrong(
                    each.place(),
                    "the scenario has no parameter of its own for the values of a row",
                    "add @parameter(\"NAME\") to it for each result column that it uses");
            return items;
        }
        Stream.concat(scenario.tags("sink"), scenario.tags("dlq"))
                .filter(it ->
                        !Set.of("append", "upsert", "merge", "history")
                                .contains(it.text("mode").orElse("")))
                .filter(it ->
                        it.text().flatMap(DatasetUri::parse).filter(DatasetUri::discards).isEmpty())
                .filter(tag ->
                        !items.stream()
                                .allMatch(it -> tag.text().orElse("").contains("{" + it + "}")))
                .forEach(it ->
                        wrong(
                                it.place(),
                                "'@"
                                        + it.name()
                                        + "' has the same URI for several rows, so a run"
                                        + " would replace the output of another",
                                "add {"
                                        + String.join("}, {", items)
                                        + "} to it, or make it append"));
        return items;
    }

    private static Stream<String> parameters(Scenario one) {
        return one.tags("parameter").flatMap(it -> it.text().stream());
    }

    private int together(Tag each) {
        Tag.Argument given = each.argument("together").orElse(null);
        String digits =
                given != null && given.value() instanceof Tag.Value.Numeral it ? it.digits() : "1";
        if (digits.matches("[1-9][0-9]{0,3}")
                && Integer.parseInt(digits) <= WorkflowStep.ROWS_MAX) {
            return Integer.parseInt(digits);
        }
        wrong(
                each.place(),
                "'together' of '@each' is '" + digits + "', expected 1 to " + WorkflowStep.ROWS_MAX,
                "write together=4");
        return 1;
    }

    private void wrong(Location place, String message, String remedy) {
        problems.add(WorkflowError.TAG, place, message, remedy);
    }
}
