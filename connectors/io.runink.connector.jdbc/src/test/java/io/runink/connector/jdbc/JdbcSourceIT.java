package io.runink.connector.jdbc;

import static io.runink.connector.jdbc.Datasets.BOTH;
import static io.runink.connector.jdbc.Datasets.SERVER;
import static io.runink.connector.jdbc.Datasets.contract;
import static io.runink.connector.jdbc.Datasets.options;
import static io.runink.connector.jdbc.Datasets.source;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.api.parameter.BoundValue;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.connector.SplitSource;
import io.runink.tck.sharing.Rows;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

/** Checks that both drivers read stored values correctly as contract types. */
final class JdbcSourceIT {

    @Test
    void parametersOfAQueryAreBound() throws Exception {
        SERVER.execute(
                "CREATE TABLE bound (id int, at datetime)",
                "INSERT INTO bound VALUES (1, '2020-03-28 05:00'), (2, '2020-03-28 06:00')");
        BoundValue text =
                new BoundValue("v", "string", "a'; \" \\ ../ * \n {day} {v} %2e ${HOME} ? -- é");
        BoundValue time = new BoundValue("t", "timestamp", "2020-03-28T06:00:00Z");
        Contract contract = contract("id int32", "v string");
        Map<String, List<String>> options =
                new HashMap<>(
                        Datasets.options(
                                "query=SELECT id, at, {v} AS v FROM bound WHERE at = {t} AND {v} <> '?'",
                                "since=at",
                                "lag=5m",
                                "zone=UTC"));
        options.put(BoundValue.OPTION, List.of(text.option(), time.option()));

        for (Datasets it : BOTH) {
            try (SourceReader reader =
                    it.connector().source(Datasets.source(it.address(""), contract, options, ""))) {
                assertThat(Datasets.all(reader, contract).all())
                        .containsExactly("2|" + text.text());
            }
        }
    }

    @Test
    void everyTypeHasTheFormOfItsContract() throws Exception {
        SERVER.execute(
                """
                CREATE TABLE types (b boolean, b1 bit, b9 bit(9), i1 tinyint, i8 bigint,
                  u8 bigint unsigned, z int(6) zerofill, y year, d decimal(65,30), p decimal(9,2),
                  f4 float, f8 double, t text, v varchar(9), c char(3), dt date, tm time(6),
                  l datetime(6), ts timestamp(6) NULL, j json, e enum('a','b,c'), u uuid,
                  x varbinary(9), x3 binary(3))\
                """,
                "SET time_zone = '+01:00'",
                """
                INSERT INTO types VALUES (true, 1, 257, -128, -9223372036854775808,
                  18446744073709551615, 7, 2026, 1e-30, 99.5, 16777217, 1e-300,
                  'Zürich 😀\\n\\t', '',
                  'a ', '2026-01-31', '09:30:00.000001', '2026-01-31 09:30:00.123456',
                  '2026-01-31 09:30:00.123456', '{"a": "\\\\n"}', 'b,c',
                  '00000000-0000-0000-0000-00000000000a', x'00ff', x'01')\
                """,
                "INSERT INTO types (b) VALUES (NULL)");
        Contract all =
                contract(
                        "b boolean",
                        "b1 boolean",
                        "b9 int16",
                        "i1 int16",
                        "i8 int64",
                        "u8 decimal(20,0)",
                        "z int32",
                        "y int16",
                        "d string",
                        "p decimal(9,2)",
                        "f4 float32",
                        "f8 float64",
                        "t string",
                        "v string",
                        "c string",
                        "dt date",
                        "tm time",
                        "l timestamp",
                        "ts timestamp",
                        "j struct",
                        "e string",
                        "u string",
                        "x bytes",
                        "x3 bytes");
        for (Datasets it : BOTH) {
            // MySQL's driver does not tell the JSON of MariaDB from text.
            assertThat(it.read("types", all).stream().map(row -> row.replace("json ", "")))
                    .containsExactly(
                            "true|true|257|-128|-9223372036854775808|18446744073709551615|7|2026|"
                                    + "0.000000000000000000000000000001|99.50|16777216.0|1e-300|"
                                    + "Zürich 😀\n\t||a|2026-01-31|09:30:00.000001|"
                                    + "2026-01-31 09:30:00.123456|2026-01-31T08:30:00.123456Z|"
                                    + "{\"a\": \"\\n\"}|b,c|00000000-0000-0000-0000-00000000000a|"
                                    + "AP8=|AQAA",
                            "-" + "|-".repeat(23));
        }
    }

