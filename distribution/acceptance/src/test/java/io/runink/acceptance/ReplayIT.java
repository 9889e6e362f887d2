package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Repairs and replays rejected rows while killing processes. Runs 8 trials, or 200 with {@code
 * -Plong}; {@code -Drunink.replays=17} repeats one, {@code 0-99} a hundred.
 */
final class ReplayIT {

    private static final int TRIALS = 8;
    private static final int TRIALS_LONG = 200;

    /** Rows that a trial replays; one of them stays wrong. */
    private static final int EACH = 4;

    private static final String CONTRACT =
            """
            import io.runink.api.*;
            @Contract(id = "order", version = "1.0.0")
            record Order(
                    @Required long id,
                    @GreaterThan("0") double price,
                    @Pii @Length(max = 12) String customer) {}
            """;

    private static final String SCENARIOS =
            """
            @contract("Order.java")
            Feature: orders

            Scenario: collect
              @source("csv://in/orders.csv", contract="Order")
              @sink("csv://out/all/", mode="append")
              @dlq("json://out/rejected.json")

            Scenario: latest
              @source("csv://in/latest.csv", contract="Order")
              @sink("csv://out/latest.csv")
              @dlq("json://out/refused.json")
            """;

    @TempDir static Path temporary;

    private static Runi runi;
    private static long server;
    private static String parent;
    private static long usualMillis;

    /** The ids that each run has in its quarantine, by run. */
    private static final Map<String, Set<Long>> open = new TreeMap<>();

    private static int rows() {
        return EACH * (Boolean.getBoolean("runink.long") ? TRIALS_LONG : TRIALS);
    }

