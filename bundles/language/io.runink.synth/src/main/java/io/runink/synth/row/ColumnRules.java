package io.runink.synth.row;

import io.runink.synth.constraint.Constraint;
import java.util.ArrayList;
import java.util.List;

/**
 * The requirements for a column's valid values.
 *
 * @param constraints the rules on each value
 * @param datasetBounds the bounds on each value that dataset rules imply
 * @param always whether a dataset rule requires a value in every valid row
 * @param decoded whether a step decodes the column, which is then never absent in a valid row
 */
public record ColumnRules(
        List<Constraint> constraints,
        List<Constraint.Range> datasetBounds,
        boolean always,
        boolean decoded) {

    public ColumnRules {
        constraints = List.copyOf(constraints);
        datasetBounds = List.copyOf(datasetBounds);
    }

    /** Returns all constraints on a valid value. */
    public List<Constraint> bounds() {
        List<Constraint> all = new ArrayList<>(constraints);
        all.addAll(datasetBounds);
        return all;
    }

    boolean hold(String text) {
        return hold(constraints, text) && hold(datasetBounds, text);
    }

    private static boolean hold(List<? extends Constraint> all, String text) {
        for (int i = 0; i < all.size(); i++) {
            if (!all.get(i).holds(text)) {
                return false;
            }
        }
        return true;
    }
}
