package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.runink.connector.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Executes {@code docs/guides/warehouse.md} in a fresh clone, and checks the results with SQL. */
final class WarehouseIT {

    private static final String DEV = "warehouse_dev";
    private static final String PROD = "warehouse_prod";

    /** The ID of a user without an account or privileges. */
    private static final int ORDINARY_USER = 54_321;

    private static final List<String> ONE_REFRESH =
            List.of("POST /refreshes 202", "GET /refreshes/1 200", "GET /refreshes/1 200");

    /** Long enough for a load and the run that it triggers on two busy cores. */
    private static final Duration RUNS_MAX = Duration.ofMinutes(5);

    /** Items 1, 21, 41 and so on are returned, and the shop's item 200 has the wrong sign. */
    private static final String SALES =
            """
             FROM orders JOIN order_items i USING (order_id) JOIN products USING (product_id)
            JOIN customers USING (customer_id),
            LATERAL (SELECT abs(quantity) * i.price AS amount) a
            WHERE status <> 'canceled' AND item_id % 20 <> 1 GROUP BY 1, 2 ORDER BY 1, 2
            """;

    /** Contains the unchanged example, because creating it boots a kernel. */
    @TempDir static Path generated;

    @TempDir Path temporary;

    private final PostgresServer server = PostgresServer.shared();
    private final Map<String, String> environment = new HashMap<>();
    private Runi runi;
    private ManualPage page;
    private Process dashboards;
    private int dashboardsPort;

    @BeforeEach
    void prepare() throws Exception {
        // The server's own password is not ASCII, so the locale would decide how psql receives it.
        server.execute("CREATE USER guide SUPERUSER PASSWORD 'guide'");
        runi = new Runi(Files.createDirectory(temporary.resolve("clone")));
        environment.putAll(runi.environment());
        environment.putAll(
                Map.of(
                        "PATH",
                        Runi.distribution().resolve("bin") + ":" + System.getenv("PATH"),
                        "PGHOST",
                        "localhost",
                        "PGPORT",
                        String.valueOf(server.port()),
                        "PGDATABASE",
                        PostgresServer.DATABASE,
                        "PGUSER",
                        "guide",
                        "PGPASSWORD",
                        "guide"));
        page = new ManualPage("guides/warehouse.md", runi.folder(), environment);
        dashboardsPort = Ports.free();
        Path script = Runi.distribution().resolve("examples/warehouse/tools/dashboards.py");
        dashboards =
                new ProcessBuilder("python3", script.toString(), "" + dashboardsPort)
                        .redirectErrorStream(true)
                        .redirectOutput(temporary.resolve("requests").toFile())
                        .start();
    }

    @AfterEach
    void stop() throws SQLException {
        dashboards.destroy();
        runi.run("server", "stop");
        for (String database : List.of("shop", DEV, PROD)) {
            server.execute("DROP DATABASE IF EXISTS " + database + " WITH (FORCE)");
        }
        server.execute("DROP USER IF EXISTS guide, runink_dev, runink_prod");
    }

    /** Creates the project and clones it, with the test's ports and an isolation level. */
    private void cloneTheProject(String level) throws Exception {
        Path example = generated.resolve("example");
        if (!Files.exists(example)) {
            Runi author = new Runi(Files.createTempDirectory(generated, "origin"));
            author.run("herd", "init", "shop", "--example", "warehouse").exits(0);
            Files.move(author.folder(), example);
        }
        // No schedule may be due during the test.
        int hour = LocalTime.now(ZoneId.of("Europe/Berlin")).plusHours(12).getHour();
        page.execute(
                """
                cp -a '%s' ../origin
                cd ../origin
                sed -i "s/:5432/:$PGPORT/; s/:8099/:%d/" environments/*.toml
                sed -i 's/ at="..:00"/ at="%02d:00"/' */*.dsl
                sed -i 's/^isolation = .*/isolation = "%s"/' herd/*.herd
                git init -q
                git add .
                git -c user.name=Test -c user.email=test@example.com commit -q -m 'Add the project'
                git clone -q . ../clone
                """
                        .formatted(example, dashboardsPort, hour, level));
    }

