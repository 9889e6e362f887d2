package io.runink.cel;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Compiles arithmetic and comparison operators. */
final class Operators {

    private Operators() {}

    /**
     * Compiles an arithmetic operator.
     *
     * @param sign one of {@code + - * / %}
     * @return the expression, or null if the operator is not defined for the types
     */
    static @Nullable TypedExpr arithmetic(char sign, TypedExpr left, TypedExpr right, int offset) {
        Type type = Coercion.common(left, right);
        if (type instanceof Type.Decimal) {
            return decimal(sign, left, right, offset);
        }
        if (type == null || type == Type.Simple.ABSENT) {
            Node.Binary mixed = times(sign, left.type(), right.type());
            return mixed == null
                    ? null
                    : new TypedExpr(
                            Type.Simple.TIMESTAMP,
                            Node.of(left.node(), right.node(), mixed),
                            offset);
        }
        Node first = Coercion.to(type, left).node();
        Node second = Coercion.to(type, right).node();
        if (sign == '+' && type instanceof Type.ListOf) {
            return new TypedExpr(type, Node.of(first, second, Operators::join), offset);
        }
        if (sign == '+' && type == Type.Simple.STRING) {
            return new TypedExpr(type, Node.of(first, second, StringFunctions::append), offset);
        }
        if (sign == '+' && type == Type.Simple.BYTES) {
            return new TypedExpr(
                    type, Node.of(first, second, StringFunctions::appendBytes), offset);
        }
        if (sign == '-' && type == Type.Simple.TIMESTAMP) {
            Node.Binary between = (_, a, b) -> TimeFunctions.between((Instant) a, (Instant) b);
            return new TypedExpr(Type.Simple.DURATION, Node.of(first, second, between), offset);
        }
        Node.Binary function = simple(sign, type);
        return function == null
                ? null
                : new TypedExpr(type, Node.of(first, second, function), offset);
    }

    private static Node.@Nullable Binary simple(char sign, Type type) {
        if (type == Type.Simple.INT) {
            return integers(sign);
        }
        if (type == Type.Simple.FLOAT) {
            return switch (sign) {
                case '+' -> (_, a, b) -> (double) a + (double) b;
                case '-' -> (_, a, b) -> (double) a - (double) b;
                case '*' -> (_, a, b) -> (double) a * (double) b;
                case '/' -> (_, a, b) -> finite((double) a / (double) b, (double) b);
                default -> null;
            };
        }
        if (type == Type.Simple.DURATION) {
            return switch (sign) {
                case '+' -> (_, a, b) -> TimeFunctions.add((Duration) a, (Duration) b);
                case '-' -> (_, a, b) -> TimeFunctions.add((Duration) a, ((Duration) b).negated());
                default -> null;
            };
        }
        return null;
    }

    private static Node.@Nullable Binary integers(char sign) {
        return switch (sign) {
            case '+' -> checked((_, a, b) -> Math.addExact((long) a, (long) b));
            case '-' -> checked((_, a, b) -> Math.subtractExact((long) a, (long) b));
            case '*' -> checked((_, a, b) -> Math.multiplyExact((long) a, (long) b));
            case '/' -> checked((_, a, b) -> Math.divideExact((long) a, nonZero((long) b)));
            case '%' -> (_, a, b) -> (long) a % nonZero((long) b);
            default -> null;
        };
    }

    private static long nonZero(long divisor) {
        if (divisor == 0) {
            throw new CelEvaluationException("division by zero");
        }
        return divisor;
    }

    /** Rejects infinite and NaN quotients, which neither columns nor JSON can represent. */
    private static double finite(double quotient, double divisor) {
        if (Double.isFinite(quotient)) {
            return quotient;
        }
        throw new CelEvaluationException(
                divisor == 0 ? "division by zero" : "the quotient is not finite");
    }

    private static Node.Binary checked(Node.Binary function) {
        return (frame, a, b) -> {
            try {
                return function.apply(frame, a, b);
            } catch (ArithmeticException e) {
                throw new CelEvaluationException("the number is out of range for int64");
            }
        };
    }

    private static @Nullable TypedExpr decimal(
            char sign, TypedExpr left, TypedExpr right, int offset) {
        Type.Decimal one = Coercion.decimal(left);
        Type.Decimal other = Coercion.decimal(right);
        if (one == null || other == null) {
            return null;
        }
        Type.Decimal type =
                switch (sign) {
                    case '+', '-' -> Decimals.union(one, other, 1);
                    case '*' -> Decimals.product(one, other);
                    case '/' -> Decimals.quotient(one, other);
                    default -> null;
                };
        if (type == null) {
            return null;
        }
        Node.Binary function =
                switch (sign) {
                    case '+' -> (_, a, b) -> Decimals.fit(big(a).add(big(b)), type);
                    case '-' -> (_, a, b) -> Decimals.fit(big(a).subtract(big(b)), type);
                    case '*' -> (_, a, b) -> Decimals.fit(big(a).multiply(big(b)), type);
                    default -> (_, a, b) -> Decimals.divide(big(a), big(b), type);
                };
        Node first = Coercion.to(one, left).node();
        Node second = Coercion.to(other, right).node();
        return new TypedExpr(type, Node.of(first, second, function), offset);
    }

