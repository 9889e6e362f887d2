package io.runink.slice;

import io.runink.api.Masking;
import io.runink.api.contract.Action;
import io.runink.api.contract.Budget;
import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.contract.FieldPath;
import io.runink.api.contract.Rule;
import io.runink.api.contract.RuleClass;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A one-line contract notation for test tables: {@code id:string required; amount:decimal(9,2)
 * gt=0}. A part with a path into a column has only rules, and a part that starts with {@code *}
 * applies to the contract. Rules after {@code ~} only warn.
 */
final class ContractText {

    private final List<Field> fields = new ArrayList<>();
    private final List<Rule> rules = new ArrayList<>();
    private final SortedMap<String, String> labels = new TreeMap<>();
    private String owner = "";

    static Contract read(String name, String text) {
        ContractText contract = new ContractText();
        for (String part : text.split(";", -1)) {
            contract.part(part.strip().split(" +"));
        }
        return new Contract(
                name,
                "thing",
                "1.0.0",
                contract.owner,
                name,
                contract.fields,
                contract.rules,
                null,
                null,
                null,
                List.of(),
                contract.labels);
    }

    private void part(String... words) {
        List<String> rest = Arrays.asList(words).subList(1, words.length);
        int colon = words[0].indexOf(':');
        if (colon < 0) {
            rest.forEach(it -> rule(words[0].equals("*") ? "" : words[0], it));
            return;
        }
        String name = words[0].substring(0, colon);
        DataType type = type(words[0].substring(colon + 1));
        fields.add(field(name, type, rest));
        types(FieldPath.of(name), type);
        rest.forEach(it -> rule(name, it));
    }

    private static Field field(String name, DataType type, List<String> marks) {
        Masking mask = Masking.parse(value(marks, "mask")).orElse(null);
        String source = value(marks, "from");
        String to = value(marks, "to");
        String missing = value(marks, "missing");
        String reveal = value(marks, "reveal");
        return new Field(
                name,
                name,
                type,
                marks.contains("pii"),
                mask,
                null,
                reveal.isEmpty() ? List.of() : List.of(reveal),
                missing.isEmpty() ? List.of() : List.of(missing),
                mask != null && mask.keyed() ? "people" : null,
                source.isEmpty() ? null : source.replace('_', ' '),
                to.isEmpty() ? null : to);
    }

    private static String value(List<String> marks, String name) {
        return marks.stream()
                .filter(it -> it.startsWith(name + "="))
                .map(it -> it.substring(name.length() + 1))
                .findFirst()
                .orElse("");
    }

    private static DataType type(String text) {
        int open = text.indexOf('<');
        if (open < 0) {
            return DataType.parse(text);
        }
        String inner = text.substring(open + 1, text.length() - 1);
        return switch (text.substring(0, open)) {
            case "list" -> DataType.list(type(inner));
            case "map" -> DataType.map(type(inner));
            default ->
                    DataType.struct(
                            Arrays.stream(inner.split(",(?![0-9])", -1))
                                    .map(it -> it.split(":", 2))
                                    .map(it -> field(it[0], type(it[1]), List.of()))
                                    .toList());
        };
    }

    private void types(FieldPath path, DataType type) {
        add(path.toString(), "type", "type", Map.of("type", List.of(type.toString())), "type");
        type.fields().forEach(it -> types(path.member(it.name()), it.type()));
        DataType element = type.element();
        if (element != null) {
            types(type.kind() == DataType.Kind.LIST ? path.elements() : path.values(), element);
        }
    }

    private void rule(String path, String word) {
        String written = word.startsWith("~") ? word.substring(1) : word;
        int equals = written.indexOf('=');
        String name = equals < 0 ? written : written.substring(0, equals);
        String value = equals < 0 ? "" : written.substring(equals + 1);
        List<String> values = List.of(value.split(",", -1));
        switch (name) {
            case "required" -> add(path, "required", "required", Map.of(), word);
            case "gt" -> add(path, "greater-than", "range", Map.of("value", values), word);
            case "ge" -> add(path, "at-least", "range", Map.of("value", values), word);
            case "lt" -> add(path, "less-than", "range", Map.of("value", values), word);
            case "le" -> add(path, "at-most", "range", Map.of("value", values), word);
            case "between" -> add(path, "between", "range", two("from", "to", values), word);
            case "multiple" -> add(path, "multiple-of", "multiple-of", only(values), word);
            case "length" -> add(path, "length", "length", two("min", "max", values), word);
            case "oneof" -> add(path, "one-of", "enum", Map.of("value", values), word);
            case "pattern" ->
                    add(path, "pattern", "pattern", Map.of("value", List.of(value)), word);
            case "format" -> add(path, "format", "format", only(values), word);
            case "rows" -> add(path, "row-count", "row-count", two("min", "max", values), word);
            case "sum" -> {
                SortedMap<String, List<String>> all = new TreeMap<>(two("min", "max", values));
                all.put("function", List.of("sum"));
                add(path, "aggregate", "aggregate", all, word);
            }
            case "fresh" -> add(path, "fresh", "fresh", Map.of("within", values), word);
            case "unique" -> add(path.isEmpty() ? value : path, "unique", "unique", Map.of(), word);
            case "check" -> {
                String condition = value;
                add(columns(condition), "check", "cel", Map.of("value", List.of(condition)), word);
            }
            case "owner" -> owner = value;
            case "label" -> labels.put(values.get(0), values.get(1));
            default -> {
                // A mark of the column.
            }
        }
    }

    private static Map<String, List<String>> only(List<String> values) {
        return Map.of("value", values);
    }

    private static Map<String, List<String>> two(String one, String two, List<String> values) {
        return Map.of(one, List.of(values.get(0)), two, List.of(values.get(1)));
    }

    /** The columns that a condition names. */
    private String columns(String condition) {
        return String.join(
                "+",
                fields.stream()
                        .map(Field::name)
                        .filter(it -> condition.matches(".*\\b" + it + "\\b.*"))
                        .toList());
    }

    private void add(
            String paths, String name, String kind, Map<String, List<String>> values, String word) {
        RuleClass category =
                switch (kind) {
                    case "unique" -> RuleClass.KEYED_SET;
                    case "row-count", "aggregate", "fresh" -> RuleClass.DATASET;
                    default -> RuleClass.RECORD;
                };
        @Nullable Budget budget = null;
        rules.add(
                new Rule(
                        paths.isEmpty() ? name : paths + "." + name,
                        name,
                        kind,
                        category,
                        paths.isEmpty() ? List.of() : List.of(paths.split("\\+", -1)),
                        new TreeMap<>(values),
                        word.startsWith("~") ? Action.WARN : Action.standard(category),
                        budget));
    }
}
