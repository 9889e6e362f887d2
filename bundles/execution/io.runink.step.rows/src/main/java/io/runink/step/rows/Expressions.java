package io.runink.step.rows;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.cel.CelException;
import io.runink.cel.CelExpression;
import java.util.HashMap;
import java.util.Map;

/** Compiles expressions over the columns of an input. */
final class Expressions {

    private final Map<String, DataType> types = new HashMap<>();

    Expressions(Contract input) {
        input.fields().forEach(field -> types.put(field.name(), field.type()));
    }

    /**
     * Compiles an expression.
     *
     * @param place the parameter or column that it belongs to, for messages
     * @throws IllegalArgumentException if the expression is invalid
     */
    CelExpression compile(String place, String text) {
        try {
            return CelExpression.compile(text, types);
        } catch (CelException e) {
            throw new IllegalArgumentException(
                    place + ", character " + (e.offset() + 1) + ": " + e.getMessage(), e);
        }
    }

    /**
     * Compiles an expression whose results are stored in a column.
     *
     * @throws IllegalArgumentException if it is invalid, or its type does not match the column
     */
    CelExpression compile(String column, String text, DataType type) {
        CelExpression expression = compile("column '" + column + "'", text);
        if (!ValueWriter.accepts(expression.type(), type)) {
            throw new IllegalArgumentException(
                    "column '"
                            + column
                            + "' is "
                            + type
                            + ", but its expression returns "
                            + expression.type()
                            + "; convert it in the expression");
        }
        return expression;
    }
}
