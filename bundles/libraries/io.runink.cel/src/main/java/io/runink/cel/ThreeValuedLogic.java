package io.runink.cel;

import org.jspecify.annotations.Nullable;

/** Short-circuit operators in three-valued logic: true, false, unknown (null). */
final class ThreeValuedLogic {

    private ThreeValuedLogic() {}

    /**
     * Logical OR and AND. As in CEL, the decisive value overrides unknown or an error on the other
     * side; otherwise, unknown overrides an error.
     *
     * @param decides true for OR, false for AND
     */
    record Junction(Node left, Node right, boolean decides) implements Node {
        @Override
        public @Nullable Object at(Frame frame) {
            Object first = null;
            CelEvaluationException failure = null;
            try {
                first = left.at(frame);
                if (first != null && (boolean) first == decides) {
                    return first;
                }
            } catch (CelEvaluationException e) {
                failure = e;
            }
            Object second;
            try {
                second = right.at(frame);
            } catch (CelEvaluationException e) {
                if (first != null || failure != null) {
                    throw e;
                }
                return null;
            }
            if (second != null && (boolean) second == decides) {
                return second;
            }
            if (failure != null && second != null) {
                throw failure;
            }
            return failure != null || first == null ? null : second;
        }
    }

    /**
     * The conditional {@code condition ? yes : no}, which is unknown if the condition is unknown.
     */
    record Choice(Node condition, Node yes, Node no) implements Node {
        @Override
        public @Nullable Object at(Frame frame) {
            Object holds = condition.at(frame);
            if (holds == null) {
                return null;
            }
            return (boolean) holds ? yes.at(frame) : no.at(frame);
        }
    }

    /** Tests whether a value is present. */
    record Present(Node operand, boolean present) implements Node {
        @Override
        public Object at(Frame frame) {
            return (operand.at(frame) != null) == present;
        }
    }
}
