package io.runink.cel;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.List;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VarCharVector;
import org.jspecify.annotations.Nullable;

/**
 * A condition that cannot fail and can be evaluated for a whole batch at once: comparisons of a
 * column with constants, null tests, and their combinations.
 *
 * @param row the equivalent node, for use inside other expressions
 */
record Vectorized(Node row, Kernel kernel) implements Node {

    // In this order, AND is the minimum and OR the maximum, as in Kleene's three-valued logic.
    static final byte FALSE = 0;
    static final byte UNKNOWN = 1;
    static final byte TRUE = 2;

    /** Each element of a list takes one pass, so longer lists are faster row by row. */
    private static final int ELEMENTS_MAX = 16;

    /** Evaluates a condition for all rows. */
    interface Kernel {

        /** Returns a new array of {@link #FALSE}, {@link #UNKNOWN} and {@link #TRUE}. */
        byte[] over(FieldVector[] columns, int rows);
    }

    @Override
    public @Nullable Object at(Frame frame) {
        return row.at(frame);
    }

    /** Adds a kernel to a compiled operator, if there is one for its operands. */
    static TypedExpr operator(String sign, List<TypedExpr> operands, TypedExpr compiled) {
        TypedExpr left = operands.getFirst();
        TypedExpr right = operands.getLast();
        return with(
                compiled,
                switch (sign) {
                    case "&&", "||" -> junction(kernel(left), kernel(right), sign.equals("||"));
                    case "!" -> not(kernel(left));
                    case "==", "!=", "<", "<=", ">", ">=" ->
                            left.constant()
                                    ? comparison(right, mirrored(sign), left)
                                    : comparison(left, sign, right);
                    default -> null;
                });
    }

    /** Adds a kernel to a membership test on a list of non-null constants. */
    static TypedExpr among(TypedExpr value, List<TypedExpr> elements, TypedExpr compiled) {
        // Converting the elements to a common numeric type could round them or fail.
        boolean same = elements.stream().allMatch(it -> it.type().equals(value.type()));

        if (!same || elements.isEmpty() || elements.size() > ELEMENTS_MAX) {
            return compiled;
        }
        Kernel any = comparison(value, "==", elements.getFirst());
        for (TypedExpr element : elements.subList(1, elements.size())) {
            any = junction(any, comparison(value, "==", element), true);
        }
        return with(compiled, any);
    }

    private static TypedExpr with(TypedExpr compiled, @Nullable Kernel kernel) {
        return kernel == null
                ? compiled
                : new TypedExpr(
                        compiled.type(),
                        new Vectorized(compiled.node(), kernel),
                        compiled.offset());
    }

    /** Returns the kernel of an expression, or null if it must be evaluated row by row. */
    static @Nullable Kernel kernel(TypedExpr part) {
        return switch (part.node()) {
            case Vectorized it -> it.kernel();
            case ThreeValuedLogic.Present(Node.Read(int column), boolean present) ->
                    (columns, rows) -> ColumnKernels.present(columns[column], rows, present);
            case Node.Read(int column) when part.type() == Type.Simple.BOOLEAN ->
                    (columns, rows) -> ColumnKernels.bits(columns[column], rows);
            default -> null;
        };
    }

    private static @Nullable Kernel junction(
            @Nullable Kernel left, @Nullable Kernel right, boolean or) {
        if (left == null || right == null) {
            return null;
        }
        return (columns, rows) -> {
            byte[] one = left.over(columns, rows);
            byte[] other = right.over(columns, rows);
            for (int row = 0; row < rows; row++) {
                one[row] =
                        (byte)
                                (or
                                        ? Math.max(one[row], other[row])
                                        : Math.min(one[row], other[row]));
            }
            return one;
        };
    }

    private static @Nullable Kernel not(@Nullable Kernel operand) {
        if (operand == null) {
            return null;
        }
        return (columns, rows) -> {
            byte[] result = operand.over(columns, rows);
            for (int row = 0; row < rows; row++) {
                result[row] = (byte) (TRUE - result[row]);
            }
            return result;
        };
    }

    private static String mirrored(String sign) {
        return sign.startsWith("<") ? sign.replace('<', '>') : sign.replace('>', '<');
    }

    private static @Nullable Kernel comparison(TypedExpr read, String sign, TypedExpr constant) {
        Object value = constant.constantValue();
        if (!(read.node() instanceof Node.Read(int column)) || value == null) {
            return null;
        }
        if (sign.equals("!=")) {
            return not(comparison(read, "==", constant));
        }
        if (value instanceof String text) {
            byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
            return sign.equals("==") && text.equals(new String(utf8, StandardCharsets.UTF_8))
                    ? (columns, rows) ->
                            ColumnKernels.equal((VarCharVector) columns[column], rows, utf8)
                    : null;
        }
        BigDecimal limit = stored(read.type(), value, constant.exact());
        // Decimals that exceed a long are read as the nearest long, so stay clear of its limits.
        if (limit == null || limit.abs().compareTo(BigDecimal.valueOf(Long.MAX_VALUE - 2)) > 0) {
            return null;
        }
        long floor = limit.setScale(0, RoundingMode.FLOOR).longValueExact();
        long ceiling = limit.setScale(0, RoundingMode.CEILING).longValueExact();
        // NaN is ordered beyond the infinities, and must not satisfy any comparison.
        boolean floats = read.type() == Type.Simple.FLOAT;
        long lowest = floats ? ColumnKernels.ordinal(Double.NEGATIVE_INFINITY) : Long.MIN_VALUE;
        long highest = floats ? ColumnKernels.ordinal(Double.POSITIVE_INFINITY) : Long.MAX_VALUE;
        long least = sign.startsWith("<") ? lowest : sign.equals(">") ? floor + 1 : ceiling;
        long most = sign.startsWith(">") ? highest : sign.equals("<") ? ceiling - 1 : floor;
        return (columns, rows) -> ColumnKernels.within(columns[column], rows, least, most);
    }

    /**
     * Returns a constant in the unit in which {@link ColumnKernels#within} reads a column, or null.
     *
     * @param exact the exact value of a floating-point literal, or null
     */
    private static @Nullable BigDecimal stored(
            Type type, Object value, @Nullable BigDecimal exact) {
        if (type == Type.Simple.FLOAT) {
            double number = value instanceof Double it ? it : Double.NaN;
            if (value instanceof Long it && it == it.intValue()) {
                number = it.doubleValue();
            }
            return Double.isNaN(number) ? null : BigDecimal.valueOf(ColumnKernels.ordinal(number));
        }
        int scale = type instanceof Type.Decimal it ? it.scale() : 0;
        return switch (value) {
            case Long it -> BigDecimal.valueOf(it).movePointRight(scale);
            case BigDecimal it -> it.movePointRight(scale);
            case Double _ when exact != null && type instanceof Type.Decimal ->
                    exact.movePointRight(scale);
            case LocalDate it -> BigDecimal.valueOf(it.toEpochDay());
            case LocalTime it -> BigDecimal.valueOf(it.toNanoOfDay(), 3);
            case Instant it ->
                    BigDecimal.valueOf(it.getEpochSecond(), -6)
                            .add(BigDecimal.valueOf(it.getNano(), 3));
            default -> null;
        };
    }
}
