package io.runink.connector.postgres.read;

import io.runink.spi.connector.RowBatch;
import io.runink.spi.connector.SourceReader;
import java.sql.Connection;
import java.sql.SQLException;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyOut;

/** Reads one split with COPY. The driver buffers one row at a time. */
final class SplitReader implements SourceReader {

    private final SnapshotSource source;
    private final Connection connection;
    private final RowDecoder decoder;
    private final Split split;

    private final CopyOut copy;
    private long rows;
    private long bytes;
    private boolean ended;

    SplitReader(
            SnapshotSource source,
            Connection connection,
            String sql,
            RowDecoder decoder,
            Split split)
            throws SQLException {
        this.source = source;
        this.connection = connection;
        this.decoder = decoder;
        this.split = split;

        this.copy = connection.unwrap(PGConnection.class).getCopyAPI().copyOut(sql);
    }

    @Override
    public int batchRows() {
        return source.batchRows();
    }

    @Override
    public boolean read(RowBatch batch) {
        int blockRows = source.snapshot().blockRows();
        while (!ended && !batch.full()) {
            byte[] row;
            try {
                row = copy.readFromCopy();
            } catch (SQLException e) {
                throw source.failure(e);
            }
            if (row == null) {
                ended = true;
            } else {
                rows++;
                bytes += row.length;
                decoder.load(row);
                decoder.add(
                        batch,
                        split.located() ? decoder.position(split.firstBlock(), blockRows) : rows);
            }
        }
        return !ended;
    }

    @Override
    public long bytesRead() {
        return bytes;
    }

    @Override
    public void close() {
        if (ended) {
            source.snapshot().reuse(connection);
        } else {
            source.snapshot().end(connection);
        }
    }
}
