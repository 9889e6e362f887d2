package io.runink.evolution.row;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.contract.Rule;
import io.runink.cel.CelEvaluationException;
import io.runink.cel.CelException;
import io.runink.cel.CelExpression;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A contract's CEL condition over the columns of a row. */
final class Condition {

    private static final Pattern LITERAL =
            Pattern.compile("'([^']*)'|\"([^\"]*)\"|([0-9]+(?:\\.[0-9]+)?)");

    private final CelExpression expression;
    private final Map<String, DataType> types;

    private Condition(CelExpression expression, Map<String, DataType> types) {
        this.expression = expression;
        this.types = types;
    }

    /**
     * Compiles a rule's condition, or returns empty if it does not compile against this contract.
     */
    static Optional<Condition> of(Contract contract, Rule rule) {
        Map<String, DataType> types = new HashMap<>();
        for (Field field : contract.fields()) {
            types.put(field.name(), field.type());
        }
        try {
            return Optional.of(
                    new Condition(CelExpression.compile(rule.value("value"), types), types));
        } catch (CelException e) {
            return Optional.empty();
        }
    }

    List<String> columns() {
        return expression.columns();
    }

    /**
     * Returns the literals and their neighbors, which are the values at which the result can
     * change.
     */
    List<String> literals() {
        List<String> literals = new ArrayList<>();
        Matcher found = LITERAL.matcher(expression.text());
        while (found.find()) {
            if (found.group(3) == null) {
                literals.add(found.group(1) == null ? found.group(2) : found.group(1));
            } else {
                BigDecimal number = new BigDecimal(found.group(3));
                literals.add(number.toPlainString());
                literals.add(number.add(BigDecimal.ONE).toPlainString());
                literals.add(number.subtract(BigDecimal.ONE).toPlainString());
            }
        }
        return literals;
    }

    /**
     * Returns whether the condition rejects a row. An unknown result due to a null does not reject.
     */
    boolean refuses(Map<String, String> row) {
        Map<String, Object> values = new HashMap<>();
        for (String column : columns()) {
            String text = row.get(column);
            DataType type = types.get(column);
            if (text != null && type != null) {
                values.put(column, value(type, text));
            }
        }
        try {
            return Boolean.FALSE.equals(expression.value(values));
        } catch (CelEvaluationException e) {
            return true;
        }
    }

    private static Object value(DataType type, String text) {
        return switch (type.kind()) {
            case STRING, STRUCT, LIST, MAP -> text;
            case BOOLEAN -> Boolean.valueOf(text);
            case INT8, INT16, INT32, INT64 -> new BigDecimal(text).longValueExact();
            case FLOAT32 -> Double.valueOf(Float.parseFloat(text));
            case FLOAT64 -> Double.valueOf(text);
            case DECIMAL -> new BigDecimal(text).setScale(type.scale());
            case BYTES -> Base64.getDecoder().decode(text);
            case DATE -> LocalDate.parse(text);
            case TIME -> LocalTime.parse(text);
            case TIMESTAMP -> Instant.parse(text);
        };
    }
}
