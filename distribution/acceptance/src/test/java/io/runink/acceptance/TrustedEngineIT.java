package io.runink.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.runink.connector.jdbc.MariadbServer;
import io.runink.connector.postgres.PostgresServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tasks of a trusted engine read, mask and write directly, and stage in a bucket. */
final class TrustedEngineIT {

    private static final String ON = "--on=big";

    @TempDir static Path temporary;

    private static final PostgresServer database = PostgresServer.shared();
    private static LakePipelines lake;
    private static LeasedServer node;
    private static Runi runi;
    private static TestHerd herd;

    @BeforeAll
    static void prepare() throws IOException {
        node = LeasedServer.acquire();
        runi = node.in(Files.createDirectory(temporary.resolve("workspace")));
        EnginePipelines.clientOptions(temporary, Runi.JAVA_OPTIONS);
        CheapSlices.startOnDemand(runi);
        herd = TestHerd.unique(runi);
        lake =
                new LakePipelines(
                        herd,
                        "localhost:" + database.port(),
                        URI.create(MariadbServer.shared().address("mariadb", "")).getAuthority());
    }

    @BeforeEach
    void engine() throws IOException {
        herd.inProcesses().apply();
        lake.engine("local:2", temporary, 3);
    }

    @AfterEach
    void nothingRemainsStaged() {
        assertThat(lake.staged()).isEmpty();
        assertThat(lake.store.uploads(lake.prefix + "/rejected/")).isEmpty();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void aTableIsAsOnOneNodeAndItsRejectedRowsCanBeExplained() throws IOException {
        LakePipelines.Published expected = lake.load();
        assertThat(expected.rows()).hasSizeGreaterThan(LakePipelines.ROWS * 9 / 10);
        assertThat(expected.toString()).contains("id.unique").doesNotContain("@example.org");

        String table = lake.joined();
        JsonNode report = lake.run(ON);

        assertThat(lake.published(table, report)).isEqualTo(expected);
        assertThat(lake.dataFiles(table)).hasSize(4);
        assertThat(runi.run("explain", "--scenario", "shop.dsl", ON, "--json").exits(0).out())
                .contains("can read these secrets: lake, mask")
                .doesNotContain("this node copies", "runs locally");
        String run = report.path("run").asText();
        Path copy = runi.home().resolve("quarantine/" + run + ".jsonl");
        assertThat(runi.run("quarantine", "list", "--json").exits(0).out()).contains(run);
        assertThat(copy).doesNotExist();
        assertThat(runi.run("why", run, "--output=dlq", "--row=1").exits(0).out())
                .contains("amount");
        assertThat(copy).hasContent(lake.rejected(run));
        assertThat(
                        runi.run("why", run, "--output=out", "--row=2", "--json")
                                .exits(0)
                                .json()
                                .at("/from/line")
                                .asInt())
                .isEqualTo(4);
        runi.run("runs", "receipt", run, "--out", "receipt.json").exits(0);
        assertThat(runi.run("runs", "receipt", run, "--verify", "receipt.json").exits(1).out())
                .contains("unverified", "not outputs in external systems");
        String payload = runi.run("runs", "receipt", run).exits(0).json().path("payload").asText();
        assertThat(Base64.getDecoder().decode(payload))
                .asString(UTF_8)
                .containsPattern("\"engine\" ?: ?\"big\"");
        assertThat(runi.run("runs", "repeat", run).exits(1).out())
                .contains("could not be compared");
    }

    @Test
    void onlyOneAttemptOfEachPartIsPublishedAndRejectedRowsAreReplayed() throws IOException {
        herd.inThreads().apply();
        lake.engine("made:7/0", FakeEngine.in(temporary.resolve("twice")), 3);
        lake.store.put(lake.prefix + "/twice.csv", LakePipelines.customers(300) + "7,again\n");
        lake.scenario(
                """
                @source("s3://{lake}/twice.csv", contract="Customer", name="in")
                @sink("s3://{lake}/twice/", mode="append", format="json", name="files", from="in")
                @sink("iceberg://{tables}/sales.twice", mode="append", schema="evolve", from="in")
                """);

        String run = lake.run(ON).path("run").asText();

        assertThat(lake.dataFiles("twice")).hasSize(3);
        List<String> files = lake.store.keys(lake.prefix + "/twice/" + run);
        assertThat(files).hasSize(3);
        assertThat(files.stream().flatMap(it -> new String(lake.store.get(it), UTF_8).lines()))
                .hasSize(300)
                .doesNotHaveDuplicates();
        assertThat(lake.store.uploads(lake.prefix + "/twice/")).isEmpty();
        runi.run("quarantine", "replay", run, "--set", "customer = 300").exits(0);
        assertThat(lake.catalog.query("twice", "SELECT customer FROM FILES"))
                .hasSize(301)
                .doesNotHaveDuplicates();
    }

    @Test
    void aFailedRunLeavesNoFiles() throws IOException {
        // The fifth job writes the rows.
        lake.engine("made:7/5", FakeEngine.in(temporary.resolve("fails")), 3);
        lake.scenario(
                """
                @source("s3://{lake}/customers.csv", contract="Customer", name="in")
                @sink("s3://{lake}/fails/", mode="append", format="json", name="files", from="in")
                @sink("iceberg://{tables}/sales.fails", mode="append", schema="evolve", from="in")
                """);

        assertThat(runi.run(LakePipelines.command(ON)).codes()).containsExactly("RNK-ENGINE-002");

        assertThat(lake.catalog.exists("fails")).isFalse();
        assertThat(lake.dataFiles("fails")).isEmpty();
        assertThat(lake.store.keys(lake.prefix + "/fails/")).isEmpty();
        assertThat(lake.store.uploads(lake.prefix + "/fails/")).isEmpty();
    }

    @Test
    void anEngineWithoutEncryptionReceivesNoSecrets() throws IOException {
        lake.engine("made:7/0/plain", FakeEngine.in(temporary.resolve("plain")), 3);
        lake.scenario(
                """
                @source("s3://{lake}/customers.csv", contract="Customer")
                @sink("csv://plain.csv")
                """);

        assertThat(runi.run(LakePipelines.command(ON)).codes()).containsExactly("RNK-ENGINE-005");
    }

    @Test
    void aHeldRunIsPublishedLaterAndItsRowsAreTraced() throws IOException {
        runi.write(
                "Shop.java",
                Files.readString(runi.folder().resolve("Shop.java"))
                        + """
                        @Contract(id = "few", version = "1.0.0")
                        @RowCount(min = 1000)
                        @OnViolation(value = io.runink.api.contract.Action.HOLD_PUBLISH, of = RowCount.class)
                        record Few(int customer, String region) {}
                        """);
        runi.write("few.csv", LakePipelines.customers(90));
        lake.scenario(
                """
                @source("csv://few.csv", contract="Few", name="in")
                @sink("s3://{lake}/held/", mode="append", format="json", name="files", from="in")
                @sink("iceberg://{tables}/sales.held", mode="append", schema="evolve", from="in")
                """);

        JsonNode held = runi.run(LakePipelines.command(ON)).json();
        String run = held.path("run").asText();
        assertThat(held.path("status").asText()).as("%s", held).isEqualTo("held");
        assertThat(lake.catalog.exists("held")).isFalse();
        assertThat(lake.store.keys(lake.prefix + "/held/")).isEmpty();

        runi.run("runs", "publish", run).exits(0);
        assertThat(lake.catalog.query("held", "SELECT customer FROM FILES")).hasSize(90);
        assertThat(lake.store.keys(lake.prefix + "/held/" + run)).hasSize(3);
        assertThat(runi.run("why-not", "customer=80", "--run", run, "--json").exits(0).out())
                .contains("\"written\"");
    }

    @Test
    void tablesAndRowGroupsAreReadInShares() throws Exception {
        database.execute(
                "CREATE TABLE shares (customer int, region text) WITH (fillfactor = 10)",
                "INSERT INTO shares SELECT i % 29990, repeat(md5(i::text), 4)"
                        + " FROM generate_series(1, 30000) i");
        runi.write("ca.pem", database.ca());
        runi.given(PostgresServer.PASSWORD).run("secrets", "put", "db").exits(0);
        runi.run("config", "set", "io.runink.connector.parquet", "row-group-bytes", "262144")
                .exits(0);
        lake.scenario(
                """
                @source("%s", contract="Customer", name="in", user="postgres", ca="ca.pem", secrets=["db"])
                @sink("s3://{lake}/shares.parquet", name="file", from="in")
                @sink("iceberg://{tables}/sales.shares", mode="upsert", key="customer", schema="evolve", from="in")
                """
                        .formatted(database.address("shares")));
        assertThat(lake.run(ON).at("/rows/read").asInt()).isEqualTo(30_000);
        assertThat(lake.dataFiles("shares")).hasSize(3);
        assertThat(lake.catalog.query("shares", "SELECT customer FROM FILES")).hasSize(29_990);

        lake.scenario(
                """
                @source("s3://{lake}/shares.parquet", contract="Customer", name="file")
                @source("iceberg://{tables}/sales.shares", contract="Customer", name="table")
                @sink("s3://{lake}/groups/", mode="append", format="csv", name="a", from="file")
                @sink("csv://shares.csv", name="b", from=["file", "table"])
                """);
        JsonNode expected = lake.run();
        Path copy = Files.move(runi.folder().resolve("shares.csv"), temporary.resolve("shares"));
        JsonNode report = lake.run(ON);
        assertThat(report.path("balance")).isEqualTo(expected.path("balance"));
        assertThat(runi.folder().resolve("shares.csv")).hasSameBinaryContentAs(copy);
        assertThat(lake.store.keys(lake.prefix + "/groups/" + report.path("run").asText()))
                .hasSize(3);
    }

    @Test
    void aLockedTableIsWrittenToPartitionsByOneAttemptOfEachPart() throws Exception {
        lake.engine("made:7/0", FakeEngine.in(temporary.resolve("locked")), 3);
        MariadbServer server = MariadbServer.shared();
        server.execute(
                "CREATE TABLE locked (customer int PRIMARY KEY, region text)",
                "INSERT INTO locked SELECT seq * 10000, IF(seq % 2, 'a/b c', NULL) FROM seq_1_to_90");
        runi.run("plugin", "install", JdbcIT.driver()).exits(0);
        runi.write("maria.pem", server.ca());
        runi.given(MariadbServer.PASSWORD).run("secrets", "put", "maria").exits(0);
        lake.scenario(
                """
                @source("%s", contract="Customer", lock="read", user="%s", ca="maria.pem", secrets=["maria"])
                @sink("s3://{lake}/regions/", mode="append", format="json", partition="region")
                """
                        .formatted(server.address("mariadb", "locked"), MariadbServer.USER));
        String run = lake.run(ON).path("run").asText();
        String directory = lake.prefix + "/regions/";
        // The prefixes are part of a URL, and so are encoded a second time.
        for (String region : List.of("a%252Fb%2520c", "__HIVE_DEFAULT_PARTITION__")) {
            assertThat(lake.store.keys(directory + "region=" + region + "/" + run))
                    .hasSize(3)
                    .flatMap(it -> new String(lake.store.get(it), UTF_8).lines().toList())
                    .hasSize(45)
                    .doesNotHaveDuplicates();
            assertThat(lake.store.keys(directory + "region=" + region + "/_runink/commits/"))
                    .hasSize(1);
        }
        assertThat(lake.store.uploads(directory)).isEmpty();

        server.execute("DELETE FROM locked");
        List<String> before = lake.store.keys(directory);
        assertThat(lake.run(ON).at("/rows/read").asInt()).isZero();
        assertThat(lake.store.keys(directory)).isEqualTo(before);
    }
}
