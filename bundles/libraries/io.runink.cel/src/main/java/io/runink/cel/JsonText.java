package io.runink.cel;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Converts between nested values and their JSON text. The structure is parsed up front, but scalars
 * are converted on access, so that values an expression does not use cannot make it fail.
 */
final class JsonText {

    private static final int DEPTH_MAX = 100;

    private static final JsonFactory FACTORY =
            JsonFactory.builder()
                    .streamReadConstraints(
                            StreamReadConstraints.builder().maxNestingDepth(DEPTH_MAX).build())
                    .build();

    private JsonText() {}

    /** An unparsed number. */
    record Digits(String text) {}

    /**
     * Parses a value.
     *
     * @return the value, or null if the text is {@code null}
     * @throws CelEvaluationException if the text is not valid JSON or does not match the type
     */
    static @Nullable Object read(byte[] text, Type type) {
        Object raw = raw(text);
        return raw == null ? null : typed(raw, type);
    }

    /** Parses a value into maps, lists, strings, booleans and {@link Digits}. */
    static @Nullable Object raw(byte[] text) {
        Object raw;
        try (JsonParser parser = FACTORY.createParser(text)) {
            parser.nextToken();
            raw = raw(parser);
            if (parser.nextToken() != null) {
                throw new CelEvaluationException("the string contains more than one JSON value");
            }
        } catch (IOException e) {
            throw new CelEvaluationException("the string is not valid JSON");
        }
        return raw;
    }

