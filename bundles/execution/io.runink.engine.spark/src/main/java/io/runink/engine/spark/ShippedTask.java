package io.runink.engine.spark;

import io.runink.spi.engine.TaskRuntime;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.spark.SparkFiles;
import org.apache.spark.broadcast.Broadcast;
import org.jspecify.annotations.Nullable;

/**
 * A task with the jars that executors cannot read from a shared directory. It may contain secrets,
 * so it has no {@code toString}: Spark displays functions in its UI and event log.
 */
final class ShippedTask implements Serializable {

    private static final long serialVersionUID = 1;

    /** An executor belongs to one application, and so to one run. */
    private static @Nullable Path installed;

    private final byte[] task;
    private final Broadcast<Map<String, byte[]>> jars;

    ShippedTask(byte[] task, Broadcast<Map<String, byte[]>> jars) {
        this.task = task;
        this.jars = jars;
    }

    /** Returns the task as this executor can run it. */
    byte[] bytes() throws IOException {
        return jars.value().isEmpty() ? task : TaskRuntime.relocated(task, install(jars.value()));
    }

    private static synchronized Path install(Map<String, byte[]> jars) throws IOException {
        if (installed == null) {
            Path root = Path.of(SparkFiles.getRootDirectory()).toAbsolutePath();
            Path directory = Files.createTempDirectory(root, "runink-");
            for (Map.Entry<String, byte[]> jar : jars.entrySet()) {
                Path file = directory.resolve(jar.getKey());
                Files.createDirectories(file.resolveSibling(""));
                Files.write(file, jar.getValue());
            }
            installed = directory;
        }
        return installed;
    }
}
