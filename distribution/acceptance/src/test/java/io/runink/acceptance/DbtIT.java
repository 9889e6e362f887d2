package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.runink.connector.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the real dbt-core against PostgreSQL. The comments name the reports of other orchestrators'
 * users. {@code -Drunink.dbt.adapter=DIRECTORY} replaces the test adapter.
 */
final class DbtIT {
    private static final Path CHECKOUT = Path.of(System.getProperty("runink.checkout"));
    private static final Path FILES = CHECKOUT.resolve("distribution/acceptance/src/test/dbt");
    private static final String EMAIL = "private@example.org";

    /**
     * Fails with a row value in its message, or waits, as the table {@code raw.gates} specifies.
     */
    private static final String GATE =
            """
            CREATE FUNCTION raw.gate(text) RETURNS int LANGUAGE sql AS $$
              SELECT pg_sleep(300) FROM raw.gates WHERE name = $1 AND waits;
              SELECT max(email::int) FROM raw.customers
              WHERE EXISTS (SELECT FROM raw.gates WHERE name = $1) $$
            """;

    private static final String WAITING =
            " FROM pg_stat_activity WHERE wait_event = 'PgSleep' AND query LIKE '%raw.gate%'";

    @TempDir static Path folder;
    private static PostgresServer server;
    private static TestHerd herd;
    private static Runi runi;
    private static String runtime;
    private static LocalDate firstDay;

    @BeforeAll
    static void load() throws Exception {
        firstDay = LocalDate.now(ZoneOffset.UTC).minusDays(3);
        server = PostgresServer.shared();
        server.execute(
                "CREATE SCHEMA raw",
                "CREATE TABLE raw.customers (id bigint, email text)",
                "CREATE TABLE raw.orders AS SELECT 1 id UNION ALL SELECT 1",
                "CREATE TABLE raw.gates (name text, waits boolean)",
                GATE);
        herd =
                TestHerd.in(Files.createDirectory(folder.resolve("workspace")))
                        .grant("commands", "python3")
                        .grant("runtimes", "dbt")
                        .grant("hosts", "localhost:" + server.port())
                        .apply();
        herd.secret("database", PostgresServer.PASSWORD);
        runi = herd.runi();
        runtime =
                execute(
                        CHECKOUT + "/.ci/test-runtime",
                        "--dbt",
                        ".",
                        runi.home().toString(),
                        herd.name());
        execute("cp", "-r", FILES + "/analytics", "analytics");
        execute(
                "cp",
                "-r",
                System.getProperty("runink.dbt.adapter", FILES + "/adapter"),
                "adapter");
        runi.write("database.pem", server.ca());
        runi.write(
                "environments/dev.toml",
                """
                herd = "%s"
                [connections.warehouse]
                address = "postgres://localhost:%d/postgres"
                user = "postgres"
                secrets = ["database"]
                ca = "database.pem"
                """
                        .formatted(herd.name(), server.port()));
        runi.write(
                "Customer.java",
                """
                import io.runink.api.*;
                @Contract(id = "customer", version = "1.0.0")
                @Label(name = "subject-key", value = "id")
                record Customer(long id, @Pii String email) {}
                """);
        runi.write("customers.csv", "id,email\n1," + EMAIL + "\n");
        runi.write(
                "load.dsl",
                """
                @contract("Customer.java")
                Scenario: Load
                  @source("csv://customers.csv", contract="Customer")
                  @sink("postgres://{warehouse}/raw.customers")
                """);
        runi.run("run", "--scenario", "load.dsl", "--env", "dev").exits(0);
    }

    @AfterAll
    static void drop() throws SQLException {
        server.execute(
                "SELECT pg_terminate_backend(pid)" + WAITING,
                "DROP SCHEMA IF EXISTS raw, mart CASCADE");
    }

    /** Runs a program in the workspace, and returns its standard output. */
    private static String execute(String... command) {
        return new Runi(runi.folder()).program(command).run().exits(0).out().strip();
    }

    private static Runi.Result run(String scenario, String options) throws IOException {
        runi.write(
                scenario + ".dsl",
                """
                Scenario: %s
                  @task("dbt", "analytics/", on="postgres://{warehouse}/", schema="mart",
                        runtime="dbt", vars=["visits=1", "first=%s"], files=["adapter/"], %s)
                """
                        .formatted(scenario, firstDay, options));
        return runi.run("run", "--scenario", scenario + ".dsl", "--env", "dev", "--json");
    }

    private static JsonNode show(String run) {
        return runi.run("runs", "show", run, "--json").json();
    }

    /** Returns the statuses of the parts that an attempt has not reused, by name. */
    private static Map<String, String> executed(String run) {
        Map<String, String> parts = new TreeMap<>();
        for (JsonNode it : show(run).path("parts")) {
            if (it.path("run").asText().equals(run)) {
                assertThat(parts.put(it.path("name").asText(), it.path("status").asText()))
                        .isNull();
            }
        }
        return parts;
    }