    private static @Nullable Object raw(JsonParser parser) throws IOException {
        return switch (parser.currentToken()) {
            case START_OBJECT -> {
                Map<String, @Nullable Object> members = new LinkedHashMap<>();
                for (String name = parser.nextFieldName();
                        name != null;
                        name = parser.nextFieldName()) {
                    parser.nextToken();
                    members.put(name, raw(parser));
                }
                yield members;
            }
            case START_ARRAY -> {
                List<@Nullable Object> elements = new ArrayList<>();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    elements.add(raw(parser));
                }
                yield elements;
            }
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> new Digits(parser.getText());
            case VALUE_STRING -> parser.getText();
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            case VALUE_NULL -> null;
            case null, default -> throw new CelEvaluationException("the string is not valid JSON");
        };
    }

    /** Converts a raw parsed value to the Java class of its type. */
    static Object typed(Object raw, Type type) {
        Object value =
                switch (type) {
                    case Type.ListOf list when raw instanceof List<?> it ->
                            new NestedList(it, list.element());
                    case Type.MapOf map when raw instanceof Map<?, ?> it ->
                            new NestedMap(it, _ -> map.value());
                    case Type.Struct struct when raw instanceof Map<?, ?> it ->
                            new NestedMap(it, struct.fields()::get);
                    case Type.Decimal decimal when scalar(raw) ->
                            Decimals.exact(Conversions.toDecimal(text(raw)), decimal);
                    case Type.Simple simple when scalar(raw) -> scalar(raw, simple);
                    default -> null;
                };
        if (value == null) {
            throw new CelEvaluationException("a value is not a valid " + type);
        }
        return value;
    }

    private static boolean scalar(Object raw) {
        return !(raw instanceof List || raw instanceof Map);
    }

    private static String text(Object raw) {
        return raw instanceof Digits it ? it.text() : raw.toString();
    }

    private static @Nullable Object scalar(Object raw, Type.Simple type) {
        return switch (type) {
            case STRING -> raw instanceof String ? raw : null;
            case BOOLEAN -> raw instanceof Boolean ? raw : Conversions.toBoolean(text(raw));
            case INT -> Conversions.toWhole(text(raw));
            case FLOAT -> Conversions.toDouble(text(raw));
            case DATE -> TimeFunctions.date(text(raw));
            case TIME -> TimeFunctions.time(text(raw));
            case TIMESTAMP -> TimeFunctions.timestamp(text(raw));
            case BYTES -> bytes(text(raw));
            case ABSENT, DURATION -> null;
        };
    }

    private static byte @Nullable [] bytes(String text) {
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** Writes a list or a map. */
    static String write(Frame frame, Object value) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = FACTORY.createGenerator(text)) {
            write(frame, json, value);
        } catch (IOException e) {
            throw new IllegalStateException("writing to an in-memory string failed", e);
        }
        return text.toString();
    }

    private static void write(Frame frame, JsonGenerator json, @Nullable Object value)
            throws IOException {
        frame.charge(1);
        switch (value) {
            case null -> json.writeNull();
            case NestedList it -> write(frame, json, it.raw());
            case NestedMap it -> write(frame, json, it.raw());
            case List<?> it -> {
                json.writeStartArray();
                for (Object element : it) {
                    write(frame, json, element);
                }
                json.writeEndArray();
            }
            case Map<?, ?> it -> {
                json.writeStartObject();
                for (Map.Entry<?, ?> entry : it.entrySet()) {
                    json.writeFieldName(String.valueOf(entry.getKey()));
                    write(frame, json, entry.getValue());
                }
                json.writeEndObject();
            }
            case Digits it -> json.writeNumber(it.text());
            case Boolean it -> json.writeBoolean(it);
            case Long it -> json.writeNumber(it);
            case Double it -> real(json, it);
            case BigDecimal it -> json.writeNumber(it.toPlainString());
            case byte[] it -> json.writeString(Base64.getEncoder().encodeToString(it));
            default -> {
                String text = value.toString();
                frame.chargeText(text.length());
                json.writeString(text);
            }
        }
    }

    private static void real(JsonGenerator json, double value) throws IOException {
        if (Double.isFinite(value)) {
            json.writeNumber(value);
        } else {
            json.writeString(Double.toString(value));
        }
    }

    /** A list from JSON; its elements are converted on access. */
    private static final class NestedList extends AbstractList<@Nullable Object>
            implements RandomAccess {

        private final List<?> raw;
        private final Type element;

        NestedList(List<?> raw, Type element) {
            this.raw = raw;
            this.element = element;
        }

        /** Returns the unconverted elements. */
        List<?> raw() {
            return raw;
        }

        @Override
        public @Nullable Object get(int index) {
            Object value = raw.get(index);
            return value == null ? null : typed(value, element);
        }

        @Override
        public int size() {
            return raw.size();
        }
    }

    /** A map from JSON; its values are converted on access. */
    private static final class NestedMap extends AbstractMap<String, @Nullable Object> {

        private final Map<?, ?> raw;
        private final Function<String, @Nullable Type> types;

        /**
         * Wraps a parsed JSON object.
         *
         * @param types a function that returns a member's type, or null to ignore an undeclared
         *     member
         */
        NestedMap(Map<?, ?> raw, Function<String, @Nullable Type> types) {
            this.raw = raw;
            this.types = types;
        }

        /** Returns the unconverted members. */
        Map<?, ?> raw() {
            return raw;
        }

        @Override
        public @Nullable Object get(Object name) {
            Object value = raw.get(name);
            Type type = value == null ? null : types.apply((String) name);
            return value == null || type == null ? null : typed(value, type);
        }

        @Override
        public boolean containsKey(Object name) {
            return raw.containsKey(name);
        }

        @Override
        public Set<String> keySet() {
            Set<String> names = new LinkedHashSet<>();
            raw.keySet().forEach(it -> names.add((String) it));
            return names;
        }

        @Override
        public Set<Entry<String, @Nullable Object>> entrySet() {
            return new AbstractSet<>() {
                @Override
                public Iterator<Entry<String, @Nullable Object>> iterator() {
                    Iterator<String> names = keySet().iterator();
                    return new Iterator<>() {
                        @Override
                        public boolean hasNext() {
                            return names.hasNext();
                        }

                        @Override
                        public Entry<String, @Nullable Object> next() {
                            String name = names.next();
                            return new SimpleImmutableEntry<>(name, NestedMap.this.get(name));
                        }
                    };
                }

                @Override
                public int size() {
                    return raw.size();
                }
            };
        }

        @Override
        public int size() {
            return raw.size();
        }
    }
}
