package io.runink.spi.engine;

import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Starts an engine's client process, with the engine's libraries on its class path.
 *
 * @param lib the distribution's {@code lib} directory
 * @param uri the engine's URI
 * @param home the engine's installation directory; empty if none is needed
 */
public record RunnerCommand(Path lib, String uri, String home) {

    /** The packages in Spark 4.3's {@code JavaModuleOptions} for Java 25; Arrow needs some too. */
    private static final List<String> OPENED =
            List.of(
                    "java.lang",
                    "java.lang.invoke",
                    "java.lang.reflect",
                    "java.io",
                    "java.net",
                    "java.nio",
                    "java.util",
                    "java.util.concurrent",
                    "java.util.concurrent.atomic",
                    "jdk.internal.ref",
                    "sun.nio.ch",
                    "sun.nio.cs",
                    "sun.util.calendar");

    /** The thresholds of slices with large inputs: C2 compiles per-row code, but not setup code. */
    private static final List<String> TASK_COMPILER_OPTIONS =
            List.of(
                    "-XX:Tier3InvocationThreshold=800",
                    "-XX:Tier3MinInvocationThreshold=400",
                    "-XX:Tier3CompileThreshold=8000",
                    "-XX:Tier4InvocationThreshold=50000",
                    "-XX:Tier4CompileThreshold=150000",
                    "-XX:Tier4BackEdgeThreshold=400000");

    /** The JVM uses the class cache of slices only if these are the options it was trained with. */
    static final List<String> SLICE_MODULE_OPTIONS =
            List.of(
                    "--add-opens=java.base/java.nio=io.runink.arrow",
                    "--add-opens=java.base/java.io=io.runink.posix",
                    "--enable-native-access=io.runink.posix,io.runink.arrow,io.runink.duckdb",
                    "--add-modules=io.runink.cel,io.runink.spill,io.runink.duckdb,"
                            + "io.runink.relational,java.net.http,java.sql,jdk.net");

    /** An optional Java argument file in the engine's directory, for the client process. */
    private static final String OPTIONS_FILE = "conf/runink-jvm.options";

    /**
     * Connects to the engine.
     *
     * @param run the run's name, shown in the engine's UI
     * @param log the destination of the engine's log output, which may be large
     * @throws IOException if the connection fails; the message gives the reason
     */
    public RunnerProcess connect(String run, ProcessBuilder.Redirect log) throws IOException {
        return RunnerProcess.of(start(run, log));
    }

    /**
     * Connects to the engine with a timeout.
     *
     * @param deadline the time after which the process is killed if it has not connected
     */
    public RunnerProcess connect(String run, ProcessBuilder.Redirect log, Duration deadline)
            throws IOException {
        Process process = start(run, log);
        CompletableFuture<Void> late =
                CompletableFuture.runAsync(
                        process::destroyForcibly,
                        CompletableFuture.delayedExecutor(
                                deadline.toMillis(), TimeUnit.MILLISECONDS));
        try {
            return RunnerProcess.of(process);
        } catch (IOException e) {
            throw late.isDone()
                    ? new IOException(
                            "it did not respond within " + deadline.toSeconds() + " seconds", e)
                    : e;
        } finally {
            late.cancel(false);
        }
    }

    private Process start(String run, ProcessBuilder.Redirect log) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command(run)).redirectError(log);
        if (!home.isEmpty()) {
            // Spark's clients for YARN and Kubernetes ship files from these directories.
            builder.environment().put("SPARK_HOME", home);
            builder.environment().put("SPARK_CONF_DIR", Path.of(home, "conf").toString());
        }
        return builder.start();
    }

    private List<String> command(String run) throws IOException {
        boolean local = uri.startsWith("local:");
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        // The JVM's warnings, such as those about a stale cache, would corrupt the responses.
        command.addAll(List.of("-Xlog:disable", "-Xlog:all=warning:stderr"));
        command.add("--sun-misc-unsafe-memory-access=allow");
        command.addAll(local ? localOptions() : clientOptions());
        if (!home.isEmpty() && Files.isReadable(Path.of(home, OPTIONS_FILE))) {
            command.add("@" + Path.of(home, OPTIONS_FILE));
        }
        command.add(
                local
                        ? "--module=io.runink.slice/io.runink.slice.LocalRunnerMain"
                        : RunnerMain.class.getName());
        command.addAll(List.of(uri, home, run));
        return command;
    }

    /**
     * A local engine has no additional libraries, so it starts like a slice, from the same cache.
     */
    private List<String> localOptions() {
        List<String> options = new ArrayList<>(TASK_COMPILER_OPTIONS);
        Path cache = lib.resolve("process.aot");
        if (Files.isReadable(cache)) {
            options.add("-XX:AOTCache=" + cache);
            options.addAll(List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTReplayTraining"));
        }
        options.addAll(SLICE_MODULE_OPTIONS);
        options.add("-Darrow.allocation.manager.type=Unsafe");
        options.addAll(List.of("-p", lib.resolve("slice").toString()));
        return options;
    }

    private List<String> clientOptions() throws IOException {
        List<String> paths = new ArrayList<>();
        Path runners = lib.resolve("engines");
        if (Files.isDirectory(runners)) {
            try (DirectoryStream<Path> jars = Files.newDirectoryStream(runners, "*.jar")) {
                jars.forEach(it -> paths.add(it.toString()));
            }
        }
        paths.add(lib.resolve("slice").resolve("io.runink.spi.jar").toString());
        if (!home.isEmpty()) {
            paths.add(Path.of(home, "jars", "*").toString());
            paths.add(Path.of(home, "conf").toString());
        }
        // The client only forwards files and results, and has no hot code, so the optimizing
        // compiler would waste CPU time.
        List<String> options =
                new ArrayList<>(List.of("-Xmx1g", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        // Otherwise, loading Spark's classes causes several full collections.
        options.add("-XX:MetaspaceSize=256m");
        OPENED.forEach(it -> options.add("--add-opens=java.base/" + it + "=ALL-UNNAMED"));
        options.add("--enable-native-access=ALL-UNNAMED");
        options.add("-Djdk.reflect.useDirectMethodHandle=false");
        options.addAll(List.of("-cp", String.join(File.pathSeparator, paths)));
        return options;
    }
}
