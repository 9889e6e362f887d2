package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Repeatedly updates, configures, rolls back, removes and installs a connector and a check while a
 * pipeline uses both. {@code -Plong} runs 1,000 rounds with 600,000 rows per run; {@code
 * -Dsoak.rounds} and {@code -Dsoak.rows} override these.
 */
final class PluginSoakIT {

    private static final boolean LONG = Boolean.getBoolean("runink.long");

    private static final int ROUNDS = Integer.getInteger("soak.rounds", LONG ? 1_000 : 3);

    /** More files than a run reads concurrently, so that some are queued. */
    private static final int FILES = Math.max(2, Runtime.getRuntime().availableProcessors()) + 4;

    private static final int ROWS =
            Integer.getInteger("soak.rows", LONG ? 600_000 : 60_000) / FILES * FILES;

    private static final long MINUTES_MAX = 240;

    /** Allows for the records of runs, which the Barn retains. */
    private static final long HEAP_MORE_KIB = 32 * 1024;

    private static final Pattern HEAP = Pattern.compile("Total +\\d+ +(\\d+)");

    private static final List<String> RUN =
            List.of("run", "--dag", "soak.jar", "--isolation", FiveCommandsTest.level(), "--json");

    /** Allows for the JVM's own files and for starting or warm slices. */
    private static final int DESCRIPTORS_MORE_MAX = 64;

    /**
     * Allows for lazily loaded classes and JIT profiles: 4 MiB in 300 rounds, mostly in the first.
     * A per-round leak would accumulate.
     */
    private static final long METASPACE_MORE_KIB = 8 * 1024;

    private static final Pattern METASPACE = Pattern.compile("Metaspace +used (\\d+)K");

    private static final Set<String> REPLACED = Set.of("acme.soak", "io.runink.contract.format");

    @TempDir static Path temporary;

    private static LeasedServer server;
    private static Runi runi;
    private static Path first;
    private static Path second;
    private static Path check;

    /** The digest of every run's expected output. */
    private static String whole;

    @BeforeAll
    static void prepare() throws IOException {
        server = LeasedServer.acquire();
        runi = server.in(Files.createDirectory(temporary.resolve("workspace")));
        first = TestPluginCompiler.connector(temporary, "soak", "1.0.0", "");
        second = TestPluginCompiler.connector(temporary, "soak", "2.0.0", "");
        check =
                TestPluginCompiler.rebuilt(
                        Runi.distribution().resolve("lib/plugins/io.runink.contract.format.jar"),
                        temporary.resolve("format.jar"),
                        "99.0.0");
        List<String> inputs = new ArrayList<>();
        for (int i = 0; i < FILES; i++) {
            inputs.add(lines("lines-" + i + ".txt", i));
        }
        TestPluginCompiler.pipeline(runi.folder(), "soak", inputs.toArray(String[]::new));
        Path scenario = runi.folder().resolve("soak.dsl");
        Files.writeString(scenario, Files.readString(scenario).replace("20s", "30m"));
        Path contract = runi.folder().resolve("Lines.java");
        Files.writeString(
                contract,
                Files.readString(contract)
                        .replace(
                                "String text",
                                "@io.runink.api.Format(io.runink.api.Formats.EMAIL) String text"));

        runi.run("plugin", "install", first.toString()).exits(0);
        runi.run("compile", "--scenario", "soak.dsl", "--out", "soak.jar").exits(0);
        Run run = run();
        assertThat(run.completed()).isTrue();
        whole = run.sha256();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    /** Each row is unique, and the first row of each file violates the rule. */
    private static String lines(String name, int file) throws IOException {
        try (BufferedWriter lines = Files.newBufferedWriter(runi.folder().resolve(name))) {
            lines.write("nobody\n");
            for (int i = 1; i < ROWS / FILES; i++) {
                lines.write(i + "@" + file + ".example.org\n");
            }
        }
        return name;
    }

    @Test
    void noRowIsLostAndNothingGrows() throws Exception {
        assertThat(console(script(1)).waitFor(MINUTES_MAX, TimeUnit.MINUTES)).isTrue();
        long pid = pid();
        int bundles = bundles();
        long descriptors = descriptors(pid);
        long metaspace = metaspace(pid);
        long heap = heap(pid);

        Process changes = console(script(ROUNDS));
        List<Run> runs = new ArrayList<>();
        long began = System.nanoTime();
        do {
            runs.add(run());
        } while (changes.isAlive());
        long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began);

        assertThat(changes.exitValue()).as(Files.readString(temporary.resolve("console"))).isZero();
        List<Run> completed = runs.stream().filter(Run::completed).toList();
        assertThat(completed)
                .isNotEmpty()
                .allSatisfy(it -> assertThat(it.builds()).hasSameSizeAs(REPLACED))
                // The same bytes: no row was lost, doubled or moved.
                .allSatisfy(it -> assertThat(it.sha256()).isEqualTo(whole));
        assertThat(pid()).as("the server's process").isEqualTo(pid);
        assertThat(bundles()).isEqualTo(bundles);
        long descriptorsAfter = descriptors(pid);
        long metaspaceAfter = metaspace(pid);
        long heapAfter = heap(pid);
        System.out.printf(
                "%d rounds in %d s: %d runs of %d rows completed on %s,"
                        + " %d refused while a plug-in was gone; bundles %d, descriptors %d then"
                        + " %d, metaspace %d KiB then %d KiB, heap %d KiB then %d KiB%n",
                ROUNDS,
                seconds,
                completed.size(),
                ROWS,
                completed.stream()
                        .flatMap(it -> it.builds().stream())
                        .collect(Collectors.toCollection(TreeSet::new)),
                runs.size() - completed.size(),
                bundles,
                descriptors,
                descriptorsAfter,
                metaspace,
                metaspaceAfter,
                heap,
                heapAfter);
        assertThat(heapAfter).isLessThan(heap + HEAP_MORE_KIB);
        assertThat(descriptorsAfter).isLessThan(descriptors + DESCRIPTORS_MORE_MAX);
        assertThat(metaspaceAfter).isLessThan(metaspace + METASPACE_MORE_KIB);
    }

