package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.runink.connector.iceberg.CatalogServer;
import io.runink.connector.postgres.PostgresServer;
import io.runink.connector.s3.ObjectStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replicates the warehouse example's database, and compares the copies outside Runink. */
final class DatabaseReplicationIT {

    private static final List<String> TABLES =
            List.of("customers", "products", "orders", "order_items", "odd");

    private static final String TO_POSTGRES = "features/shop-to-warehouse-raw.dsl";
    private static final String TO_ICEBERG = "features/shop-to-lake-sales.dsl";

    @TempDir Path temporary;

    private final PostgresServer server = PostgresServer.shared();
    private final CatalogServer catalog = CatalogServer.shared();
    private LeasedServer node;
    private Runi runi;
    private ManualPage shell;

    @BeforeEach
    void prepare() throws Exception {
        server.execute(
                "CREATE USER replicator SUPERUSER PASSWORD 'replicator'",
                "CREATE DATABASE replica");
        node = LeasedServer.acquire();
        runi = node.in(Files.createDirectory(temporary.resolve("workspace")));
        Map<String, String> environment = new HashMap<>(runi.environment());
        environment.putAll(
                Map.of(
                        "PGHOST",
                        "localhost",
                        "PGPORT",
                        String.valueOf(server.port()),
                        "PGDATABASE",
                        PostgresServer.DATABASE,
                        "PGUSER",
                        "replicator",
                        "PGPASSWORD",
                        "replicator",
                        "DB",
                        Runi.distribution().resolve("examples/warehouse/db").toString()));
        shell = new ManualPage("guides/replication.md", runi.folder(), environment);
        shell.execute("sed 's/ shop\\b/ replicated/' \"$DB/shop.sql\" | psql -q");
        nextDay();
        // A table without a key, with values that a contract rejects by default.
        sql(
                "replicated",
                """
                CREATE TABLE odd ("userId" text NOT NULL, ratio real, tags text[], ends date);
                INSERT INTO odd VALUES (' ', 'NaN', '{a,"b c"}', 'infinity'), ('', 1, '{}', NULL);
                ALTER TABLE odd ADD seen timestamp DEFAULT '2026-03-29 02:30'
                """);
        runi.write(
                "environments/dev.toml",
                """
                herd = "replication"
                [connections.shop]
                address = "postgres://localhost:%1$d/replicated"
                user = "replicator"
                secrets = ["database"]
                tls = "off"
                [connections.warehouse]
                address = "postgres://localhost:%1$d/replica"
                user = "replicator"
                secrets = ["database"]
                tls = "off"
                [connections.lake]
                address = "%2$s"
                tls = "off"
                store = "%3$s"
                hosts = ["%3$s"]
                """
                        .formatted(
                                server.port(),
                                catalog.address("").replaceFirst("/$", ""),
                                "127.0.0.1:" + ObjectStore.shared().port()));
        runi.write(
                "herd/replication.herd",
                "id = \"replication\"\n[policy]\nreuse-slices = true\nisolation = \"%s\"\n"
                        .formatted(FiveCommandsTest.level()));

        runi.given("replicator").run("secrets", "put", "database").exits(0);
    }

    @AfterEach
    void stop() throws SQLException {
        try {
            node.close();
        } finally {
            server.execute(
                    "DROP DATABASE IF EXISTS replicated WITH (FORCE)",
                    "DROP DATABASE IF EXISTS replica WITH (FORCE)",
                    "DROP USER IF EXISTS replicator");
        }
    }

    private void nextDay() throws Exception {
        shell.execute("psql -q -f \"$DB/next-day.sql\" replicated");
    }

    private String sql(String database, String statements) throws Exception {
        runi.write("statements.sql", statements);
        return shell.execute("psql -qAtX -v ON_ERROR_STOP=1 -f statements.sql " + database);
    }

    private JsonNode run(String scenario) {
        JsonNode report = runi.run("run", "--scenario", scenario, "--json").exits(0).json();
        assertThat(report.at("/rows/quarantined").asLong()).isZero();
        return report;
    }

    private void assertPostgresEqualsTheSource() throws Exception {
        StringBuilder select = new StringBuilder();
        TABLES.forEach(
                it -> select.append("SELECT to_jsonb(t)::text FROM " + it + " t ORDER BY 1;"));
        assertThat(sql("replica", "SET search_path = raw;" + select))
                .isEqualTo(sql("replicated", select.toString()));
    }

    private void assertIcebergEqualsTheSource(String table, String columns) throws Exception {
        String select = "SELECT concat_ws('|', " + columns + ") FROM %s";
        assertThat(catalog.query(table, select.formatted("FILES")))
                .extracting(List::getFirst)
                .containsExactlyInAnyOrderElementsOf(
                        sql("replicated", select.formatted(table)).lines().toList());
    }

    @Test
    void theCopiesFollowRowsAndDefinitions() throws Exception {
        assertThat(
                        runi.run("new", "postgres://{shop}", "--to", "postgres://{warehouse}/raw")
                                .exits(0)
                                .out())
                .containsPattern(
                        "public.customers +shop-customers +merge +customer_id +name, email")
                .containsPattern("public.odd +shop-odd +replace")
                .contains("Next: runi run --scenario " + TO_POSTGRES);
        runi.run(
                        "new",
                        "postgres://{shop}",
                        "--to",
                        "iceberg://{lake}/sales",
                        "--table",
                        "products",
                        "--table",
                        "order_*")
                .exits(0);
        run(TO_POSTGRES);
        run(TO_ICEBERG);
        assertPostgresEqualsTheSource();

        nextDay();
        sql(
                "replicated",
                """
                DELETE FROM order_items WHERE order_id = 7;
                DELETE FROM orders WHERE order_id = 7;
                ALTER TABLE products ALTER price TYPE numeric(12, 2), ADD supplier_email text;
                UPDATE products SET price = 1234567890.12, supplier_email = 'a@example.com'
                WHERE product_id = 1
                """);
        JsonNode report = runi.run("run", "--scenario", TO_POSTGRES, "--json").json();
        assertThat(report.path("warnings").toString())
                .contains("runi contract drift shop-products");
        // The rejected product is not deleted, and the new column is not copied unseen.
        assertThat(report.at("/rows/quarantined").asLong()).isOne();
        assertThat(sql("replica", "TABLE raw.products")).hasLineCount(12).doesNotContain("@");

        String id = report.path("run").asText();
        assertThat(runi.run("contract", "drift", "shop-products", "--run", id, "--adopt").out())
                .contains("Updated contracts/shop-tables.java", "runi quarantine replay " + id)
                .contains("relaxes or omits these rules: price.");
        // The herd allows unmasked personal data, but the adopted column has a mask.
        Runi.Result refused = runi.run("run", "--scenario", TO_POSTGRES);
        assertThat(refused.err()).contains("supplier_email");
        assertThat(sql("replica", "TABLE raw.products")).doesNotContain("@");
        shell.execute("sed -i 's/@Mask([^)]*) //' contracts/shop-tables.java");
        shell.execute(
                "sed -i 's/name=\"products-copy\"/&, reveal=\"supplier_email\"/' features/*.dsl");
        run(TO_POSTGRES);
        run(TO_ICEBERG);
        assertPostgresEqualsTheSource();
        runi.run("verify", "--scenario", TO_POSTGRES).exits(0);
        assertIcebergEqualsTheSource("products", "product_id, title, price, supplier_email");
        assertIcebergEqualsTheSource("order_items", "item_id, order_id, quantity, price");
    }
}
