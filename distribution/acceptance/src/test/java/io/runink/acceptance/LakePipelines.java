package io.runink.acceptance;

import com.fasterxml.jackson.databind.JsonNode;
import io.runink.connector.iceberg.CatalogServer;
import io.runink.connector.s3.ObjectStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A workspace that joins and masks orders from an object store, and trusts the engine 'big'. */
final class LakePipelines {

    static final String STORE_KEY = ObjectStore.SECRET;
    static final String MASK_KEY = "mask-key-8b3e6d41c7a95e02";
    static final int ROWS = 4_000;

    private static final String CONTRACTS =
            """
            import io.runink.api.*;

            interface Shop {
                @Contract(id = "order", version = "1.0.0")
                @Masks("Mask")
                record Order(
                        @Required @Unique long id,
                        @Required int customer,
                        @Required @GreaterThan("0") int amount,
                        @Mask(value = Masking.PSEUDONYM, key = "mask") String email,
                        String note) {}

                @Contract(id = "customer", version = "1.0.0")
                record Customer(@Required @Unique int customer, String region) {}
            }
            """;

    final ObjectStore store = ObjectStore.shared();
    final CatalogServer catalog = CatalogServer.shared();
    final String prefix = "lake" + Long.toHexString(System.nanoTime());
    final Runi runi;
    private int tables;

    /** The outputs of a run. Rejected rows are unordered. */
    record Published(JsonNode counts, JsonNode balance, List<?> rows, List<String> rejected) {}

    LakePipelines(TestHerd herd, String... hosts) throws IOException {
        this.runi = herd.runi();
        herd.grant("engines", "big").grant("trusted-engines", "big").grant("hosts", hosts).apply();
        runi.write(
                "environments/dev.toml",
                """
                herd = "%4$s"

                [connections.lake]
                address = "s3://lake/%1$s"
                endpoint = "%2$s"
                tls = "off"
                user = "%5$s"
                secrets = ["lake"]

                [connections.tables]
                address = "%3$s"
                tls = "off"
                store = "%2$s"
                hosts = ["%2$s"]
                user = "%5$s"
                store-secret = "lake"
                secrets = ["lake"]
                """
                        .formatted(
                                prefix,
                                "127.0.0.1:" + store.port(),
                                catalog.address(""),
                                herd.name(),
                                ObjectStore.USER));
        herd.secret("lake", STORE_KEY);
        herd.secret("mask", MASK_KEY);
        runi.write("Shop.java", CONTRACTS);
        store.put(prefix + "/orders/a.csv", orders(0, ROWS - 500));
        store.put(prefix + "/orders/b.csv", orders(ROWS - 510, 500));
        store.put(prefix + "/customers.csv", customers(48));
    }

    /** Returns rows with negative amounts, repeated keys and notes of two lines. */
    private static String orders(int from, int count) {
        StringBuilder rows = new StringBuilder("id,customer,amount,email,note\n");
        for (int i = from; i < from + count; i++) {
            int id = i % 301 == 300 ? i / 7 : i;
            int amount = i % 97 == 5 ? -i : i + 1;
            String note = i % 3 == 0 ? "\"two\nlines\"" : "plain";
            rows.append("%d,%d,%d,user%d@example.org,%s\n".formatted(id, i % 50, amount, i, note));
        }
        return rows.toString();
    }

    static String customers(int count) {
        return IntStream.range(0, count)
                .mapToObj(it -> it + ",region " + it % 7 + "\n")
                .collect(Collectors.joining("", "customer,region\n", ""));
    }

    void engine(String address, Path home, int parts) {
        runi.run(
                        "engine",
                        "add",
                        "big",
                        address,
                        "--staging=s3://{lake}/staging",
                        "--spark-home=" + home,
                        "--parts=" + parts)
                .exits(0);
    }

    /** Replaces the scenario. */
    void scenario(String tags) throws IOException {
        runi.write(
                "shop.dsl",
                """
                @contract("Shop.java")
                Feature: shop

                Scenario: load
                %s
                @dlq("s3://{lake}/rejected/", mode="append")
                """
                        .formatted(tags));
    }

    /** Makes the scenario write the joined orders to a new table, and returns its name. */
    String joined() throws IOException {
        String table = prefix + "_" + ++tables;
        scenario(
                """
                @source("s3://{lake}/orders/*.csv", contract="Order", name="orders")
                @step("Mask", name="masked")
                @source("s3://{lake}/customers.csv", contract="Customer", name="customers")
                @step("join", on="customer", from=["masked", "customers"], name="known")
                @sink("iceberg://{tables}/sales.%s", mode="append", schema="evolve", name="out")
                """
                        .formatted(table));
        return table;
    }

    static String[] command(String... more) {
        return Trade.concat(more, "run", "--scenario", "shop.dsl", "--json");
    }

    JsonNode run(String... more) {
        return runi.run(command(more)).exits(0).json();
    }

    /** Runs the join into a new table. */
    Published load(String... more) throws IOException {
        String table = joined();
        return published(table, run(more));
    }

    Published published(String table, JsonNode report) {
        String run = report.path("run").asText();
        String rejected = rejected(run).replace(run, "RUN");
        return new Published(
                report.path("rows"),
                report.path("balance"),
                rows(table),
                rejected.lines().sorted().toList());
    }

    /** Reads the rejected rows of a run from the bucket. */
    String rejected(String run) {
        return store.keys(prefix + "/rejected/" + run).stream()
                .map(it -> new String(store.get(it), StandardCharsets.UTF_8))
                .collect(Collectors.joining());
    }

    /** Reads a table with DuckDB. */
    List<?> rows(String table) {
        return catalog.exists(table)
                ? catalog.query(
                        table,
                        "SELECT id, customer, amount, email, note, region FROM FILES ORDER BY id")
                : List.of();
    }

    List<String> staged() {
        return store.keys(prefix + "/staging/");
    }

    List<String> dataFiles(String table) {
        return store.keys("warehouse/sales/" + table + "/data/");
    }
}
