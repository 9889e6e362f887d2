package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Searches and traces rows in real slices. Each query is a run, so one query covers many rows. */
final class WhyNotIT {

    private static final String SHOP =
            """
            import io.runink.api.*;
            import java.math.BigDecimal;

            class Shop {
                @Contract(id = "order", version = "1.0.0", owner = "sales")
                record Order(
                        @Required @Name("Order \\"ID\\" \\\\u000a") String orderId,
                        String customer,
                        @AtLeast("0") @Decimal(precision = 9, scale = 2) BigDecimal price,
                        @Pii String email) {}

                @Contract(id = "customer", version = "1.0.0", owner = "sales")
                record Customer(@PrimaryKey String number, String country) {}
            }
            """;

    private static final String SELL =
            """
            Feature: Shop
            @contract("contracts/Shop.java")
            Scenario: Sell
              @source("csv://data/*.csv", name="orders", contract="Order")
              @source("json://customers.json", name="customers", contract="Customer")
              @step("filter", "price > 10.0", name="dear", from="orders")
              @step("deduplicate", by="order_id", keep="first", name="latest", from="dear")
              @step("join", name="sold", from=["latest", "customers"], on="customer = number")
              @sink("csv://out/sold.csv", name="sales", from="sold", reveal="email")
              @sink("csv://out/dear.csv", name="dears", from="dear", reveal="email")
              @dlq("json://out/rejected.json")
              Given orders
            """;

    /** The same values in the formats of JSON, Parquet and localized CSV. */
    private static final String BOOKS =
            """
            import io.runink.api.*;
            import java.math.BigDecimal;
            import java.time.*;

            class Books {
                @Contract(id = "typed", version = "1.0.0")
                record Typed(
                        long number,
                        LocalDate day,
                        @Decimal(precision = 9, scale = 2) BigDecimal amount,
                        Instant at) {}

                @Contract(id = "written", version = "1.0.0")
                record Written(
                        String text,
                        long number,
                        LocalDate day,
                        @Decimal(precision = 9, scale = 2) BigDecimal amount) {}
            }
            """;

    private static final String PACK =
            """
            Feature: Books
            @contract("contracts/Books.java")
            Scenario: Pack
              @source("json://typed.json", contract="Typed")
              @sink("parquet://typed.parquet")
              Given books
            """;

    private static final String KEEP =
            """
            Feature: Books
            @contract("contracts/Books.java")
            Scenario: Keep
              @source("%s", contract="%s"%s)
              @sink("json://out/kept.json")
              Given books
            """;

    @TempDir Path temporary;

    private Runi runi;

    @BeforeEach
    void open() throws IOException {
        runi = SharedServer.in(Files.createDirectory(temporary.resolve("workspace")));
    }

    private void run(String scenario) throws IOException {
        runi.write("features/it.dsl", scenario);
        runi.run("run", "--scenario", "features/it.dsl", "--isolation", FiveCommandsTest.level())
                .exits(0);
    }

    private void run(TestHerd herd, String scenario) throws IOException {
        runi.write("features/it.dsl", scenario);
        herd.complete("features/it.dsl");
    }

    private JsonNode ask(String... words) {
        return runi.run(Trade.concat(words, "why-not", "--json")).exits(0).json();
    }

    private static void went(JsonNode row, String from, String verdict) {
        assertThat(row.at("/from/file").asText() + ":" + row.at("/from/line").asText())
                .isEqualTo(from);
        assertThat(row.path("verdict").asText()).as("%s", row).isEqualTo(verdict);
    }

    private void sell() throws IOException {
        String header = "\"Order \"\"ID\"\" \\u000a\",customer,price,email\n";
        runi.write("contracts/Shop.java", SHOP);
        runi.write("customers.json", "{\"number\":\"a\",\"country\":\"DE\"}\n");
        runi.write("data/1.csv", header + "o1,a,20,jo@x\no2,a,5,jo@x\n");
        runi.write("data/3.csv", header + "o3,a,-3,jo@x\no1,a,30,al@x\no4,nobody,40,jo@x\n");
        run(SELL);
    }

    @Test
    void everyMissingRowIsAccountedFor() throws IOException {
        sell();

        JsonNode rows = ask("email=jo@x", "--output", "sales").path("rows");
        went(rows.path(0), "data/1.csv:2", "written");
        assertThat(rows.at("/0/written/0/line").asInt()).isEqualTo(2);
        went(rows.path(1), "data/1.csv:3", "filtered");
        assertThat(rows.at("/1/lost/0/step").asText()).isEqualTo("dear");
        went(rows.path(2), "data/3.csv:2", "rejected");
        assertThat(rows.at("/2/rules/0/found").asText()).isEqualTo("-3");
        went(rows.path(3), "data/3.csv:4", "unmatched");
        assertThat(rows.toString()).doesNotContain("jo@x");

        assertThat(
                        runi.run("why-not", "orderId=o1", "--scenario", "Sell", "--output", "sales")
                                .exits(0)
                                .out())
                .containsSubsequence(
                        "data/1.csv:2",
                        "was written to out/sold.csv:2",
                        "data/3.csv:3",
                        "was dropped as a duplicate at 'latest'");
        // A joined row has the origin of its order, not of its customer.
        went(ask("a").at("/rows/0"), "customers.json:1", "combined");
    }

