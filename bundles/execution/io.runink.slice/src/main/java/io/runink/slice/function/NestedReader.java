package io.runink.slice.function;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.error.RuninkException;
import io.runink.slice.batch.MissingValues;
import io.runink.slice.error.SliceError;
import io.runink.slice.json.JsonPaths;
import io.runink.slice.json.JsonText;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Creates records, lists and maps from the JSON of a nested column. Not thread-safe. */
final class NestedReader {

    private final String step;
    private final Part root;
    private final JsonText text = new JsonText();
    private byte[] bytes = new byte[0];
    private int from;
    private int to;
    private long line;

    /** Reads values of one type. */
    private interface Part {

        /** Returns the value that starts at a token, or null if it is missing. */
        @Nullable Object read(JsonParser parser, JsonToken token) throws IOException;
    }

    /**
     * Creates a reader.
     *
     * @param field the column
     * @param component the type of the record component that receives it
     */
    NestedReader(String step, Field field, Type component) throws ReflectiveOperationException {
        this.step = step;
        this.root = part(field.name(), field, field.type(), component);
    }

    private Part part(String path, Field field, DataType type, Type component)
            throws ReflectiveOperationException {
        return switch (type.kind()) {
            case STRUCT -> struct(path, type, (Class<?>) component);
            case LIST -> {
                Type argument = RecordHandles.argument(component);
                yield list(part(path + "[]", field, RecordHandles.element(type), argument));
            }
            case MAP -> {
                Type argument = RecordHandles.argument(component);
                yield map(part(path + "{}", field, RecordHandles.element(type), argument));
            }
            default -> scalar(path, field, new ScalarReader(type, component));
        };
    }

    private Part scalar(String path, Field field, ScalarReader reader) {
        List<byte[]> missing = MissingValues.bytes(field);
        return (parser, token) -> {
            if (!token.isScalarValue()) {
                throw unfit(path);
            }
            text.scalar(parser, token, bytes, from, to, false);
            if (MissingValues.among(missing, text.bytes(), 0, text.length())) {
                return null;
            }
            Object value = reader.read(text.bytes(), 0, text.length());
            if (value == null) {
                throw unfit(path);
            }
            return value;
        };
    }

    private static Part list(Part element) {
        return (parser, token) -> {
            List<@Nullable Object> elements = new ArrayList<>();
            for (JsonToken next = parser.nextToken();
                    next != JsonToken.END_ARRAY;
                    next = parser.nextToken()) {
                elements.add(value(parser, next, element));
            }
            return Collections.unmodifiableList(elements);
        };
    }

    private static Part map(Part element) {
        return (parser, token) -> {
            Map<String, @Nullable Object> values = new LinkedHashMap<>();
            for (String name = parser.nextFieldName();
                    name != null;
                    name = parser.nextFieldName()) {
                values.put(name, value(parser, parser.nextToken(), element));
            }
            return Collections.unmodifiableMap(values);
        };
    }

    private Part struct(String path, DataType type, Class<?> record)
            throws ReflectiveOperationException {
        MethodHandle constructor = RecordHandles.constructor(record);
        RecordComponent[] components = record.getRecordComponents();
        Map<String, Integer> places = new HashMap<>();
        List<Part> parts = new ArrayList<>();
        for (RecordComponent component : components) {
            Field member = RecordHandles.field(step, path, type.fields(), component);
            places.put(member.name(), parts.size());
            String inner = path + "." + member.name();
            parts.add(part(inner, member, member.type(), component.getGenericType()));
        }
        return (parser, token) -> {
            @Nullable Object[] values = new @Nullable Object[components.length];
            for (String name = parser.nextFieldName();
                    name != null;
                    name = parser.nextFieldName()) {
                JsonToken next = parser.nextToken();
                Integer place = places.get(name);
                if (place == null) {
                    parser.skipChildren();
                } else {
                    values[place] = value(parser, next, parts.get(place));
                }
            }
            for (int i = 0; i < components.length; i++) {
                if (values[i] == null && components[i].getType().isPrimitive()) {
                    throw absent(path + "." + components[i].getName());
                }
            }
            return made(constructor, values);
        };
    }

    private static @Nullable Object value(JsonParser parser, @Nullable JsonToken token, Part part)
            throws IOException {
        return token == null || token == JsonToken.VALUE_NULL ? null : part.read(parser, token);
    }

    private Object made(MethodHandle constructor, @Nullable Object[] values) {
        try {
            return constructor.invokeExact(values);
        } catch (OutOfMemoryError e) {
            throw e;
        } catch (Throwable thrown) {
            throw RecordReader.threw(step, "the constructor of its input", line, thrown);
        }
    }

    /** Parses a value. The text is valid JSON of its type, since the column's rules ran before. */
    @Nullable Object read(byte[] json, int start, int length, long ofLine) {
        bytes = json;
        from = start;
        to = start + length;
        line = ofLine;
        try (JsonParser parser = JsonPaths.JSON.createParser(json, start, length)) {
            return value(parser, parser.nextToken(), root);
        } catch (IOException e) {
            throw new IllegalStateException(
                    "the column was validated as JSON, but cannot be parsed", e);
        }
    }

    private RuninkException absent(String path) {
        return SliceError.VALUE_ABSENT.exception(
                "step '"
                        + step
                        + "' reads '"
                        + path
                        + "' as a primitive, but it is null in the row at line "
                        + line,
                "mark it as required, or declare its record component with an object type");
    }

    private RuninkException unfit(String path) {
        return SliceError.VALUE_ABSENT.exception(
                "step '"
                        + step
                        + "' cannot convert '"
                        + path
                        + "' to its declared type in the row at line "
                        + line,
                "add a rule to the contract that allows only values of that type");
    }
}
