package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.connector.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Applies random changes, failures, replays and refreshes. After each, every dataset that is
 * reported as current must equal what its sources and the deployed code produce from scratch.
 * {@code -Drefresh.first=7 -Drefresh.histories=1} repeats one history.
 */
final class GeneratedRefreshIT {
    private static final int EVENTS = 30;
    private static final List<String> DEPLOYMENTS =
            List.of("load", "rates", "marts", "copy", "export");

    private static final String CONTRACTS =
            """
            import io.runink.api.*;
            @Contract(id = "item", version = "1.0.0")
            record Item(@Required long id, @GreaterThan("0") long amount) {}
            @Contract(id = "rate", version = "1.0.0")
            record Rate(long rate) {}
            """;

    private static final String MARTS =
            """
            Scenario: Price
              @source("postgres://{db}/g.raw", contract="Item", name="raw")
              @source("csv://out/rate.csv", contract="Rate", name="rates")
              @step("sql", query="SELECT id, amount * rate + %d AS amount FROM raw, rates",
                    from=["raw", "rates"])
              @sink("postgres://{db}/g.priced", mode="replace")

            @requires("Price")
            Scenario: Sum
              @task("sql", file="sum.sql", on="postgres://{db}/", idempotent=true,
                    reads="postgres://{db}/g.priced", writes="postgres://{db}/g.total")
            """;

    @TempDir Path folder;
    private final PostgresServer database = PostgresServer.shared();
    private final List<Integer> amounts = new ArrayList<>();
    private final List<String> events = new ArrayList<>();
    private LeasedServer server;
    private Runi runi;
    private OperatedHerd herd;
    private int rate = 1;
    private int fee;
    private String broken = "";

    static IntStream seeds() {
        int first = Integer.getInteger("refresh.first", 1);
        return IntStream.range(
                first, first + Integer.getInteger("refresh.histories", Sample.LONG ? 50 : 1));
    }

    @BeforeEach
    void prepare() throws IOException {
        server = LeasedServer.acquire();
        runi = server.in(folder);
        // WarehouseIT covers these connectors, and RefreshIT a refresh, in processes.
        herd = new OperatedHerd(runi, TestHerd.unique(runi).inThreads().apply().name());
    }

