package io.runink.spi.storage;

import io.runink.spi.connector.RowBatch;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import java.io.IOException;
import java.io.InputStream;

/** The rows of one file of a storage, with the columns that its folders name. */
public final class StoredRows implements SourceReader {

    private final InputStream input;
    private final PartitionColumns columns;
    private final SourceReader reader;
    private final long before;

    /**
     * A reader by the format of a source.
     *
     * @param uri of the file
     * @param name of the file in the storage, with its folders
     * @param input its bytes, which this closes
     * @param before what is added to its lines
     */
    public StoredRows(
            SourceContext context, String uri, String name, InputStream input, long before) {
        this.input = input;
        this.columns = new PartitionColumns(context.columns(), Partitions.of(name));
        this.reader = context.format().source(uri, input, context.contract(), columns);
        this.before = before;
    }

    @Override
    public int batchRows() {
        return reader.batchRows();
    }

    @Override
    public boolean read(RowBatch batch) throws IOException {
        return reader.read(new PartitionRows(batch, columns, before));
    }

    @Override
    public long bytesRead() {
        return reader.bytesRead();
    }

    @Override
    public void close() throws IOException {
        try (input) {
            reader.close();
        }
    }
}
