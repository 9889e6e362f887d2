package io.runink.spill;

import java.util.Arrays;
import java.util.List;
import org.apache.arrow.vector.FieldVector;

/**
 * Encodes keys so that comparing the bytes as unsigned values compares the keys. Equal keys have
 * equal bytes, and no key is a prefix of another.
 *
 * <ul>
 *   <li>Integers of any width use 64 bits and decimals 128, with the sign bit flipped.
 *   <li>Floats use 64 bits. -0.0 equals 0.0, and NaN is a single value greater than all others.
 *   <li>Strings sort by code point and binary values by byte, with a prefix first.
 *   <li>False sorts before true. Dates, times and timestamps sort chronologically.
 * </ul>
 */
public final class KeyEncoder {

    private static final int NULL_FIRST = 0;
    private static final int VALUE = 1;
    private static final int NULL_LAST = 2;

    private enum Encoding {
        INTEGER,
        DECIMAL,
        FLOAT,
        BOOLEAN,
        BYTES
    }

    private final KeyPart[] parts;
    private final ColumnReader[] readers;
    private final Encoding[] encodings;

    /** Creates an encoder for keys with the given parts. */
    public KeyEncoder(List<KeyPart> parts) {
        this.parts = parts.toArray(KeyPart[]::new);
        this.readers = new ColumnReader[parts.size()];
        Arrays.setAll(readers, _ -> new ColumnReader());
        this.encodings = new Encoding[parts.size()];
    }

    /**
     * Sets the vectors for subsequent writes, as {@link ColumnReader#bind} does. Each key part
     * refers to one of them by index.
     */
    public void bind(List<FieldVector> columns) {
        for (int i = 0; i < parts.length; i++) {
            FieldVector vector = columns.get(parts[i].column());
            encodings[i] = encoding(vector);
            readers[i].bind(vector);
        }
    }

    private static Encoding encoding(FieldVector vector) {
        return switch (vector.getMinorType()) {
            case TINYINT, SMALLINT, INT, BIGINT, DATEDAY, TIMEMICRO, TIMESTAMPMICROTZ ->
                    Encoding.INTEGER;
            case DECIMAL -> Encoding.DECIMAL;
            case FLOAT4, FLOAT8 -> Encoding.FLOAT;
            case BIT -> Encoding.BOOLEAN;
            case VARCHAR, VARBINARY -> Encoding.BYTES;
            default ->
                    throw new IllegalArgumentException(
                            "unsupported column type: " + vector.getField());
        };
    }

    /**
     * Appends the key of a row.
     *
     * @return whether the key contains no nulls
     */
    public boolean write(int row, RowBytes into) {
        boolean whole = true;
        for (int i = 0; i < parts.length; i++) {
            whole &= !readers[i].isNull(row);
            int at = into.grow(size(i, row));
            into.truncate(write(i, row, into, at));
        }
        return whole;
    }

    /**
     * Writes the keys of consecutive rows to an empty buffer, one column at a time.
     *
     * @param starts receives the offset of each key
     * @return the number of keys, which is less than the number of rows if they are long
     */
    public int write(int from, int rows, RowBytes into, int[] starts, int[] lengths) {
        long stride = 1;
        for (int i = 0; i < parts.length; i++) {
            int most = size(i, from);
            for (int row = 1; encodings[i] == Encoding.BYTES && row < rows; row++) {
                most = Math.max(most, size(i, from + row));
            }
            // Escaping can double the length of a string.
            stride += encodings[i] == Encoding.BYTES ? 2L * most : most;
        }
        int count = (int) Math.min(rows, RowCodec.CHUNK_BYTES / stride);
        if (count == 0) {
            write(from, into);
            starts[0] = 0;
            lengths[0] = into.length();
            return 1;
        }
        into.grow(count * (int) stride);
        for (int row = 0; row < count; row++) {
            starts[row] = row * (int) stride;
            lengths[row] = 0;
        }
        for (int i = 0; i < parts.length; i++) {
            for (int row = 0; row < count; row++) {
                lengths[row] = write(i, from + row, into, starts[row] + lengths[row]) - starts[row];
            }
        }
        return count;
    }

    /** Returns the most bytes that a part needs, before any are escaped. */
    private int size(int part, int row) {
        return encodings[part] == Encoding.BYTES
                ? 3 + readers[part].length(row)
                : 1 + 2 * Long.BYTES;
    }

    /** Writes a part of a key to its {@link #size}, and returns the offset of its end. */
    private int write(int part, int row, RowBytes into, int at) {
        ColumnReader reader = readers[part];
        byte[] bytes = into.array();
        if (reader.isNull(row)) {
            bytes[at] = (byte) (parts[part].nullsFirst() ? NULL_FIRST : NULL_LAST);
            return at + 1;
        }
        bytes[at] = VALUE;
        // Inverting every bit of a value reverses the order.
        long inverted = parts[part].descending() ? -1 : 0;
        return switch (encodings[part]) {
            case INTEGER -> put(bytes, at + 1, reader.low(row) ^ Long.MIN_VALUE ^ inverted);
            case DECIMAL -> {
                int low = put(bytes, at + 1, reader.high(row) ^ Long.MIN_VALUE ^ inverted);
                yield put(bytes, low, reader.low(row) ^ inverted);
            }
            case FLOAT -> put(bytes, at + 1, ordered(reader.real(row)) ^ inverted);
            case BOOLEAN -> {
                bytes[at + 1] = (byte) (reader.bit(row) ^ inverted);
                yield at + 2;
            }
            case BYTES -> writeBytes(reader, row, inverted != 0, into, at + 1);
        };
    }

    private static int put(byte[] bytes, int at, long word) {
        RowBytes.setLong(bytes, at, Long.reverseBytes(word));
        return at + Long.BYTES;
    }

    /** Returns a word whose unsigned order is that of the floats. */
    public static long ordered(double value) {
        // Adding 0.0 turns -0.0 into 0.0, and doubleToLongBits canonicalizes NaN.
        long bits = Double.doubleToLongBits(value + 0.0);
        return bits < 0 ? ~bits : bits ^ Long.MIN_VALUE;
    }

    /** Escapes a zero byte as 00 FF and terminates with 00 00, which sorts before any content. */
    private static int writeBytes(
            ColumnReader reader, int row, boolean inverted, RowBytes into, int from) {
        int length = reader.length(row);

        reader.copy(row, length, into.array(), from);
        byte[] bytes = into.array();
        int zeros = 0;
        for (int at = from; at < from + length; at++) {
            zeros += bytes[at] == 0 ? 1 : 0;
        }
        if (zeros > 0) {
            into.grow(zeros);
            spread(into.array(), from, length, zeros);
        }
        int end = from + length + zeros + 2;
        into.array()[end - 2] = 0;
        into.array()[end - 1] = 0;
        for (int at = from; inverted && at < end; at++) {
            into.array()[at] = (byte) ~into.array()[at];
        }
        return end;
    }

    private static void spread(byte[] bytes, int from, int length, int zeros) {
        int to = from + length + zeros - 1;
        for (int at = from + length - 1; at >= from; at--) {
            byte value = bytes[at];
            if (value == 0) {
                bytes[to--] = (byte) 0xFF;
            }
            bytes[to--] = value;
        }
    }
}
