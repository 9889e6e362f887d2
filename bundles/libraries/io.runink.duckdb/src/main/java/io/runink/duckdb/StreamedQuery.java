package io.runink.duckdb;

import io.runink.api.contract.Field;
import io.runink.api.error.RuninkException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.FieldVector;

/** A query that runs in its own thread while the remaining rows of its last input arrive. */
final class StreamedQuery implements AutoCloseable {

    private final DuckDatabase duck;
    private final BatchHandoff batches;
    private final StreamFunction function;
    private final PreparedQuery query;
    private final CompletableFuture<PreparedQuery.Cursor> result;

    /** Starts a query, and takes ownership of it. */
    StreamedQuery(
            DuckDatabase duck,
            BatchHandoff batches,
            StreamFunction function,
            PreparedQuery query,
            List<Field> wanted) {
        this.duck = duck;
        this.batches = batches;
        this.function = function;
        this.query = query;
        this.result =
                CompletableFuture.supplyAsync(
                        () -> query.open(wanted).awaitRows(),
                        Thread.ofPlatform().daemon().name("runink-query")::start);
        // A query can end without reading the stream, as when it is joined to an empty table.
        var _ = result.whenComplete((_, _) -> batches.stop());
    }

    void append(List<FieldVector> columns, int rows) {
        try {
            batches.give(columns, rows);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw DuckError.FAILED.says("the query was interrupted", e);
        }
        if (result.isCompletedExceptionally()) {
            throw failure(result.exceptionNow());
        }
    }

    /** Ends the input, and passes the result on. */
    void finish(BufferAllocator allocator, PreparedQuery.Rows rows) throws IOException {
        batches.end();
        Throwable thrown = result.handle((_, e) -> e).join();
        if (thrown != null) {
            throw failure(result.exceptionNow());
        }
        result.resultNow().copyTo(allocator, rows);
    }

    private RuninkException failure(Throwable thrown) {
        function.rethrow();
        return NativeLibrary.broken("execute_pending", thrown);
    }

    @Override
    public void close() {
        batches.stop();
        if (!result.isDone()) {
            NativeLibrary.run("interrupt", duck.connection());
        }
        if (result.handle((_, e) -> e == null).join()) {
            result.resultNow().close();
        }
        query.close();
    }
}
