package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.runink.connector.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows rejected rows and their corrections through later runs. */
final class QuarantineKeysIT {
    private static final int KEYS = 12;
    private static final String FILE = "\"csv://in.csv\"";
    private static final String TABLE = "\"postgres://{db}/k.source\"";
    private static final String TARGET = "\"postgres://{db}/k.target\", mode=";
    private static final String NEGATE = "amount = -amount";

    @TempDir static Path home;
    private static DedicatedServer server;
    private static int herds;

    @TempDir Path folder;
    private final PostgresServer database = PostgresServer.shared();
    private final Map<Integer, Integer> amounts = new TreeMap<>();
    private Runi runi;
    private OperatedHerd herd;
    private int version;

    @BeforeAll
    static void start() {
        server = new DedicatedServer(new Runi(home));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void prepare() throws Exception {
        runi = server.in(folder);
        herd = new OperatedHerd(runi, "k" + ++herds);

        // The generated histories cover the same connectors and commands in processes.
        TestHerd.named(herd.name(), runi).inThreads().apply();
        database.execute(
                "DROP SCHEMA IF EXISTS k CASCADE",
                "CREATE SCHEMA k",
                "CREATE TABLE k.source (id bigint PRIMARY KEY, amount bigint, version bigint)",
                "CREATE TABLE k.target (LIKE k.source INCLUDING ALL)");
        runi.write(
                "environments/dev.toml",
                """
                herd = "%s"
                [connections.db]
                address = "postgres://localhost:%d/postgres"
                user = "postgres"
                secrets = ["db"]
                tls = "off"
                """
                        .formatted(herd.name(), database.port()));
        runi.given(PostgresServer.PASSWORD).run("secrets", "put", "db").exits(0);
        contract("", "long version");
    }

    private void contract(String label, String column) throws IOException {
        runi.write(
                "Item.java",
                """
                import io.runink.api.*;
                @Contract(id = "%s", version = "1.0.0") %s
                record Item(@PrimaryKey long id, @GreaterThan("0") long amount, %s) {}
                """
                        .formatted(herd.name(), label, column));
    }

    private void scenario(String source, String sink) throws IOException {
        runi.write(
                "load.dsl",
                """
                @contract("Item.java")
                Feature: load
                Scenario: Load
                  @source(%s, contract="Item")
                  @sink(%s)
                  @dlq("json://rejected.json")
                """
                        .formatted(source, sink));
    }

    private void put(int id, int amount) throws Exception {
        amounts.put(id, amount);
        database.execute(
                "DELETE FROM k.source WHERE id = " + id,
                "INSERT INTO k.source VALUES (%d, %d, %d)".formatted(id, amount, ++version));
        // A changed row moves, so that lines do not identify rows.
        List<String> rows =
                database.query(
                        "SELECT concat_ws(',', id, amount, version) FROM k.source ORDER BY"
                                + " version");
        runi.write("in.csv", "id,amount,version\n" + String.join("\n", rows) + "\n");
    }

    private JsonNode load(String... options) {
        return runi.run(
                        Stream.concat(
                                        Stream.of("run", "--scenario", "load.dsl", "--json"),
                                        Stream.of(options))
                                .toArray(String[]::new))
                .exits(0)
                .json();
    }

    private String replay(String run, String set) {
        return runi.run("quarantine", "replay", run, "--set", set).exits(0).out();
    }

    private List<Integer> open(String run) {
        return OperatedHerd.items(herd.json("quarantine", "show", run, "--open").path("rows"))
                .map(it -> it.at("/record/id").asInt())
                .toList();
    }

    private List<String> written(String sink) throws Exception {
        return sink.startsWith(TARGET)
                ? database.query("SELECT id || ',' || amount FROM k.target")
                : Files.readAllLines(folder.resolve("out.csv")).stream()
                        .skip(1)
                        .map(it -> it.substring(0, it.lastIndexOf(',')))
                        .toList();
    }

    static Stream<Arguments> histories() {
        return IntStream.range(0, Integer.getInteger("keys.histories", Sample.LONG ? 20 : 1))
                .boxed()
                .flatMap(it ->
                        Stream.of(
                                Arguments.of(4 * it, FILE, "\"csv://out.csv\""),
                                Arguments.of(4 * it + 1, FILE, TARGET + "\"upsert\""),
                                Arguments.of(4 * it + 2, TABLE, TARGET + "\"merge\""),
                                Arguments.of(
                                        4 * it + 3,
                                        TABLE + ", since=\"version\"",
                                        TARGET + "\"upsert\"")));
    }

    @ParameterizedTest
    @MethodSource("histories")
    void eachKeyIsEitherRightInTheTargetOrOpenOnce(int seed, String source, String sink)
            throws Exception {
        TestHerd.named(herd.name(), runi).inProcesses().apply();
        Random random = new Random(seed);
        Set<Integer> corrected = new HashSet<>();
        scenario(source, sink);
        for (int round = 0; round < 6; round++) {
            put(0, 1);
            for (int id = 1; id <= KEYS; id++) {
                if (round == 0 || random.nextInt(3) == 0) {
                    put(id, (1 + random.nextInt(3)) * (random.nextBoolean() ? 1 : -1));
                    corrected.remove(id);
                }
            }
            load();
            List<String> rejecting = herd.rejecting();
            List<Integer> invalid =
                    amounts.keySet().stream()
                            .filter(it ->
                                    amounts.getOrDefault(it, 0) < 0 && !corrected.contains(it))
                            .toList();
            assertThat(rejecting.stream().flatMap(it -> open(it).stream()))
                    .as("round " + round)
                    .containsExactlyInAnyOrderElementsOf(invalid);
            if (round % 2 == 1) {
                rejecting.forEach(it -> replay(it, NEGATE));
                corrected.addAll(invalid);
                assertThat(herd.states().values()).containsExactly("current");
            }
            assertThat(written(sink))
                    .as("round " + round)
                    .containsAll(
                            amounts.entrySet().stream()
                                    .filter(it ->
                                            it.getValue() > 0 || corrected.contains(it.getKey()))
                                    .map(it -> it.getKey() + "," + Math.abs(it.getValue()))
                                    .toList());
        }
    }

    @Test
    void aCorrectedRowThatIsRejectedAgainGetsBothCorrections() throws Exception {
        scenario(TABLE, TARGET + "\"merge\"");
        put(1, 5);
        put(2, -7);
        replay(load().path("run").asText(), "amount = amount + 4");
        replay(load().path("run").asText(), NEGATE);
        assertThat(load().at("/rows/quarantined").asInt()).isZero();
        assertThat(written(TARGET)).containsExactlyInAnyOrder("1,5", "2,3");
        assertThat(herd.rejecting()).isEmpty();
    }

    @Test
    void aWithdrawnCorrectionOutdatesItsDatasetAndStillAppliesToRepetitions() throws Exception {
        scenario(FILE, "\"csv://out.csv\"");
        put(1, 5);
        put(2, -7);
        String first = load().path("run").asText();
        runi.write("edited.jsonl", runi.run("quarantine", first).out().replace("-7", "70"));
        assertThat(runi.run("quarantine", "replay", first, "--file", "edited.jsonl").exits(0).out())
                .contains("Later runs apply 1 correction");
        JsonNode second = load();
        assertThat(second.path("warnings").findValuesAsText("code")).contains("RNK-QUARANTINE-015");
        assertThat(written("")).contains("2,70");
        runi.run("verify", "--scenario", "load.dsl").exits(0);
        assertThat(runi.run("quarantine", "show", first).out()).contains("later runs apply");

        runi.run("quarantine", "withdraw", first).exits(0);
        assertThat(runi.run("quarantine", "withdraw", first, "--json").codes())
                .containsExactly("RNK-QUARANTINE-001");
        assertThat(herd.states().values()).containsExactly("outdated");
        runi.run("runs", "repeat", second.path("run").asText()).exits(0);
        herd.json("refresh");
        assertThat(written("")).containsExactly("1,5");
        assertThat(open(herd.rejecting().getFirst())).containsExactly(2);
    }

    @Test
    void aRowIsNotCorrectedOnTopOfAWithdrawnCorrection() throws Exception {
        scenario(FILE, "\"csv://out.csv\"");
        put(1, 5);
        put(2, -7);
        String first = load().path("run").asText();
        runi.run("quarantine", "replay", first, "--set", "amount = amount + 4");
        String second = load().path("run").asText();
        runi.run("quarantine", "withdraw", first).exits(0);
        assertThat(runi.run("quarantine", "replay", second, "--set", NEGATE, "--json").codes())
                .containsExactly("RNK-QUARANTINE-007");
        Files.delete(runi.home().resolve("quarantine/" + second + ".keys"));
        assertThat(runi.run("quarantine", "replay", second, "--set", NEGATE, "--json").codes())
                .containsExactly("RNK-QUARANTINE-007");
    }

    @Test
    void onlyALaterPartitionSupersedesAKeyAndNeverItsDuplicate() throws Exception {
        scenario("\"csv://{day}.csv\"", TARGET + "\"upsert\"");
        runi.write("2026-03-02.csv", "id,amount,version\n1,5,2\n1,6,2\n2,-7,2\n");
        String run = load("--partition=2026-03-02").path("run").asText();
        for (String day : List.of("2026-03-01", "2026-03-03")) {
            assertThat(open(run)).containsExactlyInAnyOrder(1, 2);
            runi.write(day + ".csv", "id,amount,version\n1,5,0\n2,7,0\n");
            load("--partition=" + day);
        }
        assertThat(open(run)).containsExactly(1);
    }

    @Test
    void aCorrectionAppliesToAColumnarSource() throws Exception {
        put(1, 5);
        put(2, -7);
        runi.write(
                "Any.java",
                """
                import io.runink.api.*;
                @Contract(id = "any", version = "1.0.0")
                record Item(long id, long amount, long version) {}
                """);
        scenario(FILE, "\"parquet://in.parquet\"");
        runi.write(
                "load.dsl",
                Files.readString(folder.resolve("load.dsl")).replace("Item.java", "Any.java"));
        load();
        scenario("\"parquet://in.parquet\"", "\"csv://out.csv\"");
        replay(load().path("run").asText(), NEGATE);
        assertThat(load().at("/rows/quarantined").asInt()).isZero();
        assertThat(written("")).containsExactly("1,5", "2,7");
    }

    @Test
    void theLatestOfTwoCorrectionsApplies() throws Exception {
        scenario(TABLE, TARGET + "\"merge\"");
        put(1, 5);
        put(2, -7);
        String first = load().path("run").asText();
        replay(load().path("run").asText(), NEGATE);
        replay(first, "amount = 1000");
        put(1, -5);
        String last = load().path("run").asText();
        assertThat(runi.run("quarantine", "discard", last, "--reason", "test").exits(0).err())
                .contains("RNK-QUARANTINE-018");
        assertThat(written(TARGET)).containsExactlyInAnyOrder("1,5", "2,1000");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRefreshDeliversAPastPartitionToAnIncrementalReader(boolean partitioned) throws Exception {
        scenario("\"csv://{day}.csv\"", TABLE + ", mode=\"upsert\"");
        runi.write("q.sql", "SELECT *, to_timestamp(version) AS at FROM k.source");
        runi.write(
                "copy.dsl",
                """
                @contract("Item.java")
                Feature: copy
                Scenario: Copy
                  @source("postgres://{db}/", since="at", lag="1s", contract="Item", query="q.sql")
                  @sink(%s"upsert")
                """
                        .formatted(TARGET));
        for (int day : List.of(1, 3, 2)) {
            runi.write(
                    "2026-03-0" + day + ".csv", "id,amount,version\n%d,5,%d\n".formatted(day, day));
            load("--partition=2026-03-0" + day);
            if (partitioned) {
                herd.json("run", "--scenario", "copy.dsl", "--partition=2026-03-0" + day);
            } else {
                herd.json("run", "--scenario", "copy.dsl");
            }
            assertThat(
                            herd.json("datasets", "status")
                                    .findValuesAsText("state")
                                    .contains("outdated"))
                    .isEqualTo(day == 2);
        }
        herd.json("refresh");
        assertThat(written(TARGET)).containsExactlyInAnyOrder("1,5", "2,5", "3,5");
        assertThat(herd.states().values()).containsOnly("current");
    }

    @Test
    void aDamagedQueueCostsItsCorrectionsButNotTheRun() throws Exception {
        scenario(FILE, "\"csv://out.csv\"");
        put(1, 5);
        put(2, -7);
        String first = load().path("run").asText();
        replay(first, NEGATE);
        Files.writeString(runi.home().resolve("quarantine/" + first + ".jsonl"), "damaged\n");
        JsonNode second = load();
        assertThat(second.path("warnings").findValuesAsText("code")).contains("RNK-QUARANTINE-016");
        assertThat(open(second.path("run").asText())).containsExactly(2);
    }

    @Test
    void correctionsNeitherChangePersonalColumnsNorRestoreErasedPersons() throws Exception {
        contract(
                "@Label(name = \"subject-key\", value = \"id\")",
                "@Pii @Length(max = 5) String name");
        scenario(FILE, "\"csv://out.csv\"");
        runi.write("in.csv", "id,amount,name\n1,5,ann\n2222,-7,bob\n3,5,carolina\n");
        String first = load().path("run").asText();
        runi.run("quarantine", "replay", first, "--rule", "amount.greater-than", "--set", NEGATE)
                .exits(0);
        assertThat(replay(herd.rejecting().getFirst(), "name = 'carol'"))
                .contains("Also correct 1 row in the source");
        assertThat(open(load().path("run").asText())).containsExactly(3);
        assertThat(written("")).containsExactly("1,5", "2222,7");

        JsonNode plan =
                runi.run(
                                "compliance",
                                "erase",
                                "2222",
                                "--herd",
                                herd.name(),
                                "--request",
                                "--json")
                        .json();
        JsonNode erasure =
                runi.run("compliance", "approve", plan.path("request").asText(), "--json").json();
        assertThat(erasure.path("state").asText()).as(plan + "\n" + erasure).isEqualTo("done");
        assertThat(written("")).containsExactly("1,5");
        assertThat(load().path("warnings").findValuesAsText("code"))
                .doesNotContain("RNK-QUARANTINE-015", "RNK-QUARANTINE-016");
        assertThat(written("")).containsExactly("1,5");
    }

    @ParameterizedTest
    @ValueSource(strings = {"refresh", "rebuild", "accept"})
    void aRepairedReferenceRowReachesRowsBehindTheBookmark(String remedy) throws Exception {
        String mode = remedy.equals("refresh") ? "upsert" : "append";
        scenario(FILE, "\"csv://out.csv\"");
        put(1, 1);
        put(2, 1);
        put(3, 1);
        runi.write("in.csv", "id,amount,version\n1,5,1\n2,-7,1\n");
        String run = load().path("run").asText();
        runi.write(
                "price.dsl",
                """
                @contract("Item.java")
                Scenario: Price
                  @source(%s, since="version", contract="Item", name="s")
                  @source("csv://out.csv", contract="Item", name="p")
                  @step("sql", "SELECT p.* FROM s JOIN p USING (id)", from=["s", "p"])
                  @sink(%s"%s")
                """
                        .formatted(TABLE, TARGET, mode));
        runi.run("run", "--scenario", "price.dsl").exits(0);
        assertThat(written(TARGET)).containsExactly("1,5");

        replay(run, NEGATE);
        assertThat(herd.states())
                .containsEntry("k.target", mode.equals("upsert") ? "outdated" : "incomplete");
        // A regular run reads the repaired file, but not the row that needs it.
        runi.run("run", "--scenario", "price.dsl").exits(0);
        assertThat(written(TARGET)).containsExactly("1,5");
        if (mode.equals("upsert")) {
            assertThat(herd.states()).containsEntry("k.target", "outdated");

            assertThat(herd.run("refresh").exits(0).out()).contains("affect earlier rows");
        } else {
            assertThat(herd.run("today").out()).contains("incomplete", "a refresh cannot correct");
            assertThat(herd.run("refresh").exits(1).out()).contains("blocked", "--accept 'Price'");
        }
        if (remedy.equals("rebuild")) {
            database.execute("TRUNCATE k.target");
            herd.json("run", "--scenario", "price.dsl", "--again");
        } else if (remedy.equals("accept")) {
            correctAndAccept();
        }
        assertThat(written(TARGET)).containsExactlyInAnyOrder("1,5", "2,7");
        assertThat(herd.states()).containsEntry("k.target", "current");
    }

    private void correctAndAccept() throws Exception {
        runi.write(
                "report.dsl",
                """
                @contract("Item.java")
                Scenario: Report
                  @source("postgres://{db}/k.target", contract="Item")
                  @sink("csv://report.csv")
                """);
        herd.json("run", "--scenario", "report.dsl");
        database.execute("INSERT INTO k.target VALUES (2, 7, 1)");
        assertThat(
                        herd.json("refresh", "--accept", "Price", "--dry-run")
                                .findValuesAsText("outcome"))
                .containsExactly("accepted", "planned");
        assertThat(herd.states()).containsEntry("report.csv", "incomplete");

        assertThat(herd.json("refresh", "--accept", "Price").findValuesAsText("outcome"))
                .containsExactly("accepted", "completed");

        assertThat(folder.resolve("report.csv")).content().contains("2,7");
        assertThat(herd.run("datasets", "status").out()).contains("a user accepted");
        assertThat(herd.run("refresh", "--accept", "Price", "--json").codes())
                .containsExactly("RNK-REFRESH-003");
    }

    @Test
    void anAppendingReaderGetsAReplayedRowOnceAndRewrittenRowsOnlyWithConsent() throws Exception {
        scenario(FILE, TABLE + ", mode=\"upsert\"");
        database.execute("ALTER TABLE k.target DROP CONSTRAINT target_pkey");
        runi.write(
                "log.dsl",
                """
                @contract("Item.java")
                Scenario: Log
                  @source(%s, since="id", contract="Item")
                  @sink(%s"append")
                """
                        .formatted(TABLE, TARGET));
        runi.write("in.csv", "id,amount,version\n1,-5,1\n2,7,1\n");
        String run = load("--partition=2026-03-01").path("run").asText();
        herd.json("run", "--scenario", "log.dsl");
        replay(run, NEGATE);
        herd.json("refresh");
        assertThat(written(TARGET)).containsExactlyInAnyOrder("1,5", "2,7");

        runi.write("in.csv", "id,amount,version\n1,5,1\n2,8,1\n");
        assertThat(herd.run("refresh").exits(4).out()).contains("'Log' may append again");
        assertThat(herd.run("refresh", "--repeat", "Load").exits(4).out())
                .contains("unless you have emptied it")
                .doesNotContain("--accept");
        assertThat(written(TARGET)).hasSize(2);
        herd.json("run", "--scenario", "log.dsl");
        assertThat(herd.states()).containsEntry("k.target", "outdated");

        database.execute("TRUNCATE k.target");
        herd.json("refresh", "--repeat", "Log");
        assertThat(written(TARGET)).containsExactlyInAnyOrder("1,5", "2,8");
    }

    @Test
    void aRereadThatMayRestoreAnOldVersionNeedsConsent() throws Exception {
        scenario("\"csv://in/\", since=\"modified\"", TARGET + "\"upsert\"");
        runi.write("in/1.csv", "id,amount,version\n1,5,1\n2,-7,1\n");
        String first = load().path("run").asText();
        replay(first, NEGATE);
        runi.write("in/2.csv", "id,amount,version\n1,6,2\n");
        load();
        runi.run("quarantine", "withdraw", first).exits(0);

        assertThat(herd.run("refresh").exits(4).out()).contains("restore the oldest", "--accept");
        herd.json("refresh", "--accept", "Load");

        assertThat(written(TARGET)).contains("1,6");
        assertThat(herd.states().values()).containsExactly("current");
    }
}
