package io.runink.connector.parquet.write;

import io.runink.connector.parquet.file.GrowableBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.apache.arrow.vector.BaseVariableWidthVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.parquet.format.Encoding;
import org.apache.parquet.format.Statistics;

/**
 * Encodes strings and binary values. It uses RLE_DICTIONARY if values repeat, and otherwise
 * DELTA_LENGTH_BYTE_ARRAY, in which all lengths are followed by all bytes, copied in bulk.
 */
final class BinaryEncoder implements ValueEncoder {

    private final IntegerEncoder integers = new IntegerEncoder();
    private final GrowableBuffer text = new GrowableBuffer(1024);
    private final DictionaryEncoder dictionary = new DictionaryEncoder();
    private final MinMaxStatistics bounds = new MinMaxStatistics();
    private final boolean prefersDictionary;
    private long[] lengths = new long[128];
    private long[] indexes = new long[128];
    private int[] ends = new int[0];
    private int count;

    /** Whether all values of this page are in the dictionary. */
    private boolean dictionaryEncodable = true;

    /** Whether a page of this row group was dictionary-encoded. */
    private boolean dictionaryUsed;

    /** With {@code prefersDictionary}, the dictionary is used even if it saves no space. */
    BinaryEncoder(boolean prefersDictionary) {
        this.prefersDictionary = prefersDictionary;
    }

    @Override
    public void add(FieldVector column, int rows, DefinitionLevels levels) {
        if (rows == 0) {
            return;
        }
        reserve(rows);
        BaseVariableWidthVector vector = (BaseVariableWidthVector) column;
        ends = ends.length <= rows ? new int[rows + 1] : ends;
        vector.getOffsetBuffer()
                .nioBuffer(0, (rows + 1) * Integer.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .asIntBuffer()
                .get(ends, 0, rows + 1);
        int start = text.length();
        int from = count;
        text.put(vector.getDataBuffer(), ends[0], ends[rows] - ends[0]);
        if (levels.complete()) {
            for (int row = 0; row < rows; row++) {
                lengths[from + row] = (long) ends[row + 1] - ends[row];
            }
            count += rows;
        } else {
            addPresent(rows, levels, start);
        }
        if (dictionaryEncodable) {
            number(from, start);
        }
    }

    void add(byte[] value) {
        reserve(1);
        int start = text.length();
        text.put(value, 0, value.length);
        lengths[count++] = value.length;
        number(count - 1, start);
    }

    private void reserve(int more) {
        if (lengths.length < count + more + 7) {
            int capacity = Math.max(count + more + 7, 2 * lengths.length);
            lengths = Arrays.copyOf(lengths, capacity);
            indexes = Arrays.copyOf(indexes, capacity);
        }
    }

    /** Adds the non-null values, removing the bytes that Arrow allows nulls to have. */
    private void addPresent(int rows, DefinitionLevels levels, int start) {
        int to = start;
        for (int row = 0; row < rows; row++) {
            int length = ends[row + 1] - ends[row];
            if (levels.has(row)) {
                int from = start + ends[row] - ends[0];
                if (from != to) {
                    System.arraycopy(text.array(), from, text.array(), to, length);
                }
                lengths[count++] = length;
                to += length;
            }
        }
        text.advance(to - text.length());
    }

    private void number(int from, int start) {
        int at = start;
        for (int i = from; i < count && dictionaryEncodable; i++) {
            int length = (int) lengths[i];
            indexes[i] = dictionary.index(text.array(), at, length);
            dictionaryEncodable = indexes[i] >= 0;
            at += length;
        }
    }

    @Override
    public int bytes() {
        return Math.addExact(text.length(), Math.multiplyExact(count, 2 * Long.BYTES));
    }

    @Override
    public int dictionaryBytes() {
        return dictionary.bytes();
    }

    @Override
    public Encoding encode(GrowableBuffer into) {
        Encoding encoding = Encoding.DELTA_LENGTH_BYTE_ARRAY;
        int width = IntegerEncoder.width(Math.max(1, dictionary.size() - 1));
        if (count > 0) {
            // The first page with values decides whether the row group uses the dictionary.
            dictionaryEncodable =
                    dictionaryEncodable
                            && (dictionaryUsed || prefersDictionary || dictionaryPays(width));
        }
        if (dictionaryEncodable && count > 0) {
            dictionaryUsed = true;
            into.put(width);
            IntegerEncoder.rleBitPacked(indexes, count, width, into);
            encoding = Encoding.RLE_DICTIONARY;
        } else {
            integers.deltaBinaryPacked(lengths, count, true, into);
            into.put(text.array(), 0, text.length());
            int at = 0;
            for (int i = 0; i < count; i++) {
                bounds.add(text.array(), at, (int) lengths[i]);
                at += (int) lengths[i];
            }
        }
        count = 0;
        text.clear();
        return encoding;
    }

    private boolean dictionaryPays(int width) {
        long asNumbers = dictionary.bytes() + (long) count * width / 8;
        return asNumbers < (text.length() + count / 2L) / 4 * 3;
    }

    @Override
    public int dictionary(GrowableBuffer into) {
        if (!dictionaryUsed) {
            return 0;
        }
        dictionary.bounds(bounds);
        return dictionary.write(into);
    }

    @Override
    public void describe(Statistics statistics) {
        bounds.describe(statistics);
        dictionary.clear();
        dictionaryEncodable = true;
        dictionaryUsed = false;
    }
}
