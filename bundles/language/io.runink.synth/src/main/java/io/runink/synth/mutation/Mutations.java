package io.runink.synth.mutation;

import io.runink.api.contract.FieldPath;
import io.runink.api.contract.Rule;
import io.runink.api.contract.RuleClass;
import io.runink.synth.constraint.Constraint;
import io.runink.synth.file.FileFormat;
import io.runink.synth.generator.Generators;
import io.runink.synth.generator.NestedGenerator;
import io.runink.synth.generator.NestedPart;
import io.runink.synth.generator.ValueGenerator;
import io.runink.synth.regex.RegexParser;
import io.runink.synth.row.Column;
import io.runink.synth.row.RowGenerator;
import io.runink.synth.solver.RowConstraint;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Finds every enforced rule that a row can violate without violating another. */
public final class Mutations {

    private Mutations() {}

    /** Returns all mutations, in contract order. */
    public static List<Mutation> of(RowGenerator rows) {
        List<Mutation> mutations = new ArrayList<>();
        for (Column column : rows.columns()) {
            if (rows.enforced()) {
                rows.contract().rules().stream()
                        .filter(it -> of(column, it) && breaksAlone(rows, it))
                        .forEach(it -> rule(rows, column, it, mutations));
            }
            if (column.decoded()) {
                MutationOperator operator =
                        new MutationOperator.IllTyped(column, IllTypedValues.NO_OBJECTS);
                mutations.add(new Mutation(column.name() + ".json-of", rows, operator));
            }
            column.inner().ifPresent(inner -> mutations.addAll(of(inner)));
        }
        if (rows.enforced()) {
            ofSeveralColumns(rows, mutations);
        }
        return mutations;
    }

    /** Whether a rule applies to a column or to a field inside it. */
    private static boolean of(Column column, Rule rule) {
        return rule.category() != RuleClass.DATASET
                && rule.columns().size() == 1
                && !rule.kind().equals("cel")
                && !rule.kind().equals("references")
                && FieldPath.parse(rule.columns().getFirst()).column().equals(column.name());
    }

    /**
     * Whether a row can violate only this rule. A violating row that is not rejected still counts
     * for dataset rules and occupies its keys, so a second such row would violate those rules too.
     */
    private static boolean breaksAlone(RowGenerator rows, Rule rule) {
        if (rule.action().rejects()) {
            return true;
        }
        boolean dataset =
                rows.contract().rules().stream().anyMatch(it -> it.category() == RuleClass.DATASET);
        boolean keyed =
                rows.keys().stream()
                        .flatMap(it -> it.columns().stream())
                        .anyMatch(rule.columns()::contains);
        return !dataset && !keyed;
    }

    private static void rule(
            RowGenerator rows, Column column, Rule rule, List<Mutation> mutations) {
        FieldPath path = FieldPath.parse(rule.columns().getFirst());
        MutationOperator operator;
        if (path.nested()) {
            operator = nested(column, path, rule);
        } else {
            operator =
                    switch (rule.kind()) {
                        case "required" -> new MutationOperator.Missing(column);
                        case "unique" -> duplicateKey(rows, rule);
                        case "type" -> illTyped(column);
                        default -> invalid(column, rule);
                    };
        }
        if (operator != null) {
            mutations.add(new Mutation(rule.id(), rows, operator));
        }
    }

    private static @Nullable MutationOperator illTyped(Column column) {
        List<String> texts =
                IllTypedValues.of(column.field()).stream()
                        .filter(it -> !column.field().missing().contains(it))
                        .toList();
        return texts.isEmpty() ? null : new MutationOperator.IllTyped(column, texts);
    }

    /** Returns null for a rule that other rules imply, because no value violates only that rule. */
    private static @Nullable MutationOperator invalid(Column column, Rule rule) {
        ValueMutator mutator =
                new ValueMutator(
                        column.field(), column.constraints(), column.generator().orElse(null));
        for (Constraint constraint : column.constraints()) {
            if (constraint.rule().equals(rule)
                    && mutator.violating(constraint, new SplittableRandom(0)) != null) {
                return new MutationOperator.Invalid(column, mutator, constraint);
            }
        }
        return null;
    }

    private static @Nullable MutationOperator nested(Column column, FieldPath path, Rule rule) {
        if (!(column.generator().orElse(null) instanceof NestedGenerator generator)) {
            return null;
        }
        NestedPart part = generator.root().at(path);
        if (rule.kind().equals("type") && IllTypedValues.of(part.field()).isEmpty()) {
            return null;
        }
        MutationOperator.Nested operator =
                new MutationOperator.Nested(
                        column,
                        generator,
                        part,
                        rule,
                        new ValueMutator(part.field(), part.constraints(), part.generator()));
        return Mutation.nested(operator, new SplittableRandom(0)) == null ? null : operator;
    }

    /**
     * Returns null if duplicating this key could also duplicate another key, because their columns
     * overlap.
     */
    private static @Nullable MutationOperator duplicateKey(RowGenerator rows, Rule rule) {
        for (Rule other : rows.keys()) {
            boolean apart = other.columns().stream().noneMatch(rule.columns()::contains);
            boolean around = other.columns().containsAll(rule.columns());
            if (!other.equals(rule) && !apart && !around) {
                return null;
            }
            if (!other.equals(rule) && around && rule.columns().containsAll(other.columns())) {
                return null;
            }
        }
        return new MutationOperator.DuplicateKey(
                rule.columns().stream().map(rows::indexOf).toList());
    }

    private static void ofSeveralColumns(RowGenerator rows, List<Mutation> mutations) {
        for (Rule rule : rows.contract().rules()) {
            if (rule.kind().equals("unique")
                    && rule.columns().size() > 1
                    && breaksAlone(rows, rule)) {
                MutationOperator operator = duplicateKey(rows, rule);
                if (operator != null) {
                    mutations.add(new Mutation(rule.id(), rows, operator));
                }
            }
        }
        for (RowConstraint constraint : rows.constraints()) {
            Rule rule = constraint.rule();
            if (rule.kind().equals("cel") && breaksAlone(rows, rule)) {
                MutationOperator operator = new MutationOperator.ViolatedCondition(constraint);
                mutations.add(new Mutation(rule.id(), rows, operator));
            } else if (rule.kind().equals("references") && constraint.complete()) {
                List<Integer> indexes = rule.columns().stream().map(rows::indexOf).toList();
                List<ValueGenerator> generators =
                        indexes.stream()
                                .flatMap(it -> ignoringKeys(rows.columns().get(it)).stream())
                                .toList();
                if (generators.size() == indexes.size()) {
                    MutationOperator operator =
                            new MutationOperator.DanglingReference(indexes, generators, constraint);
                    mutations.add(new Mutation(rule.id(), rows, operator));
                }
            }
        }
    }

    /** Returns a generator that satisfies the column's own constraints and ignores foreign keys. */
    private static Optional<ValueGenerator> ignoringKeys(Column column) {
        try {
            return Generators.of(column.field().type(), column.bounds(), FileFormat.CSV);
        } catch (RegexParser.Unsupported e) {
            return Optional.empty();
        }
    }
}
