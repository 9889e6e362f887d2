package io.runink.cel;

import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Converts operands implicitly to a common type. Literals adopt the other operand's type, and
 * decimals widen.
 */
final class Coercion {

    /** The largest magnitude up to which float64 represents all integers exactly. */
    private static final long EXACT_IN_DOUBLE = 1L << 53;

    private Coercion() {}

    /**
     * Returns the type that all operands convert to, or null. For no operands, returns the null
     * type.
     */
    static @Nullable Type common(List<TypedExpr> parts) {
        boolean decimals = parts.stream().anyMatch(it -> it.type() instanceof Type.Decimal);
        boolean floats = parts.stream().anyMatch(it -> it.type() == Type.Simple.FLOAT);
        Type sum = Type.Simple.ABSENT;
        for (TypedExpr part : parts) {
            Type type = part.type();
            if (decimals && type != Type.Simple.ABSENT) {
                type = decimal(part);
            } else if (floats && whole(part)) {
                type = Type.Simple.FLOAT;
            }
            if (type == null) {
                return null;
            }
            Type next =
                    sum instanceof Type.Decimal one && type instanceof Type.Decimal other
                            ? Decimals.union(one, other, 0)
                            : common(sum, type);
            if (next == null) {
                return null;
            }
            sum = next;
        }
        return sum;
    }

    /** Returns the type that both operands convert to, or null. */
    static @Nullable Type common(TypedExpr left, TypedExpr right) {
        return common(List.of(left, right));
    }

    /** Returns the type that covers both types without conversion, or null. */
    static @Nullable Type common(Type left, Type right) {
        if (left.equals(right) || right == Type.Simple.ABSENT) {
            return left;
        }
        if (left == Type.Simple.ABSENT) {
            return right;
        }
        if (left instanceof Type.ListOf one && right instanceof Type.ListOf other) {
            Type element = common(one.element(), other.element());
            return element == null ? null : new Type.ListOf(element);
        }
        if (left instanceof Type.MapOf one && right instanceof Type.MapOf other) {
            Type key = common(one.key(), other.key());
            Type value = common(one.value(), other.value());
            return key == null || value == null ? null : new Type.MapOf(key, value);
        }
        return null;
    }

    /** Returns the decimal type of an exact number, or null for other operands. */
    static Type.@Nullable Decimal decimal(TypedExpr part) {
        BigDecimal exact = part.exact();
        if (exact == null && part.constantValue() instanceof Long number) {
            exact = BigDecimal.valueOf(number);
        }
        if (exact != null) {
            return Decimals.typeOf(exact);
        }
        if (part.type() instanceof Type.Decimal it) {
            return it;
        }
        return part.type() == Type.Simple.INT ? Decimals.OF_INT : null;
    }

    /** Returns whether the operand is an integer constant that float64 represents exactly. */
    private static boolean whole(TypedExpr part) {
        return part.constantValue() instanceof Long it && Math.abs(it) <= EXACT_IN_DOUBLE;
    }

    /** Converts an operand to a common type. */
    static TypedExpr to(Type type, TypedExpr part) {
        if (part.type().equals(type)) {
            return part;
        }
        if (part.node() instanceof Node.Constant(Object value, BigDecimal exact)) {
            Object from = exact != null && type instanceof Type.Decimal ? exact : value;
            Object to = from == null ? null : convert(type, from);
            return new TypedExpr(type, new Node.Constant(to, exact), part.offset());
        }
        return type instanceof Type.Decimal && part.type() != Type.Simple.ABSENT
                ? new TypedExpr(type, Node.of(part.node(), it -> convert(type, it)), part.offset())
                : new TypedExpr(type, part.node(), part.offset());
    }

    private static Object convert(Type type, Object value) {
        if (type instanceof Type.Decimal decimal) {
            return Decimals.fit(
                    value instanceof Long it ? BigDecimal.valueOf(it) : (BigDecimal) value,
                    decimal);
        }
        if (type == Type.Simple.FLOAT && value instanceof Long it) {
            return it.doubleValue();
        }
        return value;
    }
}
