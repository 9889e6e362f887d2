package io.runink.slice.change;

import io.runink.slice.batch.ChangePositions;
import io.runink.slice.batch.TextRows;
import io.runink.slice.error.SliceError;
import io.runink.spi.change.ChangeReceiver;
import io.runink.spi.connector.RowBatch;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.spill.Spill;
import io.runink.spill.ExternalSort;
import io.runink.spill.RowBytes;
import io.runink.spill.RowCursor;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/**
 * The changes of one run. A log interleaves its tables, but sources are read one at a time, so the
 * changes are sorted by table and, for {@code changes="latest"}, by key. The sort is stable and
 * spills to disk.
 *
 * <p>Access to the sort is synchronized, because a cancellation frees its native memory.
 */
final class ChangeBuffer implements ChangeReceiver, AutoCloseable {

    /** A sixteenth of the default scratch space, which leaves the rest for the last transaction. */
    static final long RUN_BYTES = 256L << 20;

    /** A stored row is followed by its number, which is negative for a deletion. */
    private static final int NUMBER_BYTES = Long.BYTES;

    /** A sort key begins with the index of the member; a group has at most 1,000. */
    private static final int MEMBER_BYTES = 2;

    private final List<ChangeColumns> members;
    private final ExternalSort sort;
    private final RecordedRow recorded = new RecordedRow(() -> false, this::add);
    private final RowBytes key = new RowBytes();
    private final RowBytes values = new RowBytes();

    /** The number of each member's last truncation, or 0. */
    private final long[] truncations;

    private String transaction = "";
    private long first;
    private long number;
    private long bytes;
    private int member;
    private @Nullable Kind kind;
    private @Nullable RowCursor cursor;
    private boolean more;
    private boolean closed;

    ChangeBuffer(List<ChangeColumns> members, long memoryBytes, Spill spill) {
        this.members = members;
        this.sort = new ExternalSort(memoryBytes, spill);
        this.truncations = new long[members.size()];
    }

    @Override
    public void begin(String position) {
        transaction = position;
        first = number;
    }

    @Override
    public RowBatch row(int index, Kind meaning) {
        member = index;
        kind = meaning;
        return recorded;
    }

    @Override
    public void truncated(int index) {
        if (!members.get(index).latest) {
            member = index;
            kind = null;
            recorded.begin(0);
            recorded.end();
        }
        truncations[index] = ++number;
    }

    @Override
    public boolean full() {
        return bytes >= RUN_BYTES;
    }

    boolean wasTruncated(int index) {
        return truncations[index] > 0;
    }

    private synchronized void add(RecordedRow row) {
        requireOpen();
        ChangeColumns columns = members.get(member);
        number++;
        key.clear();
        key.put(member >> Byte.SIZE);
        key.put(member);
        boolean deletion = columns.latest && (kind == Kind.BEFORE || kind == Kind.DELETE);
        if (columns.latest) {
            copyKey(row, columns);
        } else {
            row.describe(
                    columns.kind, kind == null ? "truncate" : kind.name().toLowerCase(Locale.ROOT));
            // Eight digits exceed the changes that fit in the scratch space.
            row.describe(
                    columns.position,
                    transaction + "-" + HexFormat.of().toHexDigits(number - first, 8));
        }
        if (deletion) {
            row.bytes().clear();
        }
        row.bytes().putLong(deletion ? -number : number);
        sort.add(key, row.bytes());
        bytes += key.length() + row.bytes().length();
    }

    private void copyKey(RecordedRow row, ChangeColumns columns) {
        for (int column : columns.key) {
            if (!row.copy(column, key)) {
                throw SliceError.CHANGES_UNFIT.exception(
                        "a change of '" + columns.uri() + "' has no value in the contract's key",
                        "make the table's primary key that of the contract, and copy all rows"
                                + " with 'runi run --again'");
            }
        }
    }

    /** Returns the reader of a member. Members must be read in order, each to its end. */
    SourceReader reader(int index) {
        return new SourceReader() {
            private boolean truncation = members.get(index).latest && wasTruncated(index);
            private long rows;
            private long read;

            @Override
            public int batchRows() {
                return TextRows.BATCH_ROWS_MAX;
            }

            @Override
            public boolean read(RowBatch batch) {
                if (truncation) {
                    truncation = false;
                    batch.begin(ChangePositions.TRUNCATION);
                    batch.end();
                }
                while (!batch.full()) {
                    long change = next(index);
                    if (change == 0) {
                        return false;
                    }
                    read += values.length();
                    if (!members.get(index).latest) {
                        RecordedRow.replay(values, ++rows, batch);
                    } else if (Math.abs(change) > truncations[index]) {
                        long position = ChangePositions.row(++rows);
                        RecordedRow.replay(
                                values,
                                change < 0 ? ChangePositions.deletion(position) : position,
                                batch);
                    }
                }
                return true;
            }

            @Override
            public long bytesRead() {
                return read;
            }

            @Override
            public void close() {}
        };
    }

    /** Loads the next change of a member into {@link #values}, and returns its number, or 0. */
    private synchronized long next(int index) {
        requireOpen();
        if (cursor == null) {
            cursor = sort.sorted();
            more = cursor.next();
        }
        RowCursor at = cursor;
        if (!more || ByteBuffer.wrap(at.bytes()).getShort(at.key()) != index) {
            return 0;
        }
        key.clear();
        key.put(at.bytes(), at.key(), at.keyLength());
        long change;
        do {
            int length = at.rowLength() - NUMBER_BYTES;
            change = RowBytes.getLong(at.bytes(), at.row() + length);
            values.clear();
            values.put(at.bytes(), at.row(), length);
            more = at.next();
        } while (more && members.get(index).latest && sameKey(at));
        if (change < 0) {
            values.put(key.array(), MEMBER_BYTES, key.length() - MEMBER_BYTES);
        }
        return change;
    }

    private boolean sameKey(RowCursor at) {
        return Arrays.equals(
                key.array(), 0, key.length(), at.bytes(), at.key(), at.key() + at.keyLength());
    }

    private void requireOpen() {
        if (closed) {
            throw new CancellationException();
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        sort.close();
    }
}
