package io.runink.slice.function;

import io.runink.api.contract.Contract;
import io.runink.api.contract.StepFunction.Cardinality;
import io.runink.slice.batch.RowSchema;
import io.runink.slice.batch.TextRows;
import io.runink.slice.error.SliceError;
import io.runink.slice.routing.NodeOutput;
import io.runink.slice.step.Work;
import io.runink.spi.step.StepRows;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.util.List;
import java.util.Optional;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.BigIntVector;
import org.apache.arrow.vector.IntVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.jspecify.annotations.Nullable;

/** Calls a user function for every row. */
public final class CallWork implements Work {

    private final String step;
    private final Object code;
    private final MethodHandle function;
    private final Cardinality cardinality;
    private final RecordReader reader;
    private final RecordWriter writer;
    private final TextRows rows;
    private final BufferAllocator allocator;

    /**
     * Creates the work for one function.
     *
     * @param code the class loader of the user's classes, used as the lock for all functions
     */
    public CallWork(
            String step,
            Object code,
            UserFunction function,
            Contract output,
            Cardinality cardinality,
            BufferAllocator allocator) {
        this.step = step;
        this.code = code;
        this.function = function.handle();
        this.reader = function.reader();
        this.writer = function.writer();
        this.cardinality = cardinality;
        this.rows = new TextRows(RowSchema.text(output));
        this.allocator = allocator;
    }

    @Override
    public Form form() {
        return Form.TEXT;
    }

    @Override
    public void apply(VectorSchemaRoot batch, NodeOutput output) throws IOException {
        try (batch) {
            int count = batch.getRowCount();
            BigIntVector lines = StepRows.lines(batch);
            IntVector sources = StepRows.sources(batch);
            reader.load(batch);
            for (int row = 0; row < count; row++) {
                long line = lines.get(row);
                Object result = call(row, line);
                if (!take(result, line, sources.get(row), output)) {
                    output.counters().filtered(batch, row);
                }
            }
        }
        reader.release();
        output.emit(rows.take(allocator));
    }

    private @Nullable Object call(int row, long line) {
        // Other nodes may run the same classes, which need not be thread-safe.
        synchronized (code) {
            return called(reader.read(row, line), line);
        }
    }

    private @Nullable Object called(Object argument, long line) {
        try {
            return function.invokeExact(argument);
        } catch (OutOfMemoryError e) {
            throw e;
        } catch (Throwable thrown) {
            throw RecordReader.threw(step, "its function", line, thrown);
        }
    }

    /** Adds the function's result for a row; returns false if the result contains no rows. */
    private boolean take(@Nullable Object result, long line, int source, NodeOutput output)
            throws IOException {
        if (result == null) {
            throw nothing(line);
        }
        return switch (cardinality) {
            case ONE -> {
                add(result, line, source, output);
                yield true;
            }
            case OPTIONAL -> {
                Optional<?> optional = (Optional<?>) result;
                if (optional.isPresent()) {
                    add(optional.get(), line, source, output);
                }
                yield optional.isPresent();
            }
            case LIST -> {
                List<?> list = (List<?>) result;
                for (Object element : list) {
                    if (element == null) {
                        throw nothing(line);
                    }
                    add(element, line, source, output);
                }
                yield !list.isEmpty();
            }
        };
    }

    private void add(Object result, long line, int source, NodeOutput output) throws IOException {
        if (rows.full()) {
            output.emit(rows.take(allocator));
        }
        rows.begin(line, source);
        synchronized (code) {
            writer.write(result, rows, line);
        }
        rows.end();
    }

    private RuntimeException nothing(long line) {
        return SliceError.FUNCTION_RETURNED_NULL.exception(
                "step '"
                        + step
                        + "' returned 'null' for the row at line "
                        + line
                        + ", expected a row",
                "return a row, or declare the function to return Optional");
    }
}
