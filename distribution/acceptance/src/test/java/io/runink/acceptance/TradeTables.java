package io.runink.acceptance;

import io.runink.connector.postgres.PostgresServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;

/** The trade example with its messages and its valid trades in tables of PostgreSQL. */
final class TradeTables {

    static final String DAG = "dags/tables.jar";

    /** Where the rejected rows go. */
    static final String REJECTED = "out/invalid_trades.json";

    /** The query of {@link #staging}. */
    static final String STAGING =
            "SELECT tablename FROM pg_tables WHERE tablename LIKE 'runink\\_%'"
                    + " AND tablename <> 'runink_commits'";

    /** The herd grants the database, and each test JVM has its own. */
    static final String HERD = "tables-" + ProcessHandle.current().pid();

    private static final String SCENARIO =
            """
            Feature: Trades in a database
            @herd("HERD")
            Scenario: Trades from table to table
              @source("SERVER/raw_trades", contract="RawTradeMessage", name="raw", LOGIN)
              @step("DecodeCDMEvents")
              @step("ValidateLifecycle")
              @step("MaskSensitiveFields")
              @step("TagWithFDC3Context")
              @sink("SERVER/validated_trades", contract="ValidatedTrade", name="valid", mode="append", LOGIN)
              @dlq("json://out/invalid_trades.json")
            """;

    final PostgresServer server = PostgresServer.shared();
    final Runi runi;
    final TestHerd herd;

    private TradeTables(Runi runi) {
        this.runi = runi;
        this.herd = TestHerd.named(HERD, runi);
    }

    /** A workspace with a herd that may reach the server, and empty tables. */
    static TradeTables in(Runi runi) throws IOException, SQLException {
        TradeTables tables = new TradeTables(Trade.workspace(runi, HERD));
        tables.write("certs/ca.pem", tables.server.ca());
        Path secret = runi.home().resolveSibling("secrets/" + HERD + "/database");
        Path password = tables.write(secret.toString(), PostgresServer.PASSWORD);
        Files.setPosixFilePermissions(password, PosixFilePermissions.fromString("rw-------"));
        tables.herd.grant("hosts", "localhost:" + tables.server.port()).apply();
        tables.empty();
        return tables;
    }

    Path write(String file, String text) throws IOException {
        Path path = runi.folder().resolve(file);
        Files.createDirectories(path.getParent());
        return Files.writeString(path, text, StandardCharsets.UTF_8);
    }

    /** Recreates the tables. */
    void empty() throws SQLException {
        server.execute(
                "DROP TABLE IF EXISTS raw_trades, validated_trades",
                "CREATE TABLE raw_trades (raw_payload text)",
                """
                CREATE TABLE validated_trades (
                    trade_id text PRIMARY KEY, event_type text NOT NULL, product text NOT NULL,
                    price numeric(18, 4) NOT NULL, "timestamp" timestamptz NOT NULL,
                    ssn text, email text, account text, fdc3_context text NOT NULL)
                """);
    }

    /** Compiles the scenario, with some of its text replaced: pairs of old and new. */
    Runi.Result compile(String... replaced) throws IOException {
        String text =
                SCENARIO.replace("HERD", HERD)
                        .replace("SERVER", server.address("").replaceFirst("/$", ""))
                        .replace(
                                "LOGIN",
                                "user=\"postgres\", secrets=[\"database\"], ca=\"certs/ca.pem\"");
        for (int i = 0; i < replaced.length; i += 2) {
            text = text.replace(replaced[i], replaced[i + 1]);
        }
        write("features/tables.dsl", text);
        return runi.run(
                "compile",
                "--scenario",
                "features/tables.dsl",
                "--contract",
                Trade.CONTRACT,
                "--out",
                DAG,
                "--json");
    }

    /** Loads the golden file's messages into their table. */
    void load() throws IOException, SQLException {
        List<String> lines = Files.readAllLines(runi.folder().resolve(Trade.GOLDEN));
        try (Connection connection = server.connect();
                PreparedStatement insert =
                        connection.prepareStatement(
                                "INSERT INTO raw_trades SELECT ?::json ->> 'raw_payload'")) {
            connection.setAutoCommit(false);
            for (String line : lines) {
                insert.setString(1, line);
                insert.addBatch();
            }
            insert.executeBatch();
            connection.commit();
        }
    }

    Runi.Result run(String... more) {
        return runi.run(Trade.concat(more, "run", "--dag", DAG, "--json"));
    }

    long count(String table) throws SQLException {
        return Long.parseLong(server.query("SELECT count(*) FROM " + table).getFirst());
    }

    /** Returns the tables that sinks left behind, excluding the commit table. */
    List<String> staging() throws SQLException {
        return server.query(STAGING);
    }
}
