package io.runink.duckdb;

import io.runink.api.contract.Field;
import io.runink.spi.contract.TypedColumns;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.BaseFixedWidthVector;
import org.apache.arrow.vector.BaseVariableWidthVector;
import org.apache.arrow.vector.FieldVector;
import org.jspecify.annotations.Nullable;

/** A prepared statement: one SELECT, parsed and bound to the tables. */
public final class PreparedQuery implements AutoCloseable {

    private static final int SELECT = 1;

    /** Chunks are combined up to about this size, because each batch has a cost at every edge. */
    private static final long BATCH_BYTES = 2L << 20;

    private static final int BATCH_ROWS = 16_384;

    /** Matches the start of a SELECT, after any whitespace, comments and parentheses. */
    private static final Pattern BEGINNING =
            Pattern.compile(
                    "(?:[\\s(]|--[^\\n]*+\\n|/\\*(?s:.*?)\\*/)*+"
                            + "(?:SELECT|WITH|FROM|VALUES|TABLE)\\b",
                    Pattern.CASE_INSENSITIVE);

    private final Arena arena = Arena.ofShared();
    private final MemorySegment statement = arena.allocate(NativeLibrary.POINTER);
    private final DuckDatabase duck;
    private final long appends;
    private final List<Column> columns = new ArrayList<>();

    /** Receives the rows of a query as a stream. */
    public interface Rows {

        /**
         * Receives a batch.
         *
         * @param columns the columns in the requested order, which the receiver then owns
         * @param rows the number of rows
         */
        void take(List<FieldVector> columns, int rows) throws IOException;
    }

    /**
     * A column of the result.
     *
     * @param name its name
     * @param type its DuckDB type
     */
    record Column(String name, ResultType type) {}

    PreparedQuery(DuckDatabase duck, String sql) {
        this.duck = duck;
        this.appends = duck.appends();
        boolean done = false;
        try {
            prepare(sql);
            describe();
            done = true;
        } finally {
            if (!done) {
                close();
            }
        }
    }

    /** Returns the name and DuckDB type of each column, in order. */
    public List<String> columns() {
        return columns.stream().map(it -> it.name() + " " + it.type()).toList();
    }

    /** Returns the column names, in order. */
    public List<String> names() {
        return columns.stream().map(Column::name).toList();
    }

    List<Column> described() {
        return List.copyOf(columns);
    }

    private void prepare(String sql) {
        try (Arena call = Arena.ofConfined()) {
            MemorySegment statements = call.allocate(NativeLibrary.POINTER);
            long count =
                    NativeLibrary.number(
                            "extract_statements",
                            duck.connection(),
                            call.allocateFrom(sql),
                            statements);
            MemorySegment extracted = statements.get(NativeLibrary.POINTER, 0);
            try {
                String error =
                        NativeLibrary.text(
                                NativeLibrary.pointer("extract_statements_error", extracted));
                if (!error.isEmpty()) {
                    throw ErrorMessages.sql(error, false);
                }
                if (count != 1) {
                    throw DuckError.SQL.says(count + " statements, expected one SELECT");
                }
                if (!prepare(extracted)) {
                    throw ErrorMessages.sql(
                            NativeLibrary.text(NativeLibrary.pointer("prepare_error", pointer())),
                            appends > 0);
                }
            } finally {
                NativeLibrary.run("destroy_extracted", statements);
            }
        }
        // DuckDB classifies some calls and settings as SELECT statements.
        boolean select = BEGINNING.matcher(sql).lookingAt();
        if (!select || NativeLibrary.constant("prepared_statement_type", pointer()) != SELECT) {
            throw DuckError.SQL.says("the statement is not a SELECT");
        }
        if (NativeLibrary.number("nparams", pointer()) != 0) {
            throw DuckError.SQL.says("query parameters are not supported");
        }
    }

    private boolean prepare(MemorySegment extracted) {
        MethodHandle handle =
                NativeLibrary.function(
                        "prepare_extracted_statement",
                        FunctionDescriptor.of(
                                NativeLibrary.STATE,
                                NativeLibrary.POINTER,
                                NativeLibrary.POINTER,
                                NativeLibrary.NUMBER,
                                NativeLibrary.POINTER));
        try {
            return (int) handle.invoke(duck.connection(), extracted, 0L, statement) == 0;
        } catch (Throwable e) {
            throw NativeLibrary.broken("prepare_extracted_statement", e);
        }
    }

    private void describe() {
        long count = NativeLibrary.number("prepared_statement_column_count", pointer());
        for (long i = 0; i < count; i++) {
            MemorySegment name = NativeLibrary.at("prepared_statement_column_name", pointer(), i);
            MemorySegment type =
                    NativeLibrary.at("prepared_statement_column_logical_type", pointer(), i);
            columns.add(new Column(NativeLibrary.text(name), ResultType.take(arena, type)));
            NativeLibrary.run("free", name);
        }
    }

    /**
     * Describes how the result differs from the given columns: missing columns, extra columns and
     * incompatible types. Returns an empty list if it matches.
     */
    public List<String> misfits(List<Field> wanted) {
        return misfits(columns, wanted);
    }

    static List<String> misfits(List<Column> columns, List<Field> wanted) {
        List<String> misfits = new ArrayList<>();
        for (Field field : wanted) {
            List<Column> found =
                    columns.stream().filter(it -> it.name().equals(field.name())).toList();
            if (found.size() != 1) {
                misfits.add(
                        "column '"
                                + field.name()
                                + "' occurs "
                                + found.size()
                                + " times, expected once");
            } else if (!found.getFirst().type().becomes(field.type())) {
                misfits.add(
                        "column '"
                                + field.name()
                                + "' is "
                                + found.getFirst().type()
                                + ", which does not convert to "
                                + field.type()
                                + " without loss; write "
                                + conversion(found.getFirst().type(), field));
            }
        }
        for (Column column : columns) {
            if (wanted.stream().noneMatch(it -> it.name().equals(column.name()))) {
                misfits.add("column '" + column.name() + "' is not in the output contract");
            }
        }
        return misfits;
    }

