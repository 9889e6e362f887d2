package io.runink.spi.storage;

import io.runink.spi.connector.RowBatch;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads files of one format one after the other, each known only once the one before was read: the
 * pages of an answer. Rows of file n have the positions from n times {@link StoredFiles#POSITIONS}
 * on, as those of all storages.
 */
public final class FileSequence implements SourceReader {

    /** Where the files come from. */
    public interface Files extends Closeable {

        /** The bytes of the next file, which this closes; null at the end. */
        @Nullable InputStream next() throws IOException;

        /** Bytes that came so far. */
        long bytes();
    }

    private final SourceContext context;
    private final Files files;
    private final int batchRows;
    private @Nullable SourceReader reader;
    private @Nullable InputStream input;
    private PartitionColumns columns;
    private int count;

    /** A sequence that has not begun. */
    public FileSequence(SourceContext context, Files files) {
        this.context = context;
        this.files = files;
        this.columns = columns();
        // The format's own setting, which any reader of it knows.
        this.batchRows = reader(InputStream.nullInputStream()).batchRows();
    }

    private PartitionColumns columns() {
        return new PartitionColumns(context.columns(), Map.of());
    }

    private SourceReader reader(InputStream bytes) {
        return context.format().source(context.uri(), bytes, context.contract(), columns);
    }

    @Override
    public int batchRows() {
        return batchRows;
    }

    @Override
    public boolean read(RowBatch batch) throws IOException {
        while (!batch.full()) {
            SourceReader now = reader;
            if (now == null) {
                InputStream next = files.next();
                if (next == null) {
                    return false;
                }
                input = next;
                columns = columns();
                now = reader(next);
                reader = now;
                count++;
            }
            long before = (count - 1) * StoredFiles.POSITIONS;
            if (now.read(new PartitionRows(batch, columns, before))) {
                return true;
            }
            end();
        }
        return true;
    }

    private void end() throws IOException {
        try (InputStream _ = input) {
            if (reader != null) {
                reader.close();
            }
        } finally {
            reader = null;
            input = null;
        }
    }

    @Override
    public long bytesRead() {
        return files.bytes();
    }

    @Override
    public void close() throws IOException {
        try (files) {
            end();
        }
    }
}
