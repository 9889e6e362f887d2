package io.runink.duckdb;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import org.jspecify.annotations.Nullable;

/** A running query whose result is fetched on demand, chunk by chunk. */
final class ResultChunks implements AutoCloseable {

    private final Arena arena = Arena.ofShared();
    private final MemorySegment pending = arena.allocate(NativeLibrary.POINTER);
    private final MemorySegment result = arena.allocate(NativeLibrary.RESULT);
    private final MemorySegment chunk = arena.allocate(NativeLibrary.POINTER);
    private final MethodHandle fetch =
            NativeLibrary.function(
                    "fetch_chunk",
                    FunctionDescriptor.of(NativeLibrary.POINTER, NativeLibrary.RESULT));

    ResultChunks(MemorySegment statement) {
        boolean done = false;
        try {
            if (!NativeLibrary.ok("pending_prepared_streaming", statement, pending)) {
                throw ErrorMessages.running(
                        NativeLibrary.text(
                                NativeLibrary.pointer(
                                        "pending_error", pending.get(NativeLibrary.POINTER, 0))));
            }
            if (!NativeLibrary.ok(
                    "execute_pending", pending.get(NativeLibrary.POINTER, 0), result)) {
                throw ErrorMessages.of(result, true);
            }
            done = true;
        } finally {
            if (!done) {
                close();
            }
        }
    }

    /** Returns the next chunk, valid until the next call, or null after the last. */
    @Nullable MemorySegment next() {
        release();
        try {
            chunk.set(NativeLibrary.POINTER, 0, (MemorySegment) fetch.invoke(result));
        } catch (Throwable e) {
            throw NativeLibrary.broken("fetch_chunk", e);
        }
        MemorySegment fetched = chunk.get(NativeLibrary.POINTER, 0);
        if (fetched.address() != 0) {
            return fetched;
        }
        if (!NativeLibrary.text(NativeLibrary.pointer("result_error", result)).isEmpty()) {
            throw ErrorMessages.of(result, true);
        }
        return null;
    }

    static int rows(MemorySegment chunk) {
        return (int) NativeLibrary.number("data_chunk_get_size", chunk);
    }

    private void release() {
        if (chunk.get(NativeLibrary.POINTER, 0).address() != 0) {
            NativeLibrary.run("destroy_data_chunk", chunk);
            chunk.set(NativeLibrary.POINTER, 0, MemorySegment.NULL);
        }
    }

    @Override
    public void close() {
        release();
        NativeLibrary.run("destroy_result", result);
        NativeLibrary.run("destroy_pending", pending);
        arena.close();
    }
}
