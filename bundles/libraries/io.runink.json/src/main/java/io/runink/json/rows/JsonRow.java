package io.runink.json.rows;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import java.io.IOException;
import java.util.Arrays;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The values of one JSON object, by column. Keys map to columns, nested values remain JSON text,
 * and keys without a column are ignored. An object with a duplicate column is ambiguous and is
 * rejected. One instance is reused for all objects in a dataset, and is not thread-safe.
 */
public final class JsonRow {

    private static final JsonFactory JSON =
            JsonFactory.builder()
                    .streamReadConstraints(
                            StreamReadConstraints.builder()
                                    .maxStringLength(Integer.MAX_VALUE)
                                    .maxNumberLength(1000)
                                    .maxNestingDepth(500)
                                    .build())
                    .build();

    private static final Fault NO_JSON = new Fault(false, "text that is no JSON");
    private static final Fault HALF_PAIR = new Fault(true, "half a surrogate pair");

    private final ToIntFunction<String> columns;

    private ValueBytes[] values = new ValueBytes[0];
    private Kind[] kinds = new Kind[0];

    /** The kind of value that the object has for a column. */
    public enum Kind {
        /** The object has no such key. */
        ABSENT,
        NULL,
        BOOLEAN,
        NUMBER,
        TEXT,
        /** An object or an array. */
        NESTED
    }

    /**
     * The reason why the input is not a valid row.
     *
     * @param encoding whether the input is an object with a string that cannot be encoded in UTF-8
     * @param found a short description of the input, without any data
     */
    public record Fault(boolean encoding, String found) {}

    /**
     * Creates a reader for the rows of a dataset.
     *
     * @param columns the column index for each key; negative to ignore the key
     */
    public JsonRow(ToIntFunction<String> columns) {
        this.columns = columns;
    }

    /** Whether the byte range contains exactly one JSON value. */
    public static boolean isWhole(byte[] bytes, int from, int to) {
        try (JsonParser parser = JSON.createParser(bytes, from, to - from)) {
            parser.nextToken();
            parser.skipChildren();
            return parser.nextToken() == null;
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Parses the object in a byte range. Its values may refer to the input array, and are valid
     * until the next call.
     *
     * @param utf8 the input, which the caller must have validated as UTF-8
     * @return the problem, or null if the object is a valid row
     */
    public @Nullable Fault read(byte[] utf8, int from, int to) {
        if (otherEncoding(utf8, from, to)) {
            return NO_JSON;
        }
        Arrays.fill(kinds, Kind.ABSENT);
        try (JsonParser parser = JSON.createParser(utf8, from, to - from)) {
            return parse(parser, utf8, from, to);
        } catch (JsonProcessingException e) {
            return NO_JSON;
        } catch (IOException e) {
            throw new IllegalStateException("unexpected I/O error while reading a byte array", e);
        }
    }

    /** Returns the number of columns that may have values. */
    public int columns() {
        return kinds.length;
    }

    /** Returns the kind of value in a column. */
    public Kind kind(int column) {
        return kinds[column];
    }

    /** Returns the value of a column that has one: a decoded string, or else the raw JSON text. */
    public ValueBytes value(int column) {
        return values[column];
    }

    /**
     * Whether the parser would detect UTF-16 or UTF-32 because of a NUL among the first bytes.
     * Valid JSON in UTF-8 never contains NUL.
     */
    private static boolean otherEncoding(byte[] bytes, int from, int to) {
        for (int i = from; i < Math.min(to, from + 4); i++) {
            if (bytes[i] == 0) {
                return true;
            }
        }
        return false;
    }

    private @Nullable Fault parse(JsonParser parser, byte[] bytes, int from, int to)
            throws IOException {
        JsonToken token = parser.nextToken();
        if (token != JsonToken.START_OBJECT) {
            return new Fault(false, token == null ? "nothing" : "a JSON value that is no object");
        }
        boolean halves = false;
        while (true) {
            String name = parser.nextFieldName();
            if (name == null) {
                break;
            }
            JsonToken value = parser.nextToken();
            int column = columns.applyAsInt(name);
            if (column < 0) {
                parser.skipChildren();
                continue;
            }
            grow(column);
            if (kinds[column] != Kind.ABSENT) {
                return new Fault(false, "the column '" + name + "' twice");
            }
            if (!take(parser, value, column, bytes, from, to)) {
                halves = true;
            }
        }
        if (parser.nextToken() != null) {
            return new Fault(false, "more than one JSON value");
        }
        return halves ? HALF_PAIR : null;
    }

    private void grow(int column) {
        if (column >= values.length) {
            int had = values.length;
            int wanted = Math.max(column + 1, 2 * had);
            values = Arrays.copyOf(values, wanted);
            kinds = Arrays.copyOf(kinds, wanted);
            for (int i = had; i < wanted; i++) {
                values[i] = new ValueBytes();
                kinds[i] = Kind.ABSENT;
            }
        }
    }

    private boolean take(
            JsonParser parser, JsonToken token, int column, byte[] bytes, int from, int to)
            throws IOException {
        ValueBytes value = values[column];
        switch (token) {
            case VALUE_NULL -> kinds[column] = Kind.NULL;
            case VALUE_STRING -> {
                kinds[column] = Kind.TEXT;
                int quote = from + (int) parser.currentTokenLocation().getByteOffset();
                return new JsonStringDecoder(bytes, quote + 1, to).put(value);
            }
            case START_OBJECT, START_ARRAY -> {
                kinds[column] = Kind.NESTED;
                int start = from + (int) parser.currentTokenLocation().getByteOffset();
                parser.skipChildren();
                int end = from + (int) parser.currentLocation().getByteOffset();
                value.refer(bytes, start, end - start);
            }
            default -> {
                kinds[column] = token.isNumeric() ? Kind.NUMBER : Kind.BOOLEAN;
                value.clear();
                value.put(
                        parser.getTextCharacters(), parser.getTextOffset(), parser.getTextLength());
            }
        }
        return true;
    }
}
