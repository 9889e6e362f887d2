package io.runink.step.rows;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.spi.contract.Lexemes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the elements of a JSON array as text rows. Numbers and booleans are copied verbatim, nested
 * values become JSON text, and null becomes a missing value. Undeclared members are ignored; for
 * duplicate members, the last one wins. Not thread-safe.
 */
final class JsonElements {

    private static final JsonFactory JSON =
            JsonFactory.builder()
                    .streamReadConstraints(
                            StreamReadConstraints.builder()
                                    .maxStringLength(1 << 25)
                                    .maxNumberLength(1000)
                                    .maxNestingDepth(500)
                                    .build())
                    .build();

    private final boolean struct;
    private final List<Field> columns;
    private final List<String> names;
    private final Lexemes[] lexemes;
    private final byte[] @Nullable [] values;

    /** A consumer of elements. */
    interface Taker {

        /**
         * Receives one element.
         *
         * @param values the UTF-8 value of each column, or null; valid only during the call
         */
        void take(byte[] @Nullable [] values) throws IOException;
    }

    /** Signals that the text is not an array of the declared type. */
    private static final class Unfit extends Exception {
        private static final long serialVersionUID = 1L;
    }

    /**
     * Creates a reader.
     *
     * @param column the column name for elements that are not structs
     */
    JsonElements(String column, DataType element) {
        this.struct = element.kind() == DataType.Kind.STRUCT;
        this.columns =
                struct
                        ? element.fields()
                        : List.of(new Field(column, column, element, false, null, null));
        this.names = columns.stream().map(Field::name).toList();
        this.lexemes =
                columns.stream().map(field -> Lexemes.of(field.type())).toArray(Lexemes[]::new);
        this.values = new byte[columns.size()] @Nullable [];
    }

    /** Returns the columns that an element is converted to. */
    List<Field> columns() {
        return columns;
    }

    /** Returns the number of elements, or -1 if the text is not an array of the declared type. */
    int count(byte[] text, int from, int length) throws IOException {
        int[] count = {0};
        try {
            read(text, from, length, it -> count[0]++);
            return count[0];
        } catch (JsonProcessingException | Unfit e) {
            return -1;
        }
    }

    /** Iterates over the elements of an array that {@link #count} has validated. */
    void each(byte[] text, int from, int length, Taker taker) throws IOException {
        try {
            read(text, from, length, taker);
        } catch (Unfit e) {
            throw new IllegalStateException("previously validated JSON is invalid", e);
        }
    }

    private void read(byte[] text, int from, int length, Taker taker) throws IOException, Unfit {
        try (JsonParser parser = JSON.createParser(text, from, length)) {
            require(parser.nextToken() == JsonToken.START_ARRAY);
            for (JsonToken token = parser.nextToken();
                    token != JsonToken.END_ARRAY;
                    token = parser.nextToken()) {
                Arrays.fill(values, null);
                if (!struct) {
                    value(parser, token, 0, text, from);
                } else if (token != JsonToken.VALUE_NULL) {
                    require(token == JsonToken.START_OBJECT);
                    members(parser, text, from);
                }
                taker.take(values);
            }
            require(parser.nextToken() == null);
        }
    }

    private void members(JsonParser parser, byte[] text, int from) throws IOException, Unfit {
        for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
            JsonToken token = parser.nextToken();
            int column = names.indexOf(name);
            if (column < 0) {
                parser.skipChildren();
            } else {
                value(parser, token, column, text, from);
            }
        }
    }

    private void value(JsonParser parser, JsonToken token, int column, byte[] text, int from)
            throws IOException, Unfit {
        DataType type = columns.get(column).type();
        if (token == JsonToken.VALUE_NULL) {
            values[column] = null;
        } else if (type.nested()) {
            boolean list = type.kind() == DataType.Kind.LIST;
            require(token == (list ? JsonToken.START_ARRAY : JsonToken.START_OBJECT));
            int start = from + (int) parser.currentTokenLocation().getByteOffset();
            parser.skipChildren();
            int end = from + (int) parser.currentLocation().getByteOffset();
            values[column] = Arrays.copyOfRange(text, start, end);
        } else {
            require(token.isScalarValue());
            byte[] utf8 = parser.getText().getBytes(StandardCharsets.UTF_8);
            require(lexemes[column].read(utf8, 0, utf8.length));
            values[column] = utf8;
        }
    }

    private static void require(boolean holds) throws Unfit {
        if (!holds) {
            throw new Unfit();
        }
    }
}
