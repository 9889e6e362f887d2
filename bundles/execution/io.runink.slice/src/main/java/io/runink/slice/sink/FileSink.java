package io.runink.slice.sink;

import io.runink.api.slice.SliceMessage.Written;
import io.runink.slice.error.Failures;
import io.runink.slice.host.Grant;
import io.runink.spi.connector.SinkWriter;
import java.io.IOException;
import org.apache.arrow.vector.VectorSchemaRoot;

/** A sink that writes one staged file through a connector. The file is durable once prepared. */
public final class FileSink extends Sink {

    /** The destination of a dry run, which needs no sync. */
    private static final String NOWHERE = ":///dev/null";

    private final SinkWriter writer;
    private final StagedOutput output;
    private final Grant grant;

    public FileSink(String node, String uri, SinkWriter writer, StagedOutput output, Grant grant) {
        super(node, uri);
        this.writer = writer;
        this.output = output;
        this.grant = grant;
    }

    /** Returns whether a URI is the destination of a dry run, which discards its rows. */
    public static boolean discards(String uri) {
        return uri.endsWith(NOWHERE);
    }

    @Override
    void write(VectorSchemaRoot rows) throws IOException {
        writer.write(rows);
    }

    @Override
    public Written prepare(long rows) {
        try {
            writer.prepare(1);
            output.flush();
            if (!discards(uri())) {
                grant.force();
            }
        } catch (IOException e) {
            throw Failures.output(uri(), e);
        }
        Written written = output.written(node(), rows);
        return new Written(node(), rows, written.bytes(), written.sha256(), commits(), null);
    }

    /** Returns whether the connector overrides the commit. */
    private boolean commits() {
        try {
            return writer.getClass().getMethod("commit", long.class).getDeclaringClass()
                    != SinkWriter.class;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("the interface method was not found", e);
        }
    }

    @Override
    public void commit(long token) throws IOException {
        writer.commit(token);
        writer.close();
    }

    @Override
    public void abort() {
        writer.abort();
    }

    @Override
    public void leave() throws IOException {
        writer.close();
    }
}
