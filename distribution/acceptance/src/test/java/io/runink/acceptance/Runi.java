package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs {@code runi} in one directory like a CI job: one process per command, none left behind. */
final class Runi {

    /** Longer than the longest command here takes on two busy cores. */
    private static final long SECONDS_MAX = 300;

    private static final ObjectMapper JSON = new ObjectMapper();

    /** Disables the optimizing compiler; most test servers exit before it pays off. */
    private static final String PACE = System.getProperty("runink.pace", "-XX:TieredStopAtLevel=1");

    /**
     * Compiles less of the startup code, as slices do. A cold command took a tenth less CPU time,
     * and another 6% less with the class cache at a fixed address.
     */
    private static final String STARTUP =
            " -XX:Tier3InvocationThreshold=800 -XX:Tier3MinInvocationThreshold=400"
                    + " -XX:Tier3CompileThreshold=8000"
                    + " -XX:+UnlockDiagnosticVMOptions -XX:-AOTReplayTraining"
                    + " -XX:ArchiveRelocationMode=0"
                    // A node's keystore has a constant password, so iterations protect nothing.
                    + " -Dkeystore.pkcs12.keyPbeIterationCount=1"
                    + " -Dkeystore.pkcs12.certPbeIterationCount=1"
                    + " -Dkeystore.pkcs12.macIterationCount=1"
                    // Otherwise, a class is generated for each member accessed by reflection.
                    + " -Djdk.reflect.useNativeAccessorOnly=true";

    /** The options of the kernels and other JVMs that tests start. */
    static final String JAVA_OPTIONS = Sample.LONG ? PACE : PACE + STARTUP;

    private static final Path TARGET = Path.of("target");

    /** Logs each command's duration, for tuning the tests. */
    private static final Path TIMES = TARGET.resolve("commands.txt");

    private final Path folder;
    private final Map<String, String> environment =
            new HashMap<>(Map.of("CI", "true", "RUNINK_JAVA_OPTIONS", JAVA_OPTIONS));
    private List<String> before = List.of();
    private Path installation;
    private List<String> program;
    private String input = "";
    private @Nullable Path outputs;
    private boolean overSocket;

    Runi(Path folder) {
        this(folder, distribution());
    }

    /** {@code runi} of another build. */
    Runi(Path folder, Path distribution) {
        this.folder = folder;
        this.installation = distribution;
        this.program = List.of(distribution.resolve("bin/runi").toString());
    }

    /** Uses another build for later commands. */
    Runi from(Path distribution) {
        installation = distribution;
        return program(distribution.resolve("bin/runi").toString());
    }

    /** Returns the build that it uses. */
    Path installation() {
        return installation;
    }

    record Result(int exit, String out, String err) {

        /** The one document on standard output. */
        JsonNode json() {
            try {
                return JSON.readTree(out);
            } catch (IOException e) {
                throw new AssertionError("no JSON: " + out + "\n" + err, e);
            }
        }

        /** Asserts the exit status and the absence of a stack trace. */
        Result exits(int expected) {
            assertThat(exit).as("exit of:%n%s%n%s", out, err).isEqualTo(expected);
            assertThat(err).doesNotContain("\tat ").doesNotContain("Exception in thread");
            assertThat(out).doesNotContain("\tat ");
            return this;
        }

        /** The codes of the problems in the document. */
        List<String> codes() {
            List<String> codes = new ArrayList<>();
            json().path("problems").forEach(it -> codes.add(it.path("code").asText()));
            return codes;
        }
    }

    static Path distribution() {
        return Path.of(System.getProperty("runink.distribution")).toAbsolutePath().normalize();
    }

    /** Sets a variable for the commands that follow. */
    Runi with(String variable, String value) {
        environment.put(variable, value);
        return this;
    }

    /** Removes a variable that {@link #with} has set. */
    void without(String variable) {
        environment.remove(variable);
    }

    /** Returns a {@code runi} in another directory, with this one's home and variables. */
    Runi at(Path other) {
        Runi moved = new Runi(other);
        moved.environment.putAll(environment);
        return moved.with("RUNINK_HOME", home().toString());
    }

    /** Allows a kernel to stay warm, as in interactive use. */
    Runi warm() {
        return with("CI", "");
    }

    /**
     * Makes {@link #run} ask the running server directly, for tests with thousands of commands. The
     * commands and their results are logged next to the folder.
     */
    Runi overSocket() {
        overSocket = true;
        return this;
    }

    /** Prefixes later commands with a wrapper that execs them, such as {@code unshare}. */
    Runi behind(String... command) {
        before = List.of(command);
        return this;
    }

