package io.runink.duckdb;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A DuckDB table function that returns the rows of a {@link BatchHandoff}, and can be scanned once.
 * It must be closed after its database.
 */
@SuppressWarnings("restricted")
final class StreamFunction implements AutoCloseable {

    /** Large enough that the planner builds the hash tables of joins from the other inputs. */
    private static final long ESTIMATED_ROWS = 10_000_000_000L;

    private final Arena arena = Arena.ofShared();
    private final BatchHandoff batches;
    private final List<MemorySegment> types;
    private final int threads;
    private final int chunkRows = (int) NativeLibrary.number("vector_size");
    private final AtomicBoolean scanned = new AtomicBoolean();
    private final AtomicLong tasks = new AtomicLong();
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

    /** The strings of each task's current chunk, which outlives its batch. */
    private final Map<Long, List<MemorySegment>> strings = new ConcurrentHashMap<>();

    private interface Callback {
        void call(MemorySegment[] arguments) throws InterruptedException;
    }

    /** Takes ownership of the logical types of its columns, which are named c0, c1 and so on. */
    StreamFunction(BatchHandoff batches, List<MemorySegment> types, int threads) {
        this.batches = batches;
        this.types = types;
        this.threads = threads;
    }

    void register(MemorySegment connection, String name) {
        MemorySegment function = NativeLibrary.pointer("create_table_function");
        try {
            NativeLibrary.run("table_function_set_name", function, arena.allocateFrom(name));
            NativeLibrary.run(
                    "table_function_set_bind", function, upcall("bind", 1, it -> bind(it[0])));
            NativeLibrary.run(
                    "table_function_set_init", function, upcall("init", 1, it -> start(it[0])));
            NativeLibrary.run(
                    "table_function_set_local_init",
                    function,
                    upcall("init", 1, it -> startTask(it[0])));
            NativeLibrary.run(
                    "table_function_set_function",
                    function,
                    upcall("function", 2, it -> fill(it[0], it[1])));
            if (!NativeLibrary.ok("register_table_function", connection, function)) {
                throw DuckError.FAILED.says("cannot register the stream of an input");
            }
        } finally {
            destroy("table_function", function);
        }
    }

    private MemorySegment upcall(String phase, int arguments, Callback callback) {
        MemorySegment message = arena.allocateFrom("the stream of an input has failed");
        Consumer<MemorySegment[]> guarded =
                it -> {
                    try {
                        callback.call(it);
                    } catch (Throwable e) {
                        // An exception that leaves an upcall would terminate the JVM.
                        failure.compareAndSet(null, e);
                        NativeLibrary.run(phase + "_set_error", it[0], message);
                    }
                };
        try {
            MethodHandle call =
                    MethodHandles.lookup()
                            .findStatic(
                                    StreamFunction.class,
                                    "call",
                                    MethodType.methodType(
                                            void.class, Consumer.class, MemorySegment[].class));
            MemoryLayout[] pointers = new MemoryLayout[arguments];
            Arrays.fill(pointers, NativeLibrary.POINTER);
            return Linker.nativeLinker()
                    .upcallStub(
                            call.bindTo(guarded).asCollector(MemorySegment[].class, arguments),
                            FunctionDescriptor.ofVoid(pointers),
                            arena);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot create a callback", e);
        }
    }

    static void call(Consumer<MemorySegment[]> callback, MemorySegment[] arguments) {
        callback.accept(arguments);
    }

    /** An idx_t or a bool is passed like a pointer on all supported platforms. */
    private static MemorySegment number(long value) {
        return MemorySegment.ofAddress(value);
    }

    private void bind(MemorySegment info) {
        for (int i = 0; i < types.size(); i++) {
            NativeLibrary.run(
                    "bind_add_result_column", info, arena.allocateFrom("c" + i), types.get(i));
        }
        NativeLibrary.run("bind_set_cardinality", info, number(ESTIMATED_ROWS), number(0));
    }

    private void start(MemorySegment info) {
        if (scanned.getAndSet(true)) {
            throw DuckError.FAILED.says("the query scans the stream of an input twice");
        }
        NativeLibrary.run("init_set_max_threads", info, number(threads));
    }

    private void startTask(MemorySegment info) {
        NativeLibrary.run(
                "init_set_init_data", info, number(tasks.incrementAndGet()), MemorySegment.NULL);
    }

    private void fill(MemorySegment info, MemorySegment chunk) throws InterruptedException {
        long task = NativeLibrary.pointer("function_get_local_init_data", info).address();
        List<MemorySegment> copies = strings.computeIfAbsent(task, _ -> new ArrayList<>());
        free(copies);
        int rows =
                batches.take(
                        chunkRows,
                        (columns, from, count) -> {
                            for (int i = 0; i < columns.size(); i++) {
                                ChunkWriter.write(
                                        columns.get(i),
                                        from,
                                        count,
                                        NativeLibrary.at("data_chunk_get_vector", chunk, i),
                                        it -> retain(it, copies));
                            }
                        });
        Appender.size(chunk, rows);
    }

    /**
     * A task can change threads, and closing a shared arena for each chunk would stop all of them.
     */
    private static MemorySegment retain(MemorySegment bytes, List<MemorySegment> copies) {
        MemorySegment copy = NativeLibrary.pointer("malloc", number(bytes.byteSize() + 1));
        if (copy.address() == 0) {
            throw DuckError.FAILED.says("cannot allocate memory for strings");
        }
        copies.add(copy);
        return copy.reinterpret(bytes.byteSize()).copyFrom(bytes);
    }

    private static void free(List<MemorySegment> copies) {
        copies.forEach(it -> NativeLibrary.run("free", it));
        copies.clear();
    }

    /** Throws the first failure of a callback, which DuckDB reports only as a fixed message. */
    void rethrow() {
        Throwable first = failure.get();
        if (first != null && !(first instanceof CancellationException)) {
            throw NativeLibrary.broken("table_function", first);
        }
    }

    private void destroy(String kind, MemorySegment object) {
        NativeLibrary.run("destroy_" + kind, arena.allocateFrom(NativeLibrary.POINTER, object));
    }

    @Override
    public void close() {
        types.forEach(it -> destroy("logical_type", it));
        strings.values().forEach(StreamFunction::free);
        arena.close();
    }
}
