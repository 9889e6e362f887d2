package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Kills a process of an engine run at a random time, and checks that outputs are published once or
 * not at all, as the Barn records. Runs two trials on local threads, or 50 on a Spark cluster with
 * {@code -Plong}. {@code -Drunink.faults=17} repeats one trial, {@code 0-9} ten.
 */
final class EngineKillIT {

    private static final boolean LONG = Boolean.getBoolean("runink.long");
    private static final int TRIALS = LONG ? 50 : 2;
    private static final String[] RUN = {"run", "--dag", "orders.jar", "--on", "parts", "--json"};

    @TempDir static Path temporary;

    private static final Set<String> known = new TreeSet<>();
    private static Runi runi;
    private static @Nullable SparkCluster cluster;
    private static String written;
    private static long usualMillis;

    /** The process to kill. */
    private enum Victim {
        /** The server: Barn, controller and agent, before and after the commit. */
        SERVER,
        /** The process that drives the engine, and hosts the threads of a local engine. */
        RUNNER,
        /** A cluster process that executes tasks. */
        EXECUTOR
    }

    static LongStream seeds() {
        String[] ends = System.getProperty("runink.faults", "0-" + (TRIALS - 1)).split("-", 2);
        return LongStream.rangeClosed(
                Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1]));
    }

    @BeforeAll
    static void prepare() throws Exception {
        runi = new Runi(Files.createDirectory(temporary.resolve("workspace")));
        DedicatedServer.start(runi);
        CheapSlices.startOnDemand(runi);
        EnginePipelines.clientOptions(temporary, Runi.JAVA_OPTIONS);
        runi = EnginePipelines.in(runi);
        EnginePipelines.csv(runi);
        String[] compile = {
            "compile", "--scenario", "orders.dsl", "--name", "from-csv", "--out", "orders.jar"
        };
        runi.run(compile).exits(0);
        if (LONG) {
            cluster = new SparkCluster(temporary.resolve("spark"));
        }
        usualEngine();
        for (int i = 0; i < 2; i++) {
            long began = System.nanoTime();
            runi.run(RUN).exits(0);
            usualMillis = (System.nanoTime() - began) / 1_000_000;
        }
        written = Files.readString(out().resolve("orders.csv"));
        newRuns();
    }

    private static void usualEngine() {
        if (cluster == null) {
            engine("local:2", temporary);
        } else {
            engine(cluster.uri(), cluster.home());
        }
    }

    private static void engine(String address, Path home) {
        runi.run(
                        "engine",
                        "add",
                        "parts",
                        address,
                        "--spark-home",
                        home.toString(),
                        "--staging",
                        staging().toString(),
                        "--parts",
                        "4")
                .exits(0);
    }

    private static Path staging() {
        return temporary.resolve("staging");
    }

    private static Path out() {
        return runi.folder().resolve("out");
    }

    @AfterAll
    static void stop() {
        if (runi != null) {
            runi.run("server", "stop");
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void outputsAreThereOnceOrNotAtAll(long seed) throws Exception {
        SplittableRandom random = new SplittableRandom(seed);
        Victim victim = Victim.values()[(int) (seed % (cluster == null ? 2 : 3))];
        long delay = (long) (random.nextDouble() * usualMillis);
        String trial = "-Drunink.faults=%d: %s after %d ms".formatted(seed, victim, delay);
        forgetOutputs();

        Process command = runi.start(RUN);
        Thread.sleep(delay);
        boolean killed = kill(victim, command, random);
        Runi.Result result = runi.result(command);
        if (victim == Victim.SERVER && killed) {
            DedicatedServer.start(runi);
        }
        List<String> statuses = newRuns();

        assertThat(statuses).as(trial).hasSizeLessThanOrEqualTo(1);
        boolean completed = statuses.contains("completed");
        assertThat(files(out()))
                .as("%s: %s, %s", trial, statuses, result)
                .containsExactlyInAnyOrder(
                        completed ? new String[] {"orders.csv", "rejected.json"} : new String[0]);
        if (completed) {
            assertThat(Files.readString(out().resolve("orders.csv"))).as(trial).isEqualTo(written);
        }
        if (!killed || victim == Victim.EXECUTOR) {
            assertThat(completed).as("%s: %s", trial, result).isTrue();
        }
        if (victim != Victim.SERVER) {
            assertThat(result.exit()).as(trial).isEqualTo(completed ? 0 : 5);
            assertThat(leftovers()).as(trial).isEmpty();
        }
    }

    /** Kills the victim once it exists; returns false if the command finished first. */
    private static boolean kill(Victim victim, Process command, SplittableRandom random)
            throws InterruptedException {
        while (command.isAlive()) {
            List<ProcessHandle> found = find(victim);
            if (!found.isEmpty()) {
                found.get(random.nextInt(found.size())).destroyForcibly();
                return true;
            }
            Thread.sleep(5);
        }
        return false;
    }

    private static List<ProcessHandle> find(Victim victim) {
        return switch (victim) {
            case SERVER -> List.of(server());
            case EXECUTOR -> cluster == null ? List.of() : cluster.executors();
            case RUNNER ->
                    server().descendants()
                            .filter(it -> commandLine(it).contains("RunnerMain"))
                            .toList();
        };
    }

    private static ProcessHandle server() {
        try {
            Path lock = runi.home().resolve("run").resolve("lock");
            return ProcessHandle.of(Long.parseLong(Files.readString(lock).strip())).orElseThrow();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    private static String commandLine(ProcessHandle process) {
        try {
            return Files.readString(
                    Path.of("/proc/" + process.pid() + "/cmdline"),
                    java.nio.charset.StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return "";
        }
    }

    /** Waits for all new runs and returns their outcomes. */
    private static List<String> newRuns() {
        List<String> statuses = new ArrayList<>();
        for (JsonNode run : runi.endedRuns()) {
            if (known.add(run.path("run").asText())) {
                statuses.add(run.path("status").asText());
            }
        }
        return statuses;
    }

    /** Also deletes a killed server's staging files, as an operator may. */
    private static void forgetOutputs() throws IOException {
        for (String file : files(out())) {
            Files.delete(out().resolve(file));
        }
        for (String left : leftovers()) {
            try (Stream<Path> all = Files.walk(staging().resolve(left))) {
                for (Path file : all.toList().reversed()) {
                    Files.delete(file);
                }
            }
        }
    }

    /** Lists the staging directory, excluding the platform's code. */
    private static List<String> leftovers() throws IOException {
        return files(staging()).stream().filter(it -> !it.startsWith("runtime-")).toList();
    }

    private static List<String> files(Path folder) throws IOException {
        if (Files.notExists(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(it -> it.getFileName().toString()).toList();
        }
    }

    /** The number of the request that the engine fails; 0 for none. */
    static List<Integer> failingRequests() {
        return Sample.first(2, List.of(0, 5, 1, 2, 3, 4));
    }

    /** Both attempts of each part write files, but only one counts. */
    @ParameterizedTest
    @MethodSource("failingRequests")
    void whatAPartWroteBeforeItWasLostIsInNoOutput(int fails) throws Exception {
        Path home = FakeEngine.in(temporary.resolve("made-" + fails));
        engine("made:7/" + fails, home);
        try {
            forgetOutputs();
            Runi.Result result = runi.run(RUN);
            newRuns();
            if (fails == 0) {
                result.exits(0);
                assertThat(Files.readString(out().resolve("orders.csv"))).isEqualTo(written);
            } else {
                assertThat(result.exits(5).codes()).containsExactly("RNK-ENGINE-002");
                assertThat(files(out())).isEmpty();
            }
            assertThat(leftovers()).isEmpty();
        } finally {
            usualEngine();
        }
    }

    @Test
    void whoeverTriesAnEngineThatDoesNotAnswerIsToldInTime() throws Exception {
        engine("made:still", FakeEngine.in(temporary.resolve("made-still")));
        try {
            JsonNode found =
                    runi.run("doctor", "--on", "parts", "--within", "3s", "--json").exits(1).json();
            assertThat(found.at("/checks/0/finding").asText()).startsWith("no response within 3");
        } finally {
            usualEngine();
        }
    }
}
