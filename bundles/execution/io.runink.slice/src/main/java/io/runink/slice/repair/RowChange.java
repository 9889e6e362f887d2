package io.runink.slice.repair;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.slice.RepairedColumn;
import io.runink.api.slice.Repairs;
import io.runink.cel.CelEvaluationException;
import io.runink.cel.CelException;
import io.runink.cel.CelExpression;
import io.runink.slice.source.SourceRows;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** One change to a source's rows: first corrections of single rows, then expressions. */
final class RowChange {

    private static final DataType TEXT = DataType.of(DataType.Kind.STRING);

    private static final Pattern WORD = Pattern.compile("\\w{2,}", Pattern.UNICODE_CHARACTER_CLASS);

    private static final int WORD_MAX = 40;

    /** The type names that occur in error messages. */
    private static final Set<String> TYPES =
            Set.of("string", "boolean", "bytes", "date", "time", "timestamp", "decimal", "list");

    private final Repairs.Change change;
    private final Map<String, RepairedColumn> columns;
    private final List<String> names;
    private final List<Assigned> assigned = new ArrayList<>();
    private Map<Long, Repairs.Correction> corrections = Map.of();
    private String file = "";

    /**
     * An assignment of an expression to a column.
     *
     * @param text whether the expression reads columns as strings instead of typed values
     */
    private record Assigned(RepairedColumn column, CelExpression value, boolean text) {}

    /**
     * Compiles a change.
     *
     * @param contract the source's contract
     * @param columns the columns that can be changed, by name
     */
    RowChange(Repairs.Change change, Contract contract, Map<String, RepairedColumn> columns) {
        this.change = change;
        this.columns = columns;
        this.names = contract.fields().stream().map(it -> it.name()).toList();
        change.set().forEach((address, expression) -> assigned.add(assigned(address, expression)));
    }

    /** Compiles an expression with typed columns or, if that fails, with string columns. */
    private Assigned assigned(String address, String expression) {
        Map<String, DataType> types = new HashMap<>();
        Map<String, DataType> texts = new HashMap<>();
        columns.forEach((name, column) -> {
            // An expression reaches the members of a struct through its column.
            if (name.indexOf('.') < 0) {
                types.put(name, column.type());
                texts.put(name, TEXT);
            }
        });
        RepairedColumn column = column(address);
        try {
            return new Assigned(column, CelExpression.compile(expression, types), false);
        } catch (CelException typed) {
            try {
                return new Assigned(column, CelExpression.compile(expression, texts), true);
            } catch (CelException e) {
                throw RepairError.EXPRESSION.exception(
                        "the expression for '"
                                + address
                                + "' cannot be evaluated: at character "
                                + (typed.offset() + 1)
                                + ", "
                                + withoutValues(typed.getMessage(), expression),
                        "write a CEL expression over the columns of the row, such as"
                                + " 'price = price * 100.0' or 'unit = \"kg\"'");
            }
        }
    }

    /**
     * Redacts the user's words from an expression's error message. They may be personal data, and
     * the message is stored in the run's record.
     */
    private String withoutValues(String message, String expression) {
        Set<String> written = new HashSet<>();
        WORD.matcher(expression).results().forEach(it -> written.add(it.group()));
        written.removeAll(columns.keySet());
        written.removeAll(TYPES);
        return WORD.matcher(message)
                .replaceAll(it ->
                        // Messages truncate long words.
                        written.stream().anyMatch(one -> cut(one).equals(cut(it.group())))
                                ? "***"
                                : it.group());
    }

    private static String cut(String word) {
        return word.substring(0, Math.min(word.length(), WORD_MAX));
    }

    private RepairedColumn column(String address) {
        return columns.values().stream()
                .filter(it -> it.address().equals(address))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no column " + address));
    }

    /** Switches to the next file. */
    void file(String name) {
        file = name;
        corrections = new HashMap<>();
        change.corrections().stream()
                .filter(it -> it.file().equals(name))
                .forEach(it -> corrections.put(it.line(), it));
    }

    /** Returns whether this change applies to a row. */
    boolean has(long line) {
        return corrections.containsKey(line) || change.rows().has(file, line);
    }

    /** Returns whether this change supplies the values for an unparsable row. */
    boolean makes(long line) {
        Repairs.Correction correction = corrections.get(line);
        return correction != null && !correction.values().isEmpty();
    }

    /** Applies this change to the current row. */
    void apply(long line, SourceRows rows) {
        Repairs.Correction correction = corrections.get(line);
        if (correction != null) {
            correction.values().forEach(it -> set(column(it.column()), it.text(), rows));
        }
        if (assigned.isEmpty() || !change.rows().has(file, line)) {
            return;
        }
        Map<RepairedColumn, @Nullable Object> values = new LinkedHashMap<>();
        for (Assigned it : assigned) {
            try {
                Optional<Map<String, Object>> row = row(it, rows);
                if (row.isPresent()) {
                    values.put(it.column(), it.value().value(row.get()));
                }
            } catch (CelEvaluationException | IllegalArgumentException e) {
                // Leave the value unchanged, so the row is rejected for the same reason.
            }
        }
        values.forEach((column, value) -> set(column, value, rows));
    }

    /** Returns an expression's inputs, or empty to skip it if a value is invalid for its type. */
    private Optional<Map<String, Object>> row(Assigned assignment, SourceRows rows) {
        Map<String, Object> values = new HashMap<>();
        for (String name : assignment.value().columns()) {
            RepairedColumn column = columns.get(name);
            if (column != null) {
                DataType type = assignment.text() ? TEXT : column.type();
                String text = text(column, rows);
                Object value = ColumnText.value(type, text);
                if (value != null) {
                    values.put(name, value);
                } else if (text != null) {
                    return Optional.empty();
                }
            }
        }
        return Optional.of(values);
    }

    private @Nullable String text(RepairedColumn column, SourceRows rows) {
        String text = rows.text(names.indexOf(column.column()));
        return column.member().isEmpty() ? text : JsonMembers.get(text, column.member());
    }

    private void set(RepairedColumn column, @Nullable Object result, SourceRows rows) {
        int index = names.indexOf(column.column());
        if (column.member().isEmpty() && result instanceof String text) {
            setText(index, column.type(), text, rows);
            return;
        }
        String value = ColumnText.text(result);
        if (column.member().isEmpty()) {
            rows.correct(index, value);
            return;
        }
        String object = rows.text(index);
        rows.correct(
                index,
                JsonMembers.with(
                        object == null ? "{}" : object, column.member(), value, column.type()));
    }

    /** Accepts the canonical and the source's format, unless they disagree, as on 1.500. */
    private static void setText(int column, DataType type, String text, SourceRows rows) {
        String normalized = rows.normalized(column, text);
        Object canonical = normalized.equals(text) ? null : ColumnText.value(type, text);
        if (canonical == null || canonical.equals(ColumnText.value(type, normalized))) {
            rows.correct(column, normalized);
        } else {
            rows.setInvalid(column, text, "a correction that is ambiguous in the source's format");
        }
    }
}
