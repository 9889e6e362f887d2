package io.runink.duckdb;

import io.runink.api.contract.Field;
import io.runink.spi.spill.SpillDirectory;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.apache.arrow.vector.FieldVector;

/**
 * A sandboxed DuckDB database, either in memory or in a read-only file. It opens no other files or
 * connections, loads no extensions, writes only to its spill directory, and has a memory limit. Not
 * thread-safe.
 */
public final class DuckDatabase implements AutoCloseable {

    /** Without the choice of join sides, DuckDB 1.5 cannot serialize many pruned plans. */
    private static final String OTHER_OPTIMIZERS =
            "FROM duckdb_optimizers() WHERE name NOT IN ('unused_columns', 'cte_inlining',"
                    + " 'build_side_probe_side')";

    private final Arena arena = Arena.ofShared();
    private final MemorySegment database = arena.allocate(NativeLibrary.POINTER);
    private final MemorySegment connection = arena.allocate(NativeLibrary.POINTER);
    private final Map<String, Appender> appenders = new HashMap<>();
    private final Limits limits;
    private final List<StreamFunction> functions = new ArrayList<>();
    private long bufferedBytes;
    private long appends;
    private boolean closed;

    private DuckDatabase(Limits limits) {
        this.limits = limits;
    }

    /**
     * Opens an in-memory database.
     *
     * @param memoryBytes the combined limit for rows and queries
     */
    public static DuckDatabase open(long memoryBytes) {
        return open(new Limits(memoryBytes, 1, null));
    }

    static DuckDatabase open(Limits limits) {
        return open(":memory:", "AUTOMATIC", limits, false);
    }

    /** Opens an in-memory database whose optimizer removes nothing because a table is empty. */
    static DuckDatabase forPruning(long memoryBytes) {
        return open(":memory:", "AUTOMATIC", new Limits(memoryBytes, 1, null), true);
    }

    /**
     * Opens a database file read-only, without access to any other file.
     *
     * @param memoryBytes the combined limit for pages and queries
     */
    public static DuckDatabase read(Path file, long memoryBytes) {
        return open(file.toString(), "READ_ONLY", new Limits(memoryBytes, 1, null), false);
    }

    private static DuckDatabase open(String name, String access, Limits limits, boolean pruning) {
        DuckDatabase duck = new DuckDatabase(limits);
        boolean done = false;
        try {
            duck.start(name, access);
            if (pruning) {
                duck.execute(
                        "SET disabled_optimizers = "
                                + literal(String.join(",", duck.texts(OTHER_OPTIMIZERS))));
            }
            duck.execute("SET lock_configuration = true");
            done = true;
            return duck;
        } finally {
            if (!done) {
                duck.close();
            }
        }
    }

    private void start(String name, String access) {
        MemorySegment config = arena.allocate(NativeLibrary.POINTER);
        NativeLibrary.ok("create_config", config);
        try {
            set(config, "access_mode", access);
            set(config, "threads", Integer.toString(limits.threads()));
            set(config, "memory_limit", limits.memoryBytes() + "B");
            SpillDirectory directory = limits.directory();
            set(config, "temp_directory", directory == null ? "" : directory.path().toString());
            set(config, "autoinstall_known_extensions", "false");
            set(config, "autoload_known_extensions", "false");
            set(config, "allow_community_extensions", "false");
            // Set this last, because it locks other settings.
            set(config, "enable_external_access", "false");
            MemorySegment error = arena.allocate(NativeLibrary.POINTER);
            if (!NativeLibrary.ok(
                    "open_ext",
                    arena.allocateFrom(name),
                    database,
                    config.get(NativeLibrary.POINTER, 0),
                    error)) {
                throw DuckError.FAILED.says(
                        "cannot open the database: "
                                + NativeLibrary.text(error.get(NativeLibrary.POINTER, 0)));
            }
        } finally {
            NativeLibrary.run("destroy_config", config);
        }
        if (!NativeLibrary.ok("connect", database.get(NativeLibrary.POINTER, 0), connection)) {
            throw DuckError.FAILED.says("cannot connect to the database");
        }
        SpillDirectory spill = limits.directory();
        if (spill != null) {
            // DuckDB 1.5 ignores this setting in the initial configuration. The value stays below
            // the size at which the agent terminates the slice.
            execute("SET max_temp_directory_size = '" + spill.bytes() / 16 * 15 + "B'");
        }
        execute("SET TimeZone = 'UTC'");
    }

