package io.runink.synth.solver;

import io.runink.api.contract.DataType;
import io.runink.synth.constraint.Constraint;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** The solver's view of a row's columns, addressed by their index in the contract. */
public interface Variables {

    /** Returns the index of a column, or -1. */
    int indexOf(String column);

    /** Returns the column's type. */
    DataType type(int index);

    /** Whether the column's value can be changed without considering other rows. */
    boolean free(int index);

    /** Whether the column may be absent. */
    boolean optional(int index);

    /** Whether a string counts as present and is valid for the column's type. */
    boolean readable(int index, String text);

    /** Whether a value satisfies all single-column constraints. */
    boolean accepts(int index, String text);

    /** Returns a random value, or null if the column has none. */
    @Nullable String draw(int index, SplittableRandom random);

    /** Returns a random value of an ordered type that also satisfies an extra bound, or null. */
    @Nullable String within(int index, Constraint.Range bound, SplittableRandom random);
}
