package io.runink.spill;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.apache.arrow.vector.BaseFixedWidthVector;
import org.apache.arrow.vector.BaseVariableWidthVector;
import org.apache.arrow.vector.BitVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.types.pojo.ArrowType;
import org.apache.arrow.vector.types.pojo.Field;

/**
 * Encodes rows as bytes. The format is only for memory and scratch space, and may change between
 * versions. It is a bitmap of the non-null columns followed by their values: fixed-width values as
 * in their vector, booleans as one byte, and strings and binary values prefixed by their length.
 */
public final class RowCodec {

    /** The width of strings and binary values. */
    public static final int VARIABLE = -1;

    /** The width of booleans. */
    public static final int BIT = 0;

    /**
     * Rows are converted in chunks, one column at a time, which is several times faster than row by
     * row. A chunk fits in the CPU cache.
     */
    static final int CHUNK_ROWS = 256;

    static final int CHUNK_BYTES = 64 << 10;

    /** The value width of each column, or one of the two constants above. */
    private final int[] widths;

    private final int bitmapBytes;

    /** The indexes of the columns that are encoded. */
    private final int[] stored;

    private final ColumnReader[] readers;
    private int boundRows;

    /** Rows that were encoded ahead of their {@link #write}, and the offset of each. */
    private final RowBytes ahead = new RowBytes();

    private final int[] starts = new int[CHUNK_ROWS + 1];
    private final int[] cursors = new int[CHUNK_ROWS];
    private int aheadFrom;
    private int aheadRows;

    /** The row that follows the last one written, or -1. */
    private int next = -1;

    /** Creates a codec for rows with the given columns. */
    public RowCodec(List<Field> columns) {
        this(columns, _ -> true);
    }

    /**
     * Creates a codec that encodes only some columns, and treats the others as null.
     *
     * @param needed tests the index of a column
     */
    public RowCodec(List<Field> columns, IntPredicate needed) {
        widths = columns.stream().mapToInt(RowCodec::widthOf).toArray();
        bitmapBytes = (widths.length + 7) >>> 3;
        stored = IntStream.range(0, widths.length).filter(needed).toArray();
        readers = new ColumnReader[widths.length];
        Arrays.setAll(readers, _ -> new ColumnReader());
    }

    /** Returns the size of a value in bytes, {@link #VARIABLE} or {@link #BIT}. */
    public static int widthOf(Field column) {
        return switch (column.getType()) {
            case ArrowType.Bool _ -> BIT;
            case ArrowType.Int whole -> whole.getBitWidth() / 8;
            case ArrowType.FloatingPoint real ->
                    switch (real.getPrecision()) {
                        case SINGLE -> 4;
                        case DOUBLE -> 8;
                        case HALF -> throw unknown(column);
                    };
            case ArrowType.Decimal _ -> 16;
            case ArrowType.Date _ -> 4;
            case ArrowType.Time _, ArrowType.Timestamp _ -> 8;
            case ArrowType.Utf8 _, ArrowType.Binary _ -> VARIABLE;
            default -> throw unknown(column);
        };
    }

    private static IllegalArgumentException unknown(Field column) {
        return new IllegalArgumentException("unsupported column type: " + column);
    }

    /** Returns the number of columns. */
    public int columns() {
        return widths.length;
    }

    /**
     * Sets the vectors for subsequent writes, in column order, as {@link ColumnReader#bind} does.
     */
    public void bind(List<FieldVector> from) {
        if (from.size() != widths.length) {
            throw new IllegalArgumentException(from.size() + " columns for " + widths.length);
        }
        for (int column : stored) {
            readers[column].bind(from.get(column));
        }
        boundRows = stored.length == 0 ? 0 : from.get(stored[0]).getValueCount();
        next = -1;
    }

    /**
     * Appends a row of the bound vectors. While rows are consecutive, later ones are read ahead.
     */
    public void write(int row, RowBytes into) {
        boolean consecutive = row == next;
        next = row + 1;
        if (!consecutive || row == aheadFrom + aheadRows) {
            int wanted = consecutive ? Math.min(2 * aheadRows, CHUNK_ROWS) : 1;
            aheadFrom = row;
            aheadRows = measure(row, Math.max(1, Math.min(wanted, boundRows - row)));
            if (aheadRows == 1) {
                encode(into);
                return;
            }
            ahead.clear();
            encode(ahead);
        }
        int start = starts[row - aheadFrom];
        into.put(ahead.array(), start, starts[row - aheadFrom + 1] - start);
    }

