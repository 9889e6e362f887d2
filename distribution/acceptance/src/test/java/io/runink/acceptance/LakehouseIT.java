package io.runink.acceptance;

import static org.apache.iceberg.types.Types.NestedField.optional;
import static org.apache.iceberg.types.Types.NestedField.required;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.runink.connector.iceberg.CatalogServer;
import io.runink.connector.kafka.KafkaServer;
import io.runink.connector.postgres.PostgresServer;
import io.runink.connector.s3.ObjectStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code docs/guides/lakehouse.md} against real test servers. */
final class LakehouseIT {

    private static final String PAGE = "guides/lakehouse.md";

    private static final Schema SALES =
            new Schema(
                    required(1, "id", Types.LongType.get()),
                    required(2, "customer", Types.StringType.get()),
                    optional(3, "total", Types.DecimalType.of(12, 2)),
                    optional(4, "country", Types.StringType.get()));

    @TempDir Path temporary;

    private final KafkaServer kafka = KafkaServer.shared();
    private final PostgresServer database = PostgresServer.shared();
    private final CatalogServer catalogue = CatalogServer.shared();
    private final String store = "127.0.0.1:" + ObjectStore.shared().port();
    private final String table = catalogue.create(SALES, PartitionSpec.unpartitioned(), Map.of());
    private Runi runi;

    @BeforeEach
    void prepare() throws Exception {
        runi = SharedServer.in(Files.createDirectory(temporary.resolve("workspace")));
        kafka.create("orders-of-lakehouse", 1);
        database.execute(
                "DROP TABLE IF EXISTS customers",
                "CREATE TABLE customers (customer text PRIMARY KEY, country text NOT NULL)",
                "INSERT INTO customers VALUES ('a', 'DE'), ('b', 'CH')");
        runi.write("certs/ca.pem", database.ca());
        runi.write("Sales.java", ManualPage.block(PAGE, "java"));
        runi.write("sales.dsl", here(ManualPage.block(PAGE, "gherkin")));
        String hosts =
                "hosts = [\"127.0.0.1:%d\", \"localhost:%d\", \"%s\", \"%s\"]"
                        .formatted(kafka.port(), database.port(), host(catalogue), store);
        runi.write(
                "shop.herd",
                ManualPage.block(PAGE, "toml").replaceFirst("hosts = .*", hosts)
                        + "[policy]\nreuse-slices = true\nisolation = \""
                        + FiveCommandsTest.level()
                        + "\"\n");
        runi.run("herd", "apply", "shop.herd").exits(0);
        runi.given(PostgresServer.PASSWORD).run("secrets", "put", "shop-db", "--herd", "shop");
        runi.given("a token").run("secrets", "put", "catalog", "--herd", "shop").exits(0);
    }

    private static String host(CatalogServer catalogue) {
        return catalogue.address("").replaceFirst("iceberg://([^/]*)/.*", "$1");
    }

    /** Adapts the guide's scenario to the test servers' addresses and limitations. */
    private String here(String scenario) {
        return scenario.replace(
                        "kafka://kafka.example.org/orders\"",
                        kafka.address("orders-of-lakehouse") + "\", tls=\"off\"")
                .replace(
                        "postgres://db.example.org/shop/customers\"",
                        database.address("customers") + "\", ca=\"certs/ca.pem\"")
                .replace("user=\"reader\"", "user=\"" + PostgresServer.USER + "\"")
                .replace(
                        "iceberg://catalog.example.org/sales.by_country\"",
                        catalogue.address("sales." + table)
                                + "\", tls=\"off\", store=\""
                                + store
                                + "\"")
                .replace("s3.example.org", store);
    }

    private JsonNode run() {
        return runi.run("run", "--scenario", "sales.dsl", "--json").exits(0).json();
    }

    @Test
    void anotherEngineReadsEachValidOrderOnce() {
        kafka.send(
                "orders-of-lakehouse",
                "{\"id\":1,\"customer\":\"a\",\"total\":9.50}",
                "{\"id\":2,\"customer\":\"b\",\"total\":0}",
                "{\"id\":3,\"customer\":\"nobody\",\"total\":1}");
        JsonNode first = run();
        assertThat(first.at("/rows/written").asLong()).isEqualTo(1);
        assertThat(first.at("/rows/quarantined").asLong()).isEqualTo(1);
        kafka.send("orders-of-lakehouse", "{\"id\":4,\"customer\":\"b\",\"total\":20}");
        run();

        assertThat(
                        catalogue.query(
                                table,
                                "SELECT id, customer, total, country FROM FILES ORDER BY id"))
                .isEqualTo(
                        List.of(List.of("1", "a", "9.50", "DE"), List.of("4", "b", "20.00", "CH")));
    }
}