    @Test
    void theGuideTakesAFreshCloneToProduction() throws Exception {
        cloneTheProject(FiveCommandsTest.level());
        List<String> development = new ArrayList<>();
        page.follow(commands -> {
            if (commands.contains("runi server start")) {
                DedicatedServer.keepMoreSlices(runi);
            } else if (commands.contains("runi run ")) {
                assertMartsMatchTheShop(DEV, 250);
                assertThat(rows(PROD)).isEmpty();
                development.addAll(rows(DEV));
            } else if (commands.startsWith("runi plan --env prod --out")) {
                // The marts do not wait for the returns.
                awaitRuns(1);
            } else if (commands.startsWith("runi fire")) {
                awaitRuns(3);
                assertMartsMatchTheShop(PROD, 500);
            } else if (commands.contains("day2.csv")) {
                // Besides 170 new rows, 50 orders have a new status and one customer has moved.
                assertThat(awaitRuns(6))
                        .filteredOn(it -> it.path("scenario").asText().equals("Load shop"))
                        .extracting(it -> it.at("/rows/read").asInt())
                        .containsExactly(221, 182);
                assertThat(query(PROD, "SELECT count(*) FROM raw.order_items"))
                        .containsExactly("199");
            } else if (commands.contains("quarantine replay")) {
                awaitRuns(8);
            } else if (commands.contains("--back")) {
                assertThat(page.execute("git status --porcelain")).isEmpty();
                lockTheRuntime();
            }
        });

        JsonNode nightly = awaitWorkflow("completed");
        assertThat(states(nightly)).containsEntry("Clean up", "skipped");
        assertPublishedOnce(nightly, FiveCommandsTest.level());

        // Neither the rejected plans nor the test runs of --try have changed the warehouse.
        assertMartsMatchTheShop(PROD, 500);
        assertCopied("products", "*", "true");
        assertCopied("orders", "*", "true");
        assertCopied("order_items", "item_id, order_id, product_id, abs(quantity), price", "true");
        assertCopied("customers", "customer_id, country", "customer_id <> 40");
        assertThat(rows(DEV)).isEqualTo(development);
        for (String warehouse : List.of(DEV, PROD)) {
            assertThat(rows(warehouse))
                    .isNotEmpty()
                    .noneMatch(it -> it.matches(".*(\\w@|example\\.com|Customer ).*"));
        }
        // A pseudonym is the same for the shop and the inbox.
        String senders = "SELECT count(*) FROM raw.returns JOIN raw.customers ON email = sender";
        assertThat(query(PROD, senders)).containsExactly("10");
    }

    @Test
    void threeRolesOperateTheWarehouseInTheConsole() throws Exception {
        inBrowser(runi.folder().toString());
    }

    @Test
    void eachIncidentOfAWeekRaisesOneAlertThatLeadsToItsRepair() throws Exception {
        inBrowser(runi.folder().toString(), "week");
    }

    private void inBrowser(String... arguments) throws Exception {
        Browser browser = Browser.require();
        environment.put("SIGN_IN_PROVIDER", SignInProvider.installed(Browser.CHECKOUT).toString());
        browser.run("test/warehouse/run.mjs", environment, arguments);
    }

    @Test
    void anOrdinaryUsersWorkflowCleansUpAfterAFailureAndContinuesFromIt() throws Exception {
        cloneTheProject("sandbox");
        page.execute(
                """
                psql -q -f db/shop.sql
                PASSWORD=warehouse-login psql -q -v env=prod -f db/warehouse.sql
                psql -q -f db/next-day.sql shop
                rm features/*.dsl
                mv drafts/nightly.dsl features/
                mkdir -m 700 .runink
                """);
        lockTheRuntime();
        if (Runi.root()) {
            page.execute("chmod go+x .. && chown -R %1$d:%1$d .".formatted(ORDINARY_USER));
            runi.with("HOME", runi.folder().toString())
                    .behind(
                            "setpriv",
                            "--reuid=" + ORDINARY_USER,
                            "--regid=" + ORDINARY_USER,
                            "--clear-groups");
        }
        // The constraint fails the last statement of the script that publishes the segments.
        query(
                PROD,
                """
                INSERT INTO marts.segments VALUES (0, 1, '2025-12-31', 'outdated');
                ALTER TABLE marts.segments ADD CONSTRAINT closed CHECK (customer_id = 0)
                """);
        runi.run("server", "start").exits(0);
        runi.given("warehouse-login").run("secrets", "put", "database", "--env", "prod").exits(0);
        runi.run("apply", "--env", "prod").exits(0);
        runi.run("deployments", "run", "nightly", "--env", "prod").exits(0);

        JsonNode failed = awaitWorkflow("failed");
        assertThat(states(failed))
                .as(failed.toPrettyString())
                .isEqualTo(
                        Map.of(
                                "Load orders", "completed",
                                "Segment customers", "completed",
                                "Publish segments", "failed",
                                "Refresh dashboards", "blocked",
                                "Clean up", "completed"));
        assertThat(query(PROD, "TABLE marts.segments; TABLE marts.segment_history")).isEmpty();
        assertThat(requests()).isEmpty();

        query(PROD, "ALTER TABLE marts.segments DROP CONSTRAINT closed");
        runi.run("workflows", "retry", failed.path("id").asText(), "--detach").exits(0);

        JsonNode retried = awaitWorkflow("completed");
        assertThat(states(retried)).containsEntry("Clean up", "skipped");
        for (String kept : List.of("Load orders", "Segment customers")) {
            assertThat(runOf(retried, kept)).isEqualTo(runOf(failed, kept));
        }
        assertPublishedOnce(retried, "sandbox");
    }

    /** Replaces {@code runi runtime lock} and the build with the cached runtime of all tests. */
    private void lockTheRuntime() throws Exception {
        page.execute(
                "'%s/.ci/test-runtime' . .runink".formatted(System.getProperty("runink.checkout")));
    }

