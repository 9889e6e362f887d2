package io.runink.step.gather.join;

import io.runink.spi.spill.Spill;
import io.runink.spill.RowBytes;
import io.runink.spill.RowCursor;
import io.runink.spill.RowFile;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The rows of the second input that share one key. A small group is copied to each matching row of
 * the first input. A large group is spilled once, and each match stores its position.
 */
final class KeyGroup implements AutoCloseable {

    private static final int HERE = 0;
    private static final int ON_DISK = 1;

    private final int bytesMax;
    private final Spill spill;
    private final RowBytes key = new RowBytes();

    /** The rows of a small group, each prefixed by its length. */
    private final RowBytes rows = new RowBytes();

    private @Nullable RowFile file;
    private long count;
    private boolean onDisk;
    private long from;
    private long to;

    KeyGroup(long memoryBytes, Spill spill) {
        this.bytesMax = Math.clamp(memoryBytes / 64, 1 << 10, 16 << 10);
        this.spill = spill;
    }

    /** A consumer of rows of the second input. */
    interface Reader {
        void row(byte[] bytes, int offset, int length) throws IOException;
    }

    /** Returns the number of rows. */
    long count() {
        return count;
    }

    /** Returns whether a cursor's current row has the group's key. */
    boolean keyed(RowCursor at) {
        return Arrays.equals(
                key.array(), 0, key.length(), at.bytes(), at.key(), at.key() + at.keyLength());
    }

    /**
     * Collects the rows that have the cursor's current key.
     *
     * @return whether the cursor has more rows
     */
    boolean collect(RowCursor others) {
        key.clear();
        key.put(others.bytes(), others.key(), others.keyLength());
        rows.clear();
        count = 0;
        onDisk = false;
        boolean more = true;
        while (more && keyed(others)) {
            int number = JoinStep.NUMBER_BYTES;
            add(others.bytes(), others.row() + number, others.rowLength() - number);
            count++;
            more = others.next();
        }
        to = onDisk && file != null ? file.position() : 0;
        return more;
    }

    private void add(byte[] bytes, int offset, int length) {
        if (!onDisk && rows.length() + 4 + length <= bytesMax) {
            rows.putInt(length);
            rows.put(bytes, offset, length);
            return;
        }
        RowFile into = file == null ? new RowFile(spill) : file;
        file = into;
        if (!onDisk) {
            onDisk = true;
            from = into.position();
            for (int at = 0; at < rows.length(); ) {
                int rowLength = RowBytes.getInt(rows.array(), at);
                into.add(rows.array(), at + 4, rowLength);
                at += 4 + rowLength;
            }
        }
        into.add(bytes, offset, length);
    }

    /** Appends the rows, or their position on disk. */
    void write(RowBytes into) {
        if (onDisk) {
            into.put(ON_DISK);
            into.putLong(from);
            into.putLong(to);
        } else {
            into.put(HERE);
            into.putInt(rows.length());
            into.put(rows.array(), 0, rows.length());
        }
    }

    /** Reads the rows that {@link #write} appended. */
    void read(byte[] bytes, int offset, Reader reader) throws IOException {
        if (bytes[offset] == HERE) {
            int at = offset + 5;
            int end = at + RowBytes.getInt(bytes, offset + 1);
            while (at < end) {
                reader.row(bytes, at + 4, RowBytes.getInt(bytes, at));
                at += 4 + RowBytes.getInt(bytes, at);
            }
            return;
        }
        RowFile written = file;
        if (written == null) {
            throw new IllegalStateException("no group is on disk");
        }
        try (RowCursor cursor =
                written.read(
                        RowBytes.getLong(bytes, offset + 1), RowBytes.getLong(bytes, offset + 9))) {
            while (cursor.next()) {
                reader.row(cursor.bytes(), cursor.row(), cursor.rowLength());
            }
        }
    }

    @Override
    public void close() {
        if (file != null) {
            file.close();
            file = null;
        }
    }
}
