package io.runink.acceptance;

import static io.runink.acceptance.ReusedSlices.idle;
import static io.runink.acceptance.ReusedSlices.surviving;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests when runs share processes, and that sharing changes no result. */
@SuppressWarnings("InlineFormatString") // More readable as a file.
final class SliceReuseIT {

    private static final String ON = "reuse-slices = true";

    private static final String CONTRACTS =
            """
            import io.runink.api.*;
            class People {
                @Contract(id = "person", version = "1.0.0", owner = "desk")
                @Label(name = "subject-key", value = "id")
                record Person(@Required @Unique String id, @Pii String email, @AtLeast("0") Integer age) {}

                static int calls;

                /** The age shows what earlier rows and runs have left in the JVM. */
                @Step("Count")
                static Person count(Person it) {
                    int earlier = System.getProperty("acme.seen") == null ? 0 : 100;
                    System.setProperty("acme.seen", "yes");
                    return new Person(it.id(), it.email(), earlier + calls++);
                }
            }
            """;

    private static final String SCENARIO =
            """
            @herd("%s")
            @contract("People.java")
            Feature: People
            Scenario: Copy
              @source("csv://people.csv", contract="Person")
              %s
              @sink("json://out/people.json", reveal="email")
              @dlq("json://out/rejected.json")
            """;

    private static final String MASK = "@step(\"mask\", \"email\", key=\"people\")";

    @TempDir static Path temporary;
    private static LeasedServer server;

