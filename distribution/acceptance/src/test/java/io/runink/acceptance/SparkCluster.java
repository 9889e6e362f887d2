package io.runink.acceptance;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** A master and two workers of one core. */
final class SparkCluster implements AutoCloseable {

    private static final String LOOPBACK = "127.0.0.1";

    /** These processes spend most of their short lives loading and verifying Spark's classes. */
    private static final List<String> QUICK_START =
            List.of(
                    (Runi.JAVA_OPTIONS
                                    + " -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote")
                            .split(" "));

    private static final List<String> OPENED =
            List.of(
                    "java.lang",
                    "java.lang.invoke",
                    "java.io",
                    "java.net",
                    "java.nio",
                    "java.util",
                    "java.util.concurrent",
                    "sun.nio.ch",
                    "sun.nio.cs",
                    "sun.util.calendar");

    private final Path home;
    private final int port;
    private final List<Machine> machines;
    private final List<Process> processes = new ArrayList<>();

    /** The address of a process, and the command that it is started behind. */
    record Machine(String host, List<String> wrapper) {}

    /** Starts a cluster on loopback. */
    SparkCluster(Path folder) throws IOException, InterruptedException {
        this(folder, Collections.nCopies(3, new Machine(LOOPBACK, List.of())), "");
    }

    /**
     * Starts a cluster in a directory from Maven's jars.
     *
     * @param machines those of the master and driver, and of the two workers
     * @param settings additional lines of {@code spark-defaults.conf}
     */
    SparkCluster(Path folder, List<Machine> machines, String settings)
            throws IOException, InterruptedException {
        this.machines = machines;
        this.home = Files.createDirectories(folder);
        this.port = Ports.free();
        Path jars = Files.createDirectory(home.resolve("jars"));
        Path listed =
                Path.of(
                        System.getProperty("runink.checkout"),
                        "bundles/io.runink.engine.spark/target/spark.classpath");
        for (String jar : Files.readString(listed).strip().split(File.pathSeparator, -1)) {
            Path file = Path.of(jar);
            if (file.toString().endsWith(".jar") && !jar.contains("io.runink")) {
                Files.createSymbolicLink(jars.resolve(file.getFileName()), file);
            }
        }
        Files.createDirectory(home.resolve("conf"));
        Files.writeString(
                home.resolve("conf/spark-defaults.conf"),
                """
                spark.driver.host %1$s
                spark.driver.bindAddress %1$s
                spark.executor.extraJavaOptions %2$s
                """
                                .formatted(
                                        machines.getFirst().host(), String.join(" ", QUICK_START))
                        + settings);
        start("master", "master.Master", "--port", "" + port, "--webui-port", "0");
        await("master", "Successfully started service 'sparkMaster'");
        for (String worker : List.of("worker-1", "worker-2")) {
            start(
                    worker,
                    "worker.Worker",
                    "--webui-port",
                    "0",
                    "--cores",
                    "1",
                    "--memory",
                    "1g",
                    "--work-dir",
                    home.resolve(worker).toString(),
                    uri());
            await(worker, "Successfully registered with master");
        }
    }

    private void start(String name, String type, String... arguments) throws IOException {
        Machine machine = machines.get(processes.size());
        List<String> command = new ArrayList<>(machine.wrapper());
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(QUICK_START);
        OPENED.forEach(it -> command.add("--add-opens=java.base/" + it + "=ALL-UNNAMED"));
        command.addAll(
                List.of(
                        "--sun-misc-unsafe-memory-access=allow",
                        "--enable-native-access=ALL-UNNAMED",
                        "-Xmx256m",
                        "-cp",
                        home.resolve("jars") + "/*",
                        "org.apache.spark.deploy." + type,
                        "--host",
                        machine.host()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.redirectOutput(home.resolve(name + ".log").toFile());
        builder.environment().put("SPARK_LOCAL_IP", machine.host());
        builder.environment().put("SPARK_HOME", home.toString());
        // Otherwise Spark looks for its own build directories.
        builder.environment().put("SPARK_SCALA_VERSION", "2.13");
        processes.add(builder.start());
    }

    private void await(String name, String text) {
        Path log = home.resolve(name + ".log");
        Waits.await().until(() -> Files.readString(log), it -> it.contains(text));
    }

    String uri() {
        return "spark://" + machines.getFirst().host() + ":" + port;
    }

    Path home() {
        return home;
    }

    /** Returns the current executor processes. */
    List<ProcessHandle> executors() {
        return processes.stream().skip(1).flatMap(Process::children).toList();
    }

    @Override
    public void close() {
        for (Process process : processes.reversed()) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
