package io.runink.slice.command;

import io.runink.api.contract.DataType;
import io.runink.slice.batch.GrowingBytes;
import io.runink.spi.contract.TypedColumns;
import io.runink.spi.contract.ValueText;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.apache.arrow.vector.DecimalVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.types.DateUnit;
import org.apache.arrow.vector.types.FloatingPointPrecision;
import org.apache.arrow.vector.types.TimeUnit;
import org.apache.arrow.vector.types.pojo.ArrowType;
import org.jspecify.annotations.Nullable;

/**
 * Reads a column written by an external program. A fixed-width column of the contract's type is
 * copied, and any other is converted to the text form that contracts define. A value that does not
 * fit the contract's column is converted too, so that its row is rejected with the value visible.
 */
final class ArrowColumn {

    /** The longest value stored inline in a {@code Utf8View}; longer ones are in a data buffer. */
    private static final int INLINE_BYTES_MAX = 12;

    private static final int VIEW_BYTES = 16;

    /** The same limit as for rows between slices. */
    private static final int VALUE_BYTES_MAX = 40 << 20;

    /** Float64 represents every integer up to this value exactly. */
    private static final double WHOLE_MAX = 0x1p53;

    private static final long NANOS_PER_SECOND = 1_000_000_000L;
    private static final long MILLIS_PER_DAY = 86_400_000;

    private final int place;
    private final ArrowType type;
    private final boolean whole;
    private final int width;
    private final ValueText text = new ValueText();
    private List<PagedBuffer> parts = List.of();
    private long nulls;

    /**
     * Creates a converter.
     *
     * @param place the column's index in the stream
     * @param wanted the type of the contract's column, for which {@link #fits} must be true
     */
    ArrowColumn(int place, ArrowType type, DataType wanted) {
        this.place = place;
        this.type = type;
        this.whole = whole(wanted);
        this.width = type.equals(TypedColumns.arrowType(wanted)) ? width(wanted) : 0;
    }

    private static int width(DataType type) {
        return switch (type.kind()) {
            case INT8 -> Byte.BYTES;
            case INT16 -> Short.BYTES;
            case INT32, FLOAT32, DATE -> Integer.BYTES;
            case INT64, FLOAT64, TIME, TIMESTAMP -> Long.BYTES;
            case DECIMAL -> DecimalVector.TYPE_WIDTH;
            case BOOLEAN, STRING, BYTES, STRUCT, LIST, MAP -> 0;
        };
    }

    /** Returns the bytes per value if the column can be copied, or 0 if it requires conversion. */
    int width() {
        return width;
    }

    /** Copies a range of rows into a column of the same type that contains only nulls. */
    void copy(long from, FieldVector into) {
        int rows = into.getValueCount();
        byte[] validity = new byte[(rows + 7) >>> 3];
        boolean any = false;
        for (int row = 0; row < rows; row++) {
            if (present(from + row)) {
                validity[row >>> 3] |= (byte) (1 << (row & 7));
                any = true;
            }
        }
        if (any) {
            PagedBuffer values = parts.get(1);
            int at = values.at(from * width, rows * width);
            into.getDataBuffer().setBytes(0, values.page(), at, (long) rows * width);
            into.getValidityBuffer().setBytes(0, validity);
        }
    }

    /**
     * Returns whether an Arrow type is acceptable for a contract's column: text, or a type of the
     * same kind with any width or precision. Integers are accepted for any numeric column. Floats
     * are accepted for integer columns, because pandas uses float64 for integers with nulls.
     */
    static boolean fits(ArrowType type, DataType wanted) {
        return switch (type) {
            case ArrowType.Null none -> true;
            case ArrowType.Utf8 it -> true;
            case ArrowType.LargeUtf8 it -> true;
            case ArrowType.Utf8View it -> true;
            case ArrowType.Binary it -> wanted.kind() == DataType.Kind.BYTES;
            case ArrowType.LargeBinary it -> wanted.kind() == DataType.Kind.BYTES;
            case ArrowType.BinaryView it -> wanted.kind() == DataType.Kind.BYTES;
            case ArrowType.Bool it -> wanted.kind() == DataType.Kind.BOOLEAN;
            case ArrowType.Int it ->
                    whole(wanted) || real(wanted) || wanted.kind() == DataType.Kind.DECIMAL;
            case ArrowType.FloatingPoint it -> whole(wanted) || real(wanted);
            case ArrowType.Decimal it -> wanted.kind() == DataType.Kind.DECIMAL;
            case ArrowType.Date it -> wanted.kind() == DataType.Kind.DATE;
            case ArrowType.Time it -> wanted.kind() == DataType.Kind.TIME;
            // A timestamp without a time zone is not an instant.
            case ArrowType.Timestamp it ->
                    wanted.kind() == DataType.Kind.TIMESTAMP && it.getTimezone() != null;
            default -> false;
        };
    }

