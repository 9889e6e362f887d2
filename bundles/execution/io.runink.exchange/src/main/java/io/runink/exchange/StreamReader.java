package io.runink.exchange;

import io.runink.api.error.RuninkException;
import io.runink.spi.exchange.EdgeReader;
import java.io.IOException;
import java.io.InputStream;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.OutOfMemoryException;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.ipc.ArrowStreamReader;

/** Reads an Arrow IPC stream from an untrusted peer. */
final class StreamReader implements EdgeReader {

    private final ArrowStreamReader reader;
    private final BatchValidator shape = new BatchValidator();

    StreamReader(InputStream stream, BufferAllocator allocator) {
        this.reader =
                new ArrowStreamReader(
                        new BoundedMessageReader(new IpcMessageChannel(stream), allocator),
                        allocator);
    }

    @Override
    public VectorSchemaRoot rows() throws IOException {
        try {
            return reader.getVectorSchemaRoot();
        } catch (RuninkException | OutOfMemoryException e) {
            throw e;
        } catch (RuntimeException e) {
            throw malformed(e);
        }
    }

    @Override
    public boolean next() throws IOException {
        VectorSchemaRoot rows = rows();
        try {
            if (!reader.loadNextBatch()) {
                return false;
            }
            shape.verify(rows);
            return true;
        } catch (RuninkException | OutOfMemoryException e) {
            throw e;
        } catch (RuntimeException e) {
            throw malformed(e);
        }
    }

    /** Wraps any of the various exceptions that FlatBuffers throws on malformed metadata. */
    private static RuninkException malformed(RuntimeException e) {
        return new RuninkException(
                ExchangeError.MESSAGE_MALFORMED.problem(
                        "an edge received a message that is not a valid Arrow batch of its schema ("
                                + e.getClass().getSimpleName()
                                + ")",
                        "see the log of the slice at the other end"),
                e);
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}
