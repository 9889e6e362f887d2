package io.runink.duckdb;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A cursor over the rows of a query whose columns are all strings. */
public final class TextRows implements AutoCloseable {

    private final ResultChunks chunks;
    private final List<ResultType> types;
    private final List<ChunkReader> columns = new ArrayList<>();
    private int rows;
    private int row = -1;

    TextRows(ResultChunks chunks, List<ResultType> types) {
        this.chunks = chunks;
        this.types = types;
    }

    /** Advances to the next row; returns false if there is none. */
    public boolean next() {
        row++;
        while (row >= rows) {
            MemorySegment chunk = chunks.next();
            if (chunk == null) {
                rows = 0;
                return false;
            }
            row = 0;
            rows = ResultChunks.rows(chunk);
            columns.clear();
            for (int i = 0; i < types.size(); i++) {
                columns.add(
                        new ChunkReader(
                                NativeLibrary.at("data_chunk_get_vector", chunk, i),
                                types.get(i),
                                rows));
            }
        }
        return true;
    }

    /** Returns the UTF-8 value at a zero-based column index in the current row, or null. */
    public byte @Nullable [] text(int column) {
        return columns.get(column).utf8(row);
    }

    @Override
    public void close() {
        chunks.close();
    }
}