    static LongStream seeds() {
        String range = System.getProperty("runink.replays", "");
        if (range.isEmpty()) {
            return LongStream.range(0, rows() / EACH);
        }
        String[] ends = range.split("-", 2);
        return LongStream.rangeClosed(
                Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1]));
    }

    @BeforeAll
    static void prepare() throws Exception {
        assumeTrue(Runi.root(), "what slices hold is seen by root");
        runi = new Runi(Files.createDirectory(temporary.resolve("workspace")));
        Files.createDirectory(runi.folder().resolve("in"));
        Files.writeString(runi.folder().resolve("Order.java"), CONTRACT);
        Files.writeString(runi.folder().resolve("orders.dsl"), SCENARIOS);
        StringBuilder orders = new StringBuilder("id,price,customer\n");
        for (int id = 1; id <= 2 * rows(); id++) {
            // Every second row is invalid, and a quarter of those cannot be repaired.
            String price = id % 2 == 0 ? "5" : id % (2 * EACH) == 1 ? "0" : "-5";
            orders.append(id).append(',').append(price).append(",alice\n");
        }
        Files.writeString(runi.folder().resolve("in/orders.csv"), orders);
        startServer();
        JsonNode first = run("collect");
        parent = first.path("run").asText();
        assertThat(first.path("rows").path("quarantined").asInt()).isEqualTo(rows());
        open.put(parent, ids(parent));
        long began = System.nanoTime();
        runi.run("quarantine", "fix", parent, "--rows", "1-2").exits(1);
        usualMillis = (System.nanoTime() - began) / 1_000_000;
    }

    private static void startServer() {
        String said = runi.run("server", "start").exits(0).out();
        server = Long.parseLong(said.replaceAll("\\D+", ""));
    }

    @AfterAll
    static void stop() {
        if (runi != null) {
            runi.run("server", "stop");
        }
    }

    private static JsonNode run(String scenario) {
        return runi.run("run", "--scenario", "orders.dsl", "--name", scenario, "--json")
                .exits(0)
                .json();
    }

    /** Returns the IDs of a run's unresolved rows. */
    private static Set<Long> ids(String run) {
        JsonNode shown =
                runi.run("quarantine", "show", run, "--open", "--limit", "10000", "--json")
                        .exits(0)
                        .json();
        assertThat(shown.path("parent").asText("")).isEqualTo(run.equals(parent) ? "" : parent);
        Set<Long> ids = new TreeSet<>();
        shown.path("rows").forEach(it -> ids.add(it.path("record").path("id").asLong()));
        return ids;
    }

    private static List<Long> written() throws IOException {
        List<Long> ids = new ArrayList<>();
        try (var files = Files.list(runi.folder().resolve("out/all"))) {
            for (Path file : files.filter(it -> it.toString().endsWith(".csv")).toList()) {
                Files.readAllLines(file).stream()
                        .skip(1)
                        .forEach(it -> ids.add(Long.parseLong(it.substring(0, it.indexOf(',')))));
            }
        }
        return ids;
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void eachRowIsInTheSinkOnceOrInQuarantine(long seed) throws Exception {
        SplittableRandom random = new SplittableRandom(seed);
        long first = 1 + EACH * (seed % (rows() / EACH));
        String rows = first + "-" + (first + EACH - 1);
        Process command =
                runi.start(
                        "quarantine",
                        "replay",
                        parent,
                        "--rows",
                        rows,
                        "--set",
                        "price = price * -1.0",
                        "--json");
        Thread.sleep((long) (random.nextDouble() * 0.9 * usualMillis));
        // A server takes longer to start than a slice, so it is the victim less often.
        boolean whole = random.nextInt(8) == 0;
        List<Long> slices = Footprint.holding(server, runi.folder() + "/", "");
        if (whole) {
            Slices.kill(server);
        } else if (!slices.isEmpty()) {
            Slices.kill(slices.get(random.nextInt(slices.size())));
        }
        Runi.Result result = runi.result(command);
        if (whole) {
            ProcessHandle.of(server).ifPresent(it -> it.onExit().join());
            startServer();
        }
        // A restarted server resumes a queued run even though no client is waiting.
        runi.endedRuns();
        judge("-Drunink.replays=" + seed + ": " + whole + " " + slices + " " + result);
    }

    /** Every row is accounted for, and so is each run. */
    private static void judge(String trial) throws IOException {
        for (JsonNode run : runi.run("runs", "list", "--json").exits(0).json().path("runs")) {
            JsonNode rows = run.path("rows");
            assertThat(run.path("status").asText()).as(trial).isIn("completed", "failed");
            if (run.path("status").asText().equals("completed")) {
                assertThat(rows.path("read").asLong())
                        .as(trial)
                        .isEqualTo(
                                rows.path("written").asLong()
                                        + rows.path("quarantined").asLong()
                                        + rows.path("filtered").asLong());
                // A dry run keeps nothing.
                if (rows.path("quarantined").asLong() > 0
                        && run.path("scenario").asText().equals("collect")
                        && Files.exists(kept(run.path("run").asText()))) {
                    open.computeIfAbsent(run.path("run").asText(), ReplayIT::ids);
                }
            }
        }
        open.put(parent, ids(parent));
        List<Long> all = new ArrayList<>(written());
        open.values().forEach(all::addAll);
        assertThat(all)
                .as(trial)
                .doesNotHaveDuplicates()
                .containsExactlyInAnyOrderElementsOf(
                        LongStream.rangeClosed(1, 2L * rows()).boxed().toList());
    }

    private static Path kept(String run) {
        return runi.home().resolve("quarantine").resolve(run + ".jsonl");
    }

    @Test
    void aDatasetThatEachRunReplacesIsMadeAnewWithEveryCorrection() throws IOException {
        Path source = runi.folder().resolve("in/latest.csv");
        Files.writeString(
                source,
                "id,price,customer\n1,5,alice\n2,-5,bob\n3,0,carol\n4,1,a name that is too long\n");
        String run = run("latest").path("run").asText();
        Path corrected = runi.folder().resolve("corrected.jsonl");
        String rejected = runi.run("quarantine", run).exits(0).out();
        assertThat(rejected).doesNotContain("bob");
        Files.writeString(corrected, rejected.replace("\"-5\"", "\"50\"").replace("-5.0", "50"));

        JsonNode tried =
                runi.run("quarantine", "fix", run, "--file", "corrected.jsonl", "--json")
                        .exits(1)
                        .json();
        assertThat(tried.path("pass").asInt()).isEqualTo(1);
        assertThat(tried.path("rejected").asInt()).isEqualTo(2);
        JsonNode again =
                runi.run("quarantine", "replay", run, "--file", "corrected.jsonl", "--json")
                        .exits(0)
                        .json();

        Path out = runi.folder().resolve("out/latest.csv");
        assertThat(out).content().contains("1,5", "2,50", "bob").doesNotContain("carol");
        assertThat(runi.run("quarantine", "show", run, "--open", "--json").json().path("rows"))
                .isEmpty();
        // What was corrected before stays corrected.
        String next = again.path("run").asText();
        runi.run("quarantine", "discard", next, "--rule", "customer.length", "--reason", "a test")
                .exits(0);
        runi.run("quarantine", "replay", next, "--set", "price = 7.0").exits(0);
        assertThat(out).content().contains("2,50", "3,7").doesNotContain("too long");
        assertThat(runi.run("quarantine", "replay", next, "--json").exits(3).codes())
                .containsExactly("RNK-QUARANTINE-001");
    }
}
