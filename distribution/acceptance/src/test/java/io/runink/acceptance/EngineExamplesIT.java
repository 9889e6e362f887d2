package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that the examples write the same output on an engine as on the node, and that the commands
 * in {@code docs/guides/spark.md} work. Uses one example and local threads, or with {@code -Plong}
 * all examples and a Spark cluster with 1, 3 and 16 parts.
 */
final class EngineExamplesIT {

    private static final boolean LONG = Boolean.getBoolean("runink.long");
    private static final String PAGE = "guides/spark.md";

    @TempDir static Path temporary;

    private static LeasedServer server;
    private static @Nullable SparkCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        server = LeasedServer.acquire();
        cluster = LONG ? new SparkCluster(temporary.resolve("spark")) : null;
    }

    @AfterAll
    static void stop() {
        server.close();
        if (cluster != null) {
            cluster.close();
        }
    }

    /** Creates an example workspace with data, whose herd grants the engine as documented. */
    private static Runi workspace(String herd, String example) throws IOException {
        Runi runi = server.in(Files.createDirectory(temporary.resolve(herd)));
        runi.run("herd", "init", herd, "--example", example).exits(0);
        String file = "herd/" + herd + ".herd";
        String before = Files.readString(runi.folder().resolve(file));
        String grants = ManualPage.block(PAGE, "toml");
        runi.write(
                file,
                before.contains("[grants]\n")
                        ? before.replace("[grants]\n", grants)
                        : before + grants);
        runi.run("herd", "apply", file).exits(0);
        // EngineIT covers engines in processes.
        TestHerd.inThreads(runi, file);
        for (String command : commands(runi.folder().resolve("README.md"))) {
            if (command.startsWith("runi synth")) {
                runi.run(words(command)).exits(0);
            }
        }
        return runi;
    }

    private static List<String> commands(Path page) throws IOException {
        return Files.readAllLines(page).stream().filter(it -> it.startsWith("runi ")).toList();
    }

    /** Returns a command's arguments, substituting this test's engine. */
    private static String[] words(String command) {
        return command.replaceFirst("^runi +", "")
                .replaceFirst(" *#.*", "")
                .replace("spark://master:7077", cluster == null ? "local:2" : cluster.uri())
                .replace("/opt/spark", (cluster == null ? temporary : cluster.home()).toString())
                .replace("/mnt/shared/runink", temporary.resolve("staging").toString())
                .split(" +");
    }

    private static List<String> page() throws IOException {
        return commands(Path.of(System.getProperty("runink.checkout"), "docs", PAGE));
    }

    @Test
    void theCommandsOfThePageWork() throws IOException {
        Runi runi = workspace("page", "trade-cdm");
        runi.run(
                        "compile",
                        "--scenario",
                        Trade.SCENARIO,
                        "--contract",
                        Trade.CONTRACT,
                        "--out",
                        "dags/trades.jar")
                .exits(0);

        assertThat(page()).hasSizeGreaterThanOrEqualTo(5);
        for (String command : page()) {
            runi.run(words(command)).exits(0);
        }

        assertThat(runi.folder().resolve("out/validated_trades.json")).isNotEmptyFile();
        runi.run("deployments", "remove", "trades", "--herd", "page").exits(0);
    }

    static List<Arguments> examples() {
        return Sample.first(
                1,
                List.of(
                        Arguments.of("weather", "out", "--scenario features/stations.dsl"),
                        Arguments.of("medallion", "lake", "--scenario features/shop.dsl"),
                        Arguments.of(
                                "trade-cdm",
                                "out",
                                "--scenario " + Trade.SCENARIO + " --contract " + Trade.CONTRACT)));
    }

    @ParameterizedTest
    @MethodSource("examples")
    void anExampleWritesTheSameFiles(String example, String folder, String arguments)
            throws IOException {
        Runi runi = workspace(example, example);
        runi.run(words("run " + arguments)).exits(0);
        Map<String, List<String>> here = taken(runi.folder().resolve(folder));
        assertThat(here.values()).hasSizeGreaterThanOrEqualTo(2).anyMatch(it -> it.size() > 3);

        for (int parts : LONG ? List.of(1, 3, 16) : List.of(3)) {
            runi.run(words(page().getFirst() + " --parts " + parts)).exits(0);
            String said = runi.run(words("run " + arguments + " --on big --json")).exits(0).out();

            assertThat(said).contains("engine-big");
            assertThat(taken(runi.folder().resolve(folder))).as("%d parts", parts).isEqualTo(here);
        }
    }

    /** Reads and deletes the files under a directory. Rejected rows are unordered. */
    private static Map<String, List<String>> taken(Path folder) throws IOException {
        Map<String, List<String>> all = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                List<String> lines = Files.readAllLines(file);
                boolean rejected = lines.stream().anyMatch(it -> it.contains("\"violations\""));
                all.put(
                        folder.relativize(file).toString(),
                        rejected
                                ? lines.stream()
                                        .map(it ->
                                                it.replaceAll(
                                                        "[0-9]{8}-[0-9]{6}-[0-9a-f]{5}", "RUN"))
                                        .sorted()
                                        .toList()
                                : lines);
                Files.delete(file);
            }
        }
        return all;
    }
}
