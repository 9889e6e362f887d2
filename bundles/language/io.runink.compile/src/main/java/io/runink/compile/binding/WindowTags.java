package io.runink.compile.binding;

import io.runink.api.error.Location;
import io.runink.api.plugin.StepShape;
import io.runink.api.scenario.Scenario;
import io.runink.api.scenario.Tag;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.Problems;
import io.runink.compile.diagnostic.SourceText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lowers each {@code @window} to {@code window.*} arguments of the next aggregation, with durations
 * in milliseconds.
 */
public final class WindowTags {

    /** The parameter that specifies the window kind. It is absent if there is no window. */
    public static final String KIND = "window.kind";

    /** The parameter that specifies the time column. */
    public static final String TIME = "window.time";

    private static final Set<String> KINDS = Set.of("tumbling", "sliding", "session");

    /** Maps tag keys to step parameters. */
    private static final Map<String, String> PARAMETERS =
            Map.of(
                    "tumbling", "window.size",
                    "sliding", "window.size",
                    "every", "window.slide",
                    "session", "window.gap",
                    "on", TIME,
                    "watermark", "window.watermark",
                    "late", "window.late");

    private static final Set<String> SPANS =
            Set.of("tumbling", "sliding", "session", "every", "watermark");

    private static final Set<String> LATE = Set.of("quarantine", "filter", "include");

    private static final String EXAMPLE =
            "write @window(tumbling=5m, on=\"column\"), @window(sliding=5m, every=1m, …) or"
                    + " @window(session=10m, …)";

    private final Problems problems;
    private @Nullable Tag pending;

    private WindowTags(Problems problems) {
        this.problems = problems;
    }

    /** Adds the windows of a scenario to the arguments of its steps. */
    public static void bind(Scenario scenario, ResolvedTags resolved, Problems problems) {
        new WindowTags(problems).bind(scenario, resolved);
    }

    private void bind(Scenario scenario, ResolvedTags resolved) {
        for (Tag tag : scenario.tags()) {
            if (tag.name().equals("window")) {
                await(tag);
            }
            for (Tag.Argument argument : tag.arguments()) {
                if (argument.value() instanceof Tag.Value.Nested nested
                        && nested.tag().name().equals("window")) {
                    await(nested.tag());
                }
            }
            Tag window = pending;
            if (window != null
                    && resolved.step(tag).orElse(null) instanceof Binding.PluginStep step
                    && step.step().shape() == StepShape.AGGREGATE) {
                give(window, step);
                pending = null;
            }
        }
        Tag left = pending;
        if (left != null) {
            problem(
                    left.place(),
                    "this window is not followed by an aggregation step",
                    "move it before @step(\"aggregate\", …)");
        }
    }

    private void await(Tag window) {
        Tag first = pending;
        if (first != null) {
            problem(
                    window.place(),
                    "the step has two windows, the first at " + first.place(),
                    "remove one");
        }
        pending = window;
    }

    private void give(Tag window, Binding.PluginStep step) {
        List<String> kinds = new ArrayList<>();
        Set<String> keys = new HashSet<>();
        for (Tag.Argument argument : window.arguments()) {
            String key = argument.key().isEmpty() ? "tumbling" : argument.key();
            keys.add(key);
            Optional<SourceText> value = value(key, argument);
            if (KINDS.contains(key)) {
                kinds.add(key);
                value.ifPresent(it -> give(step, KIND, SourceText.of(argument, key)));
            }
            value.ifPresent(it -> give(step, Objects.requireNonNull(PARAMETERS.get(key)), it));
        }
        boolean together = keys.contains("every") == keys.contains("sliding");
        if (kinds.size() != 1 || !together || !keys.contains("on")) {
            problem(
                    window.place(),
                    kinds.size() != 1
                            ? "a window requires exactly one of tumbling, sliding and session,"
                                    + " but this one specifies "
                                    + kinds.size()
                            : together
                                    ? "the window does not specify a time column"
                                    : "'sliding' and 'every' must be specified together",
                    EXAMPLE);
        }
    }

    private void give(Binding.PluginStep step, String parameter, SourceText value) {
        if (step.arguments().takes(parameter)) {
            step.arguments().add(parameter, value);
        } else {
            problem(
                    value.argument().place(),
                    "'" + step.step().name() + "' does not accept '" + parameter + "'",
                    "remove it, or update plugin " + step.step().plugin());
        }
    }

    private Optional<SourceText> value(String key, Tag.Argument argument) {
        Optional<String> text = Optional.empty();
        if (SPANS.contains(key)) {
            text =
                    ArgumentParser.span(argument.value())
                            .filter(it -> !it.equals("0") || key.equals("watermark"));
        } else if (argument.value() instanceof Tag.Value.Text given
                && (key.equals("on") || (key.equals("late") && LATE.contains(given.text())))) {
            text = Optional.of(given.text());
        }
        if (text.isEmpty()) {
            boolean known = PARAMETERS.containsKey(key);
            problem(
                    argument.place(),
                    known
                            ? "'" + key + "' of a window must be " + expected(key)
                            : "a window has no argument '" + key + "'",
                    EXAMPLE);
        }
        return text.map(it -> SourceText.of(argument, it));
    }

    private static String expected(String key) {
        return switch (key) {
            case "on" -> "a column name in double quotes";
            case "late" -> "\"quarantine\", \"filter\" or \"include\"";
            default -> "a positive duration, such as 5m";
        };
    }

    private void problem(Location place, String message, String remedy) {
        problems.add(CompileError.WINDOW, place, message, remedy);
    }
}
