package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.runink.connector.jdbc.MariadbServer;
import io.runink.connector.postgres.PostgresServer;
import io.runink.connector.s3.ObjectStore;
import io.runink.relational.Connections;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests connections to real servers, and inspects those with their own clients. */
final class ConnectionTrialsIT {

    @TempDir static Path folder;

    private static final PostgresServer POSTGRES = PostgresServer.shared();
    private static final MariadbServer MARIADB = MariadbServer.shared();
    private static final ObjectStore STORE = ObjectStore.shared();

    private static LeasedServer server;
    private static Runi runi;

    @BeforeAll
    static void start() throws Exception {
        POSTGRES.execute("CREATE DATABASE trials");
        server = LeasedServer.governed();
        runi = server.in(folder);
        runi.run("plugin", "install", JdbcIT.driver()).exits(0);
        TestHerd herd = TestHerd.named("trials", runi).inProcesses().apply();
        runi.write("postgres.pem", POSTGRES.ca());
        runi.write(
                "environments/dev.toml",
                """
                herd = "trials"
                [connections.warehouse]
                address = "postgres://localhost:%1$d/trials"
                user = "postgres"
                secrets = ["postgres"]
                tls = "off"
                [connections.encrypted]
                address = "postgres://localhost:%1$d/trials"
                user = "postgres"
                secrets = ["postgres"]
                ca = "postgres.pem"
                [connections.locked]
                address = "postgres://localhost:%1$d/trials"
                user = "postgres"
                secrets = ["lake"]
                tls = "off"
                [connections.guest]
                address = "postgres://localhost:%1$d/trials"
                user = "trial_guest"
                secrets = ["lake"]
                tls = "off"
                [connections.shop]
                address = "%2$s"
                user = "tester"
                secrets = ["mariadb"]
                tls = "off"
                [connections.lake]
                address = "s3://lake/trials"
                endpoint = "127.0.0.1:%3$d"
                user = "tester"
                secrets = ["lake"]
                tls = "off"
                [connections.web]
                address = "https://127.0.0.1:%3$d"
                [connections.inbox]
                address = "inbox"
                """
                        .formatted(POSTGRES.port(), MARIADB.address("mariadb", ""), STORE.port()));
        herd.secret("postgres", PostgresServer.PASSWORD);
        herd.secret("mariadb", MariadbServer.PASSWORD);
        herd.secret("lake", ObjectStore.SECRET);
    }

    @AfterAll
    static void stop() throws SQLException {
        try {
            server.close();
        } finally {
            POSTGRES.execute(
                    "DROP DATABASE trials WITH (FORCE)", "DROP USER IF EXISTS trial_guest");
        }
    }

    private static Runi.Result test(String arguments) {
        return runi.run(("connections test " + arguments).split(" "));
    }

    private static List<String> sql(String statements) throws SQLException {
        String url = "jdbc:postgresql://localhost:" + POSTGRES.port() + "/trials?sslmode=disable";
        try (Connection connection =
                        DriverManager.getConnection(
                                url, PostgresServer.USER, PostgresServer.PASSWORD);
                Statement statement = connection.createStatement()) {
            return statement.execute(statements)
                    ? Connections.list(statement.getResultSet(), it -> it.getString(1))
                    : List.of();
        }
    }

    private static List<String> relations(String schema) throws SQLException {
        return sql(
                "SELECT table_name FROM information_schema.tables WHERE table_schema = '"
                        + schema
                        + "'");
    }

    @Test
    void aTestRemovesOnlyItsOwnTablesAndCleanRemovesThoseOfOtherTests() throws SQLException {
        sql(
                """
                CREATE SCHEMA scratch; SET search_path = scratch;
                CREATE TABLE runink_trial_20260101_1 (); CREATE TABLE "runink_20260101-1" ();
                CREATE TABLE runink_trial_t0123abcd_1 (); CREATE TABLE "runink_trial-t0123abcd-1" ();
                CREATE TABLE runink_commits (target text, issuer text, run text, token bigint,
                    committed timestamptz, PRIMARY KEY (target, issuer));
                INSERT INTO runink_commits VALUES ('runink_trial_20260101_1', 'a');
                """);
        List<String> before = relations("scratch");

        // The trials open hundreds of connections, whose TLS handshakes would dominate the time.
        String connection = Sample.LONG ? "encrypted" : "warehouse";
        assertThat(test(connection + " --in scratch").exits(0).out())
                .contains("30 of 30 passed", "takeover", "rejects '<U+0000>'");
        assertThat(relations("scratch")).hasSameElementsAs(before);
        assertThat(relations("public")).isEmpty();

        assertThat(test("encrypted --in scratch --clean").exits(0).out()).contains("removed: 2");
        assertThat(relations("scratch"))
                .containsOnly("runink_trial_20260101_1", "runink_20260101-1", "runink_commits");
        assertThat(sql("SELECT target FROM scratch.runink_commits"))
                .containsOnly("runink_trial_20260101_1");
        assertThat(runi.run("datasets", "list").exits(0).out()).doesNotContain("runink_trial");
    }