    private static boolean whole(DataType type) {
        return switch (type.kind()) {
            case INT8, INT16, INT32, INT64 -> true;
            default -> false;
        };
    }

    private static boolean real(DataType type) {
        return type.kind() == DataType.Kind.FLOAT32 || type.kind() == DataType.Kind.FLOAT64;
    }

    /** Switches to the next batch. */
    void begin(ArrowBatch batch) {
        parts = batch.parts(place);
        nulls = type instanceof ArrowType.Null ? batch.rows() : batch.nulls(place);
    }

    boolean present(long row) {
        return nulls == 0 || (!parts.isEmpty() && parts.getFirst().bit(row));
    }

    int place() {
        return place;
    }

    /** Returns the value of an integer column, or null. */
    @Nullable Long number(long row) {
        return type instanceof ArrowType.Int arrowType && present(row)
                ? Long.valueOf(parts.get(1).number(row, arrowType.getBitWidth() / Byte.SIZE))
                : null;
    }

    /** Appends the text of a non-null value. */
    void appendText(long row, GrowingBytes into) {
        switch (type) {
            case ArrowType.Utf8 it -> bytes(row, Integer.BYTES, false, into);
            case ArrowType.LargeUtf8 it -> bytes(row, Long.BYTES, false, into);
            case ArrowType.Utf8View it -> viewed(row, false, into);
            case ArrowType.Binary it -> bytes(row, Integer.BYTES, true, into);
            case ArrowType.LargeBinary it -> bytes(row, Long.BYTES, true, into);
            case ArrowType.BinaryView it -> viewed(row, true, into);
            case ArrowType.Bool it -> into.put(String.valueOf(parts.get(1).bit(row)));
            case ArrowType.Int it -> number(row, it, into);
            case ArrowType.FloatingPoint it -> real(row, it, into);
            case ArrowType.Decimal it -> decimal(row, it, into);
            case ArrowType.Date it -> into.put(day(row, it).toString());
            case ArrowType.Time it -> into.put(time(row, it));
            case ArrowType.Timestamp it -> into.put(instant(row, it));
            default -> throw new IllegalStateException("unsupported column type: " + type);
        }
    }

    private void bytes(long row, int width, boolean binary, GrowingBytes into) {
        long from = parts.get(1).number(row, width);
        long to = parts.get(1).number(row + 1, width);
        put(parts.get(2), from, to - from, binary, into);
    }

    private void viewed(long row, boolean binary, GrowingBytes into) {
        PagedBuffer views = parts.get(1);
        long view = row * VIEW_BYTES;
        int words = VIEW_BYTES / Integer.BYTES;
        int length = (int) views.number(row * words, Integer.BYTES);
        if (length <= INLINE_BYTES_MAX) {
            put(views, view + Integer.BYTES, length, binary, into);
        } else {
            long buffer = views.number(row * words + 2, Integer.BYTES);
            long from = views.number(row * words + 3, Integer.BYTES);
            if (buffer < 0 || buffer >= parts.size() - 2) {
                throw new InvalidOutputException("a value outside of its buffer");
            }
            put(parts.get((int) buffer + 2), from, length, binary, into);
        }
    }

    private static void put(
            PagedBuffer part, long from, long length, boolean binary, GrowingBytes into) {
        if (length > VALUE_BYTES_MAX) {
            throw new InvalidOutputException(
                    "a value of '" + length + "' bytes, above the limit of " + VALUE_BYTES_MAX);
        }
        int count = (int) length;
        int at = part.at(from, count);
        if (binary) {
            byte[] value = Arrays.copyOfRange(part.page(), at, at + count);
            byte[] base64 = Base64.getEncoder().encode(value);
            into.put(base64, 0, base64.length);
        } else {
            checkUtf8(part.page(), at, at + count);
            into.put(part.page(), at, count);
        }
    }

