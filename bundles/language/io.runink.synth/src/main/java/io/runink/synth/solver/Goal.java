package io.runink.synth.solver;

import io.runink.cel.CelExpression;
import java.util.List;

/**
 * The solver's goal for making a condition true or false: an and-or tree of comparisons that can be
 * solved for a column. A misparsed condition only wastes an attempt, because the condition itself
 * is always evaluated afterward.
 */
sealed interface Goal {

    /** A comparison operator. */
    enum Operator {
        LESS("<"),
        AT_MOST("<="),
        EQUAL("=="),
        UNEQUAL("!="),
        AT_LEAST(">="),
        GREATER(">");

        private final String sign;

        Operator(String sign) {
            this.sign = sign;
        }

        String sign() {
            return sign;
        }

        /** Returns the logical negation of this operator. */
        Operator negated() {
            return switch (this) {
                case LESS -> AT_LEAST;
                case AT_MOST -> GREATER;
                case EQUAL -> UNEQUAL;
                case UNEQUAL -> EQUAL;
                case AT_LEAST -> LESS;
                case GREATER -> AT_MOST;
            };
        }

        /** Returns the equivalent operator for swapped operands. */
        Operator mirrored() {
            return switch (this) {
                case LESS -> GREATER;
                case AT_MOST -> AT_LEAST;
                case AT_LEAST -> AT_MOST;
                case GREATER -> LESS;
                case EQUAL, UNEQUAL -> this;
            };
        }
    }

    /**
     * A way to reach a goal, in which a column is compared with the value of an expression.
     *
     * @param index the column's index
     * @param operator the required relation between the column and the expression
     * @param other the expression
     */
    record Solution(int index, Operator operator, CelExpression other) {}

    /** Requires all of the goals. */
    record And(List<Goal> goals) implements Goal {
        public And {
            goals = List.copyOf(goals);
        }
    }

    /** Requires at least one of the goals. */
    record Or(List<Goal> goals) implements Goal {
        public Or {
            goals = List.copyOf(goals);
        }
    }

    /**
     * A comparison.
     *
     * @param whole the entire comparison
     * @param solutions the ways to make it true; empty if its form is not supported
     */
    record Comparison(CelExpression whole, List<Solution> solutions) implements Goal {
        public Comparison {
            solutions = List.copyOf(solutions);
        }
    }

    /**
     * Requires a column to be present or absent.
     *
     * @param index the column's index
     * @param there whether the column must be present
     */
    record Presence(int index, boolean there) implements Goal {}

    /** A condition that the solver cannot solve. */
    record Opaque() implements Goal {}
}