    @BeforeAll
    static void start() {
        server = LeasedServer.acquire();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static Runi workspace(String herd, String policy, String steps) throws IOException {
        Runi runi = server.in(Files.createDirectory(temporary.resolve(herd)));
        return filled(runi, herd, policy, steps);
    }

    private static Runi filled(Runi runi, String herd, String policy, String steps)
            throws IOException {
        ReusedSlices.herd(runi, herd, FiveCommandsTest.level(), policy);
        runi.write("People.java", CONTRACTS);
        runi.write(
                "people.csv",
                "id,email,age\nP1,ada@example.org,36\nP2,alan@example.org,-1\nP3,grace@example.org,41\n");
        runi.write("copy.dsl", SCENARIO.formatted(herd, steps));
        return runi;
    }

    private static Map<String, Long> run(Runi runi, String... options) {
        return ReusedSlices.run(runi, Trade.concat(options, "--scenario", "copy.dsl"));
    }

    private static String output(Runi runi) throws IOException {
        return Files.readString(runi.folder().resolve("out/people.json"));
    }

    private static JsonNode receipt(Runi runi, JsonNode run) throws IOException {
        runi.run("runs", "receipt", run.path("run").asText(), "--out", "receipt.json").exits(0);
        ObjectMapper json = new ObjectMapper();
        String payload =
                json.readTree(runi.folder().resolve("receipt.json").toFile())
                        .path("payload")
                        .asText();
        return json.readTree(Base64.getDecoder().decode(payload)).path("predicate");
    }

    /** The JVM silently ignores a cache that was built with other paths or options. */
    @Test
    void slicesUseTheClassCacheOfTheirIsolationLevel() throws IOException {
        assumeTrue(
                Files.exists(Runi.distribution().resolve("lib/prepared")),
                "the caches have not been built");
        Runi runi = workspace("cached", ON, "");
        for (String level : List.of(FiveCommandsTest.level(), "process")) {
            ReusedSlices.herd(runi, "cached", level, ON);
            String cache = level.equals("process") ? "/process.aot" : "/slice.aot";

            assertThat(run(runi).values())
                    .isNotEmpty()
                    .allSatisfy(pid ->
                            assertThat(Path.of("/proc/" + pid + "/maps"))
                                    .content()
                                    .contains(cache));
        }
    }

    @Test
    void theMainJobGivesTheSameOutputsAndOriginsWithAndWithoutReuse() throws IOException {
        Runi runi = server.in(Files.createDirectory(temporary.resolve("trades")));
        runi.run("herd", "init", "trades").exits(0);
        Trade.compile(runi).exits(0);
        Trade.synth(runi).exits(0);
        Map<String, Long> first = ReusedSlices.run(runi, "--dag", Trade.DAG);

        JsonNode reused = runi.run("run", "--dag", Trade.DAG, "--json").exits(0).json();

        assertThat(ReusedSlices.processes(reused)).isEqualTo(first);
        assertThat(first.values()).hasSize(3).doesNotHaveDuplicates();
        assertThat(idle(runi, "trades")).containsExactlyInAnyOrderElementsOf(first.values());
        assertThat(receipt(runi, reused).path("reusedSlices"))
                .hasToString("{\"sink\":1,\"source\":1,\"steps\":1}");
        long claims = ReusedSlices.list(runi).at("/pool/reused").asLong();
        JsonNode repeated =
                runi.run("runs", "repeat", reused.path("run").asText(), "--json").exits(0).json();
        assertThat(repeated.path("same").asBoolean()).isTrue();
        assertThat(ReusedSlices.list(runi).at("/pool/reused").asLong())
                .as("a repetition takes new slices")
                .isEqualTo(claims);

        Path herd = runi.folder().resolve("herd/trades.herd");
        Files.writeString(herd, Files.readString(herd).replace(ON, ""));
        runi.run("herd", "apply", herd.toString()).exits(0);
        Map<String, Long> single = ReusedSlices.run(runi, "--dag", Trade.DAG);
        JsonNode fresh = runi.run("run", "--dag", Trade.DAG, "--json").exits(0).json();

        assertThat(ReusedSlices.processes(fresh).values())
                .doesNotContainAnyElementsOf(single.values())
                .doesNotContainAnyElementsOf(first.values());
        assertThat(receipt(runi, fresh).has("reusedSlices")).isFalse();
        for (String part : List.of("outputs", "inputs", "rows", "balance")) {
            assertThat(reused.path(part)).as(part).isNotEmpty().isEqualTo(fresh.path(part));
        }
        assertThat(origins(runi, reused)).isNotEmpty().isEqualTo(origins(runi, fresh));
        assertThat(runi.run("doctor").out())
                .containsPattern("not enabled in: .*trades")
                .contains(ON);
    }

    /** Returns the contents of the files of a run's row index. */
    private static List<String> origins(Runi runi, JsonNode run) throws IOException {
        String id = run.path("run").asText();
        List<String> contents = new ArrayList<>();
        try (Stream<Path> files = Files.walk(runi.home().resolve("rows"))) {
            for (Path file :
                    files.filter(it -> Files.isRegularFile(it) && it.toString().contains(id))
                            .sorted()
                            .toList()) {
                contents.add(Files.readString(file, StandardCharsets.ISO_8859_1).replace(id, ""));
            }
        }
        return contents;
    }

    @Test
    void aContractFunctionsStaticStateDoesNotSurviveARun() throws IOException {
        Runi runi = workspace("counting", ON, "@step(\"Count\")");
        Map<String, Long> first = run(runi);
        String rows = output(runi);

        assertThat(run(runi)).isEqualTo(first);

        assertThat(output(runi)).isEqualTo(rows).contains("\"age\":0", "\"age\":101");
    }

    @Test
    void noSliceServesTwoHerds() throws IOException {
        Runi east = workspace("east", ON, "");
        Runi west = workspace("west", ON, "");
        Map<String, Long> owner = run(east);
        assertThat(run(west).values()).doesNotContainAnyElementsOf(owner.values());
        assertThat(run(east)).isEqualTo(owner);
    }

    @Test
    void aRotatedSecretAppliesToTheNextRunAndRetiresTheSliceThatHadIt() throws Exception {
        Runi runi = workspace("rotating", ON, MASK);
        Path key =
                runi.write(
                        runi.home().resolveSibling("secrets/rotating/people").toString(),
                        "first-key-of-thirty-two-characters");
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
        Map<String, Long> before = run(runi);
        String rows = output(runi);

        Files.writeString(key, "other-key-of-thirty-two-characters");
        Map<String, Long> after = run(runi);

        assertThat(output(runi)).isNotEqualTo(rows);
        assertThat(after)
                .containsEntry("source", before.remove("source"))
                .containsEntry("sink", before.remove("sink"));
        assertThat(before).hasSize(1);
        assertThat(surviving(before.values())).isEmpty();

        runi.given("first-key-of-thirty-two-characters")
                .run("secrets", "put", "people", "--herd", "rotating")
                .exits(0);
        assertThat(surviving(after.values())).isEmpty();
        run(runi);
        assertThat(output(runi)).isEqualTo(rows);
    }

    @Test
    void tasksShareASliceUntilTheirGrantIsRevoked() throws Exception {
        Runi runi = workspace("tasks", ON + "\n[grants]\ncommands = [\"true\"]", "");
        for (String name : List.of("copy", "other")) {
            runi.write(
                    name + ".dsl",
                    "@herd(\"tasks\")\nScenario: "
                            + name
                            + "\n  @task(\"command\", run=[\"true\"])\n");
        }
        Map<String, Long> first = run(runi);
        assertThat(ReusedSlices.run(runi, "--scenario", "other.dsl")).isNotEmpty().isEqualTo(first);

        ReusedSlices.herd(runi, "tasks", FiveCommandsTest.level(), ON);

        assertThat(runi.run("run", "--scenario", "copy.dsl").exit()).isNotZero();
        assertThat(surviving(first.values())).isEmpty();
    }

    @Test
    void aChangedSettingAppliesToTheNextRun() throws IOException {
        Runi runi = workspace("settings", ON, "");
        Map<String, Long> before = run(runi);
        runi.run("config", "set", "csv", "batch-rows", "1").exits(0);
        try {
            JsonNode report = runi.run("run", "--scenario", "copy.dsl", "--json").exits(0).json();

            assertThat(report.at("/steps/0/batches").asInt()).isGreaterThanOrEqualTo(3);
            assertThat(ReusedSlices.processes(report).get("source"))
                    .isNotEqualTo(before.get("source"));
        } finally {
            runi.run("config", "unset", "csv", "batch-rows").exits(0);
        }
    }

    @Test
    void aFailedRunEndsItsSlicesAndAKilledIdleSliceFailsNoRun() throws Exception {
        Runi runi = workspace("failing", ON, "");
        Map<String, Long> first = run(runi);
        Slices.kill(Objects.requireNonNull(first.get("source")));
        Map<String, Long> second = run(runi);
        assertThat(second)
                .containsEntry("sink", first.get("sink"))
                .doesNotContainValue(first.get("source"));

        runi.write("people.csv", "other,columns\n1,2\n");
        assertThat(runi.run("run", "--scenario", "copy.dsl").exit()).isNotZero();

        assertThat(second.values()).noneMatch(ReusedSlices::alive);
    }

    @Test
    void aQueryKeepsItsSourceAndSinkButNotTheSliceOfItsGeneratedPipeline() throws IOException {
        Runi runi = workspace("queries", ON, "");
        runi.write("numbers.csv", "id,amount\n1,20\n2,22\n");
        String select = "select sum(amount) as total from input";
        long reused = ReusedSlices.list(runi).at("/pool/reused").asLong();

        for (int i = 0; i < 2; i++) {
            assertThat(runi.run("query", select, "numbers.csv", "--herd", "queries").exits(0).out())
                    .contains("42");
        }

        JsonNode slices = ReusedSlices.list(runi);
        assertThat(slices.at("/pool/reused").asLong()).isGreaterThan(reused);
        assertThat(slices.path("slices"))
                .filteredOn(it -> it.path("herd").asText().equals("queries"))
                .filteredOn(it -> it.path("state").asText().equals("IDLE"))
                .extracting(it -> it.path("slice").asText())
                .contains("source", "sink")
                .doesNotContain("query");
    }

    @Test
    void auditsReuseSlicesAndASmallerBudgetEvictsThem() throws Exception {
        Runi runi = workspace("audits", ON, "");
        runi.run("audit", "--scenario", "copy.dsl", "--golden", "people.csv");
        List<Long> first = idle(runi, "audits");
        long reused = ReusedSlices.list(runi).at("/pool/reused").asLong();

        runi.run("audit", "--scenario", "copy.dsl", "--golden", "people.csv");

        assertThat(idle(runi, "audits")).hasSize(2).containsExactlyInAnyOrderElementsOf(first);
        assertThat(ReusedSlices.list(runi).at("/pool/reused").asLong()).isEqualTo(reused + 2);
        runi.run("config", "set", "agent", "idle-slices-mib", "0").exits(0);
        try {
            assertThat(surviving(first)).isEmpty();
            assertThat(run(runi).values()).noneMatch(ReusedSlices::alive);
        } finally {
            DedicatedServer.keepMoreSlices(runi);
        }
    }

    /** Policies and the death of the server would affect the other tests. */
    @Test
    void usersHaveSeparateSlicesWhichAnErasureAndTheServersDeathTerminate() throws Exception {
        Runi runi = new Runi(Files.createDirectory(temporary.resolve("shop")));
        try (DedicatedServer _ = new DedicatedServer(runi)) {
            filled(runi, "shop", ON, "");
            run(runi);
            runi.write(
                    "shop.policy",
                    "herd = \"shop\"\n[[permit]]\nwho = [\"alice\", \"bob\"]\nwhat = [\"operator\", \"engineer\"]\n");
            runi.run("policy", "apply", "shop.policy").exits(0);
            Map<String, Long> alice = run(runi, "--as", "alice");
            assertThat(run(runi, "--as", "bob").values())
                    .doesNotContainAnyElementsOf(alice.values());
            assertThat(run(runi, "--as", "alice")).isEqualTo(alice);

            String request =
                    runi.run("compliance", "erase", "P1", "--request", "--json", "--as", "alice")
                            .exits(0)
                            .json()
                            .path("request")
                            .asText();
            Map<String, Long> last = run(runi, "--as", "alice");
            JsonNode certificate =
                    runi.run("compliance", "approve", request, "--json", "--as", "bob").json();

            assertThat(certificate.path("finished").asText())
                    .as("%s", certificate)
                    .startsWith("20");
            assertThat(last.values()).noneMatch(ReusedSlices::alive);
            assertThat(idle(runi, "shop")).isEmpty();

            Map<String, Long> frozen = run(runi);
            assertThat(frozen.values()).allMatch(ReusedSlices::alive);
            long pid = runi.run("server", "status", "--json").json().path("pid").asLong();
            List<Long> below = Footprint.below(pid);
            Slices.kill(pid);
            assertThat(surviving(below)).isEmpty();
            // The next kernel removes the cgroups.
            runi.run("runs", "list").exits(0);
        }
    }
}
