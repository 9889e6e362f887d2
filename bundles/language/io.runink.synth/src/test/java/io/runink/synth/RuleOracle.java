package io.runink.synth;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.contract.Rule;
import io.runink.json.Json;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.temporal.ChronoField;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An independent implementation of the rules for tests. It reports the violations of each row like
 * a pipeline that reads, decodes and then validates it.
 */
final class RuleOracle {

    private final Contract contract;
    private final @Nullable String column;
    private final @Nullable RuleOracle inner;
    private final Map<String, Set<String>> keys = new HashMap<>();
    private final Map<String, Field> fields = new HashMap<>();
    private final Map<String, Pattern> patterns = new HashMap<>();

    RuleOracle(Contract contract, @Nullable String column, @Nullable RuleOracle inner) {
        this.contract = contract;
        this.column = column;
        this.inner = inner;
        contract.fields().forEach(it -> fields.putIfAbsent(it.name(), it));
    }

    /** Returns a row's violations. Records its keys if it violates no single-row rule. */
    List<String> broken(Map<String, String> row) {
        List<String> broken = new ArrayList<>();
        for (Rule rule : contract.rules()) {
            Field field = Objects.requireNonNull(fields.get(rule.columns().getFirst()));
            String text = row.get(field.name());
            if (text == null) {
                if (rule.kind().equals("required")) {
                    broken.add(rule.id());
                }
                continue;
            }
            DataType type = field.type();
            boolean fails =
                    switch (rule.kind()) {
                        case "type" -> !typed(type, text);
                        case "range" -> typed(type, text) && !within(rule, type, text);
                        case "enum" -> typed(type, text) && !value(rule, "value").contains(text);
                        case "pattern" ->
                                typed(type, text) && !pattern(rule).matcher(text).matches();
                        default -> false;
                    };
            if (fails) {
                broken.add(rule.id());
            }
        }
        boolean rejected = !broken.isEmpty();
        for (Rule rule : contract.rules()) {
            String text = row.get(rule.columns().getFirst());
            if (rule.kind().equals("unique") && text != null) {
                Set<String> taken = keys.computeIfAbsent(rule.id(), _ -> new HashSet<>());
                if (rejected ? taken.contains(text) : !taken.add(text)) {
                    broken.add(rule.id());
                }
            }
        }
        String held = column == null ? null : row.get(column);
        if (inner == null || held == null || !broken.isEmpty()) {
            return broken;
        }
        Map<String, String> decoded = object(held);
        return decoded == null ? List.of(column + ".json-of") : inner.broken(decoded);
    }

    /** Returns the strings of a JSON object; null if the text is not an object. */
    static @Nullable Map<String, String> object(String json) {
        try {
            Map<?, ?> row = Json.read(json.getBytes(StandardCharsets.UTF_8), Map.class);
            Map<String, String> texts = new LinkedHashMap<>();
            row.forEach((name, value) -> {
                if (value instanceof Double || value instanceof Number) {
                    texts.put(name.toString(), number(json, name.toString()));
                } else if (value != null) {
                    texts.put(name.toString(), value.toString());
                }
            });
            return texts;
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** Returns the number as written, without a parser's rounding. */
    private static String number(String json, String name) {
        int start = json.indexOf("\"" + name + "\":") + name.length() + 3;
        int end = start;
        while (",}".indexOf(json.charAt(end)) < 0) {
            end++;
        }
        return json.substring(start, end);
    }

    private Pattern pattern(Rule rule) {
        return patterns.computeIfAbsent(value(rule, "value").getFirst(), Pattern::compile);
    }

    private static List<String> value(Rule rule, String name) {
        return rule.parameters().getOrDefault(name, List.of());
    }

    static boolean typed(DataType type, String text) {
        try {
            return switch (type.kind()) {
                case STRING, STRUCT, LIST, MAP -> true;
                case BOOLEAN -> text.equals("true") || text.equals("false");
                case INT8 -> text.equals(Byte.toString(Byte.parseByte(text)));
                case INT16 -> text.equals(Short.toString(Short.parseShort(text)));
                case INT32 -> text.equals(Integer.toString(Integer.parseInt(text)));
                case INT64 -> text.equals(Long.toString(Long.parseLong(text)));
                case FLOAT32 -> Float.isFinite(Float.parseFloat(text));
                case FLOAT64 -> Double.isFinite(Double.parseDouble(text));
                case DECIMAL -> {
                    BigDecimal number = new BigDecimal(text);
                    yield number.scale() <= type.scale()
                            && number.precision() - number.scale()
                                    <= type.precision() - type.scale();
                }
                case DATE -> LocalDate.parse(text).toString().equals(text);
                case TIME -> LocalTime.parse(text).toNanoOfDay() % 1000 == 0;
                case TIMESTAMP -> Instant.parse(text).get(ChronoField.NANO_OF_SECOND) % 1000 == 0;
                case BYTES -> Base64.getDecoder().decode(text).length > 0;
            };
        } catch (RuntimeException e) {
            return false;
        }
    }

    static boolean within(Rule rule, DataType type, String text) {
        String bound = value(rule, "value").getFirst();
        int order =
                switch (type.kind()) {
                    case DATE -> LocalDate.parse(text).compareTo(LocalDate.parse(bound));
                    case TIMESTAMP -> Instant.parse(text).compareTo(Instant.parse(bound));
                    case FLOAT32 -> Float.compare(Float.parseFloat(text), Float.parseFloat(bound));
                    case FLOAT64 ->
                            Double.compare(Double.parseDouble(text), Double.parseDouble(bound));
                    default -> new BigDecimal(text).compareTo(new BigDecimal(bound));
                };
        return switch (rule.name()) {
            case "at-least" -> order >= 0;
            case "at-most" -> order <= 0;
            case "greater-than" -> order > 0;
            default -> order < 0;
        };
    }
}