    private static String id(Runi.Result result) {
        return result.json().path("run").asText();
    }

    @Test
    void retriesBuildOnlyWhatIsUnfinishedAndLabelsFollowTheColumns() throws Exception {
        server.execute("INSERT INTO raw.gates VALUES ('flaky'), ('" + firstDay.plusDays(1) + "')");
        Runi.Result first = run("Model", "env=[\"PYTHONPATH=adapter\"]");
        assertFailuresAreReported(first);
        assertThat(
                        runi.run(
                                        "lineage",
                                        "postgres://localhost:"
                                                + server.port()
                                                + "/postgres/mart.orders")
                                .exits(0)
                                .out())
                .contains("raw.orders");
        assertLabelsFollowTheColumns();

        // dbt-labs/dbt-core#7302: a killed process leaves no results.
        server.execute(
                "TRUNCATE raw.gates, raw.orders",
                "INSERT INTO raw.gates VALUES ('flaky', true), ('hook', false)");
        String killed = killRetryOf(id(first));
        // dagster-io/dagster#31155, #15771 and #30105; astronomer/astronomer-cosmos#1433.
        assertThat(executed(killed))
                .containsOnlyKeys(
                        "flaky",
                        "two_parents",
                        "totals",
                        "counts_rows",
                        "orders",
                        "unique_orders",
                        "daily")
                .containsEntry("flaky", "failed")
                .containsEntry("totals", "skipped");

        // dbt-labs/dbt-core#8848; astronomer/astronomer-cosmos#3001 and #1683.
        server.execute("DELETE FROM raw.gates WHERE waits");
        Runi.Result third = runi.run("runs", "retry", killed, "--json");
        assertThat(third.codes()).containsExactly("RNK-PROGRAM-010");
        assertThat(executed(id(third)))
                .isEqualTo(
                        Map.of(
                                "flaky",
                                "succeeded",
                                "two_parents",
                                "succeeded",
                                "totals",
                                "succeeded",
                                "counts_rows",
                                "succeeded",
                                "analytics-on-run-end-0",
                                "failed"));

        server.execute("TRUNCATE raw.gates");
        String last = id(runi.run("runs", "retry", id(third), "--json").exits(0));
        assertThat(executed(last)).containsOnlyKeys("analytics-on-run-end-0");
        // astronomer/astronomer-cosmos#1978: the last attempt reports all nodes.
        assertThat(show(last).path("parts").findValuesAsText("status"))
                .hasSize(12)
                .containsOnly("succeeded");
        assertThat(server.query("TABLE mart.visits")).containsExactly("2");
        assertThat(server.query("TABLE mart.totals")).containsExactly("1");
        assertThat(
                        server.query(
                                "SELECT day FROM mart.daily WHERE day < '"
                                        + firstDay.plusDays(3)
                                        + "'"))
                .doesNotHaveDuplicates()
                .contains(firstDay.plusDays(1).toString());
        assertLabelsFollowTheColumns();
        assertThat(execute("diff", "-r", FILES + "/analytics", "analytics")).isEmpty();
        assertAnErasureCoversModelsAndMessages(id(first));
    }

    private static void assertAnErasureCoversModelsAndMessages(String failed) throws Exception {
        // Neither the source nor its table still has the value that dbt has quoted.
        runi.write("customers.csv", "id,email\n");
        server.execute("UPDATE raw.customers SET email = 'new@example.org' WHERE id = 1");
        assertThat(erase()).contains("mart.contacts", "the output and artifacts of 'Model'");
        assertThat(runi.run("runs", "logs", failed).out()).contains(EMAIL);
        assertThat(herd.run("datasets", "status").out())
                .containsPattern("mart.contacts .* outdated +it was built before erasure");

        runi.write(
                "Contact.java",
                """
                import io.runink.api.*;
                @Contract(id = "contact", version = "1.0.0")
                record Contact(long id, @Pii String contact) {}
                """);
        runi.write(
                "export.dsl",
                """
                @contract("Contact.java")
                Scenario: Export
                  @source("postgres://{warehouse}/mart.contacts", contract="Contact")
                  @sink("csv://contacts.csv")
                """);
        assertThat(runi.run("run", "--scenario", "export.dsl", "--env", "dev").exits(0).err())
                .contains("RNK-SLICE-054");

        herd.strict().apply();
        assertThat(erase()).contains("mart.contacts").doesNotContain("the output and artifacts");
        assertThat(
                        runi.run("runs", "logs", failed).exits(0).out()
                                + runi.run("runs", "artifacts", failed, "run_results.json")
                                        .exits(0)
                                        .out())
                .doesNotContain(EMAIL);
    }

