package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.runink.connector.postgres.PostgresServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes tables of the warehouse example's shop, and follows the printed commands. */
final class SchemaChangeIT {

    private static final String PROD = "warehouse_prod";

    @TempDir Path root;

    private final PostgresServer server = PostgresServer.shared();
    private LeasedServer node;
    private Runi runi;
    private ManualPage shell;

    @BeforeEach
    void prepare() throws Exception {
        server.execute("CREATE USER changer SUPERUSER PASSWORD 'changer'");
        node = LeasedServer.acquire();
        runi = node.in(Files.createDirectory(root.resolve("shop")));
        Map<String, String> environment = new HashMap<>(runi.environment());
        environment.put("PATH", Runi.distribution().resolve("bin") + ":" + System.getenv("PATH"));
        environment.put("PGHOST", "localhost");
        environment.put("PGPORT", String.valueOf(server.port()));
        environment.put("PGDATABASE", PostgresServer.DATABASE);
        environment.put("PGUSER", "changer");
        environment.put("PGPASSWORD", "changer");
        shell = new ManualPage("guides/replication.md", runi.folder(), environment);

        runi.run("herd", "init", "changing", "--example", "warehouse").exits(0);
        // Only the test starts runs.
        shell.execute(
                """
                sed -i "s/:5432/:$PGPORT/" environments/*.toml
                sed -i 's/^isolation = .*/isolation = "%s"/' herd/*.herd
                sed -i '/^@every/d; s/^@on(dataset.*/@on(hook="marts")/' features/*.dsl
                psql -q -f db/shop.sql
                PASSWORD=warehouse-login psql -q -v env=prod -f db/warehouse.sql
                psql -q -f db/next-day.sql shop
                printf warehouse-login | runi secrets put database --env prod
                printf 0123456789abcdef0123456789abcdef | runi secrets put people --env prod
                runi apply --env prod
                """

                        // DatabaseReplicationIT covers such changes in processes.
                        .formatted(CheapSlices.level()));
    }

    @AfterEach
    void stop() throws SQLException {
        try {
            node.close();
        } finally {
            server.execute(
                    "DROP DATABASE IF EXISTS shop WITH (FORCE)",
                    "DROP DATABASE IF EXISTS " + PROD + " WITH (FORCE)",
                    "DROP USER IF EXISTS changer, runink_prod");
        }
    }

    private String sql(String database, String statements) throws Exception {
        runi.write("statements.sql", statements);
        return shell.execute("psql -qAtX -v ON_ERROR_STOP=1 -f statements.sql " + database).strip();
    }

    @Test
    void newAndWidenedColumnsReachTheWarehouse() throws Exception {
        sql(PROD, "CREATE VIEW marts.prices AS SELECT product_id, price FROM raw.products");
        sql(
                "shop",
                """
                ALTER TABLE products ALTER price TYPE numeric(12, 2), ADD color text;
                ALTER TABLE customers ADD phone text DEFAULT '+49 30 123456';
                UPDATE products SET price = 1234567890.12, color = 'red' WHERE product_id = 1;
                INSERT INTO orders VALUES (9999, 1, '2026-01-01', 'mistyped')
                """);
        String[] load = {"run", "--scenario", "features/load-shop.dsl", "--env", "prod", "--json"};
        JsonNode report = runi.run(load).json();
        String run = report.path("run").asText();
        assertThat(report.path("warnings").toString()).containsOnlyOnce("RNK-POSTGRES-031");

        String out =
                runi.run("contract", "drift", "--run", run, "--adopt", "--env", "prod")
                        .exits(0)
                        .out();

        // The default environment is not that of the run.
        assertThat(runi.run("contract", "drift", "--run", run, "--adopt", "--apply").exits(2).err())
                .contains("were not applied");
        runi.run("apply", "--env", "prod").exits(0);

        assertThat(runi.folder().resolve("contracts/shop.yaml"))
                .content()
                .startsWith("# The shop's tables.")
                .contains(
                        "      - { name: color, logicalType: string }\n",
                        "{ masking: pseudonym, key: people }",
                        "{ validValues: [placed, shipped, canceled] }");
        String[] replay = out.substring(out.indexOf("quarantine replay")).strip().split(" ", -1);
        String blocked = runi.run(replay).err();
        assertThat(blocked).contains("RNK-POSTGRES-026");
        sql(
                PROD,
                blocked.substring(
                        blocked.indexOf("BEGIN;"),
                        blocked.indexOf("COMMIT;") + "COMMIT;".length()));
        runi.run(replay).exits(0);
        assertThat(sql(PROD, "SELECT max(price) FROM marts.prices")).isEqualTo("1234567890.12");

        sql("shop", "UPDATE customers SET country = country");
        runi.run(load).exits(0);
        String products = "TABLE products ORDER BY 1";
        assertThat(sql(PROD, "SET search_path = raw;" + products)).isEqualTo(sql("shop", products));
        assertThat(sql(PROD, "SELECT DISTINCT phone FROM raw.customers")).isEqualTo("***");

        runi.run("check", "--env", "prod", "--isolation", CheapSlices.level()).exits(0);
    }
}
