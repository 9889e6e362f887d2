package io.runink.synth.mutation;

import io.runink.api.contract.FieldPath;
import io.runink.api.contract.Rule;
import io.runink.synth.constraint.Constraint;
import io.runink.synth.generator.NestedGenerator;
import io.runink.synth.generator.NestedPart;
import io.runink.synth.random.Reservoir;
import io.runink.synth.row.Column;
import io.runink.synth.row.ColumnGroup;
import io.runink.synth.row.Overrides;
import io.runink.synth.row.RowGenerator;
import io.runink.synth.solver.RowConstraint;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * A change to a valid row that makes it violate exactly one rule.
 *
 * @param rule the rule ID, which becomes the row's label
 * @param rows the generator of valid rows
 * @param operator the change to apply
 */
public record Mutation(String rule, RowGenerator rows, MutationOperator operator) {

    /** Maximum attempts to change a row so that it violates only this rule. */
    private static final int TRIES = 40;

    /**
     * Returns the overrides that make a row violate only this rule, or null if none were found.
     *
     * @param row the row number
     * @param earlier a sample of the preceding valid rows
     */
    public @Nullable Overrides overrides(long row, SplittableRandom random, Reservoir earlier) {
        @Nullable String[] valid = rows.values(row);
        for (int i = 0; i < TRIES; i++) {
            @Nullable String[] values = valid.clone();
            boolean explicitNull = random.nextBoolean();
            if (change(values, random, earlier)
                    && repaired(values, random)
                    && otherKeysHold(values, earlier, random)) {
                List<Overrides.Cell> cells = new ArrayList<>();
                for (int j = 0; j < values.length; j++) {
                    if (!Objects.equals(values[j], valid[j])) {
                        cells.add(new Overrides.Cell(rows.columns().get(j), values[j]));
                    }
                }
                if (!cells.isEmpty()) {
                    return new Overrides(cells, explicitNull);
                }
            }
        }
        return null;
    }

    /**
     * Repairs the other values with the solver, and returns whether the row then satisfies all
     * constraints except the one to violate.
     */
    private boolean repaired(@Nullable String[] values, SplittableRandom random) {
        RowConstraint violated = rows.violated(values, target());
        if (violated == null) {
            return true;
        }
        if (operator instanceof MutationOperator.ViolatedCondition) {
            return false;
        }
        @Nullable String[] changed = values.clone();
        for (int i = 0; violated != null && i <= 2 * rows.constraints().size(); i++) {
            violated =
                    violated.satisfy(rows, values, random) ? rows.violated(values, target()) : null;
        }
        return rows.violated(values, target()) == null && stillWrong(changed, values);
    }

    /** Whether the repair left the mutated values unchanged. */
    private boolean stillWrong(@Nullable String[] changed, @Nullable String[] values) {
        List<Integer> indexes =
                switch (operator) {
                    case MutationOperator.Missing it -> List.of(index(it.column()));
                    case MutationOperator.IllTyped it -> List.of(index(it.column()));
                    case MutationOperator.Invalid it -> List.of(index(it.column()));
                    case MutationOperator.Nested it -> List.of(index(it.column()));
                    case MutationOperator.DuplicateKey it -> it.indexes();
                    case MutationOperator.DanglingReference it -> it.indexes();
                    case MutationOperator.ViolatedCondition _ -> List.of();
                };
        return indexes.stream().allMatch(it -> Objects.equals(changed[it], values[it]));
    }

    private @Nullable RowConstraint target() {
        return switch (operator) {
            case MutationOperator.DanglingReference it -> it.constraint();
            case MutationOperator.ViolatedCondition it -> it.constraint();
            default -> null;
        };
    }

    private boolean change(@Nullable String[] values, SplittableRandom random, Reservoir earlier) {
        return switch (operator) {
            case MutationOperator.Missing it -> {
                values[index(it.column())] = null;
                yield true;
            }
            case MutationOperator.IllTyped it ->
                    set(values, it.column(), it.texts().get(random.nextInt(it.texts().size())));
            case MutationOperator.Invalid it ->
                    set(values, it.column(), it.mutator().violating(it.constraint(), random));
            case MutationOperator.Nested it -> set(values, it.column(), nested(it, random));
            case MutationOperator.DuplicateKey it ->
                    duplicateKey(values, it.indexes(), random, earlier);
            case MutationOperator.DanglingReference it -> danglingReference(values, it, random);
            case MutationOperator.ViolatedCondition it ->
                    violatedCondition(values, it.constraint(), random);
        };
    }

