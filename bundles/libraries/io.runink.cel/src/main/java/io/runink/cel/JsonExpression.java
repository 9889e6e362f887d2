package io.runink.cel;

import io.runink.api.contract.DataType;
import io.runink.api.contract.DataType.Kind;
import io.runink.api.contract.Field;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates an expression over JSON without a schema. Types are inferred from the values, and a
 * name or member that the JSON lacks is an absent value.
 */
public final class JsonExpression {

    /** Stands for the type of null, and of the elements of an empty array or object. */
    static final DataType UNKNOWN = DataType.struct(List.of(field("", DataType.of(Kind.BYTES))));

    private JsonExpression() {}

    /**
     * Returns the result, or null if it is unknown.
     *
     * @param documents JSON objects whose members are the variables. Later ones take precedence,
     *     and any other content is ignored
     * @throws CelException if the expression is invalid for these values
     * @throws CelEvaluationException if evaluation fails
     */
    public static @Nullable Object evaluate(String expression, List<byte[]> documents) {
        Map<String, Object> members = new HashMap<>();
        for (byte[] document : documents) {
            if (parsed(document) instanceof Map<?, ?> object) {
                object.forEach((name, value) -> members.compute((String) name, (_, _) -> value));
            }
        }
        Map<String, DataType> variables = new HashMap<>();
        members.forEach((name, value) -> variables.put(name, type(List.of(value))));
        Compiler compiler = new Compiler(SyntaxTree.parse(expression), variables, true);
        TypedExpr root = compiler.root();
        List<ColumnReader> readers = new ArrayList<>();
        for (String name : compiler.columns().sequencedKeySet()) {
            Type type = Type.of(Objects.requireNonNull(variables.get(name)));
            Object value = JsonText.typed(Objects.requireNonNull(members.get(name)), type);
            readers.add(_ -> value);
        }
        return root.node().at(new Frame(readers.toArray(ColumnReader[]::new), compiler.locals()));
    }

    private static @Nullable Object parsed(byte[] document) {
        try {
            return JsonText.raw(document);
        } catch (CelEvaluationException e) {
            return null;
        }
    }

    /** Infers the type of the values at one path. If their kinds differ, the first one decides. */
    private static DataType type(List<?> all) {
        List<?> values = all.stream().filter(Objects::nonNull).toList();
        if (values.isEmpty()) {
            return UNKNOWN;
        }
        List<@Nullable Object> elements = new ArrayList<>();
        Map<String, List<@Nullable Object>> members = new LinkedHashMap<>();
        boolean whole = true;
        for (Object value : values) {
            switch (value) {
                case List<?> it -> elements.addAll(it);
                case Map<?, ?> it ->
                        it.forEach((name, member) ->
                                members.computeIfAbsent((String) name, _ -> new ArrayList<>())
                                        .add(member));
                case JsonText.Digits it -> whole &= it.text().matches("-?[0-9]{1,18}");
                default -> {}
            }
        }
        List<Field> fields = new ArrayList<>();
        members.forEach((name, some) -> fields.add(field(name, type(some))));
        return switch (values.getFirst()) {
            case List<?> _ -> DataType.list(type(elements));
            case Map<?, ?> _ -> fields.isEmpty() ? DataType.map(UNKNOWN) : DataType.struct(fields);
            case JsonText.Digits _ -> whole ? DataType.of(Kind.INT64) : number(values);
            case Boolean _ -> DataType.of(Kind.BOOLEAN);
            default -> DataType.of(Kind.STRING);
        };
    }

    /** Integers beyond int64 are often IDs, which float64 would change. */
    private static DataType number(List<?> values) {
        return values.stream()
                        .allMatch(it ->
                                it instanceof JsonText.Digits digits
                                        && digits.text().matches("-?[0-9]{1,38}"))
                ? DataType.decimal(38, 0)
                : DataType.of(Kind.FLOAT64);
    }

    private static Field field(String name, DataType type) {
        return new Field(name, name, type, false, null, null);
    }
}