    @AfterEach
    void restore() {
        server.close();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyCurrentDatasetEqualsARebuild(int seed) throws Exception {
        create(seed % 2 == 0);
        repairEverything();
        Random random = new Random(seed);
        for (int i = 1; i <= EVENTS; i++) {
            events.add(event(random));
            check();
            if (i % 10 == 0) {
                repairEverything();
            }
        }
    }

    /** With a primary key, corrections apply to later runs. */
    private void create(boolean keyed) throws Exception {
        database.execute("DROP SCHEMA IF EXISTS g CASCADE", "CREATE SCHEMA g");
        for (String table : List.of("raw", "priced", "total", "copied")) {
            database.execute("CREATE TABLE g." + table + " (id bigint PRIMARY KEY, amount bigint)");
        }
        runi.write(
                "environments/dev.toml",
                """
                herd = "%s"
                [connections.db]
                address = "postgres://localhost:%d/postgres"
                user = "postgres"
                secrets = ["db"]
                tls = "off"
                """
                        .formatted(herd.name(), database.port()));
        runi.given(PostgresServer.PASSWORD).run("secrets", "put", "db").exits(0);
        runi.write(
                "Contracts.java",
                keyed ? CONTRACTS.replace("@Required", "@PrimaryKey") : CONTRACTS);
        runi.write(
                "sum.sql",
                "DELETE FROM g.total; INSERT INTO g.total SELECT 1, sum(amount) FROM g.priced;");
        add(5);
        writeRate();
        copy(
                "load",
                "\"csv://in/items.csv\"",
                "Item",
                "\"postgres://{db}/g.raw\", mode=\"upsert\"");
        copy("rates", "\"csv://in/rate.csv\"", "Rate", "\"csv://out/rate.csv\"");
        // It follows transactions. GeneratedStatesTest covers bookmarks that compare values.
        copy(
                "copy",
                "\"postgres://{db}/g.raw\", since=\"id\"",
                "Item",
                "\"postgres://{db}/g.copied\", mode=\"upsert\"");
        copy("export", "\"postgres://{db}/g.total\"", "Item", "\"csv://out/total.csv\"");
        deploy("marts", MARTS.formatted(fee));
    }

    private void copy(String name, String source, String contract, String sink) throws IOException {
        deploy(
                name,
                """
                Scenario: %1$s
                  @source(%2$s, contract="%3$s")
                  @sink(%4$s)
                  @dlq("json://rejected/%1$s.json")
                """
                        .formatted(name, source, contract, sink));
    }

    private void deploy(String name, String scenarios) throws IOException {
        runi.write(
                name + ".dsl",
                "@contract(\"Contracts.java\")\nFeature: " + name + "\n" + scenarios);
        runi.run("deploy", "--scenario", name + ".dsl", "--name", name, "--on-hook", name).exits(0);
    }

    private String event(Random random) throws Exception {
        int kind = random.nextInt(12);
        return switch (kind) {
            case 0, 1, 2 -> {
                add((kind == 0 ? 1 : -1) * (1 + random.nextInt(9)));
                add(1);
                yield "add " + amounts;
            }
            case 3 -> {
                rate++;
                writeRate();
                yield "rate";
            }
            case 4 -> {
                deploy("marts", MARTS.formatted(++fee));
                yield "deploy";
            }
            case 5 -> {
                breakTable(
                        broken.isEmpty()
                                ? List.of("raw", "priced", "total", "copied").get(random.nextInt(4))
                                : "");
                yield "break " + broken;
            }
            case 6, 7 -> "replay " + replay();
            case 8, 9 -> {
                String name = DEPLOYMENTS.get(random.nextInt(DEPLOYMENTS.size()));
                yield "run " + name + " " + runi.run("deployments", "run", name).exit();
            }
            default -> {
                String dataset =
                        List.of("g.raw", "g.copied", "g.priced", "total.csv")
                                .get(random.nextInt(4));
                yield "refresh " + dataset + " " + runi.run("refresh", dataset).exit();
            }
        };
    }

    private void add(int amount) throws IOException {
        amounts.add(amount);
        runi.write("in/items.csv", "id,amount\n" + String.join("\n", rows(it -> it)) + "\n");
    }

    private void writeRate() throws IOException {
        runi.write("in/rate.csv", "rate\n" + rate + "\n");
    }

    private void breakTable(String table) throws SQLException {
        if (!broken.isEmpty()) {
            database.execute("ALTER TABLE g.away RENAME TO " + broken);
        }
        if (!table.isEmpty()) {
            database.execute("ALTER TABLE g." + table + " RENAME TO away");
        }
        broken = table;
    }

    /** Rows are only added to the file, so the rejected lines and their keys are unchanged. */
    private List<Integer> replay() {
        return herd.rejecting().stream()
                .map(it ->
                        runi.run(
                                        "quarantine",
                                        "replay",
                                        it,
                                        "--set",
                                        "amount = -amount",
                                        "--unchanged",
                                        "--overwrite-newer")
                                .exit())
                .toList();
    }

    private void repairEverything() throws Exception {
        breakTable("");
        runi.run("refresh").exits(0);
        events.add("refresh");
        check();
        assertThat(replay()).allMatch(it -> it == 0);
        events.add("replay");
        check();
        runi.run("refresh").exits(0);
        assertThat(check().values()).as(events.toString()).hasSize(6).containsOnly("current");
        assertThat(herd.json("refresh", "--dry-run").path("steps")).isEmpty();
    }

    private Map<String, String> check() throws Exception {
        IntUnaryOperator price = it -> Math.abs(it) * rate + fee;
        List<String> total = List.of("1," + amounts.stream().mapToInt(price::applyAsInt).sum());
        Map<String, List<String>> expected =
                Map.of(
                        "g.raw",
                        rows(Math::abs),
                        "g.copied",
                        rows(Math::abs),
                        "g.priced",
                        rows(price),
                        "g.total",
                        total,
                        "total.csv",
                        total,
                        "rate.csv",
                        List.of("" + rate));
        Map<String, String> states = herd.states();
        for (Map.Entry<String, String> it : states.entrySet()) {
            if (it.getValue().equals("current")) {
                assertThat(content(it.getKey()))
                        .as("%s after %s", it.getKey(), events)
                        .isEqualTo(expected.get(it.getKey()));
            }
        }
        return states;
    }

    private List<String> rows(IntUnaryOperator amount) {
        return IntStream.range(0, amounts.size())
                .mapToObj(it -> (it + 1) + "," + amount.applyAsInt(amounts.get(it)))
                .toList();
    }

    private List<String> content(String dataset) throws Exception {
        return dataset.endsWith(".csv")
                ? Files.readString(folder.resolve("out").resolve(dataset)).lines().skip(1).toList()
                : database.query(
                        "SELECT id || ',' || amount FROM "
                                + (dataset.equals("g." + broken) ? "g.away" : dataset)
                                + " ORDER BY id");
    }
}