    /** This includes the sources that it opens after the change. */
    @Test
    void aRunKeepsItsBuildsAndSettings() throws Exception {
        String pause = "java.util.concurrent.locks.LockSupport.parkNanos(1_000_000_000L);";
        Path slow = TestPluginCompiler.connector(temporary, "soak", "1.5.0", pause);
        runi.run("plugin", "update", slow.toString()).exits(0);
        Process running = runi.start(RUN.toArray(String[]::new));
        await("acme.soak 1.5.0", running);

        runi.run("shell", "-c", "runink:config-set soak cut 1").exits(0);
        runi.run("plugin", "update", second.toString()).exits(0);
        Run run = new Run(runi.result(running));
        Run next = run();
        runi.run("config", "unset", "soak", "cut").exits(0);
        runi.run("plugin", "update", first.toString()).exits(0);

        assertThat(run.completed()).isTrue();
        assertThat(run.sha256()).isEqualTo(whole);
        assertThat(run.builds()).contains("acme.soak 1.5.0").doesNotContain("acme.soak 2.0.0");
        assertThat(next.completed()).isTrue();
        assertThat(next.sha256()).isNotEqualTo(whole);
        assertThat(next.builds()).contains("acme.soak 2.0.0");
    }

    /** Waits until a slice works with a build. */
    private static void await(String build, Process running) throws InterruptedException {
        while (true) {
            Thread.sleep(100);
            for (JsonNode slice : runi.run("slices", "list", "--json").json().path("slices")) {
                if (slice.path("state").asText().equals("WORKING")
                        && slice.path("plugins").toString().contains(build)) {
                    return;
                }
            }
            assertThat(running.isAlive()).isTrue();
        }
    }

    /** Each round ends as it began, with the first builds. */
    private Path script(int rounds) throws IOException {
        String round =
                """
                plugin-update %2$s
                config-set soak batch 500
                plugin-update %3$s
                plugin-rollback soak
                plugin-rollback io.runink.contract.format
                plugin-rollback soak
                config-unset soak batch
                plugin-remove soak
                plugin-install %1$s
                plugin-remove io.runink.contract.format
                plugin-install io.runink.contract.format
                """
                        .formatted(first, second, check);
        return Files.writeString(temporary.resolve("rounds"), round.repeat(rounds));
    }

    private Process console(Path script) throws IOException {
        ProcessBuilder shell =
                new ProcessBuilder(Runi.distribution().resolve("bin/runi").toString(), "shell");
        shell.environment().putAll(runi.environment());
        return shell.directory(runi.folder().toFile())
                .redirectInput(script.toFile())
                .redirectOutput(temporary.resolve("console").toFile())
                .redirectErrorStream(true)
                .start();
    }

    private static Run run() {
        return new Run(runi.run(RUN.toArray(String[]::new)));
    }

    private record Run(Runi.Result result) {

        /** Returns whether every row arrived; the only allowed failure is a missing plugin. */
        boolean completed() {
            JsonNode document = result.json();
            if (result.exit() != 0) {
                assertThat(result.codes())
                        .as(result.out())
                        .isSubsetOf("RNK-PLAN-001", "RNK-PLAN-002");
                return false;
            }
            assertThat(document.at("/rows/read").asInt()).isEqualTo(ROWS);
            assertThat(document.at("/rows/written").asInt()).isEqualTo(ROWS - FILES);
            assertThat(document.at("/rows/quarantined").asInt()).isEqualTo(FILES);
            return true;
        }

        String sha256() {
            return result.json().at("/outputs/0/sha256").asText();
        }

        /** The builds that made its rows. */
        Set<String> builds() {
            Set<String> builds = new TreeSet<>();
            for (JsonNode step : result.json().path("steps")) {
                for (JsonNode line : step.path("plugins")) {
                    String[] build = line.asText().split(" ", 3);
                    if (REPLACED.contains(build[0])) {
                        builds.add(build[0] + " " + build[1]);
                    }
                }
            }
            return builds;
        }
    }

    private int bundles() {
        return (int) runi.run("shell", "-c", "felix:lb").exits(0).out().lines().count();
    }

    private long pid() {
        return runi.run("server", "status", "--json").exits(0).json().path("pid").asLong();
    }

    private static long descriptors(long pid) throws IOException {
        try (Stream<Path> all = Files.list(Path.of("/proc/" + pid + "/fd"))) {
            return all.count();
        }
    }

    /** Returns the metaspace still in use after garbage collection. */
    private static long metaspace(long pid) throws IOException {
        diagnose(pid, "GC.run");
        Matcher used = METASPACE.matcher(diagnose(pid, "VM.metaspace"));
        assertThat(used.find()).isTrue();
        return Long.parseLong(used.group(1));
    }

    /** Returns the KiB of the objects that remain after garbage collection. */
    private static long heap(long pid) throws IOException {
        Matcher used = HEAP.matcher(diagnose(pid, "GC.class_histogram"));
        assertThat(used.find()).isTrue();
        return Long.parseLong(used.group(1)) / 1024;
    }

    private static String diagnose(long pid, String command) throws IOException {
        Process jcmd =
                new ProcessBuilder(
                                System.getProperty("java.home") + "/bin/jcmd",
                                Long.toString(pid),
                                command)
                        .redirectErrorStream(true)
                        .start();
        return new String(jcmd.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
