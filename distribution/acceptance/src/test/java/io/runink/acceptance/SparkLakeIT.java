package io.runink.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.runink.connector.iceberg.CatalogServer;
import io.runink.connector.s3.ObjectStore;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Loads a table on a Spark cluster whose workers have their own networks, and see neither the
 * node's files nor each other's. {@code -Drunink.faults=4-5} selects the kill trials.
 */
final class SparkLakeIT {

    private static final String ON = "--on=big";
    private static final String SETTINGS =
            """
            spark.authenticate true
            spark.authenticate.secret of-this-test
            spark.network.crypto.enabled true
            spark.io.encryption.enabled true
            spark.eventLog.enabled true
            spark.eventLog.compress false
            spark.runink.applicationUrl https://history.example.org/history/{id}
            """;

    @TempDir static Path temporary;

    private static final List<AutoCloseable> started = new ArrayList<>();
    private static final Set<String> known = new HashSet<>();
    private static SparkCluster cluster;
    private static LakePipelines lake;
    private static LakePipelines.Published expected;

    private enum Victim {
        EXECUTOR,
        DRIVER,
        NODE
    }

    @BeforeAll
    static void start() throws Exception {
        Optional<Namespaces> made = Namespaces.of(3);
        assumeTrue(made.isPresent(), "requires network namespaces");
        Namespaces networks = made.orElseThrow();
        started.add(networks);
        relayServers(networks);
        Path node = Files.createDirectory(temporary.resolve("node"));
        List<SparkCluster.Machine> machines = new ArrayList<>();
        for (int i = 1; i <= 3; i++) {
            List<String> wrapper = new ArrayList<>(List.of(networks.inside(i)));
            if (i > 1) {
                Path other = Files.createDirectories(temporary.resolve("spark/worker-" + (4 - i)));
                String hide =
                        "for d in '%s' '%s' '%s'; do mount -t tmpfs none \"$d\"; done; exec \"$@\""
                                .formatted(node, Runi.distribution(), other);
                String scratch = "SPARK_LOCAL_DIRS=" + temporary.resolve("spark/worker-" + (i - 1));
                wrapper.addAll(List.of("env", scratch, "unshare", "-m", "sh", "-ec", hide, "sh"));
            }
            machines.add(new SparkCluster.Machine(Namespaces.host(i), wrapper));
        }
        Path events = Files.createDirectory(node.resolve("events"));
        cluster =
                new SparkCluster(
                        temporary.resolve("spark"),
                        machines,
                        SETTINGS + SparkCluster.INTERPRETED + "spark.eventLog.dir " + events);
        started.add(cluster);
        Runi runi =
                new Runi(Files.createDirectory(node.resolve("workspace")))
                        .behind(networks.inside(1));
        started.add(new DedicatedServer(runi));
        CheapSlices.startOnDemand(runi);
        lake = new LakePipelines(TestHerd.named("shop", runi));
        expected = lake.load();
        awaitRun();
    }

    private static void relayServers(Namespaces networks) throws IOException {
        int catalog = URI.create(CatalogServer.shared().address("")).getPort();
        LoopbackRelay.start(
                List.of(ObjectStore.shared().port(), catalog), networks, 3, temporary, started);
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable it : started.reversed()) {
            it.close();
        }
    }

    static List<Integer> parts() {
        return Sample.first(1, List.of(3, 1, 16));
    }

    @ParameterizedTest
    @MethodSource("parts")
    void theTableIsAsOnOneNodeAndSparkRecordsNoKey(int parts) throws Exception {
        lake.engine(cluster.uri(), cluster.home(), parts);

        assertThat(lake.load(ON)).isEqualTo(expected);

        assertThat(lake.runi.run("runs", "logs", awaitRun().path("run").asText()).exits(0).out())
                .contains("Engine application: https://history.example.org/history/app-");
        assertThat(lake.staged()).isEmpty();
        assertThat(temporary.resolve("node/events")).isNotEmptyDirectory();
        List<String> command = new ArrayList<>(List.of("grep", "-rlsF", "--exclude=*.jar"));
        for (String key : List.of(LakePipelines.MASK_KEY, LakePipelines.STORE_KEY)) {
            String encoded = Base64.getEncoder().encodeToString(key.getBytes(UTF_8));
            command.addAll(List.of("-e", key, "-e", encoded));
        }
        Stream.of("spark", "node/events", "node/workspace")
                .forEach(it -> command.add(temporary.resolve(it).toString()));
        assertThat(new ProcessBuilder(command).start().inputReader().lines()).isEmpty();
    }

    static LongStream seeds() {
        String[] ends =
                System.getProperty("runink.faults", Sample.LONG ? "0-11" : "1").split("-", 2);
        return LongStream.rangeClosed(
                Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1]));
    }

    /** Kills after a seeded number of files, which does not depend on the machine's speed. */
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aKilledRunPublishesEverythingOnceOrNothing(long seed) throws Exception {
        SplittableRandom random = new SplittableRandom(seed);
        Victim victim = Victim.values()[(int) (seed % 3)];
        boolean writing = seed / 3 % 2 == 0;
        int files = writing ? random.nextInt(2, 6) : random.nextInt(2, 30);
        lake.engine(cluster.uri(), cluster.home(), 3);
        String table = lake.joined();
        Process command = lake.runi.start(LakePipelines.command(ON));
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < 3_000 && command.isAlive() && seen.size() < files; i++) {
            Thread.sleep(100);
            seen.addAll(writing ? lake.dataFiles(table) : lake.staged());
        }
        Optional<ProcessHandle> target = find(victim);
        assertThat(command.isAlive()).as("the run is still at work").isTrue();
        assertThat(target.orElseThrow().destroyForcibly()).as("%s is killed", victim).isTrue();
        Runi.Result result = lake.runi.result(command);
        if (victim == Victim.NODE) {
            lake.runi.run("server", "start").exits(0);
        }

        JsonNode run = awaitRun();
        String status = run.path("status").asText();
        System.out.printf(
                "seed %d: %s %s after %d files: %s%n", seed, victim, target, files, status);
        assertThat(lake.rows(table))
                .isEqualTo(status.equals("completed") ? expected.rows() : List.of());
        assertThat(lake.rejected(run.path("run").asText()).lines())
                .hasSize(status.equals("completed") ? expected.rejected().size() : 0);
        if (victim == Victim.EXECUTOR) {
            result.exits(0);
        }
        // A task that outlives its driver may still add an encrypted file.
        for (String key : lake.staged()) {
            lake.store.delete(key);
        }
    }

    private static Optional<ProcessHandle> find(Victim victim) throws IOException {
        String lock = Files.readString(lake.runi.home().resolve("run/lock"));
        Optional<ProcessHandle> node = ProcessHandle.of(Long.parseLong(lock.strip()));
        return switch (victim) {
            case NODE -> node;
            case EXECUTOR -> cluster.executors().stream().findFirst();
            case DRIVER ->
                    node.orElseThrow()
                            .descendants()
                            .filter(it -> it.info().commandLine().orElse("").contains("RunnerMain"))
                            .findFirst();
        };
    }

    /** Waits until the latest run has ended. */
    private static JsonNode awaitRun() throws InterruptedException {
        for (int i = 0; i < 300; i++) {
            for (JsonNode run : lake.runi.run("runs", "list", "--json").json().path("runs")) {
                if (Set.of("completed", "failed").contains(run.path("status").asText())
                        && known.add(run.path("run").asText())) {
                    return run;
                }
            }
            Thread.sleep(1_000);
        }
        throw new AssertionError("the run does not end");
    }
}
