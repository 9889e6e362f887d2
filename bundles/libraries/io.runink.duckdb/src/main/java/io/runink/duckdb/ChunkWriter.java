package io.runink.duckdb;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.function.UnaryOperator;
import org.apache.arrow.memory.ArrowBuf;
import org.apache.arrow.vector.BaseFixedWidthVector;
import org.apache.arrow.vector.BaseVariableWidthVector;
import org.apache.arrow.vector.BitVector;
import org.apache.arrow.vector.DecimalVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VarCharVector;

/**
 * Copies Arrow columns to DuckDB vectors. Both store numbers, days and microseconds identically.
 * However, Arrow stores booleans as bits and DuckDB as bytes, and DuckDB stores decimals in the
 * narrowest possible width.
 */
@SuppressWarnings("restricted")
final class ChunkWriter {

    private static final int DECIMAL_BYTES = 16;

    private ChunkWriter() {}

    /**
     * Fills a column of a chunk.
     *
     * @param from the first row to copy; a multiple of the chunk size, and therefore of 64
     * @param retain returns memory that has the bytes of strings for as long as the chunk is used
     */
    static void write(
            FieldVector column,
            int from,
            int count,
            MemorySegment vector,
            UnaryOperator<MemorySegment> retain) {
        long bytes = (count + 7L) / 8;
        MemorySegment validity =
                memory(column.getValidityBuffer(), from / 8 + bytes).asSlice(from / 8);
        // Without a mask, DuckDB uses its faster loops for values that cannot be null.
        if (column.getNullCount() > 0) {
            NativeLibrary.run("vector_ensure_validity_writable", vector);
            NativeLibrary.pointer("vector_get_validity", vector)
                    .reinterpret(bytes)
                    .copyFrom(validity);
        }
        switch (column) {
            case BitVector bits -> truths(bits, from, count, data(vector, count));
            case DecimalVector decimals -> decimals(decimals, from, count, vector);
            case BaseFixedWidthVector fixed -> {
                long width = fixed.getTypeWidth();
                MemorySegment.copy(
                        memory(fixed.getDataBuffer(), (from + count) * width),
                        from * width,
                        data(vector, count * width),
                        0,
                        count * width);
            }
            case BaseVariableWidthVector texts ->
                    texts(
                            texts,
                            from,
                            count,
                            vector,
                            validity.toArray(ValueLayout.JAVA_BYTE),
                            retain);
            default ->
                    throw new IllegalArgumentException(
                            "unsupported column type: " + column.getField());
        }
    }

    private static MemorySegment memory(ArrowBuf buffer, long bytes) {
        if (bytes > buffer.capacity()) {
            throw new IllegalArgumentException(bytes + " bytes of " + buffer.capacity());
        }
        return MemorySegment.ofAddress(buffer.memoryAddress()).reinterpret(bytes);
    }

    private static MemorySegment data(MemorySegment vector, long bytes) {
        return NativeLibrary.pointer("vector_get_data", vector).reinterpret(bytes);
    }

    private static void truths(BitVector bits, int from, int count, MemorySegment to) {
        for (int i = 0; i < count; i++) {
            boolean holds = !bits.isNull(from + i) && bits.get(from + i) != 0;
            to.set(ValueLayout.JAVA_BYTE, i, (byte) (holds ? 1 : 0));
        }
    }

