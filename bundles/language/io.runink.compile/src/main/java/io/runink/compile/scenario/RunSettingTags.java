package io.runink.compile.scenario;

import io.runink.api.deploy.Partition;
import io.runink.api.deploy.Rules;
import io.runink.api.deploy.Settings;
import io.runink.api.deploy.Trigger;
import io.runink.api.error.EditDistance;
import io.runink.api.run.Priority;
import io.runink.api.scenario.Scenario;
import io.runink.api.scenario.Tag;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.Problems;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the run settings that a scenario proposes with {@code @runs}. */
public final class RunSettingTags {

    /** Matches a time of day or a duration. */
    private static final String BY = "([01]\\d|2[0-3]):[0-5]\\d|[1-9]\\d*[smh]";

    private final Map<String, Tag.Argument> rules;
    private final Problems problems;

    private RunSettingTags(Map<String, Tag.Argument> rules, Problems problems) {
        this.rules = rules;
        this.problems = problems;
    }

    /**
     * Returns the proposed settings and trigger. The result is invalid if an error was reported.
     */
    public static Settings of(Scenario scenario, @Nullable Trigger trigger, Problems problems) {
        RunSettingTags tags = new RunSettingTags(arguments(scenario, problems), problems);
        return new Settings(
                trigger,
                tags.choice("late", Rules.Late.values()),
                tags.choice("overlap", Rules.Overlap.values()),
                tags.duration("expires"),
                tags.choice("priority", Priority.values()),
                tags.by(),
                tags.choice("partition", Partition.values()));
    }

    /** Returns the arguments of all {@code @runs} tags by key. */
    private static Map<String, Tag.Argument> arguments(Scenario scenario, Problems problems) {
        Map<String, Tag.Argument> rules = new HashMap<>();
        scenario.tags("runs")
                .flatMap(it -> it.arguments().stream())
                .forEach(rule -> {
                    Tag.Argument first = rules.putIfAbsent(rule.key(), rule);
                    if (first != null) {
                        problems.add(
                                CompileError.TWICE,
                                rule.place(),
                                "duplicate rule '" + rule.key() + "', first at " + first.place(),
                                "remove one");
                    }
                });
        return rules;
    }

    private void wrong(Tag.Argument rule, String given, String expected, String remedy) {
        problems.add(
                CompileError.TRIGGER,
                rule.place(),
                "rule '" + rule.key() + "' is '" + given + "', expected " + expected,
                remedy);
    }

    private <E extends Enum<E>> @Nullable E choice(String key, E[] choices) {
        Tag.Argument rule = rules.get(key);
        if (rule == null) {
            return null;
        }
        List<String> names =
                Arrays.stream(choices).map(it -> it.name().toLowerCase(Locale.ROOT)).toList();
        String given = TagText.of(rule.value());
        int at = names.indexOf(given);
        if (at < 0) {
            wrong(
                    rule,
                    given,
                    "one of " + String.join(", ", names),
                    EditDistance.nearest(given, names)
                            .map(near -> "did you mean '" + near + "'?")
                            .orElse("write " + key + "=\"" + names.getFirst() + "\""));
            return null;
        }
        return choices[at];
    }

    private @Nullable Duration duration(String key) {
        Tag.Argument rule = rules.get(key);
        if (rule == null) {
            return null;
        }
        if (rule.value() instanceof Tag.Value.Span span && span.duration().isPositive()) {
            return span.duration();
        }
        wrong(rule, TagText.of(rule.value()), "a positive duration", "write " + key + "=2h");
        return null;
    }

    private @Nullable String by() {
        Tag.Argument rule = rules.get("by");
        if (rule == null) {
            return null;
        }
        String by = TagText.of(rule.value());
        if (!by.matches(BY)) {
            wrong(
                    rule,
                    by,
                    "a time of day, or a duration after the scheduled time",
                    "write by=\"07:00\" or by=2h");
        }
        return by;
    }
}
