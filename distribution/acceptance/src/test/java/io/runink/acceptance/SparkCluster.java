package io.runink.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/** A master and two workers of one core. */
final class SparkCluster implements AutoCloseable {

    static final String LOOPBACK = "127.0.0.1";

    /**
     * Settings that spare each driver and executor from compiling query plans, which costs more
     * than a few rows gain. {@code KeyedEngineIT} and {@code -Plong} keep Spark's defaults.
     */
    static final String INTERPRETED =
            Sample.LONG
                    ? ""
                    : """
                    spark.sql.codegen.wholeStage false
                    spark.sql.codegen.factoryMode NO_CODEGEN
                    """;

    /** These processes spend most of their short lives loading and verifying Spark's classes. */
    private static final String QUICK_START =
            Runi.JAVA_OPTIONS
                    + " -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote"
                    + " -XX:MetaspaceSize=256m -XX:-UsePerfData -Dio.netty.jfr.enabled=false";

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
    private final SequencedMap<Machine, Process> processes = new LinkedHashMap<>();

    /** The address of a process, and the command that it is started behind. */
    record Machine(String host, List<String> wrapper) {}

    /** Starts a cluster on loopback. */
    SparkCluster(Path folder) throws IOException {
        this(folder, Collections.nCopies(3, new Machine(LOOPBACK, List.of())), "");
    }

    /**
     * Starts a cluster in a directory from Maven's jars.
     *
     * @param machines those of the master and driver, and of the two workers
     * @param settings additional lines of {@code spark-defaults.conf}
     */
    SparkCluster(Path folder, List<Machine> machines, String settings) throws IOException {
        this.machines = machines;
        this.home = install(folder, machines.getFirst().host(), settings);
        this.port = Ports.free();
        startDaemons();
    }

    /** Creates a Spark home from Maven's jars, for a driver on a host. */
    static Path install(Path folder, String host, String settings) throws IOException {
        Path home = Files.createDirectories(folder);
        Path jars = Files.createDirectory(home.resolve("jars"));
        Path listed =
                Path.of(
                        System.getProperty("runink.checkout"),
                        "bundles/execution/io.runink.engine.spark/target/spark.classpath");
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
                                .formatted(host, QUICK_START)
                        + settings);
        EnginePipelines.clientOptions(home, QUICK_START);
        return home;
    }

    /** The daemons of one machine share a JVM. Each executor is still a process. */
    private void startDaemons() throws IOException {
        for (int i = 0; i < machines.size(); i++) {
            Machine machine = machines.get(i);
            if (!processes.containsKey(machine)) {
                processes.put(machine, start(machine));
            }
            List<String> daemon = new ArrayList<>();
            daemon.add("org.apache.spark.deploy." + (i == 0 ? "master.Master" : "worker.Worker"));
            daemon.addAll(List.of("--host", machine.host(), "--webui-port", "0"));
            String work = home.resolve("worker-" + i).toString();
            daemon.addAll(
                    i == 0
                            ? List.of("--port", "" + port)
                            : List.of("--cores", "1", "--memory", "1g", "--work-dir", work, uri()));
            Writer input = processes.get(machine).outputWriter(UTF_8);
            input.append(String.join("\t", daemon)).append('\n').flush();
            if (i == 0) {
                await(machine, "New state: ALIVE", 1);
            } else {
                int workers = Collections.frequency(machines.subList(1, i + 1), machine);
                await(machine, "Successfully registered with master", workers);
            }
        }
    }

    /** Runs a main class for each line of input, which has its name and arguments between tabs. */
    static final class Daemons {

        private Daemons() {}

        public static void main(String[] unused) {
            new BufferedReader(new InputStreamReader(System.in, UTF_8))
                    .lines()
                    .forEach(line -> new Thread(() -> run(line.split("\t", -1))).start());
        }

        private static void run(String[] words) {
            Object arguments = Arrays.copyOfRange(words, 1, words.length);
            try {
                Class.forName(words[0]).getMethod("main", String[].class).invoke(null, arguments);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("cannot start " + words[0], e);
            }
        }
    }

    private Process start(Machine machine) throws IOException {
        List<String> command = new ArrayList<>(machine.wrapper());
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of(QUICK_START.split(" +")));
        OPENED.forEach(it -> command.add("--add-opens=java.base/" + it + "=ALL-UNNAMED"));
        command.addAll(
                List.of(
                        "--sun-misc-unsafe-memory-access=allow",
                        "--enable-native-access=ALL-UNNAMED",
                        "-Xmx256m",
                        "-Dspark.master.rest.enabled=false",
                        "-cp",
                        home.resolve("jars") + "/*" + File.pathSeparator + testClasses(),
                        Daemons.class.getName()));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.directory(home.toFile()).redirectOutput(log(machine).toFile());
        builder.environment().put("SPARK_LOCAL_IP", machine.host());
        builder.environment().put("SPARK_HOME", home.toString());
        // Otherwise Spark looks for its own build directories.
        builder.environment().put("SPARK_SCALA_VERSION", "2.13");
        return builder.start();
    }

    private static Path testClasses() {
        URL location = Daemons.class.getProtectionDomain().getCodeSource().getLocation();
        return Path.of(URI.create(location.toString()));
    }

    private Path log(Machine machine) {
        return home.resolve(machine.host() + ".log");
    }

    private void await(Machine machine, String text, int times) {
        Waits.await()
                .until(
                        () -> Files.readString(log(machine)),
                        log -> log.lines().filter(it -> it.contains(text)).count() >= times);
    }

    String uri() {
        return "spark://" + machines.getFirst().host() + ":" + port;
    }

    Path home() {
        return home;
    }

    List<Process> daemons() {
        return List.copyOf(processes.values());
    }

    /** Returns the current executor processes. */
    List<ProcessHandle> executors() {
        return processes.values().stream().flatMap(Process::children).toList();
    }

    @Override
    public void close() {
        for (Process process : processes.reversed().values()) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