    /** The contract rejects a zero timestamp and a number in a boolean column. */
    @Test
    void whatNoContractHasStaysWhatItIs() throws Exception {
        SERVER.execute(
                "SET sql_mode = ''",
                "CREATE TABLE edges (d date, l datetime, ts timestamp, b boolean, tm time)",
                "INSERT INTO edges VALUES (0, 0, 0, 2, '-838:59:59')");
        Contract contract =
                contract("d date", "l timestamp", "ts timestamp", "b boolean", "tm time");
        for (Datasets it : BOTH) {
            assertThat(it.read("edges", contract))
                    .containsExactly(
                            "0000-00-00|0000-00-00 00:00:00|0000-00-00T00:00:00Z|2|-838:59:59");
        }
    }

    /** Drivers convert times to the local time zone, which can have a DST gap. */
    @Test
    void timesDoNotDependOnTheZoneOfTheMachine() throws Exception {
        SERVER.execute(
                "SET time_zone = '+00:00'",
                "CREATE TABLE clocks_read (d date, l datetime(6), ts timestamp(6) NULL)",
                "INSERT INTO clocks_read VALUES"
                        + " ('2011-12-30', '2011-12-30 02:30', '2011-12-30 02:30:00.000001')",
                "CREATE TABLE clocks_written (d date, ts timestamp(6) NULL)");
        Contract contract = contract("d date", "l timestamp", "ts timestamp");
        Contract written = contract("d date", "ts timestamp");
        TimeZone before = TimeZone.getDefault();
        try {
            // This date does not exist.
            TimeZone.setDefault(TimeZone.getTimeZone("Pacific/Apia"));
            for (Datasets it : BOTH) {
                String row = "2011-12-30|2011-12-30 02:30:00.000000|2011-12-30T02:30:00.000001Z";
                assertThat(it.read("clocks_read", contract)).containsExactly(row);
                it.write(
                        it.sink("clocks_written", "clocks", "mode=replace"),
                        written,
                        1,
                        List.of(List.of("2011-12-30", "2011-12-30T02:30:00.000001Z")));
                assertThat(it.read("clocks_written", written))
                        .containsExactly("2011-12-30|2011-12-30T02:30:00.000001Z");
            }
        } finally {
            TimeZone.setDefault(before);
        }
    }

    @Test
    void viewsAndQueriesAreRead() throws Exception {
        SERVER.execute(
                "CREATE TABLE `odd ``name` (`a b` int, `c.d` varchar(9))",
                "INSERT INTO `odd ``name` VALUES (1, 'x'), (2, 'y')",
                "CREATE VIEW odd_view AS SELECT `a b` AS a FROM `odd ``name`");
        for (Datasets it : BOTH) {
            assertThat(it.read("odd `name", contract("a b int32", "c.d string")))
                    .containsExactly("1|x", "2|y");
            assertThat(it.read("odd_view", contract("a int32"))).containsExactly("1", "2");
            String query = "query=SELECT MAX(a) AS m, ';' AS s FROM odd_view; -- the last\n";
            assertThat(it.read("", contract("m int32", "s string"), query)).containsExactly("2|;");
        }
    }

    @Test
    void aTableLargerThanItsReaderIsReadRowByRow() throws Exception {
        SERVER.execute("CREATE TABLE wide AS SELECT REPEAT('x', 50000) AS pad FROM seq_1_to_2000");
        Contract contract = contract("pad string");
        for (Datasets it : BOTH) {
            long before = used();
            long most = 0;
            try (SourceReader reader =
                    it.connector().source(source(it.address("wide"), contract, options(), ""))) {
                Rows rows = new Rows(1, 1);
                while (reader.read(rows)) {
                    rows = new Rows(1, 1);
                    if (reader.bytesRead() % 10_000_000 == 0) {
                        most = Math.max(most, used() - before);
                    }
                }
                assertThat(reader.bytesRead()).isEqualTo(100_000_000);
            }
            assertThat(most).isLessThan(20_000_000);
        }
    }