    private static void decimals(DecimalVector column, int from, int count, MemorySegment vector) {
        int width = ResultType.decimalBytes(column.getPrecision());
        MemorySegment values =
                memory(column.getDataBuffer(), (long) (from + count) * DECIMAL_BYTES)
                        .asSlice((long) from * DECIMAL_BYTES);
        MemorySegment to = data(vector, (long) count * width);
        if (width == DECIMAL_BYTES) {
            to.copyFrom(values);
            return;
        }
        // In little-endian two's complement, narrowing just keeps the lowest bytes.
        if (width == Long.BYTES) {
            long[] words = values.toArray(ValueLayout.JAVA_LONG_UNALIGNED);
            for (int i = 0; i < count; i++) {
                words[i] = words[2 * i];
            }
            MemorySegment.copy(words, 0, to, ValueLayout.JAVA_LONG, 0, count);
            return;
        }
        short[] wide = values.toArray(ValueLayout.JAVA_SHORT_UNALIGNED);
        int parts = width / Short.BYTES;
        short[] narrow = new short[count * parts];
        for (int i = 0; i < count; i++) {
            for (int part = 0; part < parts; part++) {
                narrow[i * parts + part] = wide[i * (DECIMAL_BYTES / Short.BYTES) + part];
            }
        }
        MemorySegment.copy(narrow, 0, to, ValueLayout.JAVA_SHORT, 0, narrow.length);
    }

    /**
     * Writes the headers of strings: a length and either twelve bytes, or four bytes and the
     * address of all.
     */
    private static void texts(
            BaseVariableWidthVector column,
            int from,
            int count,
            MemorySegment vector,
            byte[] valid,
            UnaryOperator<MemorySegment> retain) {
        int[] offsets =
                memory(column.getOffsetBuffer(), (from + count + 1) * 4L)
                        .asSlice(from * 4L)
                        .toArray(ValueLayout.JAVA_INT_UNALIGNED);
        ArrowBuf bytes = column.getDataBuffer();
        long address =
                retain.apply(memory(bytes, offsets[count]).asSlice(offsets[0])).address()
                        - offsets[0];
        long[] headers = new long[2 * count];
        for (int i = 0; i < count; i++) {
            int start = offsets[i];
            int length = present(valid, i) ? offsets[i + 1] - start : 0;
            if (start < offsets[0] || length < 0 || (long) start + length > offsets[count]) {
                throw new IllegalArgumentException("invalid offsets in " + column.getField());
            }
            headers[2 * i] = length | (word(bytes, start, Math.min(length, 4)) << Integer.SIZE);
            headers[2 * i + 1] =
                    length > ChunkReader.INLINE_MAX
                            ? address + start
                            : word(bytes, start + 4L, length - 4);
        }
        MemorySegment to = data(vector, (long) count * ChunkReader.WIDE_BYTES);
        MemorySegment.copy(headers, 0, to, ValueLayout.JAVA_LONG, 0, headers.length);
        if (column instanceof VarCharVector && !ascii(bytes, offsets[0], offsets[count])) {
            // DuckDB assumes valid UTF-8.
            CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
            for (int i = 0; i < count; i++) {
                if (present(valid, i) && !ascii(bytes, offsets[i], offsets[i + 1])) {
                    validate(decoder, column, from + i);
                }
            }
        }
    }

    private static void validate(CharsetDecoder decoder, BaseVariableWidthVector column, int row) {
        try {
            decoder.decode(ByteBuffer.wrap(column.get(row)));
        } catch (CharacterCodingException e) {
            throw DuckError.VALUE.says(
                    "a string in column '" + column.getName() + "' is not valid UTF-8");
        }
    }

    private static boolean present(byte[] valid, int row) {
        return ((valid[row >> 3] >> (row & 7)) & 1) != 0;
    }

    private static boolean ascii(ArrowBuf bytes, long start, long end) {
        long all = 0;
        for (long at = start; at < end; at += Long.BYTES) {
            all |= word(bytes, at, (int) Math.min(Long.BYTES, end - at));
        }
        return (all & 0x8080808080808080L) == 0;
    }

    /** Reads up to eight bytes in little-endian order, padded with zeros. */
    private static long word(ArrowBuf bytes, long at, int length) {
        if (length <= 0) {
            return 0;
        }
        if (at + Long.BYTES <= bytes.capacity()) {
            return bytes.getLong(at) & (-1L >>> (Long.SIZE - Byte.SIZE * length));
        }
        long word = 0;
        for (int i = 0; i < length; i++) {
            word |= Byte.toUnsignedLong(bytes.getByte(at + i)) << (Byte.SIZE * i);
        }
        return word;
    }
}
