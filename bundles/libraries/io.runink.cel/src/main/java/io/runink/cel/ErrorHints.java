package io.runink.cel;

import static java.util.stream.Collectors.joining;

import io.runink.api.error.EditDistance;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** Builds messages and hints for type mismatches and unknown names. */
final class ErrorHints {

    private static final int SHOWN_MAX = 8;

    private ErrorHints() {}

    /** Describes an operator that has no overload for its operand types. */
    static String mismatch(String sign, List<TypedExpr> operands) {
        Type left = operands.get(0).type();
        if (operands.size() == 1) {
            return sign + left + " is not defined, expected a number";
        }
        Type right = operands.get(1).type();
        return switch (sign) {
            case "[]" -> left + "[" + right + "] is not defined, expected a list or a map";
            case "==", "!=" ->
                    left
                            + " "
                            + sign
                            + " "
                            + right
                            + " compares incompatible types"
                            + conversion(left, right);
            default ->
                    left + " " + sign + " " + right + " is not defined" + conversion(left, right);
        };
    }

    /** Describes a function that has no overload for its argument types. */
    static String mismatch(String name, boolean member, List<TypedExpr> arguments) {
        List<String> types = arguments.stream().map(it -> it.type().toString()).toList();
        String before = member ? types.get(0) + "." : "";
        String inside = String.join(", ", types.subList(member ? 1 : 0, types.size()));
        String expected =
                Functions.named(name).stream()
                        .map(Functions.Overload::toString)
                        .distinct()
                        .collect(Collectors.joining(", "));
        return before
                + name
                + "("
                + inside
                + ") is not defined"
                + (expected.isEmpty() ? "" : ", expected " + expected);
    }

    /** Returns a hint for converting between two types, or an empty string if there is none. */
    static String conversion(Type left, Type right) {
        String hint = one(left, right);
        return hint.isEmpty() ? one(right, left) : hint;
    }

    private static String one(Type left, Type right) {
        if (left == Type.Simple.FLOAT && right == Type.Simple.INT) {
            return "; convert the int64 with double(...)";
        }
        if (left instanceof Type.Decimal && right == Type.Simple.FLOAT) {
            return "; convert the float64 with decimal(...)";
        }
        if (left == Type.Simple.STRING) {
            return switch (right) {
                case Type.Decimal _ -> "; convert the string with decimal(...)";
                case Type.Simple it ->
                        switch (it) {
                            case INT -> "; convert the string with int(...)";
                            case FLOAT -> "; convert the string with double(...)";
                            case DATE, TIME, TIMESTAMP, DURATION ->
                                    "; convert the string with " + it + "(...)";
                            case BOOLEAN, BYTES, STRING, ABSENT -> "";
                        };
                default -> "";
            };
        }
        return left == Type.Simple.DATE && right == Type.Simple.TIMESTAMP
                ? "; convert the timestamp with date(...)"
                : "";
    }

    /** Returns a hint such as {@code "; did you mean 'price'?"}, or else lists some known names. */
    static String remedy(String wrong, Collection<String> known) {
        String near = nearest(wrong, known);
        if (!near.isEmpty() || known.isEmpty()) {
            return near;
        }
        String shown = known.stream().sorted().limit(SHOWN_MAX).collect(joining(", "));
        int more = known.size() - SHOWN_MAX;
        return ", expected one of: " + shown + (more > 0 ? " and " + more + " more" : "");
    }

    /** Returns a hint such as {@code "; did you mean 'price'?"}, or an empty string. */
    static String nearest(String wrong, Collection<String> known) {
        return EditDistance.nearest(wrong, known)
                .map(near -> CelException.SUGGESTION + "'" + near + "'?")
                .orElse("");
    }
}
