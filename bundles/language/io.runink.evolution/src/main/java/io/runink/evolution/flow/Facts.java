package io.runink.evolution.flow;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.contract.Rule;
import io.runink.api.contract.RuleClass;
import io.runink.cel.CelException;
import io.runink.cel.CelExpression;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Derives rules from a condition that is known to be true, using the {@code &&} operands that
 * compare a column with a literal. A comparison with null is never true, so those columns are also
 * known to be present.
 */
final class Facts {

    private static final Pattern BOUND =
            Pattern.compile("([A-Za-z_][A-Za-z0-9_]*)\\s*(<=|>=|<|>)\\s*(-?[0-9]+(?:\\.[0-9]+)?)");

    private static final Pattern EQUAL =
            Pattern.compile("([A-Za-z_][A-Za-z0-9_]*)\\s*==\\s*'([^'\\\\]*)'");

    private Facts() {}

    static List<Rule> of(String condition, Contract input) {
        List<Rule> facts = new ArrayList<>(itself(condition, input));
        if (condition.contains("||") || condition.contains("?") || condition.contains("(")) {
            return facts;
        }
        for (String part : condition.split("&&", -1)) {
            Matcher bound = BOUND.matcher(part.strip());
            Matcher equal = EQUAL.matcher(part.strip());
            if (bound.matches() && exact(input, bound.group(1))) {
                String name =
                        switch (bound.group(2)) {
                            case "<" -> "less-than";
                            case "<=" -> "at-most";
                            case ">" -> "greater-than";
                            default -> "at-least";
                        };
                facts.add(Rules.required(bound.group(1)));
                facts.add(Rules.range(bound.group(1), name, bound.group(3)));
            } else if (equal.matches()
                    && type(input, equal.group(1))
                            .filter(it -> it == DataType.Kind.STRING)
                            .isPresent()) {
                if (!equal.group(2).isBlank()) {
                    facts.add(Rules.required(equal.group(1)));
                }
                facts.add(
                        Rules.of(
                                equal.group(1),
                                "one-of",
                                "enum",
                                Map.of("value", List.of(equal.group(2)))));
            }
        }
        return facts;
    }

    /** Returns the condition itself as a contract rule. */
    private static List<Rule> itself(String condition, Contract input) {
        Map<String, DataType> types = new HashMap<>();
        input.fields().forEach(it -> types.put(it.name(), it.type()));
        try {
            List<String> columns = CelExpression.compile(condition, types).columns();
            return List.of(
                    new Rule(
                            String.join("+", columns) + ".when",
                            "when",
                            "cel",
                            RuleClass.RECORD,
                            columns,
                            new TreeMap<>(Map.of("value", List.of(condition)))));
        } catch (CelException e) {
            return List.of();
        }
    }

    /**
     * Returns whether a column is an exact number. Conditions compare floats after rounding, unlike
     * rules.
     */
    private static boolean exact(Contract input, String column) {
        return type(input, column)
                .filter(it ->
                        it.numeric() && it != DataType.Kind.FLOAT32 && it != DataType.Kind.FLOAT64)
                .isPresent();
    }

    private static Optional<DataType.Kind> type(Contract input, String column) {
        return input.field(column).map(Field::type).map(DataType::kind);
    }
}
