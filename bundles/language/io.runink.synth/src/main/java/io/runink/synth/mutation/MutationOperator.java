package io.runink.synth.mutation;

import io.runink.api.contract.Rule;
import io.runink.synth.constraint.Constraint;
import io.runink.synth.generator.NestedGenerator;
import io.runink.synth.generator.NestedPart;
import io.runink.synth.generator.ValueGenerator;
import io.runink.synth.row.Column;
import io.runink.synth.solver.RowConstraint;
import java.util.List;

/** The change that makes a row violate a rule. */
sealed interface MutationOperator {

    /** The value is missing. */
    record Missing(Column column) implements MutationOperator {}

    /** The value is replaced by a string that is not valid for its type. */
    record IllTyped(Column column, List<String> texts) implements MutationOperator {
        public IllTyped {
            texts = List.copyOf(texts);
        }
    }

    /** The value has the right type but violates a constraint. */
    record Invalid(Column column, ValueMutator mutator, Constraint constraint)
            implements MutationOperator {}

    /** A value inside the column is missing, of another type, or invalid. */
    record Nested(
            Column column,
            NestedGenerator generator,
            NestedPart part,
            Rule rule,
            ValueMutator mutator)
            implements MutationOperator {}

    /** The values duplicate the key of an earlier row. */
    record DuplicateKey(List<Integer> indexes) implements MutationOperator {}

    /** The values match no key of the referenced rows. */
    record DanglingReference(
            List<Integer> indexes, List<ValueGenerator> generators, RowConstraint constraint)
            implements MutationOperator {}

    /** The values satisfy their own constraints, but together violate a condition. */
    record ViolatedCondition(RowConstraint constraint) implements MutationOperator {}
}
