package io.runink.slice.part;

import io.runink.api.slice.SourcePart;
import io.runink.slice.source.SourceBatch;
import io.runink.spi.connector.Extent;
import io.runink.spi.connector.Malformation;
import io.runink.spi.storage.StoredFiles;
import java.util.Optional;

/**
 * Selects the rows of a source that belong to a part, and gives them their line numbers in the
 * whole file. Reading stops at the first row that starts after the part's end. That row is the next
 * part's first, unless the file was split inside a row.
 */
public final class PartRows extends SkippingRows<SourceBatch> {

    private final SlicePart slice;
    private final SourcePart part;

    /** The position offset that identifies a storage file, as when it is read on a node. */
    private final long before;

    public PartRows(SlicePart slice, SourceBatch rows) {
        super(rows);
        this.slice = slice;
        this.part = slice.source();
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

    /** Checks the column names only if this part is the whole source. */
    @Override
    public void finish() {
        if (part.alone()) {
            rows.finish();
        }
    }
}