    private static String erase() {
        String request =
                herd.run("compliance", "erase", "1", "--request", "--json")
                        .json()
                        .path("request")
                        .asText();
        return runi.run("compliance", "approve", request, "--json").out();
    }

    private static void assertFailuresAreReported(Runi.Result result) throws IOException {
        String run = id(result);
        assertThat(result.codes())
                .as(result.out() + runi.run("runs", "logs", run).out())
                .containsExactly("RNK-PROGRAM-010");
        assertThat(result.out())
                .contains("model 'flaky'", "runs logs " + run, "test 'unique_orders' (1 row)")
                .doesNotContain(EMAIL);
        // kestra-io/kestra#17055: skipped nodes. dbt-labs/dbt-core#11114: a partial success.
        assertThat(executed(run))
                .containsEntry("totals", "skipped")
                .containsEntry("daily", "failed")
                .containsEntry("source_ids", "succeeded")
                .doesNotContainKey("base");
        assertThat(runi.run("runs", "artifacts", run, "compiled.sql").exits(0).out())
                .contains("from \"postgres\".\"raw\".\"customers\"");
        assertThat(
                        runi.run("runs", "artifacts", run, "run_results.json")
                                .exits(0)
                                .json()
                                .toString())
                .contains(EMAIL);
        assertThat(runi.run("runs", "artifacts", run, "manifest.json").exits(0).json().toString())
                .doesNotContain(PostgresServer.PASSWORD);
        for (String name : List.of("parts/" + run + ".parts", run + ".jsonl")) {
            assertThat(Files.readString(runi.home().resolve("lineage/" + name)))
                    .doesNotContain(EMAIL);
        }
    }

    private static String killRetryOf(String failed) throws SQLException {
        String run = id(runi.run("runs", "retry", failed, "--detach", "--json").exits(0));
        Waits.await().until(() -> !server.query("SELECT pid" + WAITING).isEmpty());
        Waits.await()
                .untilAsserted(() ->
                        assertThat(executed(run))
                                .containsEntry("flaky", "running")
                                .containsEntry("daily", "succeeded")
                                .containsEntry("unique_orders", "succeeded"));
        long kernel = runi.run("server", "status", "--json").json().path("pid").asLong();
        assertThat(
                        ProcessHandle.of(kernel)
                                .orElseThrow()
                                .descendants()
                                .filter(it ->
                                        it.info()
                                                .commandLine()
                                                .orElse("")
                                                .contains("runink_dbt.py"))
                                .map(ProcessHandle::destroyForcibly))
                .containsExactly(true);
        Waits.await().until(() -> show(run).path("status").asText().equals("failed"));
        server.execute("SELECT pg_terminate_backend(pid)" + WAITING);
        return run;
    }

    /** PrefectHQ/prefect#19708: the parent of {@code contacts} is ephemeral. */
    private static void assertLabelsFollowTheColumns() {
        assertThat(
                        runi.run(
                                        "lineage",
                                        "postgres://localhost:"
                                                + server.port()
                                                + "/postgres/mart.contacts")
                                .exits(0)
                                .out())
                .contains("raw.customers", "customers.csv");
        assertThat(herd.run("compliance", "personal", "--json").json().path("columns"))
                .filteredOn(it -> it.path("dataset").asText().endsWith("mart.contacts"))
                .extracting(it -> it.path("column").asText())
                .containsOnly("contact", "whole");
    }

    @Test
    void aStaleSourceIsAWarning() throws IOException {
        Runi.Result result =
                run("Fresh", "command=\"freshness\", env=[\"PYTHONPATH=adapter\"]").exits(0);

        assertThat(result.out()).contains("RNK-PROGRAM-011");
        assertThat(executed(id(result))).containsEntry("raw.customers", "warned");
    }

    @Test
    void aMissingAdapterIsNamedBeforeAnyModelRuns() throws IOException {
        Runi.Result result = run("Bare", "threads=1");

        assertThat(result.out()).contains("RNK-PROGRAM-008", "add dbt-postgres");
        assertThat(executed(id(result))).isEmpty();
    }

    @Test
    void theDriverReadsVariablesTracesColumnsAndResumesBatches() {
        Path driver =
                CHECKOUT.resolve(
                        "connectors/io.runink.connector.program/src/main/resources/io/runink/connector/program");
        assertThat(
                        new Runi(runi.folder())
                                .with("PYTHONPATH", driver.toString())
                                .program(
                                        runtime + "/bin/python3",
                                        "-B",
                                        "-m",
                                        "unittest",
                                        "discover",
                                        FILES.toString(),
                                        "*_test.py")
                                .run()
                                .exits(0)
                                .err())
                .contains("Ran 9 tests");
    }
}
