package io.runink.cel;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/** A compiled subexpression. */
interface Node {

    /** Evaluates the node in a frame. Null represents an absent value. */
    @Nullable Object at(Frame frame);

    /**
     * A compile-time constant.
     *
     * @param exact the exact value of a numeric literal, which a double may not represent
     */
    record Constant(@Nullable Object value, @Nullable BigDecimal exact) implements Node {

        static Constant of(@Nullable Object value) {
            return new Constant(value, null);
        }

        @Override
        public @Nullable Object at(Frame frame) {
            return value;
        }
    }

    /** The value of a column. */
    record Read(int column) implements Node {
        @Override
        public @Nullable Object at(Frame frame) {
            return frame.column(column);
        }
    }

    /** The value of a nested column, which is stored as JSON text. */
    record ReadNested(int column) implements Node {
        @Override
        public @Nullable Object at(Frame frame) {
            return frame.nested(column);
        }
    }

    /** The value of a macro's loop variable. */
    record Local(int slot) implements Node {
        @Override
        public @Nullable Object at(Frame frame) {
            return frame.local(slot);
        }
    }

    /** A function of one non-null value. */
    interface Unary {
        @Nullable Object apply(Object value);
    }

    /** A function of two non-null values. */
    interface Binary {
        @Nullable Object apply(Frame frame, Object left, Object right);
    }

    /** A function of any number of non-null values. */
    interface Variadic {
        @Nullable Object apply(Frame frame, Object[] values);
    }

    static Node of(Node operand, Unary function) {
        return frame -> {
            Object value = operand.at(frame);
            return value == null ? null : function.apply(value);
        };
    }

    static Node of(Node left, Node right, Binary function) {
        return frame -> {
            Object first = left.at(frame);
            Object second = right.at(frame);
            return first == null || second == null ? null : function.apply(frame, first, second);
        };
    }

    static Node of(Node[] operands, Variadic function) {
        return frame -> {
            Object[] values = new Object[operands.length];
            boolean absent = false;
            for (int i = 0; i < operands.length; i++) {
                Object value = operands[i].at(frame);
                if (value == null) {
                    absent = true;
                } else {
                    values[i] = value;
                }
            }
            return absent ? null : function.apply(frame, values);
        };
    }
}