    private void assertPublishedOnce(JsonNode workflow, String level) throws Exception {
        String expected =
                """
                SELECT customer_id, count(*), max(ordered_on),
                       CASE WHEN count(*) >= 3 THEN 'regular' ELSE 'occasional' END AS segment
                FROM orders WHERE status <> 'canceled' GROUP BY 1 ORDER BY 1
                """;
        assertThat(query(PROD, "SELECT * FROM marts.segments ORDER BY 1"))
                .isEqualTo(query("shop", expected));
        String sizes = "SELECT segment, count(*) FROM (" + expected + ") s GROUP BY 1 ORDER BY 1";
        assertThat(query(PROD, "SELECT segment, customers FROM marts.segment_history ORDER BY 1"))
                .hasSize(2)
                .isEqualTo(query("shop", sizes));
        assertThat(requests()).isEqualTo(ONE_REFRESH);
        JsonNode python =
                runi.run("runs", "show", runOf(workflow, "Segment customers"), "--json")
                        .exits(0)
                        .json();
        assertThat(python.findValuesAsText("isolation")).containsOnly(level);
    }

    private List<String> requests() throws IOException {
        return Files.readAllLines(temporary.resolve("requests"));
    }

    /** Waits until the only workflow has ended, and asserts its status. */
    private JsonNode awaitWorkflow(String status) throws InterruptedException {
        Instant deadline = Instant.now().plus(RUNS_MAX);
        while (true) {
            JsonNode all = runi.run("workflows", "list", "--json").exits(0).json();
            JsonNode listed = all.at("/workflows/0");
            if (listed.hasNonNull("ended")) {
                String id = listed.path("id").asText();
                JsonNode shown = runi.run("workflows", "show", id, "--json").exits(0).json();
                assertThat(shown.path("status").asText())
                        .as(shown.toPrettyString())
                        .isEqualTo(status);
                return shown;
            }
            assertThat(Instant.now()).as(all.toString()).isBefore(deadline);
            Thread.sleep(2000);
        }
    }

    private static Map<String, String> states(JsonNode workflow) {
        return byScenario(workflow, "state");
    }

    private static String runOf(JsonNode workflow, String scenario) {
        return byScenario(workflow, "run").getOrDefault(scenario, "");
    }

    private static Map<String, String> byScenario(JsonNode workflow, String key) {
        Map<String, String> values = new HashMap<>();
        for (JsonNode scenario : workflow.path("scenarios")) {
            values.put(scenario.path("scenario").asText(), scenario.path(key).asText());
        }
        return values;
    }

    private void assertCopied(String table, String columns, String valid) throws Exception {
        String select = "SELECT %s FROM %s WHERE %s ORDER BY 1";
        assertThat(query(PROD, select.formatted(columns, "raw." + table, "true")))
                .isEqualTo(query("shop", select.formatted(columns, table, valid)));
    }

    private void assertMartsMatchTheShop(String warehouse, int vip) throws Exception {
        assertThat(query(warehouse, "SELECT * FROM marts.daily_revenue ORDER BY 1, 2"))
                .isNotEmpty()
                .isEqualTo(query("shop", "SELECT ordered_on, category, sum(amount)" + SALES));
        String value = "SELECT customer_id, country, count(DISTINCT order_id), sum(amount), ";
        assertThat(query(warehouse, "SELECT * FROM marts.customer_value ORDER BY 1"))
                .isEqualTo(query("shop", value + "sum(amount) >= " + vip + SALES));
    }

    /** Returns the rows of all tables of a warehouse, including those that Runink creates. */
    private List<String> rows(String warehouse) throws Exception {
        return query(
                warehouse,
                """
                SELECT format('SELECT t::text FROM %I.%I t ORDER BY 1', schemaname, tablename)
                FROM pg_tables WHERE schemaname IN ('raw', 'marts', 'public') ORDER BY 1 \\gexec
                """);
    }

    private List<String> query(String database, String sql) throws Exception {
        return page.execute(
                        "psql -XAt -v ON_ERROR_STOP=1 %s <<'END'\n%s\nEND".formatted(database, sql))
                .lines()
                .toList();
    }

    /** Waits until production has that many runs, all completed, and returns the newest first. */
    private List<JsonNode> awaitRuns(int count) throws InterruptedException {
        Instant deadline = Instant.now().plus(RUNS_MAX);
        while (true) {
            List<JsonNode> runs = new ArrayList<>();
            runi.run("runs", "list", "--env", "prod", "--json")
                    .exits(0)
                    .json()
                    .path("runs")
                    .forEach(runs::add);
            List<JsonNode> open =
                    runs.stream()
                            .filter(it -> !it.path("status").asText().equals("completed"))
                            .toList();
            if (open.isEmpty() && runs.size() >= count) {
                return runs;
            }
            for (JsonNode run : open) {
                String id = run.path("run").asText();
                Runi.Result shown = runi.run("runs", "show", id, "--wait", "4m", "--json");
                assertThat(shown.json().path("status").asText())
                        .as(shown.out())
                        .isEqualTo("completed");
            }
            assertThat(Instant.now()).as("%d runs in %s", count, runs).isBefore(deadline);
            if (open.isEmpty()) {
                // No trigger has started the next run yet.
                Thread.sleep(1000);
            }
        }
    }
}