    private static String conversion(ResultType type, Field field) {
        String name = DuckDatabase.quoted(field.name());
        return type.nested()
                ? "to_json(" + name + ")"
                : "CAST(" + name + " AS " + SqlTypes.of(field.type()) + ")";
    }

    /**
     * Runs the query.
     *
     * @param wanted the columns to return, for which {@link #misfits} must be empty
     * @throws IllegalStateException if rows were appended after the query was prepared
     */
    public void run(List<Field> wanted, BufferAllocator allocator, Rows rows) throws IOException {
        try (Cursor cursor = open(wanted)) {
            cursor.copyTo(allocator, rows);
        }
    }

    /** Like {@link #run}, but the caller fetches the rows. */
    public Cursor open(List<Field> wanted) {
        if (duck.appends() != appends) {
            throw new IllegalStateException("rows were appended after the query was prepared");
        }
        return new Cursor(wanted);
    }

    /** The result of a running query. */
    public final class Cursor implements AutoCloseable {

        private final List<Field> wanted;
        private final int[] indexes;
        private final ResultChunks chunks;

        /** A chunk that did not fit in the previous batch. */
        private @Nullable MemorySegment held;

        private boolean ended;

        private Cursor(List<Field> wanted) {
            List<String> names = names();
            this.wanted = List.copyOf(wanted);
            this.indexes = wanted.stream().mapToInt(it -> names.indexOf(it.name())).toArray();
            this.chunks = new ResultChunks(pointer());
        }

        /** Runs the query until it has rows or has ended. A failure closes the cursor. */
        Cursor awaitRows() {
            try {
                held = take();
                return this;
            } catch (RuntimeException e) {
                close();
                throw e;
            }
        }

        /** Passes all remaining rows on. */
        void copyTo(BufferAllocator allocator, Rows rows) throws IOException {
            int rowsMax =
                    (int)
                            Math.min(
                                    BATCH_ROWS,
                                    BATCH_BYTES
                                            / ChunkReader.WIDE_BYTES
                                            / Math.max(1, wanted.size()));
            for (List<FieldVector> batch = next(allocator, rowsMax);
                    batch != null;
                    batch = next(allocator, rowsMax)) {
                rows.take(batch, batch.getFirst().getValueCount());
            }
        }

        /** Returns one chunk of up to 2,048 rows, which the caller owns; null after the last. */
        public @Nullable List<FieldVector> next(BufferAllocator allocator) {
            return next(allocator, 0);
        }

        /** Returns at least one chunk, and more while the batch stays within a number of rows. */
        public @Nullable List<FieldVector> next(BufferAllocator allocator, int rowsMax) {
            MemorySegment chunk = take();
            if (chunk == null) {
                return null;
            }
            int capacity = Math.max(rowsMax, ResultChunks.rows(chunk));
            List<FieldVector> vectors = new ArrayList<>();
            boolean done = false;
            try {
                for (Field field : wanted) {
                    vectors.add(
                            TypedColumns.field(field.name(), field.type()).createVector(allocator));
                    allocate(vectors.getLast(), capacity);
                }
                int rows = 0;
                long bytes = 0;
                while (chunk != null && rows + ResultChunks.rows(chunk) <= capacity) {
                    bytes += append(chunk, vectors, rows);
                    rows += ResultChunks.rows(chunk);
                    chunk = rows < capacity && bytes < BATCH_BYTES / 2 ? take() : null;
                }
                held = chunk;
                for (FieldVector vector : vectors) {
                    vector.setValueCount(rows);
                }
                done = true;
                return vectors;
            } finally {
                if (!done) {
                    vectors.forEach(FieldVector::close);
                }
            }
        }

        private @Nullable MemorySegment take() {
            MemorySegment chunk = held != null || ended ? held : chunks.next();
            held = null;
            ended = chunk == null;
            return chunk;
        }

        private static void allocate(FieldVector vector, int rows) {
            if (vector instanceof BaseVariableWidthVector texts) {
                texts.allocateNew(ChunkReader.WIDE_BYTES, rows);
            } else {
                ((BaseFixedWidthVector) vector).allocateNew(rows);
            }
        }

        private long append(MemorySegment chunk, List<FieldVector> vectors, int at) {
            int rows = ResultChunks.rows(chunk);
            long bytes = 0;
            for (int i = 0; i < indexes.length; i++) {
                MemorySegment vector = NativeLibrary.at("data_chunk_get_vector", chunk, indexes[i]);
                bytes +=
                        new ChunkReader(vector, columns.get(indexes[i]).type(), rows)
                                .append(wanted.get(i), vectors.get(i), at);
            }
            return bytes;
        }

        @Override
        public void close() {
            chunks.close();
        }
    }

    /** Runs a query whose columns are all strings, and returns a cursor over its rows. */
    public TextRows texts() {
        return new TextRows(
                new ResultChunks(pointer()), columns.stream().map(Column::type).toList());
    }

    private MemorySegment pointer() {
        return statement.get(NativeLibrary.POINTER, 0);
    }

    @Override
    public void close() {
        if (pointer().address() != 0) {
            NativeLibrary.run("destroy_prepare", statement);
        }
        arena.close();
    }
}
