package io.runink.evolution.row;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.contract.FieldPath;
import io.runink.api.contract.Rule;
import io.runink.evolution.value.ContractField;
import io.runink.evolution.value.Values;
import io.runink.json.Json;
import io.runink.spi.connector.ColumnNames;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Generates minimal rows that a contract version accepts, with only the required and requested
 * columns. Conditions over several columns are satisfied by trying the values at which their
 * results change.
 */
public final class Rows {

    /** Maximum number of candidate rows to try. */
    private static final int TRIES_MAX = 20_000;

    private static final int CHOICES = 6;

    private final Contract from;
    private final Contract by;
    private final List<Condition> kept;

    /**
     * Creates a row generator.
     *
     * @param from the contract that must accept the rows
     * @param by the contract that should also accept them if possible
     */
    public Rows(Contract from, Contract by) {
        this.from = from;
        this.by = by;
        this.kept =
                from.rules().stream()
                        .filter(it -> it.kind().equals("cel") && it.action().rejects())
                        .flatMap(it -> Condition.of(from, it).stream())
                        .toList();
    }

    /**
     * Generates a row with the given values as a JSON object.
     *
     * @param given the values by path; an empty value is absent from the row
     * @return the row, or empty if none was found
     */
    public Optional<String> with(Map<String, Optional<String>> given) {
        return search(given, null);
    }

    /** Returns a row that a condition of the other contract rejects, or empty if none was found. */
    public Optional<String> refusedBy(Rule rule) {
        return Condition.of(by, rule).flatMap(it -> search(Map.of(), it));
    }

    private Optional<String> search(
            Map<String, Optional<String>> given, @Nullable Condition broken) {
        Set<String> compared = new LinkedHashSet<>();
        kept.forEach(it -> compared.addAll(it.columns()));
        if (broken != null) {
            compared.addAll(broken.columns());
        }
        Map<String, List<Optional<String>>> choices = new LinkedHashMap<>();
        for (Field field : from.fields()) {
            List<Optional<String>> some = choices(field, given, broken);
            if (some.isEmpty()) {
                return Optional.empty();
            }
            choices.put(field.name(), compared.contains(field.name()) ? some : some.subList(0, 1));
        }
        Search search = new Search(choices, broken);
        return search.run(0) ? Optional.of(written(search.row, given)) : Optional.empty();
    }

    /** Returns a column's candidate values, best first. */
    private List<Optional<String>> choices(
            Field field, Map<String, Optional<String>> given, @Nullable Condition broken) {
        String name = field.name();
        Optional<String> wanted = given.get(name);
        if (wanted != null) {
            return List.of(wanted);
        }
        ContractField place = ContractField.of(from, FieldPath.of(name)).orElseThrow();
        boolean inside = given.keySet().stream().anyMatch(it -> leadsInto(name, it));
        Set<Optional<String>> some = new LinkedHashSet<>();
        boolean asked = broken != null && broken.columns().contains(name);
        if (!place.required() && !inside && !asked) {
            some.add(Optional.empty());
        }
        List<ContractField> wishes = ContractField.of(by, FieldPath.of(name)).stream().toList();
        Values.some(place, wishes, CHOICES).forEach(it -> some.add(Optional.of(it)));
        List<Condition> conditions = new ArrayList<>(kept);
        if (broken != null) {
            conditions.add(broken);
        }
        conditions.stream()
                .filter(it -> it.columns().contains(name))
                .flatMap(it -> it.literals().stream())
                .filter(it -> Values.takes(place, it))
                .forEach(it -> some.add(Optional.of(it)));
        if (!place.required() && !inside) {
            some.add(Optional.empty());
        }
        return List.copyOf(some);
    }

    private static boolean leadsInto(String column, String path) {
        return path.length() > column.length()
                && path.startsWith(column)
                && ".[{".indexOf(path.charAt(column.length())) >= 0;
    }