    private void set(MemorySegment config, String name, String value) {
        if (!NativeLibrary.ok(
                "set_config",
                config.get(NativeLibrary.POINTER, 0),
                arena.allocateFrom(name),
                arena.allocateFrom(value))) {
            throw DuckError.FAILED.says("the database has no setting '" + name + "'");
        }
    }

    /** Defines a string variable for {@code getvariable}. The value is a bound parameter. */
    void define(String name, String value) {
        try (Arena call = Arena.ofConfined()) {
            MemorySegment sql = call.allocateFrom("SET VARIABLE " + quoted(name) + " = ?");
            MemorySegment handle = call.allocate(NativeLibrary.POINTER);
            MemorySegment result = call.allocate(NativeLibrary.RESULT);
            // An idx_t is passed like a pointer on all supported platforms.
            MemorySegment first = MemorySegment.ofAddress(1);
            try {
                boolean prepared = NativeLibrary.ok("prepare", connection(), sql, handle);
                MemorySegment statement = handle.get(NativeLibrary.POINTER, 0);
                if (!prepared
                        || !NativeLibrary.ok(
                                "bind_varchar", statement, first, call.allocateFrom(value))
                        || !NativeLibrary.ok("execute_prepared", statement, result)) {
                    throw DuckError.FAILED.says("cannot bind parameter '" + name + "'");
                }
            } finally {
                NativeLibrary.run("destroy_result", result);
                NativeLibrary.run("destroy_prepare", handle);
            }
        }
    }

    /** Creates an empty table. */
    public void create(String table, List<Field> columns) {
        create(table, columns, _ -> true);
    }

    /**
     * Creates an empty table that stores only some columns. The others are generated nulls, so that
     * names and positions in a query stay valid, and are omitted from {@link #append}.
     */
    void create(String table, List<Field> columns, IntPredicate stored) {
        StringJoiner sql = new StringJoiner(", ", "CREATE TABLE " + quoted(table) + " (", ")");
        for (int i = 0; i < columns.size(); i++) {
            Field column = columns.get(i);
            sql.add(
                    quoted(column.name())
                            + " "
                            + SqlTypes.of(column.type())
                            + (stored.test(i) ? "" : " AS (NULL)"));
        }
        execute(sql.toString());
    }

    void drop(String table) {
        Appender appender = appenders.remove(table);
        if (appender != null) {
            appender.close();
        }
        execute("DROP TABLE " + quoted(table));
    }

    /**
     * Replaces a table, which has rows, with a view of these and of those that a stream supplies.
     *
     * @param stored the ascending indexes of the stored columns
     */
    StreamFunction extend(
            String table, List<Field> columns, List<Integer> stored, BatchHandoff batches) {
        flush();
        try (Appender appender = Objects.requireNonNull(appenders.remove(table))) {
            functions.add(
                    new StreamFunction(
                            batches,
                            IntStream.range(0, stored.size())
                                    .mapToObj(appender::columnType)
                                    .toList(),
                            limits.threads()));
        }
        String name = UUID.randomUUID().toString();
        functions.getLast().register(connection(), name);
        StringJoiner values = new StringJoiner(", ");
        for (int i = 0; i < columns.size(); i++) {
            values.add(stored.contains(i) ? "c" + stored.indexOf(i) : "NULL");
        }
        execute("ALTER TABLE %s RENAME TO %s".formatted(quoted(table), quoted(name)));
        execute(
                "CREATE VIEW %1$s AS FROM %2$s UNION ALL SELECT %3$s FROM %2$s()"
                        .formatted(quoted(table), quoted(name), values));
        return functions.getLast();
    }