    /** Computes the offsets of rows, and returns how many of them fit in a chunk, at least one. */
    private int measure(int from, int rows) {
        int[] lengths = cursors;
        Arrays.fill(lengths, 0, rows, bitmapBytes);
        for (int column : stored) {
            measure(readers[column], widths[column], from, rows, lengths);
        }
        int fitting = 0;
        do {
            starts[fitting + 1] = starts[fitting] + lengths[fitting];
            fitting++;
        } while (fitting < rows && lengths[fitting] <= CHUNK_BYTES - starts[fitting]);
        return fitting;
    }

    private static void measure(ColumnReader reader, int width, int from, int rows, int[] lengths) {
        for (int i = 0; i < rows; i++) {
            if (!reader.isNull(from + i)) {
                lengths[i] += width == VARIABLE ? 4 + reader.length(from + i) : Math.max(1, width);
            }
        }
    }

    /** Appends the measured rows. */
    private void encode(RowBytes into) {
        int base = into.grow(starts[aheadRows]);
        Arrays.fill(into.array(), base, into.length(), (byte) 0);
        for (int i = 0; i < aheadRows; i++) {
            cursors[i] = base + starts[i] + bitmapBytes;
        }
        for (int column : stored) {
            encode(column, into.array(), base);
        }
    }

    private void encode(int column, byte[] into, int base) {
        ColumnReader reader = readers[column];
        int width = widths[column];
        for (int i = 0; i < aheadRows; i++) {
            if (!reader.isNull(aheadFrom + i)) {
                into[base + starts[i] + (column >>> 3)] |= (byte) (1 << (column & 7));
                cursors[i] += encode(reader, width, aheadFrom + i, into, cursors[i]);
            }
        }
    }

    /** Writes a value and returns its length. */
    private static int encode(ColumnReader reader, int width, int row, byte[] into, int at) {
        if (width == VARIABLE) {
            int length = reader.length(row);
            RowBytes.setInt(into, at, length);
            reader.copy(row, length, into, at + 4);
            return 4 + length;
        }
        long low = width == BIT ? reader.bit(row) : reader.low(row);
        if (width >= 8) {
            RowBytes.setLong(into, at, low);
            if (width == 16) {
                RowBytes.setLong(into, at + 8, reader.high(row));
            }
        } else if (width == 4) {
            RowBytes.setInt(into, at, (int) low);
        } else {
            into[at] = (byte) low;
            if (width == 2) {
                into[at + 1] = (byte) (low >> 8);
            }
        }
        return Math.max(1, width);
    }

    /** Returns the end offset of an encoded row. */
    int end(byte[] from, int offset) {
        int at = offset + bitmapBytes;
        for (int column : stored) {
            at += present(from, offset, column) ? length(from, at, widths[column]) : 0;
        }
        return at;
    }

    /** Returns the indexes of the encoded columns. */
    int[] stored() {
        return stored;
    }

    int bitmapBytes() {
        return bitmapBytes;
    }

    int width(int column) {
        return widths[column];
    }

    static boolean present(byte[] from, int bitmap, int column) {
        return (from[bitmap + (column >>> 3)] & (1 << (column & 7))) != 0;
    }

    static int length(byte[] from, int at, int width) {
        return width == VARIABLE ? 4 + RowBytes.getInt(from, at) : Math.max(1, width);
    }

    /**
     * Decodes a row into vectors. Null columns leave their vector unchanged.
     *
     * @param from the bytes that {@link #write} appended
     * @param offset the start of the encoded row
     * @param into the vectors, which grow as needed
     * @param places the index in {@code into} for each column, or -1 to skip it
     * @param row the row to set
     * @return the end offset of the encoded row
     */
    public int read(byte[] from, int offset, FieldVector[] into, int[] places, int row) {
        int at = offset + bitmapBytes;
        for (int column : stored) {
            if (!present(from, offset, column)) {
                continue;
            }
            int width = widths[column];
            int length = length(from, at, width);
            int place = places[column];
            if (place >= 0) {
                read(from, at, length, into[place], width, row);
            }
            at += length;
        }
        return at;
    }

    private static void read(
            byte[] from, int at, int length, FieldVector into, int width, int row) {
        switch (width) {
            case BIT -> ((BitVector) into).setSafe(row, from[at]);
            case VARIABLE ->
                    ((BaseVariableWidthVector) into).setSafe(row, from, at + 4, length - 4);
            default -> {
                ((BaseFixedWidthVector) into).setIndexDefined(row);
                into.getDataBuffer().setBytes((long) row * width, from, at, width);
            }
        }
    }
}
