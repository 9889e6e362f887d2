package io.runink.slice.part;

import io.runink.slice.source.SourceBatch;
import java.io.IOException;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.jspecify.annotations.Nullable;

/** Forwards the values of the rows that a subclass does not skip. */
public abstract class SkippingRows<T extends SourceBatch> implements SourceBatch {

    protected final T rows;

    /** Whether the current row is skipped. */
    protected boolean skips;

    protected SkippingRows(T rows) {
        this.rows = rows;
    }

    @Override
    public final void set(int column, byte[] utf8, int offset, int length) {
        if (!skips) {
            rows.set(column, utf8, offset, length);
        }
    }

    @Override
    public final void setText(int column, byte[] utf8, int offset, int length) {
        if (!skips) {
            rows.setText(column, utf8, offset, length);
        }
    }

    @Override
    public final void setBase64(int column, byte[] ascii, int offset, int length) {
        if (!skips) {
            rows.setBase64(column, ascii, offset, length);
        }
    }

    @Override
    public final void setNumber(int column, byte[] utf8, int offset, int length) {
        if (!skips) {
            rows.setNumber(column, utf8, offset, length);
        }
    }

    @Override
    public final void setNested(int column, byte[] json, int offset, int length) {
        if (!skips) {
            rows.setNested(column, json, offset, length);
        }
    }

    @Override
    public final boolean acceptsInvalid() {
        return rows.acceptsInvalid();
    }

    @Override
    public final void setInvalid(int column, @Nullable String text, String found) {
        if (!skips) {
            rows.setInvalid(column, text, found);
        }
    }

    @Override
    public final int takeCount() {
        return rows.takeCount();
    }

    @Override
    public final VectorSchemaRoot take(BufferAllocator allocator) throws IOException {
        return rows.take(allocator);
    }
}
