package io.runink.slice.part;

import io.runink.api.slice.SourcePart;
import io.runink.slice.source.SourceBatch;
import io.runink.spi.connector.Extent;
import io.runink.spi.connector.Malformation;
import io.runink.spi.storage.StoredFiles;
import java.io.IOException;
import java.util.Optional;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.jspecify.annotations.Nullable;

/**
 * Selects the rows of a source that belong to a part, and gives them their line numbers in the
 * whole file. Reading stops at the first row that starts after the part's end. That row is the next
 * part's first, unless the file was split inside a row.
 */
public final class PartRows implements SourceBatch {

    private final SlicePart slice;
    private final SourcePart part;
    private final SourceBatch rows;

    /** The position offset that identifies a storage file, as when it is read on a node. */
    private final long before;

    private boolean skips;

    public PartRows(SlicePart slice, SourceBatch rows) {
        this.slice = slice;
        this.part = slice.source();
        this.rows = rows;
        this.before = part.original() == null ? 0 : part.file() * StoredFiles.POSITIONS;
    }

    /** Maps the reader's line number to the line number in the whole file. */
    private long line(long read) {
        return part.from() == 0 ? read : read - part.headLines() + part.line() - 1;
    }

    /** Returns whether the row that starts at this line is outside this part. */
    private boolean skips(long read) {
        if (part.from() > 0 && read <= part.headLines()) {
            skips = true;
            return true;
        }
        skips = slice.begins(line(read));
        return skips;
    }

    @Override
    public boolean enough() {
        return slice.ended() || rows.enough();
    }

    @Override
    public boolean full() {
        return slice.ended() || rows.full();
    }

    @Override
    public void file(int index, int most) {
        rows.file(part.original() == null ? part.file() : 0, most);
    }

    /** Only ranges of lines have to skip rows, and their formats have no vectors. */
    @Override
    public Optional<Vectors> vectors() {
        return part.from() == 0 && part.until() == Long.MAX_VALUE
                ? rows.vectors().map(it -> it.shifted(before))
                : Optional.empty();
    }

    @Override
    public void begin(long read) {
        if (!skips(read)) {
            rows.begin(before + line(read));
        }
    }

    @Override
    public void set(int column, byte[] utf8, int offset, int length) {
        if (!skips) {
            rows.set(column, utf8, offset, length);
        }
    }

    @Override
    public void setText(int column, byte[] utf8, int offset, int length) {
        if (!skips) {
            rows.setText(column, utf8, offset, length);
        }
    }

    @Override
    public void setBase64(int column, byte[] ascii, int offset, int length) {
        if (!skips) {
            rows.setBase64(column, ascii, offset, length);
        }
    }

    @Override
    public void setNumber(int column, byte[] utf8, int offset, int length) {
        if (!skips) {
            rows.setNumber(column, utf8, offset, length);
        }
    }

    @Override
    public void setNested(int column, byte[] json, int offset, int length) {
        if (!skips) {
            rows.setNested(column, json, offset, length);
        }
    }

    @Override
    public boolean acceptsInvalid() {
        return rows.acceptsInvalid();
    }

    @Override
    public void setInvalid(int column, @Nullable String text, String found) {
        if (!skips) {
            rows.setInvalid(column, text, found);
        }
    }

    @Override
    public void end() {
        if (!skips) {
            rows.end();
        }
    }

    @Override
    public void malformed(
            long read, Malformation malformation, String found, byte[] raw, int length) {
        if (!skips(read)) {
            slice.malformed();
            rows.malformed(before + line(read), malformation, found, raw, length);
        }
    }

    @Override
    public void malformed(Extent extent, Malformation malformation, String found, byte[] raw) {
        if (!skips(extent.line())) {
            slice.malformed();
            long more = part.from() == 0 ? 0 : part.from() - part.head();
            rows.malformed(
                    new Extent(
                            before + line(extent.line()), extent.from() + more, extent.to() + more),
                    malformation,
                    found,
                    raw);
        }
    }

    @Override
    public int takeCount() {
        return rows.takeCount();
    }

    @Override
    public VectorSchemaRoot take(BufferAllocator allocator) throws IOException {
        return rows.take(allocator);
    }

    /** Checks the column names only if this part is the whole source. */
    @Override
    public void finish() {
        if (part.alone()) {
            rows.finish();
        }
    }
}
