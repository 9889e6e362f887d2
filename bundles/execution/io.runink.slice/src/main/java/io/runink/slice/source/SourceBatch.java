package io.runink.slice.source;

import io.runink.spi.connector.RowBatch;
import java.io.IOException;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.VectorSchemaRoot;

/** A batch that a connector fills and the slice consumes. */
public interface SourceBatch extends RowBatch {

    /**
     * Switches to the next file.
     *
     * @param index the zero-based index of the file
     * @param most the maximum number of rows per batch
     */
    void file(int index, int most);

    /** Returns the number of rows added since the last call, including malformed ones. */
    int takeCount();

    /** Returns the rows added since the last call. */
    VectorSchemaRoot take(BufferAllocator allocator) throws IOException;

    /** Returns whether no more rows are needed. */
    default boolean enough() {
        return false;
    }

    /** Signals the end of the source. Results about the whole source are added as final rows. */
    default void finish() {}
}
