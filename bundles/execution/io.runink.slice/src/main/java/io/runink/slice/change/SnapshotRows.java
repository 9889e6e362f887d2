package io.runink.slice.change;

import io.runink.spi.connector.RowBatch;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.connector.SplitSource;
import java.io.IOException;

/** The snapshot of a change source, with the bookmark of its log. */
record SnapshotRows(SplitSource rows, ChangeColumns columns, String bookmark)
        implements SplitSource {

    @Override
    public int splits() {
        return rows.splits();
    }

    @Override
    public int readers() {
        return rows.readers();
    }

    @Override
    public boolean reopens() {
        return rows.reopens();
    }

    @Override
    public SourceReader open(int split) throws IOException {
        SourceReader reader = rows.open(split);
        if (columns.kind == SourceColumns.NONE) {
            return reader;
        }
        return new SourceReader() {
            @Override
            public int batchRows() {
                return reader.batchRows();
            }

            @Override
            public boolean read(RowBatch batch) throws IOException {
                return reader.read(
                        new RecordedRow(
                                batch::full,
                                row -> {
                                    row.describe(columns.kind, "snapshot");
                                    RecordedRow.replay(row.bytes(), row.line(), batch);
                                }));
            }

            @Override
            public long bytesRead() {
                return reader.bytesRead();
            }

            @Override
            public void close() throws IOException {
                reader.close();
            }
        };
    }

    @Override
    public void close() throws IOException {
        rows.close();
    }
}
