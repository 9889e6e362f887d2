package io.runink.cel;

import java.math.BigDecimal;
import java.util.Objects;

/** Functions whose result type depends on the precision and scale of their arguments. */
final class DecimalFunctions {

    /**
     * The type of a decimal converted from a string or float64, whose digits are unknown at compile
     * time.
     */
    private static final Type.Decimal WIDE = new Type.Decimal(Decimals.DIGITS_MAX, 18);

    private DecimalFunctions() {}

    /**
     * Compiles {@code decimal()}. A literal retains its digits; other strings and floats get a
     * scale of 18.
     */
    static TypedExpr decimal(TypedExpr from, int offset) {
        Type.Decimal type = Coercion.decimal(from);
        if (type != null) {
            return Coercion.to(type, from);
        }
        Node.Unary read =
                switch (from.type()) {
                    case Type.Simple it when it == Type.Simple.STRING ->
                            text -> Conversions.toDecimal((String) text);
                    case Type.Simple it when it == Type.Simple.FLOAT ->
                            number -> Conversions.toDecimal((double) number);
                    case Type.Simple it when it == Type.Simple.ABSENT -> nothing -> nothing;
                    default ->
                            throw new CelException(
                                    offset,
                                    "decimal("
                                            + from.type()
                                            + ") is not defined, expected decimal(string),"
                                            + " decimal(int64) or decimal(float64)");
                };
        if (!from.constant() || from.constantValue() == null) {
            Node node =
                    Node.of(from.node(), it -> Decimals.fit((BigDecimal) number(read, it), WIDE));
            return new TypedExpr(WIDE, node, offset);
        }
        try {
            BigDecimal value = (BigDecimal) number(read, from.constantValue());
            Type.Decimal own = Decimals.typeOf(value);
            if (own == null) {
                throw new CelException(offset, "the number has more than 38 digits");
            }
            return new TypedExpr(own, Node.Constant.of(Decimals.fit(value, own)), offset);
        } catch (CelEvaluationException e) {
            throw new CelException(from.offset(), e.getMessage());
        }
    }

    private static Object number(Node.Unary read, Object from) {
        return Objects.requireNonNull(read.apply(from));
    }

    static TypedExpr round(TypedExpr number, TypedExpr digits, int offset) {
        Type.Decimal type = Coercion.decimal(number);
        if (type == null
                || !(digits.constantValue() instanceof Long scale)
                || scale < 0
                || scale > Decimals.DIGITS_MAX) {
            throw new CelException(
                    offset,
                    "round("
                            + number.type()
                            + ", "
                            + digits.type()
                            + ") is not defined, expected a decimal and a literal number of"
                            + " digits from 0 to 38");
        }
        int wanted = (int) (long) scale;
        int precision = Math.min(Decimals.DIGITS_MAX, type.whole() + 1 + wanted);
        Type.Decimal rounded = new Type.Decimal(precision, wanted);
        Node from = Coercion.to(type, number).node();
        Node node = Node.of(from, it -> Decimals.fit((BigDecimal) it, rounded));
        return new TypedExpr(rounded, node, offset);
    }
}
