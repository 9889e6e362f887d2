package io.runink.slice.sink;

import io.runink.api.slice.PackedFiles;
import io.runink.api.slice.SliceMessage.Written;
import io.runink.slice.error.Failures;
import io.runink.slice.host.Grant;
import io.runink.spi.connector.SinkWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.function.Function;
import org.apache.arrow.vector.VectorSchemaRoot;

/**
 * Writes files in partition directories. All files are multiplexed over the one granted descriptor,
 * and the agent puts each in its directory.
 */
public final class PartitionedFileSink extends Sink {

    private static final PartitionedRows.Limits LIMITS = new PartitionedRows.Limits(64, 1_000);

    private static final int BUFFER_BYTES = 32 * 1024;

    private final Function<OutputStream, SinkWriter> writers;
    private final StagedOutput output;
    private final Grant grant;
    private final PartitionedRows rows;
    private int files;

    /**
     * Creates the sink.
     *
     * @param columns the partition columns
     * @param writers the factory that creates the writer of one file from its output stream
     */
    public PartitionedFileSink(
            String node,
            String uri,
            List<String> columns,
            Function<OutputStream, SinkWriter> writers,
            StagedOutput output,
            Grant grant) {
        super(node, uri);
        this.writers = writers;
        this.output = output;
        this.grant = grant;
        this.rows = new PartitionedRows(node, columns, LIMITS, (folder, _) -> begin(folder));
    }

    private PartitionedRows.Part begin(String folder) throws IOException {
        files++;
        PackedFiles.begin(output, files, folder);
        Packed bytes = new Packed(files);
        SinkWriter writer = writers.apply(bytes);
        return new PartitionedRows.Part() {
            @Override
            public void write(VectorSchemaRoot some) throws IOException {
                writer.write(some);
            }

            @Override
            public void end() throws IOException {
                writer.prepare(1);
                bytes.flush();
                writer.close();
            }

            @Override
            public void drop() throws IOException {
                writer.abort();
                writer.close();
            }
        };
    }

    /** The stream of one file, whose chunks are interleaved with those of other files. */
    private final class Packed extends OutputStream {
        private final int file;
        private final byte[] buffer = new byte[BUFFER_BYTES];
        private int length;

        Packed(int file) {
            this.file = file;
        }

        @Override
        public void write(int value) throws IOException {
            if (length == buffer.length) {
                flush();
            }
            buffer[length++] = (byte) value;
        }

        @Override
        public void write(byte[] from, int offset, int count) throws IOException {
            int written = 0;
            while (written < count) {
                if (length == buffer.length) {
                    flush();
                }
                int some = Math.min(count - written, buffer.length - length);
                System.arraycopy(from, offset + written, buffer, length, some);
                length += some;
                written += some;
            }
        }

        @Override
        public void flush() throws IOException {
            if (length > 0) {
                PackedFiles.add(output, file, buffer, length);
                length = 0;
            }
        }
    }

    @Override
    void write(VectorSchemaRoot batch) throws IOException {
        rows.write(batch);
    }

    @Override
    int[] parts() {
        return rows.parts();
    }

    @Override
    public Written prepare(long count) {
        try {
            rows.end();
            output.flush();
            grant.force();
        } catch (IOException e) {
            throw Failures.output(uri(), e);
        }
        // Omit the digest: it covers the multiplexed stream and matches no file.
        return new Written(node(), count, output.written(node(), count).bytes(), "");
    }

    /** Does nothing, because the agent moves the files into place. */
    @Override
    public void commit(long token) {}

    @Override
    public void abort() {
        try {
            rows.drop();
        } catch (IOException e) {
            // The run has already failed, and the staged data is discarded.
        }
    }

    @Override
    public void leave() {}
}
