package io.runink.evolution.drift;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.DataType.Kind;
import io.runink.api.contract.Field;
import io.runink.api.contract.Rule;
import io.runink.api.evolution.Drift;
import io.runink.api.evolution.DriftDetector.Arrived;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The types and values that a table's definition allows and its contract does not. */
final class Widenings {

    /** The rules that are generated from a column's definition. */
    private static final Set<String> DECLARED = Set.of("required", "unique", "length", "one-of");

    /** The digits of the largest value of each integer type. */
    private static final Map<Kind, Integer> DIGITS =
            Map.of(Kind.INT8, 3, Kind.INT16, 5, Kind.INT32, 10, Kind.INT64, 19);

    /** The wider types, by column name. */
    final Map<String, DataType> types = new HashMap<>();

    /** The replacements of rules that are too strict, by ID; empty to remove the rule. */
    final Map<String, Optional<Rule>> rules = new HashMap<>();

    final List<Drift> drifts = new ArrayList<>();

    Widenings(Contract contract, Arrived arrived) {
        Contract table = arrived.declared();
        if (table == null) {
            return;
        }
        Map<String, Field> declared = new HashMap<>();
        Columns.byName(table.fields(), arrived.columns())
                .forEach((it, name) -> declared.put(name, it));
        Columns.byName(contract.fields(), arrived.columns())
                .forEach((field, name) -> {
                    Field now = declared.get(name);
                    if (now != null) {
                        compare(contract, field, table, now, arrived.broken());
                    }
                });
    }

    private void compare(
            Contract contract, Field field, Contract table, Field now, Map<String, Long> broken) {
        if (wider(now.type(), field.type())) {
            types.put(field.name(), now.type());
            report(field, field.type().toString(), now.type().toString());
        }
        for (Rule rule : rules(contract, field)) {
            Optional<Rule> current =
                    rules(table, now).stream()
                            .filter(it -> it.name().equals(rule.name()))
                            .findFirst();
            boolean key = contract.key().contains(field.name()) && rule.name().equals("required");
            // A rule can be the user's own, so it is relaxed only for rows that the table has.
            boolean violated = broken.getOrDefault(rule.id(), 0L) > 0;
            boolean minimum = rule.name().equals("length") && !rule.value("min").equals("0");
            if (violated && !key && current.map(it -> allowsMore(it, rule)).orElse(!minimum)) {
                rules.put(rule.id(), current.map(it -> withParameters(rule, it)));
                report(
                        field,
                        rule.id(),
                        current.isEmpty() ? "no constraint" : "a wider constraint");
            }
        }
    }

    private void report(Field field, String expected, String found) {
        drifts.add(new Drift(Drift.Kind.OBSERVED, "definition", field.name(), expected, found, 0));
    }

    private static List<Rule> rules(Contract contract, Field field) {
        return contract.rules().stream()
                .filter(it ->
                        it.columns().equals(List.of(field.name())) && DECLARED.contains(it.name()))
                .toList();
    }

    private static boolean allowsMore(Rule now, Rule before) {
        return switch (now.name()) {
            case "length" -> Long.parseLong(now.value("max")) > Long.parseLong(before.value("max"));
            case "one-of" -> !values(before).containsAll(values(now));
            default -> false;
        };
    }

    private static List<String> values(Rule rule) {
        return rule.parameters().getOrDefault("value", List.of());
    }

    private static Rule withParameters(Rule rule, Rule from) {
        SortedMap<String, List<String>> parameters = new TreeMap<>(rule.parameters());
        String limit = rule.name().equals("length") ? "max" : "value";
        parameters.put(limit, from.parameters().getOrDefault(limit, List.of()));
        return new Rule(
                rule.id(),
                rule.name(),
                rule.kind(),
                rule.category(),
                rule.columns(),
                parameters,
                rule.action(),
                rule.budget());
    }

    /** Returns whether a numeric type has all values of another, and more. */
    private static boolean wider(DataType type, DataType than) {
        Integer digits = DIGITS.get(than.kind());
        return switch (type.kind()) {
            case INT16, INT32, INT64 ->
                    digits != null && DIGITS.getOrDefault(type.kind(), 0) > digits;
            case FLOAT64 -> than.kind() == Kind.FLOAT32;
            case DECIMAL ->
                    digits != null
                            ? type.precision() - type.scale() >= digits
                            : than.kind() == Kind.DECIMAL
                                    && !type.equals(than)
                                    && type.scale() >= than.scale()
                                    && type.precision() - type.scale()
                                            >= than.precision() - than.scale();
            default -> false;
        };
    }
}