    @Test
    void aPublishedSchemaIsRefusedAndCommitViewsAreRemoved() throws SQLException {
        sql(
                "CREATE SCHEMA sent; CREATE SCHEMA kept; CREATE PUBLICATION p FOR TABLES IN SCHEMA sent");

        assertThat(test("warehouse --in sent").exits(1).out())
                .contains("a publication would include");
        test("warehouse --in kept").exits(0);

        assertThat(relations("sent")).isEmpty();
        assertThat(relations("kept")).isEmpty();
    }

    @Test
    void aDatabaseWithAnInstalledDriverPasses() throws SQLException {
        JsonNode report = test("shop --json").exits(0).json();

        assertThat(report.required("builds").toString()).contains("io.runink.connector.jdbc");
        assertThat(MARIADB.query("SHOW TABLES LIKE 'runink_trial%'")).isEmpty();
        assertThat(MARIADB.query("SELECT 1 FROM runink_commits WHERE target LIKE 'runink_trial%'"))
                .isEmpty();
    }

    @Test
    void anObjectStorePasses() {
        STORE.put("trials/tmp/runink_trial/notes.txt", "kept");

        assertThat(test("lake --in tmp").exits(0).out()).contains("15 of 15 passed");
        test("lake --in tmp --clean").exits(0);

        assertThat(STORE.keys("trials/")).containsOnly("trials/tmp/runink_trial/notes.txt");
        assertThat(STORE.uploads("trials/")).isEmpty();
    }

    @Test
    void aRequestThatCannotBeTestedFails() {
        assertThat(test("locked").exits(1).out())
                .contains("RNK-POSTGRES", "0 of")
                .doesNotContain(ObjectStore.SECRET);
        assertThat(test("nothing").exits(3).err()).contains("RNK-CONNECTION-001");
        assertThat(test("lake --in a/../..").exits(3).err()).contains("RNK-CONNECTION-004");
        assertThat(test("warehouse --in typo --clean").exits(1).out()).contains("does not exist");
        assertThat(runi.run("log", "list").out()).contains("connection-test:warehouse");
        test("lake --in *").exits(2);
        assertThat(test("inbox").exits(3).err()).contains("RNK-CONNECTION-010");
        assertThat(test("web").exits(3).err()).contains("RNK-CONNECTION-010");
    }

    @Test
    void aUserMustBeAllowedToWriteAndStartPipelines() throws IOException {
        runi.write(
                "dev.policy",
                HerdFixture.policy("trials", List.of("viewer", "operator", "engineer")));
        runi.run("policy", "apply", "dev.policy").exits(0);

        test("lake --clean --as client:viewer").exits(4);
        test("lake --clean --as client:operator").exits(4);
        test("lake --clean --as client:engineer").exits(0);
    }

    @Test
    void aKilledTestSaysHowToRemoveItsTables() throws Exception {
        sql("CREATE SCHEMA killed");
        CompletableFuture<Runi.Result> test =
                CompletableFuture.supplyAsync(() -> test("encrypted --in killed"));
        while (relations("killed").isEmpty() && !test.isDone()) {
            Thread.sleep(20);
        }
        ProcessHandle.of(server.pid())
                .orElseThrow()
                .descendants()
                .forEach(ProcessHandle::destroyForcibly);

        assertThat(test.get().err()).contains("RNK-CONNECTION-011");
        test("warehouse --in killed --clean").exits(0);
        assertThat(relations("killed")).isSubsetOf("runink_commits");
    }

    @Test
    void aLocationOfAnotherEnvironmentIsRefused() throws IOException {
        TestHerd.named("trials-prod", runi).apply();
        runi.write(
                "environments/prod.toml",
                "herd = \"trials-prod\"\n[connections.lake]\naddress = \"s3://lake/trials/prod\"\nendpoint = \"127.0.0.1:%d\"\n"
                        .formatted(STORE.port()));
        runi.run("connections", "--env", "prod").exits(0);

        assertThat(test("lake --in prod").exits(4).err()).contains("RNK-CONNECTION-007");
    }

    @Test
    void aLoginThatCouldNotCleanUpCreatesNothing() throws SQLException {
        sql("CREATE USER trial_guest PASSWORD '" + ObjectStore.SECRET + "'");
        sql("CREATE SCHEMA guest AUTHORIZATION trial_guest; CREATE TABLE guest.runink_commits ()");

        assertThat(test("guest --in guest").exits(1).out())
                .contains("runink_commits", "and DELETE", "the setup failed");
        assertThat(relations("guest")).containsOnly("runink_commits");
    }
}
