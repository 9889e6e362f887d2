package io.runink.quarantine.replay;

import io.runink.api.contract.Field;
import io.runink.api.contract.FieldPath;
import io.runink.api.dag.Dag;
import io.runink.api.flow.ColumnMarks;
import io.runink.quarantine.queue.QuarantineError;
import io.runink.service.ServiceError;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Parses and checks the expressions that assign new values to columns. */
record Assignments(Dag dag) {

    /** Returns the expressions by column. */
    static SortedMap<String, String> parse(List<String> set) {
        SortedMap<String, String> all = new TreeMap<>();
        for (String text : set) {
            int equals = text.indexOf('=');
            String column = equals < 0 ? "" : text.substring(0, equals).strip();
            String expression = text.substring(equals + 1).strip();
            if (column.isEmpty()
                    || expression.isEmpty()
                    || expression.startsWith("=")
                    || all.putIfAbsent(column, expression) != null) {
                throw ServiceError.WRONG_USAGE.exception(
                        "option '--set' is '"
                                + text
                                + "', expected COLUMN = EXPRESSION, at most once per column",
                        "use the form --set 'price = price * 100.0'");
            }
        }
        return all;
    }

    /** Rejects an expression that could copy a masked value into an unmasked column. */
    void requireMasked(String column, String expression, List<Field> fields) {
        Map<String, Field> all = new HashMap<>();
        fields.stream()
                .filter(it -> it.jsonOf() != null)
                .flatMap(it -> dag.contract(String.valueOf(it.jsonOf())).fields().stream())
                .forEach(it -> all.put(it.name(), it));
        fields.forEach(it -> all.put(it.name(), it));
        Field target = FieldPath.parse(column).in(List.copyOf(all.values())).orElse(null);
        if (target != null && target.sensitive()) {
            return;
        }
        for (Field field : all.values()) {
            // This also matches the name in a string literal, but misses no reference.
            boolean named =
                    Pattern.compile("\\b" + Pattern.quote(field.name()) + "\\b")
                            .matcher(expression)
                            .find();
            if (named
                    && !field.name().equals(column)
                    && ColumnMarks.personal(field, dag.contracts())) {
                throw QuarantineError.REVEALS.exception(
                        "'%s = %s' would expose masked column '%s' in unmasked column '%s'"
                                .formatted(column, expression, field.name(), column),
                        "specify the value for each row with --file");
            }
        }
    }
}
