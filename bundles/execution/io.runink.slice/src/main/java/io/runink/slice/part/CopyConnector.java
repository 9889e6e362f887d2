package io.runink.slice.part;

import io.runink.api.slice.SourcePart;
import io.runink.spi.connector.Connector;
import io.runink.spi.connector.RowBatch;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.storage.StoredRows;

/** Reads a file's local copy as its storage connector would, without secrets or network access. */
public record CopyConnector(String scheme, SourcePart.Original original) implements Connector {

    @Override
    public SourceReader source(SourceContext context) {
        // PartRows adds the file index once it knows the line number in the whole file.
        return original.name().isEmpty()
                ? new NoRows()
                : new StoredRows(context, original.uri(), original.name(), context.input(), 0);
    }

    private static final class NoRows implements SourceReader {

        @Override
        public int batchRows() {
            return 1;
        }

        @Override
        public boolean read(RowBatch batch) {
            return false;
        }

        @Override
        public long bytesRead() {
            return 0;
        }

        @Override
        public void close() {}
    }
}