    private int index(Column column) {
        return rows.indexOf(column.name());
    }

    private boolean set(@Nullable String[] values, Column column, @Nullable String text) {
        values[index(column)] = text;
        return text != null;
    }

    /** Returns JSON in which one value violates a rule, or null if none was found. */
    static @Nullable String nested(MutationOperator.Nested operator, SplittableRandom random) {
        NestedPart part = operator.part();
        FieldPath path = part.path();
        return switch (operator.rule().kind()) {
            case "required" ->
                    operator.generator()
                            .drawWith(new NestedGenerator.Replacement(path, null), random);
            case "type" -> {
                List<String> texts = IllTypedValues.of(part.field());
                String text = texts.get(random.nextInt(texts.size()));
                yield operator.generator()
                        .drawWith(new NestedGenerator.Replacement(path, text), random);
            }
            default -> {
                String text = null;
                for (Constraint constraint : part.constraints()) {
                    if (constraint.rule().equals(operator.rule())) {
                        text = operator.mutator().violating(constraint, random);
                    }
                }
                yield text == null
                        ? null
                        : operator.generator()
                                .drawWith(new NestedGenerator.Replacement(path, text), random);
            }
        };
    }

    private boolean duplicateKey(
            @Nullable String[] values,
            List<Integer> indexes,
            SplittableRandom random,
            Reservoir earlier) {
        long row =
                earlier.any(
                        random,
                        it -> {
                            @Nullable String[] key = rows.values(it);
                            return indexes.stream().allMatch(index -> key[index] != null);
                        });
        if (row < 0) {
            return false;
        }
        @Nullable String[] key = rows.values(row);
        indexes.forEach(index -> values[index] = key[index]);
        return true;
    }

    private boolean danglingReference(
            @Nullable String[] values,
            MutationOperator.DanglingReference operator,
            SplittableRandom random) {
        List<String> tuple = new ArrayList<>();
        for (int i = 0; i < operator.indexes().size(); i++) {
            int index = operator.indexes().get(i);
            String text = operator.generators().get(i).draw(random);
            if (!rows.columns().get(index).accepts(text)) {
                return false;
            }
            values[index] = text;
            tuple.add(text);
        }
        return !operator.constraint().isKey(tuple);
    }

    private boolean violatedCondition(
            @Nullable String[] values, RowConstraint constraint, SplittableRandom random) {
        constraint.violate(rows, values, random);
        if (!constraint.holds(rows, values)) {
            return true;
        }
        for (ColumnGroup group : rows.groups()) {
            if (!group.keyed() && constraint.readsAny(group.indexes())) {
                group.fill(random.nextLong(3, Long.MAX_VALUE >> 1), 1, values);
            }
        }
        return !constraint.holds(rows, values);
    }

    /** Whether duplicating the intended key avoided duplicating any other key of an earlier row. */
    private boolean otherKeysHold(
            @Nullable String[] values, Reservoir earlier, SplittableRandom random) {
        if (!(operator instanceof MutationOperator.DuplicateKey key)) {
            return true;
        }
        for (Rule other : rows.keys()) {
            List<Integer> indexes = other.columns().stream().map(rows::indexOf).toList();
            if (indexes.equals(key.indexes())
                    || indexes.stream().noneMatch(key.indexes()::contains)) {
                continue;
            }
            long row = earlier.any(random, it -> same(indexes, values, rows.values(it)));
            if (row >= 0) {
                return false;
            }
        }
        return true;
    }

    private static boolean same(
            List<Integer> indexes, @Nullable String[] one, @Nullable String[] other) {
        return indexes.stream()
                .allMatch(it -> one[it] != null && Objects.equals(one[it], other[it]));
    }
}