    /** Adds an alias for a table. */
    public void alias(String name, String table) {
        execute("CREATE VIEW " + quoted(name) + " AS SELECT * FROM " + quoted(table));
    }

    /**
     * Appends rows to a table.
     *
     * @param columns the table's columns in order, which the caller still owns afterward
     * @param rows the number of rows
     * @return the size of the columns
     */
    public long append(String table, List<FieldVector> columns, int rows) {
        appends++;
        appenders
                .computeIfAbsent(table, it -> new Appender(connection(), it))
                .append(columns, rows);
        long bytes = columns.stream().mapToLong(it -> it.getBufferSizeFor(rows)).sum();
        bufferedBytes += bytes;
        if (bufferedBytes >= limits.bufferBytes()) {
            flush();
        }
        return bytes;
    }

    /** Stores the buffered rows. */
    void flush() {
        appenders.values().forEach(Appender::flush);
        bufferedBytes = 0;
    }

    /**
     * Prepares a SELECT over the rows appended so far, and determines its column types. It cannot
     * run after more rows are appended, because its plan depends on the data (for example, on the
     * longest string).
     */
    public PreparedQuery select(String sql) {
        flush();
        return new PreparedQuery(this, sql);
    }

    /** Returns the syntax tree of a valid query as JSON. */
    String syntaxTree(String sql) {
        return texts("SELECT json_serialize_sql(" + literal(sql) + ")::VARCHAR").getFirst();
    }

    /** Returns the bound, unoptimized plan of a valid query as JSON; empty if there is none. */
    String plan(String sql) {
        return plan(sql, false);
    }

    String plan(String sql, boolean optimized) {
        String plan =
                texts(
                                "SELECT json_serialize_plan("
                                        + literal(sql)
                                        + ", optimize := "
                                        + optimized
                                        + ")::VARCHAR")
                        .getFirst();
        return plan.startsWith("{\"error\":false") ? plan : "";
    }

    /** Returns the values of a query with one string column and no nulls. */
    List<String> texts(String sql) {
        List<String> texts = new ArrayList<>();
        try (PreparedQuery selection = select(sql);
                TextRows rows = selection.texts()) {
            while (rows.next()) {
                texts.add(new String(Objects.requireNonNull(rows.text(0)), StandardCharsets.UTF_8));
            }
        }
        return texts;
    }

    /** Returns the number of append calls so far. */
    long appends() {
        return appends;
    }

    MemorySegment connection() {
        return connection.get(NativeLibrary.POINTER, 0);
    }

    /** Quotes an SQL identifier. */
    public static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    /** Quotes an SQL string. */
    static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    private void execute(String sql) {
        try (Arena call = Arena.ofConfined()) {
            MemorySegment result = call.allocate(NativeLibrary.RESULT);
            try {
                if (!NativeLibrary.ok("query", connection(), call.allocateFrom(sql), result)) {
                    throw ErrorMessages.of(result, appends > 0);
                }
            } finally {
                NativeLibrary.run("destroy_result", result);
            }
        }
    }

    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        appenders.values().forEach(Appender::close);
        if (connection().address() != 0) {
            NativeLibrary.run("disconnect", connection);
        }
        if (database.get(NativeLibrary.POINTER, 0).address() != 0) {
            NativeLibrary.run("close", database);
        }
        functions.forEach(StreamFunction::close);
        arena.close();
        SpillDirectory directory = limits.directory();
        if (directory != null) {
            remove(directory.path());
        }
    }

    /** DuckDB can leave files after a failed write (duckdb/duckdb#25672). */
    private static void remove(Path directory) {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                Files.delete(file);
            }
            Files.delete(directory);
        } catch (IOException | DirectoryIteratorException e) {
            // The agent removes what remains when the slice exits.
            return;
        }
    }
}