    /** Arrow requires UTF-8, but its writers do not check it. ASCII needs no decoder. */
    private static void checkUtf8(byte[] bytes, int from, int to) {
        int at = from;
        while (at < to && bytes[at] >= 0) {
            at++;
        }
        if (at < to) {
            try {
                var _ =
                        StandardCharsets.UTF_8
                                .newDecoder()
                                .decode(ByteBuffer.wrap(bytes, at, to - at));
            } catch (CharacterCodingException _) {
                throw new InvalidOutputException("a string that is not valid UTF-8");
            }
        }
    }

    private void number(long row, ArrowType.Int arrowType, GrowingBytes into) {
        int bits = arrowType.getBitWidth();
        long value = parts.get(1).number(row, bits / Byte.SIZE);
        if (arrowType.getIsSigned()) {
            text.loadNumber(value);
            into.put(text.bytes(), 0, text.length());
        } else {
            into.put(Long.toUnsignedString(value & -1L >>> (Long.SIZE - bits)));
        }
    }

    private void real(long row, ArrowType.FloatingPoint arrowType, GrowingBytes into) {
        PagedBuffer values = parts.get(1);
        double value =
                switch (arrowType.getPrecision()) {
                    case HALF -> Float.float16ToFloat((short) values.number(row, Short.BYTES));
                    case SINGLE -> Float.intBitsToFloat((int) values.number(row, Float.BYTES));
                    case DOUBLE -> Double.longBitsToDouble(values.number(row, Double.BYTES));
                };
        if (whole && value == Math.rint(value) && Math.abs(value) < WHOLE_MAX) {
            into.put(Long.toString((long) value));
        } else if (arrowType.getPrecision() == FloatingPointPrecision.DOUBLE) {
            into.put(Double.toString(value));
        } else {
            into.put(Float.toString((float) value));
        }
    }

    private void decimal(long row, ArrowType.Decimal arrowType, GrowingBytes into) {
        int width = arrowType.getBitWidth() / Byte.SIZE;
        PagedBuffer values = parts.get(1);
        int at = values.at(row * width, width);
        byte[] digits = new byte[width];
        for (int i = 0; i < width; i++) {
            // Arrow decimals are little-endian.
            digits[width - 1 - i] = values.page()[at + i];
        }
        into.put(new BigDecimal(new BigInteger(digits), arrowType.getScale()).toPlainString());
    }

    private LocalDate day(long row, ArrowType.Date arrowType) {
        PagedBuffer values = parts.get(1);
        return LocalDate.ofEpochDay(
                arrowType.getUnit() == DateUnit.DAY
                        ? values.number(row, Integer.BYTES)
                        : Math.floorDiv(values.number(row, Long.BYTES), MILLIS_PER_DAY));
    }

    private String time(long row, ArrowType.Time arrowType) {
        long value = parts.get(1).number(row, arrowType.getBitWidth() / Byte.SIZE);
        long nanos = value * nanos(arrowType.getUnit());
        if (value < 0
                || nanos / nanos(arrowType.getUnit()) != value
                || nanos >= 86_400 * NANOS_PER_SECOND) {
            return Long.toString(value);
        }
        if (nanos % 1000 != 0) {
            return LocalTime.ofNanoOfDay(nanos).toString();
        }
        text.loadTime(nanos / 1000);
        return new String(text.bytes(), 0, text.length(), StandardCharsets.US_ASCII);
    }

    private String instant(long row, ArrowType.Timestamp arrowType) {
        long value = parts.get(1).number(row, Long.BYTES);
        long unit = nanos(arrowType.getUnit());
        long second = NANOS_PER_SECOND / unit;
        try {
            return Instant.ofEpochSecond(
                            Math.floorDiv(value, second), Math.floorMod(value, second) * unit)
                    .toString();
        } catch (DateTimeException e) {
            return Long.toString(value);
        }
    }

    private static long nanos(TimeUnit unit) {
        return switch (unit) {
            case SECOND -> NANOS_PER_SECOND;
            case MILLISECOND -> 1_000_000;
            case MICROSECOND -> 1000;
            case NANOSECOND -> 1;
        };
    }
}