    /** A backtracking search over all candidates, with a limit on attempts. */
    private final class Search {

        private final List<Map.Entry<String, List<Optional<String>>>> choices;
        private final @Nullable Condition broken;
        private final Map<String, String> row = new HashMap<>();
        private int tries;

        Search(Map<String, List<Optional<String>>> choices, @Nullable Condition broken) {
            this.choices = List.copyOf(choices.entrySet());
            this.broken = broken;
        }

        boolean run(int column) {
            if (column == choices.size()) {
                tries++;
                return kept.stream().noneMatch(it -> it.refuses(row))
                        && (broken == null || broken.refuses(row));
            }
            String name = choices.get(column).getKey();
            for (Optional<String> value : choices.get(column).getValue()) {
                row.remove(name);
                value.ifPresent(it -> row.put(name, it));
                if (run(column + 1)) {
                    return true;
                }
                if (tries > TRIES_MAX) {
                    return false;
                }
            }
            return false;
        }
    }

    private String written(Map<String, String> row, Map<String, Optional<String>> given) {
        Map<String, @Nullable Object> written = new LinkedHashMap<>();
        for (Field field : from.fields()) {
            String text = row.get(field.name());
            if (text != null) {
                FieldPath path = FieldPath.of(field.name());
                written.put(
                        ColumnNames.sourceName(field),
                        field.type().nested()
                                ? inside(path, field.type(), given)
                                : literal(field.type(), text));
            }
        }
        return new String(Json.bytes(written), StandardCharsets.UTF_8);
    }

    /** Builds the value at a path, including its required nested values. */
    private @Nullable Object inside(
            FieldPath path, DataType type, Map<String, Optional<String>> given) {
        Optional<String> wanted = given.get(path.toString());
        if (wanted != null && wanted.isEmpty()) {
            return null;
        }
        boolean asked = given.keySet().stream().anyMatch(it -> leadsInto(path.toString(), it));
        return switch (type.kind()) {
            case STRUCT -> {
                Map<String, @Nullable Object> members = new LinkedHashMap<>();
                for (Field member : type.fields()) {
                    FieldPath next = path.member(member.name());
                    if (needed(next, given)) {
                        members.put(member.name(), inside(next, member.type(), given));
                    }
                }
                yield members;
            }
            case LIST -> asked ? one(inside(path.elements(), element(type), given)) : List.of();
            case MAP -> {
                Map<String, @Nullable Object> values = new LinkedHashMap<>();
                if (asked) {
                    values.put("a", inside(path.values(), element(type), given));
                }
                yield values;
            }
            default -> literal(type, wanted == null ? usual(path) : wanted.get());
        };
    }

    private static List<@Nullable Object> one(@Nullable Object element) {
        List<@Nullable Object> list = new ArrayList<>();
        list.add(element);
        return list;
    }

    private static DataType element(DataType type) {
        return Objects.requireNonNull(type.element(), "a list or map has no element type");
    }

    private boolean needed(FieldPath path, Map<String, Optional<String>> given) {
        return given.containsKey(path.toString())
                || given.keySet().stream().anyMatch(it -> leadsInto(path.toString(), it))
                || ContractField.of(from, path).filter(ContractField::required).isPresent();
    }

    private String usual(FieldPath path) {
        ContractField place = ContractField.of(from, path).orElseThrow();
        List<String> some = Values.some(place, ContractField.of(by, path).stream().toList(), 1);
        return some.isEmpty() ? "" : some.getFirst();
    }

    /** Converts a value to its JSON representation. */
    private static Object literal(DataType type, String text) {
        return switch (type.kind()) {
            case INT8, INT16, INT32, INT64, FLOAT32, FLOAT64, DECIMAL ->
                    text.matches("-?[0-9]+(\\.[0-9]+)?") ? new BigDecimal(text) : text;
            case BOOLEAN -> text.matches("true|false") ? Boolean.valueOf(text) : text;
            default -> text;
        };
    }
}
