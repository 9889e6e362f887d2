package io.runink.slice.command;

import io.runink.slice.batch.BatchTransfer;
import io.runink.spi.exchange.EdgeWriter;
import io.runink.spi.exchange.Exchange;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;

/** The wire format in which a command receives its rows. */
public interface WireFormat {

    /** The step parameter that selects the format. */
    String PARAMETER = "wire";

    /** The parameter value for JSON lines; the default is an Arrow IPC stream. */
    String JSON_LINES = "jsonl";

    /** Writes a batch, which the caller still owns afterward. */
    void write(VectorSchemaRoot batch) throws IOException;

    /** Ends the stream. */
    void end() throws IOException;

    /** Creates a writer for an Arrow IPC stream. */
    static WireFormat arrow(
            Schema schema, Exchange exchange, OutputStream stream, BufferAllocator allocator) {
        VectorSchemaRoot rows = VectorSchemaRoot.create(schema, allocator);
        EdgeWriter writer = exchange.writer(rows, stream);
        return new WireFormat() {
            @Override
            public void write(VectorSchemaRoot batch) throws IOException {
                try {
                    BatchTransfer.move(batch, rows);
                    writer.write();
                } finally {
                    rows.clear();
                }
            }

            @Override
            public void end() throws IOException {
                writer.end();
                writer.close();
                rows.close();
            }
        };
    }

    /** Creates a writer for JSON lines. */
    static WireFormat jsonLines(Schema schema, OutputStream stream) {
        BufferedOutputStream buffered = new BufferedOutputStream(stream, 1 << 16);
        JsonLinesWriter lines = new JsonLinesWriter(schema);
        return new WireFormat() {
            @Override
            public void write(VectorSchemaRoot batch) throws IOException {
                lines.write(batch, buffered);
                buffered.flush();
            }

            @Override
            public void end() throws IOException {
                buffered.close();
            }
        };
    }
}
