package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Governed trades from table to table, through an unmodified driver in isolated slices. */
final class PostgresIT {

    private static TradeTables tables;
    private static Runi runi;
    private static String contract;

    /** Defines the herd once, because each definition retires its slices. */
    @BeforeAll
    static void prepare(@TempDir Path temporary) throws Exception {
        Path folder = Files.createDirectory(temporary.resolve("workspace"));
        tables = TradeTables.in(SharedServer.in(folder));
        runi = tables.runi;
        contract = Files.readString(folder.resolve(Trade.CONTRACT));
    }

    @BeforeEach
    void reset() throws Exception {
        tables.write(Trade.CONTRACT, contract);
        tables.empty();
    }

    private void synth(int rows) throws Exception {
        Trade.synth(runi, "--rows", "" + rows, "--invalid", "5").exits(0);
        tables.load();
    }

    @Test
    void theTableHoldsWhatTheFileWouldHold() throws Exception {
        synth(1_000);
        Trade.compile(runi).exits(0);
        runi.run("run", "--dag", Trade.DAG, "--json").exits(0);
        tables.compile().exits(0);

        JsonNode report = tables.run().exits(0).json();

        assertThat(report.at("/rows/read").asLong()).isEqualTo(1_000);
        assertThat(report.at("/rows/written").asLong()).isEqualTo(tables.count("validated_trades"));
        assertThat(report.at("/outputs/0/uri").asText())
                .isEqualTo(tables.server.address("validated_trades"));
        expect("validated_trades", runi.folder().resolve("out/validated_trades.json"));
        assertThat(tables.staging()).isEmpty();
    }

    /** Compares a table with a file of JSON lines, in the database: both hold the same rows. */
    private void expect(String table, Path file) throws IOException, java.sql.SQLException {
        tables.server.execute("DROP TABLE IF EXISTS expected", "CREATE TABLE expected (row json)");
        try (Connection connection = tables.server.connect();
                PreparedStatement insert =
                        connection.prepareStatement("INSERT INTO expected VALUES (?::json)")) {
            for (String line : Files.readAllLines(file)) {
                insert.setString(1, line);
                insert.addBatch();
            }
            assertThat(insert.executeBatch()).isNotEmpty();
        }
        String wanted =
                "SELECT rows.* FROM expected, json_populate_record(NULL::%s, row) rows"
                        .formatted(table);
        String had = "SELECT * FROM " + table;
        assertThat(tables.server.query("(" + wanted + ") EXCEPT ALL (" + had + ")")).isEmpty();
        assertThat(tables.server.query("(" + had + ") EXCEPT ALL (" + wanted + ")")).isEmpty();
    }

    @Test
    void nobodySeesAHeldRunUntilItIsPublished() throws Exception {
        synth(200);
        tables.write(
                Trade.CONTRACT,
                Files.readString(runi.folder().resolve(Trade.CONTRACT))
                        .replace(
                                "record ValidatedTrade(",
                                "@io.runink.api.RowCount(min = 100000)"
                                        + " @io.runink.api.OnViolation(value ="
                                        + " io.runink.api.contract.Action.HOLD_PUBLISH, of ="
                                        + " io.runink.api.RowCount.class) record ValidatedTrade("));
        tables.compile().exits(0);

        String discarded = held();
        runi.run("runs", "discard", discarded).exits(0);
        assertThat(tables.count("validated_trades")).isZero();
        assertThat(tables.staging()).isEmpty();

        JsonNode report = runi.run("runs", "publish", held(), "--json").exits(0).json();
        assertThat(tables.count("validated_trades"))
                .isPositive()
                .isEqualTo(report.at("/rows/written").asLong());
        assertThat(tables.staging()).isEmpty();
    }

    private String held() throws Exception {
        JsonNode report = tables.run().json();
        assertThat(report.path("status").asText()).isEqualTo("held");
        assertThat(tables.count("validated_trades")).isZero();
        assertThat(tables.staging()).hasSize(1);
        return report.path("run").asText();
    }

    @Test
    void theNextRunReadsWhatCameSince() throws Exception {
        synth(200);
        tables.compile("name=\"raw\"", "name=\"raw\", since=\"raw_payload\"", "append", "upsert")
                .exits(0);

        assertThat(read()).isEqualTo(200);
        assertThat(read()).isZero();
        tables.server.execute("INSERT INTO raw_trades SELECT * FROM raw_trades LIMIT 3");
        assertThat(read()).isEqualTo(3);
        // A row without a value is not among them.
        String valued = "SELECT count(*) FROM raw_trades WHERE raw_payload >= ' '";
        assertThat(read("--again-from", "raw= "))
                .isEqualTo(Long.parseLong(tables.server.query(valued).getFirst()));
        assertThat(read("--again")).isEqualTo(203);
    }

    private long read(String... more) {
        return tables.run(more).exits(0).json().at("/rows/read").asLong();
    }

    @Test
    void anAuditWritesNothing() throws Exception {
        synth(200);
        tables.compile().exits(0);
        runi.run(
                        "audit",
                        "--scenario",
                        "features/tables.dsl",
                        "--contract",
                        Trade.CONTRACT,
                        "--golden",
                        Trade.GOLDEN)
                .exits(0);
        assertThat(tables.count("validated_trades")).isZero();
        assertThat(tables.staging()).isEmpty();
    }

    @Test
    void aHostThatTheHerdDoesNotGrantIsNotReached() throws Exception {
        tables.compile().exits(0);
        tables.herd.grant("hosts").apply();
        try {
            assertThat(tables.run().exits(4).codes()).contains("RNK-PLAN-008");
        } finally {
            tables.herd.grant("hosts", "localhost:" + tables.server.port()).apply();
        }
    }
}
