package io.runink.evolution.flow;

import io.runink.api.contract.FieldPath;
import io.runink.api.contract.Rule;
import io.runink.api.contract.RuleClass;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Helpers for inspecting, creating and transforming rules. */
final class Rules {

    private Rules() {}

    static boolean kind(Rule rule, String kind) {
        return rule.kind().equals(kind);
    }

    /** Returns whether a rule is a row-level rule other than a CEL condition. */
    static boolean ofValues(Rule rule) {
        return rule.category() == RuleClass.RECORD && !kind(rule, "cel");
    }

    /** Returns the top-level columns that a rule reads. */
    static List<String> columns(Rule rule) {
        return rule.columns().stream().map(it -> FieldPath.parse(it).column()).distinct().toList();
    }

    static boolean reads(Rule rule, Collection<String> columns) {
        return columns(rule).stream().anyMatch(columns::contains);
    }

    /** Returns a copy of a rule with its paths mapped. */
    static Rule on(Rule rule, UnaryOperator<String> path) {
        List<String> columns = rule.columns().stream().map(path).toList();
        return new Rule(
                String.join("+", columns) + "." + rule.name(),
                rule.name(),
                rule.kind(),
                rule.category(),
                columns,
                rule.parameters(),
                rule.action(),
                rule.budget());
    }

    /**
     * Returns a copy of a rule with its top-level columns mapped and the rest of each path
     * unchanged.
     */
    static Rule moved(Rule rule, UnaryOperator<String> column) {
        return on(
                rule,
                it -> {
                    FieldPath path = FieldPath.parse(it);
                    return new FieldPath(column.apply(path.column()), path.steps()).toString();
                });
    }

    static Rule required(String column) {
        return of(column, "required", "required", Map.of());
    }

    static Rule range(String column, String name, String value) {
        return of(column, name, "range", Map.of("value", List.of(value)));
    }

    static Rule of(String column, String name, String kind, Map<String, List<String>> parameters) {
        return new Rule(
                column + "." + name,
                name,
                kind,
                RuleClass.RECORD,
                List.of(column),
                new TreeMap<>(parameters));
    }

    static Rule unique(List<String> columns) {
        return new Rule(
                String.join("+", columns) + ".unique",
                "unique",
                "unique",
                RuleClass.KEYED_SET,
                columns,
                new TreeMap<>());
    }

    /** Returns whether two rules impose the same constraint on the same columns. */
    static boolean alike(Rule one, Rule other) {
        return one.kind().equals(other.kind())
                && one.name().equals(other.name())
                && one.columns().equals(other.columns())
                && one.parameters().equals(other.parameters());
    }
}
