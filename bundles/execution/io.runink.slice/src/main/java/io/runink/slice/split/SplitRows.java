package io.runink.slice.split;

import io.runink.api.error.RuninkException;
import io.runink.slice.error.Failures;
import io.runink.spi.connector.Extent;
import io.runink.spi.connector.Malformation;
import io.runink.spi.connector.RowBatch;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import org.apache.arrow.vector.FieldVector;
import org.jspecify.annotations.Nullable;

/**
 * A reader's view of the batches of its split. When the split is retried, rows that are already in
 * a batch are recognized by position and skipped.
 */
final class SplitRows implements RowBatch {

    /** The text limit per batch, unless one row is larger. Several batches wait at a time. */
    private static final long BATCH_BYTES_MAX = 1 << 20;

    private final String uri;
    private final boolean ordered;
    private SplitBatch batch;
    private long last = Long.MIN_VALUE;
    private long resumed = Long.MIN_VALUE;
    private long position;
    private boolean skips;

    /**
     * Creates the view.
     *
     * @param ordered whether positions must increase, which retries require
     * @param batch the first, empty batch
     */
    SplitRows(String uri, boolean ordered, SplitBatch batch) {
        this.uri = uri;
        this.ordered = ordered;
        this.batch = batch;
    }

    SplitBatch batch() {
        return batch;
    }

    /** Continues with an empty batch. */
    void into(SplitBatch empty) {
        batch = empty;
    }

    /** Prepares a retry, which skips the rows read so far. */
    void resume() {
        resumed = last;
    }

    @Override
    public boolean full() {
        return batch.bytes() >= BATCH_BYTES_MAX || batch.rows().full();
    }

    /** Returns empty if the batch is full, or if a retry has not yet reached a new row. */
    @Override
    public Optional<Vectors> vectors() {
        if (full() || (resumed != Long.MIN_VALUE && last == resumed)) {
            return Optional.empty();
        }
        return batch.rows()
                .vectors()
                .map(it ->
                        it.through((lines, columns) -> {
                            try {
                                for (long line : lines) {
                                    follow(line);
                                }
                            } catch (RuninkException e) {

                                Arrays.stream(columns)
                                        .filter(Objects::nonNull)
                                        .forEach(FieldVector::close);
                                throw e;
                            }
                            for (FieldVector column : columns) {
                                batch.grow(column == null ? 0 : column.getBufferSize());
                            }
                            it.add(lines, columns);
                        }));
    }

    /** Records the position of a new row. */
    private void follow(long at) {
        if (ordered && at <= last) {
            throw unordered(at);
        }
        last = at;
    }

    private RuninkException unordered(long at) {
        return Failures.connector(
                uri,
                "returned position " + at + " after position " + last,
                "increasing positions within a split");
    }

    /** Returns whether a row was already added before the retry. */
    private boolean known(long at) {
        if (!ordered) {
            return false;
        }
        if (at <= resumed) {
            return true;
        }
        if (at <= last) {
            throw unordered(at);
        }

        return false;
    }

    @Override
    public void begin(long at) {
        position = at;
        skips = known(at);
        if (!skips) {
            batch.rows().begin(at);
        }
    }

    @Override
    public void set(int column, byte[] utf8, int offset, int length) {
        if (!skips) {
            batch.grow(length);
            batch.rows().set(column, utf8, offset, length);
        }
    }

    @Override
    public void setText(int column, byte[] utf8, int offset, int length) {
        if (!skips) {
            batch.grow(length);
            batch.rows().setText(column, utf8, offset, length);
        }
    }

    @Override
    public void setBase64(int column, byte[] ascii, int offset, int length) {
        if (!skips) {
            batch.grow(length);
            batch.rows().setBase64(column, ascii, offset, length);
        }
    }

    @Override
    public void setNumber(int column, byte[] utf8, int offset, int length) {
        if (!skips) {
            batch.grow(length);
            batch.rows().setNumber(column, utf8, offset, length);
        }
    }

    @Override
    public void setNested(int column, byte[] json, int offset, int length) {
        if (!skips) {
            batch.grow(length);
            batch.rows().setNested(column, json, offset, length);
        }
    }

    @Override
    public boolean acceptsInvalid() {
        return batch.rows().acceptsInvalid();
    }

    @Override
    public void setInvalid(int column, @Nullable String text, String found) {
        if (!skips) {
            batch.grow(text == null ? 0 : text.length());
            batch.rows().setInvalid(column, text, found);
        }
    }

    @Override
    public void end() {
        if (!skips) {
            batch.rows().end();
            last = position;
        }
    }

    @Override
    public void malformed(
            long line, Malformation malformation, String found, byte[] raw, int length) {
        if (!known(line)) {
            batch.grow(length);
            batch.rows().malformed(line, malformation, found, raw, length);
            last = line;
        }
    }

    @Override
    public void malformed(Extent extent, Malformation malformation, String found, byte[] raw) {
        if (!known(extent.line())) {
            batch.grow(raw.length);
            batch.rows().malformed(extent, malformation, found, raw);
            last = extent.line();
        }
    }
}