    /** Stores the output of commands in a directory, instead of next to the folder. */
    Runi writingTo(Path directory) {
        outputs = directory;
        return this;
    }

    /** Runs another program instead of {@code bin/runi}. */
    Runi program(String... command) {
        program = List.of(command);
        return this;
    }

    /** Sets standard input for the next command only. */
    Runi given(String input) {
        this.input = input;
        return this;
    }

    /** Returns the variables that are set for commands. */
    Map<String, String> environment() {
        return Map.copyOf(environment);
    }

    Path folder() {
        return folder;
    }

    /** Writes a file, creating its parent directories. */
    Path write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    /** Returns the state directory. */
    Path home() {
        return Path.of(
                environment.getOrDefault("RUNINK_HOME", folder.resolve(".runink").toString()));
    }

    /** Runs a command to its end. */
    Result run(String... arguments) {
        try {
            long begin = System.nanoTime();
            Result result = overSocket ? send(arguments) : execute(arguments);
            timed(Duration.ofNanos(System.nanoTime() - begin), arguments);
            return result;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    private Result execute(String... arguments) throws IOException, InterruptedException {
        Process process = start(arguments);
        assertThat(process.waitFor(SECONDS_MAX, TimeUnit.SECONDS))
                .as("'runi %s' ended in time", String.join(" ", arguments))
                .isTrue();
        return new Result(process.exitValue(), text(out(process)), text(err(process)));
    }

    private Result send(String... arguments) throws IOException {
        String given = input;
        input = "";
        String command = "runi " + String.join(" ", arguments);
        Result result =
                assertTimeoutPreemptively(
                        Duration.ofSeconds(SECONDS_MAX),
                        () -> SocketClient.execute(this, List.of(arguments), given),
                        command);
        Files.writeString(
                Path.of(folder + ".log"),
                "$ %s%n%s%s".formatted(command, result.out(), result.err()),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
        return result;
    }

    /** Waits until all runs have completed or failed, and returns them, newest first. */
    JsonNode endedRuns(String... options) {
        return Waits.await()
                .until(
                        () ->
                                run(Trade.concat(options, "runs", "list", "--json"))
                                        .exits(0)
                                        .json()
                                        .path("runs"),
                        it ->
                                List.of("completed", "failed")
                                        .containsAll(it.findValuesAsText("status")));
    }

    private static void timed(Duration taken, String... arguments) throws IOException {
        String test =
                StackWalker.getInstance()
                        .walk(frames ->
                                frames.map(StackWalker.StackFrame::getClassName)
                                        .filter(it -> it.endsWith("Test") || it.endsWith("IT"))
                                        .findFirst()
                                        .orElse("-"));
        String line =
                "%6d ms %s %s%n"
                        .formatted(
                                taken.toMillis(),
                                test.substring(test.lastIndexOf('.') + 1),
                                String.join(" ", arguments).replace('\n', ' '));
        if (Files.isDirectory(TARGET)) {
            Files.writeString(TIMES, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
    }

    /** Starts a command; its output goes to files beside the folder. */
    Process start(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(before);
        command.addAll(program);
        command.addAll(Arrays.asList(arguments));
        Path log =
                Files.createTempDirectory(outputs == null ? folder.getParent() : outputs, "runi-");
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
        builder.environment().remove("RUNINK_HOME");
        builder.environment().putAll(environment);
        Path in = Files.writeString(log.resolve("in"), input);
        input = "";
        builder.redirectInput(in.toFile());
        builder.redirectOutput(log.resolve("out").toFile());
        builder.redirectError(log.resolve("err").toFile());
        Process process = builder.start();
        logs.put(process.pid(), log);
        return process;
    }

    private final Map<Long, Path> logs = new HashMap<>();

    private Path out(Process process) {
        return logs.getOrDefault(process.pid(), folder).resolve("out");
    }

    private Path err(Process process) {
        return logs.getOrDefault(process.pid(), folder).resolve("err");
    }

    /** Waits for a started command and returns its result. */
    Result result(Process process) throws InterruptedException {
        assertThat(process.waitFor(SECONDS_MAX, TimeUnit.SECONDS)).isTrue();
        return new Result(process.exitValue(), text(out(process)), text(err(process)));
    }

    /** Returns a started command's output so far, standard output first. */
    String said(Process process) {
        return text(out(process)) + text(err(process));
    }

    private static String text(Path file) {
        try {
            return Files.readString(file, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether the tests run as root, which level {@code full} and mounts need. */
    static boolean root() {
        try {
            return Integer.valueOf(0).equals(Files.getAttribute(Path.of("/proc/self"), "unix:uid"));
        } catch (IOException e) {
            return false;
        }
    }
}