    private static BigDecimal big(Object value) {
        return (BigDecimal) value;
    }

    /** Returns the operator for a timestamp and a duration. */
    private static Node.@Nullable Binary times(char sign, Type left, Type right) {
        if (left == Type.Simple.TIMESTAMP && right == Type.Simple.DURATION) {
            return switch (sign) {
                case '+' -> (_, a, b) -> TimeFunctions.add((Instant) a, (Duration) b);
                case '-' -> (_, a, b) -> TimeFunctions.add((Instant) a, ((Duration) b).negated());
                default -> null;
            };
        }
        return sign == '+' && left == Type.Simple.DURATION && right == Type.Simple.TIMESTAMP
                ? (_, a, b) -> TimeFunctions.add((Instant) b, (Duration) a)
                : null;
    }

    private static Object join(Frame frame, Object first, Object second) {
        List<?> left = (List<?>) first;
        List<?> right = (List<?>) second;
        frame.charge(left.size() + right.size());
        List<Object> both = new ArrayList<>(left.size() + right.size());
        both.addAll(left);
        both.addAll(right);
        return both;
    }

    /** Compiles a negation, or returns null if the type does not support it. */
    static @Nullable TypedExpr negative(TypedExpr part, int offset) {
        if (part.exact() != null && part.constantValue() instanceof Double value) {
            Node literal = new Node.Constant(-value, part.exact().negate());
            return new TypedExpr(part.type(), literal, offset);
        }
        Node.Unary function =
                switch (part.type()) {
                    case Type.Decimal _ -> value -> big(value).negate();
                    case Type.Simple it when it == Type.Simple.FLOAT -> value -> -(double) value;
                    case Type.Simple it when it == Type.Simple.INT -> Operators::negative;
                    case Type.Simple it when it == Type.Simple.DURATION ->
                            value -> ((Duration) value).negated();
                    default -> null;
                };
        return function == null
                ? null
                : new TypedExpr(part.type(), Node.of(part.node(), function), offset);
    }

    private static Object negative(Object value) {
        if ((long) value == Long.MIN_VALUE) {
            throw new CelEvaluationException("the number is out of range for int64");
        }
        return -(long) value;
    }

    /**
     * Compiles an ordering comparison.
     *
     * @param sign one of {@code < <= > >=}
     * @return the expression, or null if the types cannot be ordered
     */
    static @Nullable TypedExpr order(String sign, TypedExpr left, TypedExpr right, int offset) {
        Type type = comparable(left, right);
        if (type == null || type == Type.Simple.ABSENT || type.nested()) {
            return null;
        }
        boolean less = sign.startsWith("<");
        boolean equal = sign.endsWith("=");
        Node.Binary function =
                (frame, a, b) -> {
                    int order = Comparison.compare(frame, a, b);
                    return order == 0 ? equal : order != Comparison.UNORDERED && order < 0 == less;
                };
        return new TypedExpr(Type.Simple.BOOLEAN, both(type, left, right, function), offset);
    }

    /** Compiles an equality or inequality test, or returns null for incompatible types. */
    static @Nullable TypedExpr equality(
            boolean equal, TypedExpr left, TypedExpr right, int offset) {
        if (right.type() == Type.Simple.ABSENT || left.type() == Type.Simple.ABSENT) {
            Node tested = right.type() == Type.Simple.ABSENT ? left.node() : right.node();
            return new TypedExpr(
                    Type.Simple.BOOLEAN, new ThreeValuedLogic.Present(tested, !equal), offset);
        }
        Type type = comparable(left, right);
        if (type == null) {
            return null;
        }
        Node.Binary function = (frame, a, b) -> Comparison.equal(frame, a, b) == equal;
        return new TypedExpr(Type.Simple.BOOLEAN, both(type, left, right, function), offset);
    }

    /**
     * Returns the comparison type. An int64 and a float64 yield float64, but the int64 is not
     * converted.
     */
    private static @Nullable Type comparable(TypedExpr left, TypedExpr right) {
        Type type = Coercion.common(left, right);
        boolean mixed = numbers(left, right) || numbers(right, left);
        return type == null && mixed ? Type.Simple.FLOAT : type;
    }

    private static boolean numbers(TypedExpr one, TypedExpr other) {
        return one.type() == Type.Simple.FLOAT && other.type() == Type.Simple.INT;
    }

    private static Node both(Type type, TypedExpr left, TypedExpr right, Node.Binary function) {
        if (type instanceof Type.Decimal) {
            return Node.of(comparand(left), comparand(right), function);
        }
        // Compare int64 and float64 values unconverted, because conversion could round.
        return Node.of(left.node(), right.node(), function);
    }

    /**
     * Converts a number to a decimal with its own scale, because the common type could be too
     * narrow.
     */
    private static Node comparand(TypedExpr part) {
        Type.Decimal own = Coercion.decimal(part);
        return own == null ? part.node() : Coercion.to(own, part).node();
    }
}
