package io.runink.duckdb;

import io.runink.api.error.RuninkException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.arrow.vector.FieldVector;

/** Appends Arrow batches to a table, in chunks of DuckDB's vector size. */
final class Appender implements AutoCloseable {

    private final Arena arena = Arena.ofShared();
    private final MemorySegment appender = arena.allocate(NativeLibrary.POINTER);
    private final MemorySegment chunk = arena.allocate(NativeLibrary.POINTER);
    private final String table;
    private final int chunkRows;

    Appender(MemorySegment connection, String table) {
        this.table = table;
        this.chunkRows = (int) NativeLibrary.number("vector_size");
        if (!NativeLibrary.ok(
                "appender_create",
                connection,
                MemorySegment.NULL,
                arena.allocateFrom(table),
                appender)) {
            throw failure();
        }
    }

    void append(List<FieldVector> columns, int rows) {
        if (chunk.get(NativeLibrary.POINTER, 0).address() == 0) {
            chunk.set(NativeLibrary.POINTER, 0, chunk(columns.size()));
        }
        for (int from = 0; from < rows; from += chunkRows) {
            int count = Math.min(chunkRows, rows - from);
            MemorySegment filled = chunk.get(NativeLibrary.POINTER, 0);
            NativeLibrary.run("data_chunk_reset", filled);
            for (int i = 0; i < columns.size(); i++) {
                MemorySegment vector = NativeLibrary.at("data_chunk_get_vector", filled, i);
                ChunkWriter.write(columns.get(i), from, count, vector, UnaryOperator.identity());
            }
            size(filled, count);
            if (!NativeLibrary.ok(
                    "append_data_chunk", appender.get(NativeLibrary.POINTER, 0), filled)) {
                throw failure();
            }
        }
    }

    private MemorySegment chunk(int columns) {
        try (Arena call = Arena.ofConfined()) {
            MemorySegment types = call.allocate(NativeLibrary.POINTER, columns);
            for (int i = 0; i < columns; i++) {
                types.setAtIndex(NativeLibrary.POINTER, i, columnType(i));
            }
            MemorySegment made = NativeLibrary.at("create_data_chunk", types, columns);
            for (int i = 0; i < columns; i++) {
                NativeLibrary.run(
                        "destroy_logical_type",
                        types.asSlice(i * NativeLibrary.POINTER.byteSize()));
            }
            return made;
        }
    }

    /** Returns the logical type of a stored column, which the caller must destroy. */
    MemorySegment columnType(int column) {
        return NativeLibrary.at(
                "appender_column_type", appender.get(NativeLibrary.POINTER, 0), column);
    }

    static void size(MemorySegment chunk, long rows) {
        MethodHandle handle =
                NativeLibrary.function(
                        "data_chunk_set_size",
                        FunctionDescriptor.ofVoid(NativeLibrary.POINTER, NativeLibrary.NUMBER));
        try {
            handle.invoke(chunk, rows);
        } catch (Throwable e) {
            throw NativeLibrary.broken("data_chunk_set_size", e);
        }
    }

    void flush() {
        if (!NativeLibrary.ok("appender_flush", appender.get(NativeLibrary.POINTER, 0))) {
            throw failure();
        }
    }

    private RuninkException failure() {
        MemorySegment made = appender.get(NativeLibrary.POINTER, 0);
        if (made.address() == 0) {
            return DuckError.FAILED.says("cannot append rows to table '" + table + "'");
        }
        return ErrorMessages.appending(
                NativeLibrary.text(NativeLibrary.pointer("appender_error", made)));
    }

    @Override
    public void close() {
        if (chunk.get(NativeLibrary.POINTER, 0).address() != 0) {
            NativeLibrary.run("destroy_data_chunk", chunk);
        }
        if (appender.get(NativeLibrary.POINTER, 0).address() != 0) {
            NativeLibrary.ok("appender_destroy", appender);
        }
        arena.close();
    }
}
