package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One run writes a parent table and its child. */
final class PostgresParentIT {

    private static final String SCENARIO =
            """
            @contract("Shop.java")
            Feature: Shop
            @herd("HERD")
            Scenario: Shop
              @source("csv://buyers.csv", contract="Buyer", name="buyers")
              @source("csv://sales.csv", contract="Sale", name="sales")
              @sink("SERVER/buyers", from="buyers", LOGIN)
              @sink("SERVER/sales", from="sales", LOGIN)
              @dlq("json://out/rejected.json")
            """;

    /** The hold makes a later slice commit both tables, without knowing their order. */
    private static final String CONTRACTS =
            """
            import io.runink.api.*;
            import io.runink.api.contract.Action;

            @Contract(id = "buyer", version = "1.0.0", owner = "desk")
            @RowCount(min = 9)
            @OnViolation(value = Action.HOLD_PUBLISH, of = RowCount.class)
            record Buyer(Integer id) {}

            @Contract(id = "sale", version = "1.0.0", owner = "desk")
            record Sale(Integer id, Integer buyerId) {}
            """;

    @Test
    void childrenOfNewParentsAreWrittenAndOrphansRejected(@TempDir Path temporary)
            throws Exception {
        Path folder = Files.createDirectory(temporary.resolve("workspace"));
        TradeTables tables = TradeTables.in(SharedServer.in(folder));
        tables.server.execute(
                "CREATE TABLE buyers (id int PRIMARY KEY)",
                "CREATE TABLE sales (id int, \"buyerId\" int REFERENCES buyers)");
        tables.write("buyers.csv", "id\n1\n");
        tables.write("sales.csv", "id,buyer_id\n10,1\n11,2\n");
        tables.write("Shop.java", CONTRACTS);
        String login = "user=\"postgres\", secrets=[\"database\"], ca=\"certs/ca.pem\"";
        tables.write(
                "shop.dsl",
                SCENARIO.replace("HERD", TradeTables.HERD)
                        .replace("SERVER", tables.server.address(""))
                        .replace("LOGIN", login));

        JsonNode held = tables.runi.run("run", "--scenario", "shop.dsl", "--json").json();
        assertThat(held.at("/status").asText()).as("%s", held).isEqualTo("held");
        assertThat(held.at("/rows/quarantined").asLong()).isOne();
        tables.runi.run("runs", "publish", held.at("/run").asText(), "--json").exits(0);

        assertThat(tables.server.query("SELECT * FROM sales")).containsExactly("10|1");
        assertThat(tables.staging()).isEmpty();
    }
}
