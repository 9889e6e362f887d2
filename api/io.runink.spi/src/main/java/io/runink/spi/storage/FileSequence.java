package io.runink.spi.storage;

import io.runink.spi.connector.RowBatch;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a sequence of files in one format, where each is known only after the previous one has been
 * read, such as the pages of a response. As in all storage systems, the row positions of file n
 * start at n times {@link StoredFiles#POSITIONS}.
 */
public final class FileSequence implements SourceReader {

    /** Supplies the files. */
    public interface Files extends Closeable {

        /** Returns the next file's content, which the sequence closes, or null at the end. */
        @Nullable InputStream next() throws IOException;

        /** Returns the number of bytes received so far. */
        long bytes();
    }

    private final SourceContext context;
    private final Files files;
    private final int batchRows;
    private @Nullable SourceReader reader;
    private @Nullable InputStream input;
    private PartitionColumns columns;
    private int count;

    /** Creates a reader positioned before the first file. */
    public FileSequence(SourceContext context, Files files) {
        this.context = context;
        this.files = files;
        this.columns = columns();
        // The batch size is a setting of the format, so any of its readers reports it.
        this.batchRows = reader(InputStream.nullInputStream()).batchRows();
    }

    private PartitionColumns columns() {
        return StoredRows.columns(context, "");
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
