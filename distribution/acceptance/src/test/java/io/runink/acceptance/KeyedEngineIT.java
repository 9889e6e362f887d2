package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a pipeline with every keyed step writes the same files on an engine. */
final class KeyedEngineIT {

    private static final int ROWS = 4_000;

    private static final String CONTRACT =
            """
            import io.runink.api.*;

            @Contract(id = "customer", version = "1.0.0")
            record Customer(@PrimaryKey int customer, String region) {}

            @Contract(id = "order", version = "1.0.0")
            record Order(
                    @Required long id, @References(Customer.class) int customer, double amount) {}
            """;

    private static final String SCENARIOS =
            """
            @contract("Order.java")
            Feature: orders

            Scenario: regions
              @source("csv://in/customers.csv", contract="Customer", name="customers")
              @source("csv://in/orders.csv", contract="Order", name="orders")
              @step("deduplicate", by="id", keep="last", from="orders", name="latest")
              @sink("csv://out/latest.csv", from="latest", name="kept")
              @step("join", on="customer", kind="left", from=["latest", "customers"], name="known")
              @step("aggregate", by="region", total="sum(amount)", first="first(id)", from="known")
              @step("sort", by="total desc", name="ranked")
              @sink("csv://out/regions.csv", name="out")
              @dlq("json://out/rejected.json")
            """;

    @TempDir Path temporary;

    private TestHerd herd;
    private Runi runi;

    /** Half of the orders belong to one customer; some have no customer or an unknown one. */
    @BeforeEach
    void prepare() throws IOException {
        Path folder = Files.createDirectory(temporary.resolve("workspace"));
        // SparkLakeIT covers a keyed step on an engine in processes.
        herd = TestHerd.in(folder).inThreads().grant("engines", "keyed").apply();
        runi = herd.runi();
        Files.writeString(folder.resolve("Order.java"), CONTRACT);
        Files.writeString(folder.resolve("orders.dsl"), SCENARIOS);

        Random random = new Random(11);
        StringBuilder customers = new StringBuilder("customer,region\n");
        for (int i = 0; i < 200; i++) {
            customers.append(i).append(",r").append(i % 23).append('\n');
        }
        StringBuilder orders = new StringBuilder("id,customer,amount\n");
        for (int i = 0; i < ROWS; i++) {
            orders.append(random.nextInt(ROWS))
                    .append(',')
                    .append(random.nextBoolean() ? "7" : "0" + random.nextInt(210))
                    .append(',')
                    .append(random.nextInt(1_000) / 8.0)
                    .append('\n');
        }
        Files.createDirectory(folder.resolve("in"));
        Files.writeString(folder.resolve("in/customers.csv"), customers);
        Files.writeString(folder.resolve("in/orders.csv"), orders);
    }

    /** Returns a run's report and output, without run-specific values. */
    private Map<String, Object> outcome(String... more) throws IOException {
        JsonNode report = herd.complete("orders.dsl", Trade.concat(more, "--name", "regions"));
        Map<String, Object> outcome = new TreeMap<>();
        outcome.put("rows", report.path("rows"));
        outcome.put("byRule", report.at("/dlq/byRule"));
        outcome.put("balance", report.path("balance"));
        outcome.put("latest", Files.readString(runi.folder().resolve("out/latest.csv")));
        outcome.put("regions", Files.readString(runi.folder().resolve("out/regions.csv")));
        outcome.put(
                "rejected",
                Files.readString(runi.folder().resolve("out/rejected.json"))
                        .replace(report.path("run").asText(), "RUN")
                        .lines()
                        .sorted()
                        .toList());
        return outcome;
    }

    @Test
    void stepsOverKeysWriteTheSameFilesOnAnEngine() throws IOException {

        Map<String, Object> here = outcome();
        // An order of an unknown customer, and a region of known customers.
        assertThat(here.toString()).contains("customer.references").contains("r22,");

        String staging = temporary.resolve("staging").toString();
        runi.run("engine", "add", "keyed", "local:2", "--staging", staging, "--parts", "5")
                .exits(0);
        assertThat(outcome("--on", "keyed")).isEqualTo(here);

        String plan =
                herd.run(
                                "explain",
                                "--scenario",
                                "orders.dsl",
                                "--name",
                                "regions",
                                "--on",
                                "keyed")
                        .exits(0)
                        .out();
        assertThat(plan)
                .contains("rows are exchanged for")
                .contains("'ranked'")
                .doesNotContain("runs locally");
    }

    @Test
    void aSparkClusterWritesTheSameFilesToo() throws Exception {
        Map<String, Object> here = outcome();
        try (LeasedSpark cluster = new LeasedSpark(temporary.resolve("spark"), "")) {
            runi.run(
                            "engine",
                            "add",
                            "keyed",
                            cluster.uri(),
                            "--spark-home",
                            cluster.home().toString(),
                            "--staging",
                            temporary.resolve("staging").toString(),
                            "--parts",
                            "3")
                    .exits(0);
            assertThat(outcome("--on", "keyed")).isEqualTo(here);
        }
    }
}
