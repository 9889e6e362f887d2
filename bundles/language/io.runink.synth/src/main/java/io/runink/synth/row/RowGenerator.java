package io.runink.synth.row;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Rule;
import io.runink.synth.constraint.Constraint;
import io.runink.synth.file.JsonText;
import io.runink.synth.random.Seed;
import io.runink.synth.solver.RowConstraint;
import io.runink.synth.solver.Variables;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Generates and writes the rows of a contract. Any row can be regenerated independently.
 *
 * @param contract the contract
 * @param columns the columns, in contract order
 * @param groups the groups of columns whose values are chosen together
 * @param constraints the constraints that span several columns
 * @param enforced whether the pipeline enforces the contract's rules
 * @param seed the seed for retried rows
 */
public record RowGenerator(
        Contract contract,
        List<Column> columns,
        List<ColumnGroup> groups,
        List<RowConstraint> constraints,
        boolean enforced,
        Seed seed)
        implements Variables {

    /** Maximum attempts to generate a row that satisfies all constraints. */
    private static final int TRIES = 200;

    public RowGenerator {
        columns = List.copyOf(columns);
        groups = List.copyOf(groups);
        constraints = List.copyOf(constraints);
    }

    /** Returns the values of a valid row by column index, with null for absent values. */
    public @Nullable String[] values(long row) {
        @Nullable String[] values = new @Nullable String[columns.size()];
        int[] attempts = new int[groups.size()];
        for (int i = 0; i < attempts.length; i++) {
            fill(i, row, attempts, values);
        }
        RowConstraint violated = violated(values, null);
        for (int i = 0; violated != null && i < TRIES; i++) {
            SplittableRandom random = seed.at(row, i);
            RowConstraint open = violated;
            // Repairing one constraint may violate another.
            for (int j = 0; open != null && j <= 2 * constraints.size(); j++) {
                open = open.satisfy(this, values, random) ? violated(values, null) : null;
            }
            violated = violated(values, null);
            if (violated != null) {
                retry(row, attempts, values);
                violated = violated(values, null);
            }
        }
        if (violated != null) {
            throw violated.unmet(TRIES);
        }
        return values;
    }

    private void retry(long row, int[] attempts, @Nullable String[] values) {
        for (int i = 0; i < attempts.length; i++) {
            ColumnGroup group = groups.get(i);
            if (constraints.stream().anyMatch(it -> it.readsAny(group.indexes()))) {
                attempts[i]++;
                fill(i, row, attempts, values);
            }
        }
    }

    private void fill(int group, long row, int[] attempts, @Nullable String[] values) {
        attempts[group] = groups.get(group).fill(row, attempts[group], values);
    }

    /** Returns the first violated constraint other than the ignored one, or null. */
    public @Nullable RowConstraint violated(
            @Nullable String[] values, @Nullable RowConstraint ignored) {
        for (RowConstraint constraint : constraints) {
            if (constraint != ignored && !constraint.holds(this, values)) {
                return constraint;
            }
        }
        return null;
    }

    @Override
    public boolean free(int index) {
        return groups.stream().anyMatch(it -> !it.keyed() && it.indexes().contains(index));
    }

    @Override
    public DataType type(int index) {
        return columns.get(index).field().type();
    }

    @Override
    public boolean optional(int index) {
        return columns.get(index).optional();
    }

    @Override
    public boolean readable(int index, String text) {
        return columns.get(index).readable(text);
    }

    @Override
    public boolean accepts(int index, String text) {
        return columns.get(index).accepts(text);
    }

    @Override
    public @Nullable String draw(int index, SplittableRandom random) {
        return columns.get(index).generator().map(it -> it.draw(random)).orElse(null);
    }

    @Override
    public @Nullable String within(int index, Constraint.Range bound, SplittableRandom random) {
        return columns.get(index).within(bound, random);
    }

    @Override
    public int indexOf(String column) {
        for (int i = 0; i < columns.size(); i++) {
            if (columns.get(i).name().equals(column)) {
                return i;
            }
        }
        return -1;
    }

    /** Returns the uniqueness rules. */
    public List<Rule> keys() {
        List<Rule> keys = new ArrayList<>();
        for (Rule rule : contract.rules()) {
            if (rule.kind().equals("unique")) {
                keys.add(rule);
            }
        }
        return keys;
    }

    /** Writes a row as a JSON object on one line. */
    public void json(StringBuilder out, long row, @Nullable Overrides overrides) {
        @Nullable String[] values = values(row, overrides);
        out.append('{');
        boolean first = true;
        for (int i = 0; i < values.length; i++) {
            Column column = columns.get(i);
            String text = values[i];
            if (text == null && (overrides == null || !overrides.explicitNull(column))) {
                continue;
            }
            if (!first) {
                out.append(',');
            }
            first = false;
            JsonText.quoted(out, column.name());
            out.append(':');
            if (text == null) {
                out.append("null");
            } else if (column.field().type().nested() && column.jsonOfType(text)) {
                out.append(text);
            } else {
                JsonText.value(out, column.field().type(), text);
            }
        }
        out.append('}');
    }

    /** Writes a row as a CSV record (RFC 4180), without the line terminator. */
    public void csv(StringBuilder out, long row, @Nullable Overrides overrides) {
        @Nullable String[] values = values(row, overrides);
        for (int i = 0; i < values.length; i++) {
            if (i > 0) {
                out.append(',');
            }
            String text = values[i];
            if (text != null) {
                csvField(out, text);
            } else if (columns.size() == 1) {
                // An empty line would not count as a record.
                out.append("\"\"");
            }
        }
    }

    /** Writes the CSV header, without the line terminator. */
    public void csvHeader(StringBuilder out) {
        for (int i = 0; i < columns.size(); i++) {
            if (i > 0) {
                out.append(',');
            }
            csvField(out, columns.get(i).name());
        }
    }

    private @Nullable String[] values(long row, @Nullable Overrides overrides) {
        @Nullable String[] values = values(row);
        if (overrides == null) {
            return values;
        }
        for (int i = 0; i < values.length; i++) {
            Column column = columns.get(i);
            RowGenerator inner = column.inner().orElse(null);
            if (overrides.touches(column)) {
                values[i] = overrides.text(column);
            } else if (inner != null && values[i] != null) {
                StringBuilder text = new StringBuilder();
                inner.json(text, row, overrides);
                values[i] = text.toString();
            }
        }
        return values;
    }

    private static void csvField(StringBuilder out, String text) {
        boolean plain = !text.startsWith(" ") && !text.endsWith(" ");
        for (int i = 0; plain && i < text.length(); i++) {
            char here = text.charAt(i);
            plain = here != ',' && here != '"' && here >= ' ';
        }
        if (plain) {
            out.append(text);
        } else {
            out.append('"').append(text.replace("\"", "\"\"")).append('"');
        }
    }
}
