package io.runink.authoring.odcs.record;

import io.runink.api.Budget;
import io.runink.api.OnViolation;
import io.runink.api.contract.Action;
import io.runink.api.error.Location;
import io.runink.authoring.odcs.ExtensionProperties;
import io.runink.authoring.odcs.OdcsDiagnostics;
import io.runink.authoring.yaml.YamlNode;
import io.runink.authoring.yaml.YamlNode.Entry;
import io.runink.authoring.yaml.YamlNode.Kind;
import io.runink.authoring.yaml.YamlNode.Mapping;
import io.runink.authoring.yaml.YamlNode.Scalar;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads {@code runink.onViolation} and {@code runink.budget}, which specify the action on violation
 * and the number of violations tolerated. Each applies either to all rules of an element or to
 * rules selected by name.
 */
final class ViolationSettings {

    private static final String ACTION = "onViolation";
    private static final String BUDGET = "budget";

    private static final Set<String> BOUNDS = Set.of("maxRows", "maxPercent", "minSample");

    private final OdcsDiagnostics diagnostics;
    private final List<JavaAnnotation> settings = new ArrayList<>();

    private ViolationSettings(OdcsDiagnostics diagnostics) {
        this.diagnostics = diagnostics;
    }

    /**
     * Returns the settings of a property, schema object or quality rule.
     *
     * @param path the rule name prefix for list elements; otherwise empty
     * @param rule the rule to select; empty for all
     */
    static List<JavaAnnotation> of(
            Mapping holder, String path, String rule, OdcsDiagnostics diagnostics) {
        ViolationSettings reader = new ViolationSettings(diagnostics);
        ExtensionProperties.get(holder, ACTION)
                .ifPresent(value -> {
                    if (value instanceof Mapping byRule) {
                        for (Entry entry : byRule.entries()) {
                            reader.action(entry.value(), path + entry.key());
                        }
                    } else {
                        reader.action(value, rule);
                    }
                });
        ExtensionProperties.get(holder, BUDGET)
                .ifPresent(value -> {
                    if (value instanceof Mapping byRule
                            && byRule.entries().stream()
                                    .noneMatch(it -> BOUNDS.contains(it.key()))) {
                        for (Entry entry : byRule.entries()) {
                            reader.budget(entry.value(), path + entry.key());
                        }
                    } else {
                        reader.budget(value, rule);
                    }
                });
        return reader.settings;
    }

    private void action(YamlNode value, String rule) {
        Optional<Action> action =
                Arrays.stream(Action.values())
                        .filter(it -> it.text().equals(value.text()))
                        .findFirst();
        if (action.isEmpty()) {
            ExtensionProperties.wrong(
                    value,
                    ACTION,
                    "one of "
                            + Arrays.stream(Action.values())
                                    .map(Action::text)
                                    .collect(Collectors.joining(", ")),
                    diagnostics);
            return;
        }
        settings.add(action(action.get(), rule, value.place()));
    }

    /** Creates the action setting for one rule. */
    static JavaAnnotation action(Action action, String rule, Location place) {
        List<JavaAnnotation.Element> elements = new ArrayList<>();
        elements.add(JavaAnnotation.constant("value", action));
        if (!rule.isEmpty()) {
            elements.add(JavaAnnotation.text("rule", rule));
        }
        return new JavaAnnotation(
                OnViolation.class.getName(), elements, place, ExtensionProperties.PREFIX + ACTION);
    }

    /**
     * Reads a budget: a row count such as {@code 10}, a percentage such as {@code 5%}, or named
     * limits.
     */
    private void budget(YamlNode value, String rule) {
        List<JavaAnnotation.Element> elements = new ArrayList<>();
        boolean right = true;
        switch (value) {
            case Mapping bounds -> {
                for (Entry entry : bounds.entries()) {
                    right &= BOUNDS.contains(entry.key()) && number(entry.value());
                    elements.add(bound(entry.key(), entry.value().text()));
                }
            }
            case Scalar scalar when number(scalar) -> elements.add(bound("maxRows", scalar.text()));
            case Scalar scalar when scalar.text().matches("[0-9]{1,3}(\\.[0-9]{1,6})?%") ->
                    elements.add(bound("maxPercent", scalar.text().replace("%", "")));
            default -> right = false;
        }
        if (!right) {
            ExtensionProperties.wrong(
                    value,
                    BUDGET,
                    "a number of rows, a percentage such as 5%, or maxRows, maxPercent and"
                            + " minSample",
                    diagnostics);
            return;
        }
        add(elements, rule, value.place());
    }

    private static boolean number(YamlNode value) {
        return value instanceof Scalar scalar
                && scalar.kind() == Kind.NUMBER
                && scalar.text().matches("[0-9]{1,18}(\\.[0-9]{1,15})?");
    }

    private static JavaAnnotation.Element bound(String name, String number) {
        return JavaAnnotation.value(
                name, name.equals("maxPercent") ? number : number.replaceFirst("\\..*", "") + "L");
    }

    private void add(List<JavaAnnotation.Element> elements, String rule, Location place) {
        settings.add(budget(elements, rule, place));
    }

    static JavaAnnotation budget(List<JavaAnnotation.Element> bounds, String rule, Location place) {
        List<JavaAnnotation.Element> elements = new ArrayList<>(bounds);
        if (!rule.isEmpty()) {
            elements.add(JavaAnnotation.text("rule", rule));
        }
        return new JavaAnnotation(
                Budget.class.getName(), elements, place, ExtensionProperties.PREFIX + BUDGET);
    }

    /**
     * Returns the action implied by a quality rule's severity, for rules without an explicit
     * action.
     */
    static Optional<Action> bySeverity(Mapping rule, boolean dataset) {
        return switch (rule.text("severity").toLowerCase(Locale.ROOT)) {
            case "warning", "warn" -> Optional.of(Action.WARN);
            case "info" -> Optional.of(dataset ? Action.WARN : Action.OBSERVE);
            default -> Optional.empty();
        };
    }
}
