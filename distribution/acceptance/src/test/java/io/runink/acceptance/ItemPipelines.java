package io.runink.acceptance;

import com.fasterxml.jackson.databind.JsonNode;
import io.runink.connector.postgres.PostgresServer;
import io.runink.relational.Connections;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A herd, a contract and two PostgreSQL tables for each test of rejected and repaired rows. */
abstract class ItemPipelines {

    static final String FILE = "\"csv://in.csv\"";
    static final String TABLE = "\"postgres://{db}/k.source\"";
    static final String TARGET = "\"postgres://{db}/k.target\", mode=";
    static final String NEGATE = "amount = -amount";

    private static LeasedServer server;

    /** For the hundreds of changes of a history, which cost less than their logins would. */
    private static Connection connection;

    @TempDir Path folder;
    final PostgresServer database = PostgresServer.shared();
    final Map<Integer, Integer> amounts = new TreeMap<>();
    Runi runi;
    OperatedHerd herd;
    private int version;

    @BeforeAll
    static void start() throws SQLException {
        connection = PostgresServer.shared().connect();
        server = LeasedServer.acquire();
    }

    @AfterAll
    static void stop() throws SQLException {
        server.close();
        connection.close();
    }

    @BeforeEach
    void prepare() throws Exception {
        runi = server.in(folder);

        // The generated histories cover the same connectors and commands in processes.
        herd = new OperatedHerd(runi, TestHerd.unique(runi).inThreads().apply().name());
        database.execute(
                "DROP SCHEMA IF EXISTS k CASCADE",
                "CREATE SCHEMA k",
                "CREATE TABLE k.source (id bigint PRIMARY KEY, amount bigint, version bigint)",
                "CREATE TABLE k.target (LIKE k.source INCLUDING ALL)");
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
        contract("", "long version");
    }

    void contract(String label, String column) throws IOException {
        runi.write(
                "Item.java",
                """
                import io.runink.api.*;
                @Contract(id = "%s", version = "1.0.0") %s
                record Item(@PrimaryKey long id, @GreaterThan("0") long amount, %s) {}
                """
                        .formatted(herd.name(), label, column));
    }

    void scenario(String source, String sink) throws IOException {
        runi.write(
                "load.dsl",
                """
                @contract("Item.java")
                Feature: load
                Scenario: Load
                  @source(%s, contract="Item")
                  @sink(%s)
                  @dlq("json://rejected.json")
                """
                        .formatted(source, sink));
    }

    void put(int id, int amount) throws Exception {
        amounts.put(id, amount);
        try (Statement statement = connection.createStatement()) {
            statement.execute("DELETE FROM k.source WHERE id = " + id);
            statement.execute(
                    "INSERT INTO k.source VALUES (%d, %d, %d)".formatted(id, amount, ++version));
            // A changed row moves, so that lines do not identify rows.
            String select =
                    "SELECT concat_ws(',', id, amount, version) FROM k.source ORDER BY version";
            List<String> rows =
                    Connections.list(statement.executeQuery(select), it -> it.getString(1));
            runi.write("in.csv", "id,amount,version\n" + String.join("\n", rows) + "\n");
        }
    }

    JsonNode load(String... options) {
        return runi.run(
                        Stream.concat(
                                        Stream.of("run", "--scenario", "load.dsl", "--json"),
                                        Stream.of(options))
                                .toArray(String[]::new))
                .exits(0)
                .json();
    }

    String replay(String run, String set) {
        return runi.run("quarantine", "replay", run, "--set", set).exits(0).out();
    }

    List<Integer> open(String run) {
        return OperatedHerd.items(herd.json("quarantine", "show", run, "--open").path("rows"))
                .map(it -> it.at("/record/id").asInt())
                .toList();
    }

    List<String> written(String sink) throws Exception {
        return sink.startsWith(TARGET)
                ? database.query("SELECT id || ',' || amount FROM k.target")
                : Files.readAllLines(folder.resolve("out.csv")).stream()
                        .skip(1)
                        .map(it -> it.substring(0, it.lastIndexOf(',')))
                        .toList();
    }
}
