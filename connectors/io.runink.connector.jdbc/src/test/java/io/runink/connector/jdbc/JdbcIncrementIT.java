package io.runink.connector.jdbc;

import static io.runink.connector.jdbc.Datasets.BOTH;
import static io.runink.connector.jdbc.Datasets.SERVER;
import static io.runink.connector.jdbc.Datasets.contract;
import static io.runink.connector.jdbc.Datasets.options;
import static io.runink.connector.jdbc.Datasets.source;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.api.error.Problem;
import io.runink.connector.jdbc.server.JdbcError;
import io.runink.spi.connector.SourceReader;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each row is read once, when its timestamp is older than the lag. */
final class JdbcIncrementIT {

    private static final Contract ID = contract("id int32");

    private final List<Problem> deferred = new ArrayList<>();
    private String bookmark = "";

    /** Returns the rows that the next run reads. */
    private List<String> next(Datasets datasets, String table, String... options) throws Exception {
        deferred.clear();
        try (SourceReader reader =
                datasets.connector()
                        .source(
                                Datasets.reporting(
                                        source(
                                                datasets.address(table),
                                                ID,
                                                options(options),
                                                bookmark),
                                        "deferred",
                                        deferred))) {
            List<String> rows = Datasets.all(reader, ID).all();
            bookmark = reader.bookmark();
            return rows.stream().sorted().toList();
        }
    }

    @Test
    void rowsAreReadByTheirTime() throws Exception {
        for (Datasets it : BOTH) {
            bookmark = "";
            SERVER.execute(
                    "CREATE OR REPLACE TABLE timed (id int, at timestamp(6) NOT NULL)",
                    "INSERT INTO timed VALUES (1, now(6) - interval 1 hour), (2, '2001-01-01'),"
                            + " (3, now(6)), (4, now(6) + interval 1 day)");
            assertThat(next(it, "timed", "since=at", "lag=30m")).containsExactly("1", "2");
            assertThat(deferred).extracting(Problem::code).containsExactly("RNK-JDBC-033");
            assertThat(next(it, "timed", "since=at", "lag=30m")).isEmpty();
            SERVER.execute("INSERT INTO timed VALUES (6, now(6) - interval 20 minute)");
            assertThat(next(it, "timed", "since=at", "lag=PT10M")).containsExactly("6");
            assertThat(next(it, "timed", "since=at", "lag=20m")).isEmpty();
            assertThat(next(it, "timed", "since=at", "lag=0s")).containsExactly("3");
            assertThat(next(it, "timed", "since=at", "lag=30m")).isEmpty();
            assertThat(deferred).isEmpty();
        }
    }

    @Test
    void aRowWithoutATimeFailsTheRun() throws Exception {
        for (Datasets it : BOTH) {
            for (String time : List.of("NULL", "'0000-00-00'")) {
                SERVER.execute(
                        "CREATE OR REPLACE TABLE undated (id int, at timestamp(6) NULL)",
                        "INSERT INTO undated VALUES (1, " + time + ")");
                assertThatThrownBy(() -> next(it, "undated", "since=at", "lag=0s"))
                        .hasMessageContaining(JdbcError.OPTION.code())
                        .hasMessageContaining("zero date");
            }
        }
    }

    @Test
    void againFromAddsEarlierRowsToThoseAfterAReleasedBookmark() throws Exception {
        SERVER.execute(
                "CREATE TABLE reread (id int, at datetime NOT NULL)",
                "INSERT INTO reread VALUES (1, '2020-01-01'), (2, '2020-01-02'), (3, '2020-01-03'),"
                        + " (4, '2999-01-01')");
        for (Datasets it : BOTH) {
            for (String from :
                    List.of("2020-01-02", "2020-01-01 00:00:01", "2020-01-01T22:00:00Z")) {
                bookmark = "time +02:00 2020-01-02 12:00:00.000000";
                assertThat(
                                next(
                                        it,
                                        "reread",
                                        "since=at",
                                        "lag=0s",
                                        "zone=+02:00",
                                        "again-from=" + from))
                        .containsExactly("2", "3");
            }
            assertThat(next(it, "reread", "since=at", "lag=0s", "zone=+02:00")).isEmpty();
            assertThatThrownBy(() ->
                            next(
                                    it,
                                    "reread",
                                    "since=at",
                                    "lag=0s",
                                    "zone=+02:00",
                                    "again-from=1' OR 1"))
                    .hasMessageContaining(JdbcError.OPTION.code());
        }
    }

    @Test
    void aServerClockBeforeTheBookmarkFailsTheRunUntilRowsAreReadAgain() throws Exception {
        for (Datasets it : BOTH) {
            SERVER.execute(
                    "CREATE OR REPLACE TABLE early (id int, at timestamp(6) NOT NULL)",
                    "INSERT INTO early VALUES (1, now(6))");
            bookmark = "time Z 2999-01-01 00:00:00.000000";
            assertThatThrownBy(() -> next(it, "early", "since=at", "lag=0s"))
                    .hasMessageContaining(JdbcError.CLOCK_BEHIND.code());
            assertThat(next(it, "early", "since=at", "lag=0s", "again-from=2020-01-01"))
                    .containsExactly("1");
            SERVER.execute("INSERT INTO early VALUES (2, now(6))");
            assertThat(next(it, "early", "since=at", "lag=0s")).containsExactly("2");
        }
    }

    @Test
    void timesWithoutAZoneAreThoseOfTheSourcesZone() throws Exception {
        for (Datasets it : BOTH) {
            bookmark = "";
            SERVER.execute(
                    "CREATE OR REPLACE TABLE clocks (id int, at datetime(6) NOT NULL)",
                    "INSERT INTO clocks VALUES (1, utc_timestamp(6) + interval 5 hour),"
                            + " (2, utc_timestamp(6) + interval 7 hour)");
            String[] options = {"since=at", "lag=1s", "zone=+06:00"};
            assertThat(next(it, "clocks", options)).containsExactly("1");
            assertThat(next(it, "clocks", options)).isEmpty();
        }
    }

    @Test
    void parallelReadersReportRowsWithinTheLag() throws Exception {
        SERVER.execute(
                "CREATE TABLE recent (id int PRIMARY KEY, at timestamp(6) NOT NULL)",
                "INSERT INTO recent VALUES (1, '2001-01-01'), (2, now(6))");

        assertThat(next(BOTH.getFirst(), "recent", "since=at", "lag=30m", "readers=2"))
                .containsExactly("1");
        assertThat(deferred).extracting(Problem::code).containsOnly("RNK-JDBC-033");
    }
}
