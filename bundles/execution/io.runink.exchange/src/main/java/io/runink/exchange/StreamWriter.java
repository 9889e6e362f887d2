package io.runink.exchange;

import io.runink.spi.exchange.EdgeWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.ipc.ArrowStreamWriter;

/**
 * Writes an Arrow IPC stream. The end-of-stream marker distinguishes a complete edge from one whose
 * producer died, so it is omitted if the writer is closed without {@link #end}.
 */
final class StreamWriter implements EdgeWriter {

    private final ArrowStreamWriter writer;
    private final OutputStream stream;
    private boolean started;
    private boolean ended;

    StreamWriter(VectorSchemaRoot rows, OutputStream stream) {
        this.stream = stream;
        this.writer = new ArrowStreamWriter(rows, null, Channels.newChannel(stream));
    }

    @Override
    public void write() throws IOException {
        start();
        writer.writeBatch();
    }

    @Override
    public void end() throws IOException {
        start();
        writer.end();
        stream.flush();
        ended = true;
    }

    private void start() throws IOException {
        if (!started) {
            started = true;
            writer.start();
        }
    }

    @Override
    public void close() throws IOException {
        if (ended) {
            // Closing would write a missing end-of-stream marker, so do it only after end().
            writer.close();
        }
        stream.close();
    }
}
