package io.runink.slice;

import aQute.bnd.annotation.spi.ServiceConsumer;
import io.runink.api.error.RuninkException;
import io.runink.api.slice.EngineTask;
import io.runink.api.slice.PartWork;
import io.runink.api.slice.ShuffleWork;
import io.runink.json.Json;
import io.runink.slice.engine.ScanTask;
import io.runink.slice.error.Failures;
import io.runink.slice.part.EarlierKeys;
import io.runink.slice.plugin.SlicePlugins;
import io.runink.slice.shuffle.SplitTask;
import io.runink.slice.shuffle.StepTask;
import io.runink.slice.staging.RunFiles;
import io.runink.slice.staging.Staging;
import io.runink.spi.engine.TaskRuntime;
import io.runink.spi.exchange.Exchange;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Iterator;
import java.util.ServiceLoader;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The entry point of an engine task. {@link io.runink.spi.engine.TaskRuntime} calls it through a
 * class loader that is isolated from the engine's classes, unless the engine is local.
 */
@ServiceConsumer(value = Exchange.class, resolution = "optional")
public final class TaskMain {

    private static @Nullable SlicePlugins loaded;

    private TaskMain() {}

    /**
     * Executes one part of a task.
     *
     * @param runtime the directory with the platform's jars
     * @param work the work description shared by all parts
     * @param task the number of this part
     * @param records the records from other tasks, in order
     * @return the serialized result
     * @throws IOException if a retry may succeed
     */
    public static byte[] run(String runtime, byte[] work, int task, Iterator<byte[][]> records)
            throws IOException {
        return run(work, task, records, () -> plugins(runtime), exchange());
    }

    /** Executes one part of a task with the given plugins. */
    static byte[] run(
            byte[] work,
            int task,
            Iterator<byte[][]> records,
            Supplier<SlicePlugins> plugins,
            Exchange exchange)
            throws IOException {
        EngineTask message = Json.read(work, EngineTask.class);
        try (RunFiles files = RunFiles.of(message.access(), plugins.get())) {
            Staging staging = files.staging();
            Object result =
                    switch (message.work()) {
                        case PartWork it when it.claim() == null -> {
                            Path file =
                                    Path.of(
                                            it.folder(),
                                            "answers-" + task + "-" + UUID.randomUUID());
                            yield EarlierKeys.of(records, staging, file);
                        }
                        case PartWork it ->
                                switch (message.purpose()) {
                                    case HEADER ->
                                            new ScanTask(it, task, files).header(plugins.get());
                                    case LINES -> new ScanTask(it, task, files).lines();
                                    case KEYS, OUTPUT, ROWS ->
                                            new PartTask(
                                                            message,
                                                            task,
                                                            plugins.get(),
                                                            exchange,
                                                            files)
                                                    .run();
                                };
                        case ShuffleWork it ->
                                switch (it.phase()) {
                                    case SAMPLE ->
                                            new SplitTask(it, task, exchange, staging).sample();
                                    case SPLIT -> new SplitTask(it, task, exchange, staging).run();
                                    case WORK, ORDER ->
                                            new StepTask(it, task, plugins.get(), exchange, staging)
                                                    .run(records);
                                };
                    };
            return Json.bytes(result);
        } catch (RuninkException e) {
            // Coded messages contain no row data, so the engine may display them.
            throw new IOException(e.getMessage());
        } finally {
            message.access().secrets().values().forEach(it -> Arrays.fill(it, (byte) 0));
        }
    }

    /** Opens a file in the staging bucket, whose records the engine shuffles. */
    public static InputStream open(String runtime, byte[] work, String file) throws IOException {
        RunFiles files = RunFiles.of(Json.read(work, EngineTask.class).access(), plugins(runtime));
        return new FilterInputStream(files.staging().open(Path.of(file))) {
            @Override
            public void close() throws IOException {
                try (files) {
                    super.close();
                }
            }
        };
    }

    private static synchronized SlicePlugins plugins(String runtime) {
        SlicePlugins known = loaded;
        if (known == null) {
            known = SlicePlugins.load(TaskRuntime.plugins(runtime));
            loaded = known;
        }
        return known;
    }

    private static Exchange exchange() {
        return ServiceLoader.load(Exchange.class, TaskMain.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> Failures.claim("no exchange implementation is available"));
    }
}
