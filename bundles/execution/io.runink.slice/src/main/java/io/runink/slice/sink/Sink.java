package io.runink.slice.sink;

import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.run.RunReport.Changes;
import io.runink.api.slice.SliceMessage.Committed;
import io.runink.api.slice.SliceMessage.Written;
import io.runink.slice.error.Failures;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.OutOfMemoryException;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Field;
import org.jspecify.annotations.Nullable;

/** An output that takes part in a two-phase commit. */
public abstract class Sink {

    /** The warnings that the connector has reported for the commit. */
    final List<Problem> commitWarnings = new ArrayList<>();

    private static final int[] ONE = {};

    private final String node;
    private final String uri;
    private boolean begun;

    /**
     * Creates a sink.
     *
     * @param uri the absolute URI, for messages
     */
    Sink(String node, String uri) {
        this.node = node;
        this.uri = uri;
    }

    final String node() {
        return node;
    }

    final String uri() {
        return uri;
    }

    /** Writes columns and closes them. */
    public final void write(List<FieldVector> columns, int rows) throws IOException {
        try (VectorSchemaRoot view = new VectorSchemaRoot(columns)) {
            view.setRowCount(rows);
            write(view, null);
        }
    }

    /**
     * Writes a batch without closing it.
     *
     * @param refused the receiver of rows that the system cannot store, or null if they fail the
     *     run
     */
    final void write(VectorSchemaRoot rows, @Nullable UnstorableRows refused) throws IOException {
        begun = true;
        try {
            if (refused == null) {
                write(rows);
            } else {
                writeFitting(rows, refused);
            }
        } catch (RuninkException | OutOfMemoryException e) {
            throw e;
        } catch (RuntimeException e) {
            throw Failures.plugin("the connector of '" + uri + "'", e);
        }
    }

    /** Writes an empty batch if no rows were written, so that the format can write its header. */
    public final void begin(List<Field> columns, BufferAllocator allocator) throws IOException {
        if (!begun) {
            write(columns.stream().map(it -> it.createVector(allocator)).toList(), 0);
        }
    }

    abstract void write(VectorSchemaRoot rows) throws IOException;

    /** Records a batch with origin columns if it consists of deletions; otherwise returns false. */
    boolean deletes(VectorSchemaRoot batch) {
        return false;
    }

    /** Ends a sink without rows if its dataset need not be accessed; otherwise returns false. */
    boolean skip() throws IOException {
        return false;
    }

    /** Writes the rows that the system can store. */
    void writeFitting(VectorSchemaRoot rows, UnstorableRows refused) throws IOException {
        write(rows);
    }

    /**
     * Returns the file number of each row in the last batch, or an empty array if the sink writes a
     * single file. Files are numbered from 1 in the order in which they were opened.
     */
    int[] parts() {
        return ONE;
    }

    /** Makes the written data durable (phase one). */
    public abstract Written prepare(long rows);

    /** Commits the prepared data (phase two). */
    public abstract void commit(long token) throws IOException;

    /** Returns the effect of the commit, if the connector counts it. */
    public Optional<Changes> changes() {
        return Optional.empty();
    }

    /** Returns the changes and warnings of committed sinks, which are given by node. */
    public static Committed committed(Map<String, ? extends Sink> sinks) {
        Map<String, Changes> changes = new TreeMap<>();
        List<Problem> warnings = new ArrayList<>();
        sinks.forEach((String node, Sink sink) -> {
            sink.changes().ifPresent(it -> changes.put(node, it));
            warnings.addAll(sink.commitWarnings);
        });
        return new Committed(changes, warnings);
    }

    /** Rolls back the written data as far as possible. */
    public abstract void abort();

    /** Leaves the prepared data to be committed or aborted later. */
    public abstract void leave() throws IOException;
}