    @Test
    void routedDroppedAndUnreadRowsAreAccountedFor() throws IOException {
        runi.write(
                "contracts/Tides.java",
                """
                import io.runink.api.*;
                import io.runink.api.contract.Action;

                class Tides {
                    @Contract(id = "tide", version = "1.0.0", owner = "port")
                    @OnViolation(value = Action.DROP, of = AtLeast.class)
                    record Tide(String port, @AtLeast("0") int metres) {}
                }
                """);
        runi.write("tides.csv", "port,metres\nA,20\nA,5\nA,-1\nA,30\n");
        String warn =
                """
                Feature: Tides
                @contract("contracts/Tides.java")
                Scenario: Warn
                  @source("csv://tides.csv", contract="Tide", take=3)
                  @sink("csv://out/high.csv" when "metres > 10")
                  Given tides
                """;

        run(warn);

        JsonNode rows = ask("port=A").path("rows");
        went(rows.path(0), "tides.csv:2", "written");
        went(rows.path(1), "tides.csv:3", "routed");
        // A trace cannot distinguish a dropped row from one beyond 'take'.
        went(rows.path(2), "tides.csv:4", "unknown");
        went(rows.path(3), "tides.csv:5", "unknown");
    }

    @Test
    void laterRowsAreNotMistakenForOthersAndTheValueIsStoredNowhere() throws IOException {
        sell();
        Path first = runi.folder().resolve("data/1.csv");
        String header = Files.readAllLines(first).getFirst() + "\n";
        String value = "only-" + System.nanoTime() + "@example.org";
        runi.write("data/2.csv", header + "o5,a,50," + value + "\n");
        runi.write("data/1.csv", header + "o6,a,60," + value + "\n");

        runi.given("email=" + value + "\n");
        JsonNode rows = ask("-").path("rows");
        assertThat(rows).hasSize(2);
        went(rows.path(0), "data/1.csv:2", "passes");
        went(rows.path(1), "data/2.csv:2", "passes");
        assertThat(rows.at("/1/from/changed").asBoolean()).isTrue();
        assertThat(LiveDirectory.containing(runi.home(), value)).isEmpty();
        // Only 'dears' has this row, and its file now has another position in the source.
        went(ask("order_id=o4").at("/rows/0"), "data/3.csv:4", "written");
    }

    @Test
    void typedValuesAreFoundInEveryFormat() throws IOException {
        // The other tests cover searches in processes, and ParquetTest its connector.
        TestHerd herd = TestHerd.in(runi.folder()).inThreads().apply();
        String row = "{\"number\":%s,\"day\":\"%s\",\"amount\":%s,\"at\":\"%s\"}\n";
        runi.write("contracts/Books.java", BOOKS);
        runi.write(
                "typed.json",
                row.formatted("7", "2026-01-31", "1", "2026-01-31T00:00:00Z")
                        + row.formatted(
                                "1042.0", "2026-12-21", "12.5", "2026-12-21T09:30:00+01:00"));
        // The first scenario reads JSON, and writes the Parquet file that the second one reads.
        for (String scenario :
                List.of(PACK, KEEP.formatted("parquet://typed.parquet", "Typed", ""))) {
            run(herd, scenario);
            for (String asked :
                    List.of(
                            "number=1042",
                            "day=2026-12-21",
                            "amount=12.5",
                            "at=2026-12-21 08:30:00Z")) {
                JsonNode found = ask(asked);
                assertThat(found.path("rows")).as("%s in %s", asked, scenario).hasSize(1);
                assertThat(found.at("/rows/0/from/line").asInt()).isEqualTo(2);
                assertThat(found.at("/rows/0/written/0/line").asInt()).isEqualTo(2);
            }
        }

        runi.write("written.csv", "a;7;31.01.2026;1,00\n b ;1042;21.12.2026;1.234,50\n");
        String form = ", header-line=0, dates=\"dd.MM.yyyy\", decimal=\",\"";
        run(herd, KEEP.formatted("csv://written.csv", "Written", form));
        for (String asked :
                List.of(
                        "text=b",
                        "number=1042",
                        "day=2026-12-21",
                        "day=21.12.2026",
                        "amount=1234.5",
                        "amount=1.234,50")) {
            JsonNode found = ask(asked);
            assertThat(found.path("rows")).as(asked).hasSize(1);
            went(found.at("/rows/0"), "written.csv:2", "written");
        }
    }
}
