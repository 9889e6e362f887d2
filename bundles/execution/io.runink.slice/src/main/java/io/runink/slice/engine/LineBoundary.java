package io.runink.slice.engine;

import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A position between two lines of a file.
 *
 * @param offset the byte offset of the next line
 * @param line the number of that line, starting at 1
 */
record LineBoundary(long offset, long line) {

    private static final int BUFFER_BYTES = 1 << 18;
    private static final long LINE_FEEDS = 0x0A0A0A0A0A0A0A0AL;
    private static final long LOW_BITS = 0x7F7F7F7F7F7F7F7FL;
    private static final VarHandle WORDS =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.nativeOrder());

    static final LineBoundary BEGINNING = new LineBoundary(0, 1);

    /** Returns the number of line ends in a range of bytes, and the offset after the first. */
    static long[] count(InputStream input, long from, long bytes) throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        long lines = 0;
        long first = 0;
        for (long done = 0; done < bytes; done += BUFFER_BYTES) {
            int length = (int) Math.min(BUFFER_BYTES, bytes - done);
            if (input.readNBytes(buffer, 0, length) < length) {
                throw new IOException("a source changed while it was being read");
            }
            for (int i = 0; first == 0 && i < length; i++) {
                first = buffer[i] == '\n' ? from + done + i + 1 : 0;
            }
            Arrays.fill(buffer, length, BUFFER_BYTES, (byte) 0);
            lines += lineEnds(buffer);
        }
        return new long[] {lines, first};
    }

    /** Tests eight bytes at a time: only a zero byte leaves its top bit clear in the sum. */
    private static int lineEnds(byte[] buffer) {
        int count = 0;
        for (int i = 0; i < buffer.length; i += Long.BYTES) {
            long word = (long) WORDS.get(buffer, i) ^ LINE_FEEDS;
            count += Long.bitCount(~(((word & LOW_BITS) + LOW_BITS) | word | LOW_BITS));
        }
        return count;
    }

    /**
     * Splits a file after the first line end of each range but the first.
     *
     * @param ranges the results of {@link #count} for consecutive ranges
     * @return the start of each part; the first is the start of the file
     */
    static List<LineBoundary> of(List<long[]> ranges, long bytes) {
        List<LineBoundary> cuts = new ArrayList<>(List.of(BEGINNING));
        long line = 1 + ranges.getFirst()[0];
        for (long[] range : ranges.subList(1, ranges.size())) {
            if (range[0] > 0 && range[1] < bytes) {
                cuts.add(new LineBoundary(range[1], line + 1));
            }
            line += range[0];
        }
        return cuts;
    }

    /**
     * Reads from here to the start of a later line, or to the end of the file if that line does not
     * exist.
     */
    LineBoundary to(InputStream input, long later) throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        long at = offset;
        long left = later - line;

        int count = left == 0 ? -1 : input.read(buffer);
        while (count >= 0) {
            for (int i = 0; i < count; i++) {
                at++;
                if (buffer[i] == '\n' && --left == 0) {
                    return new LineBoundary(at, later);
                }
            }
            count = input.read(buffer);
        }
        return new LineBoundary(at, later);
    }
}