    private static long used() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    /** Rows that are added or removed meanwhile are not seen. */
    @Test
    void severalConnectionsSeeOneState() throws Exception {
        SERVER.execute(
                "CREATE TABLE ranges (id bigint PRIMARY KEY)",
                "INSERT INTO ranges SELECT seq FROM seq_5_to_50005_step_10");
        Contract contract = contract("id int64");
        for (Datasets it : BOTH) {
            Rows rows = new Rows(1, Integer.MAX_VALUE);
            try (SplitSource source =
                    it.connector()
                            .splits(
                                    source(
                                            it.address("ranges"),
                                            contract,
                                            options("readers=2"),
                                            ""))
                            .orElseThrow()) {
                SERVER.execute("INSERT INTO ranges VALUES (6)", "DELETE FROM ranges WHERE id = 5");
                assertThat(source.splits()).isEqualTo(3);
                for (int split = 0; split < source.splits(); split++) {
                    try (SourceReader reader = source.open(split)) {
                        while (reader.read(rows)) {
                            rows.take();
                        }
                    }
                }
            }
            SERVER.execute("INSERT INTO ranges VALUES (5)", "DELETE FROM ranges WHERE id = 6");
            List<Long> keys = new ArrayList<>(rows.all().stream().map(Long::valueOf).toList());
            assertThat(keys).hasSize(5001).startsWith(5L, 15L).endsWith(50005L);
            assertThat(rows.lines()).isEqualTo(keys);
            Collections.sort(keys);
            assertThat(rows.lines()).isEqualTo(keys);
        }
    }

    @Test
    void tablesWithoutOneWholeKeyAreReadAsOne() throws Exception {
        SERVER.execute(
                "CREATE TABLE pairs (a int, b int, PRIMARY KEY (a, b))",
                "CREATE TABLE below (id int PRIMARY KEY)",
                "INSERT INTO below VALUES (-1)");
        for (Datasets it : BOTH) {
            for (String table : List.of("pairs", "below")) {
                assertThat(
                                it.connector()
                                        .splits(
                                                source(
                                                        it.address(table),
                                                        contract("a int32"),
                                                        options("readers=2"),
                                                        "")))
                        .isEmpty();
            }
        }
    }

    private static SplitSource locked(Datasets it, String table, List<String> share)
            throws Exception {
        Map<String, List<String>> options = new HashMap<>(options("lock=read"));
        if (!share.isEmpty()) {
            options.put(SplitSource.SHARE, share);
        }
        return it.connector()
                .splits(source(it.address(table), contract("id int64"), options, ""))
                .orElseThrow();
    }

    @Test
    void tasksReadSharesWhileAWriterWaitsForTheLock() throws Exception {
        for (Datasets it : BOTH) {
            SERVER.execute(
                    "CREATE OR REPLACE TABLE shares (id bigint PRIMARY KEY)",
                    "INSERT INTO shares SELECT seq FROM seq_5_to_50005_step_10");
            Rows rows = new Rows(1, Integer.MAX_VALUE);
            FutureTask<Boolean> writer =
                    new FutureTask<>(() -> {
                        SERVER.execute("DELETE FROM shares");
                        return true;
                    });
            try (SplitSource node = locked(it, "shares", List.of())) {
                Thread.ofPlatform().start(writer);
                assertThatThrownBy(() -> writer.get(1, TimeUnit.SECONDS))
                        .isInstanceOf(TimeoutException.class);
                for (List<String> share : List.of(node.share(0, 2), node.share(2, 3))) {
                    try (SplitSource task = locked(it, "shares", share);
                            SourceReader reader = task.open(0)) {
                        assertThat(task.splits()).isOne();
                        while (reader.read(rows)) {
                            rows.take();
                        }
                    }
                }
            }
            assertThat(writer.get(1, TimeUnit.MINUTES)).isTrue();
            assertThat(rows.lines()).hasSize(5001).isSorted().doesNotHaveDuplicates();
        }
    }

    @Test
    void aLostLockIsReportedAndALocalReadDoesNotKeepIt() throws Exception {
        SERVER.execute("CREATE TABLE lost (id bigint PRIMARY KEY)", "INSERT INTO lost VALUES (1)");
        for (Datasets it : BOTH) {
            try (SplitSource local = locked(it, "lost", List.of());
                    SourceReader _ = local.open(0)) {
                assertThat(local.readers()).isOne();
                SERVER.execute("SET lock_wait_timeout = 5", "UPDATE lost SET id = id + 1");
            }
            SplitSource node = locked(it, "lost", List.of());
            // The lock has the newest connection.
            String newest =
                    "SELECT MAX(id) FROM information_schema.processlist WHERE id <> CONNECTION_ID()";
            SERVER.execute("KILL " + SERVER.query(newest).getFirst());
            assertThatThrownBy(() -> node.open(0))
                    .hasMessageContaining("the connection that locked");
            assertThatThrownBy(node::close).hasMessageContaining("the connection that locked");
        }
    }
}
