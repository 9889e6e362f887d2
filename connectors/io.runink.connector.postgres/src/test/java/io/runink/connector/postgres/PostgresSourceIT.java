package io.runink.connector.postgres;

import static io.runink.connector.postgres.Datasets.CONNECTOR;
import static io.runink.connector.postgres.Datasets.SERVER;
import static io.runink.connector.postgres.Datasets.contract;
import static io.runink.connector.postgres.Datasets.options;
import static io.runink.connector.postgres.Datasets.read;
import static io.runink.connector.postgres.Datasets.source;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.api.parameter.BoundValue;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.connector.SplitSource;
import io.runink.spi.contract.Lexemes;
import io.runink.tck.sharing.Rows;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Checks that stored values are read correctly as contract types. */
final class PostgresSourceIT {

    @Test
    void parametersOfAQueryAreBoundOnEveryConnection() throws Exception {
        BoundValue text =
                new BoundValue("v", "string", "a'; \" \\ ../ * \n {day} {v} %2e ${HOME} ? -- é");
        BoundValue date = new BoundValue("d", "date", "2027-03-28");
        Contract contract = contract("v string", "d date", "q string");
        Map<String, List<String>> options =
                new HashMap<>(
                        Datasets.options("query=SELECT {v} AS v, {d} + 1 AS d, '{v}' AS q -- {d}"));
        options.put(BoundValue.OPTION, List.of(text.option(), date.option()));

        try (SourceReader reader =
                Datasets.CONNECTOR.source(
                        Datasets.source(SERVER.address(""), contract, options, ""))) {
            assertThat(Datasets.all(reader, contract).all())
                    .containsExactly(text.text() + "|2027-03-29|{v}");
        }
    }

    @Test
    void everyTypeHasTheFormOfItsContract() throws Exception {
        SERVER.execute(
                "CREATE TYPE mood AS ENUM ('sad', 'so so')",
                "CREATE DOMAIN percent AS numeric(5,2) CHECK (value <= 100)",
                "CREATE TYPE place AS (street text, number int)",
                """
                CREATE TABLE types (b bool, i2 int2, i4 int4, i8 int8, n numeric, p percent,
                  f4 float4, f8 float8, t text, v varchar(9), c char(3), d date, h time,
                  z timestamptz, l timestamp, y interval, u uuid, j json, jb jsonb, a int[],
                  w place, m mood, x bytea, r int4range, ip inet, cash money)\
                """,
                """
                INSERT INTO types VALUES (true, -32768, 2147483647, -9223372036854775808,
                  12345678901234567890.123456789, 99.5, 0.1, 1e-300, E'a\\tb\\n\\\\N\\\\', '', 'a',
                  '2026-01-31', '09:30:00.000001', '2026-01-31 10:30:00.123456+01',
                  '2026-01-31 09:30', '1 day 2 hours', '00000000-0000-0000-0000-00000000000a',
                  '{"a" : "\\n"}', '[1, null]', '{1,NULL}', ROW('Bahnhof "1"', 3), 'so so',
                  '\\x00ff', '[1,5)', '10.0.0.1/8', 1234.5)\
                """,
                "INSERT INTO types (b) VALUES (NULL)");
        Contract all =
                contract(
                        "b boolean",
                        "i2 int16",
                        "i4 int32",
                        "i8 int64",
                        "n string",
                        "p decimal(5,2)",
                        "f4 float32",
                        "f8 float64",
                        "t string",
                        "v string",
                        "c string",
                        "d date",
                        "h time",
                        "z timestamp",
                        "l timestamp",
                        "y string",
                        "u string",
                        "j struct",
                        "jb list",
                        "a list",
                        "w struct",
                        "m string",
                        "x bytes",
                        "r string",
                        "ip string",
                        "cash decimal(9,2)");
        assertThat(read("types", all))
                .containsExactly(
                        "true|-32768|2147483647|-9223372036854775808|"
                                + "12345678901234567890.123456789|99.50|0.1|1e-300|a\tb\n\\N\\||a  |"
                                + "2026-01-31|09:30:00.000001|2026-01-31T09:30:00.123456Z|"
                                + "2026-01-31 09:30:00|P1DT2H|00000000-0000-0000-0000-00000000000a|"
                                + "json {\"a\" : \"\\n\"}|json [1, null]|json [1,null]|"
                                + "json {\"street\":\"Bahnhof \\\"1\\\"\",\"number\":3}|so so|AP8=|"
                                + "[1,5)|10.0.0.1/8|1234.50",
                        "-" + "|-".repeat(25));
    }

    @Test
    void whatNoContractHasStaysWhatItIs() throws Exception {
        SERVER.execute(
                "CREATE TABLE edges (n numeric, f float8, d date, z timestamptz)",
                "INSERT INTO edges VALUES ('NaN', '-Infinity', 'infinity', '-infinity'),"
                        + " ('Infinity', 'NaN', '0044-03-15 BC', '10000-01-01 00:00+00')");
        Contract contract = contract("n decimal(9,2)", "f float64", "d date", "z timestamp");
        assertThat(read("edges", contract))
                .containsExactly(
                        "NaN|-Infinity|infinity|-infinity",
                        "Infinity|NaN|0044-03-15 BC|10000-01-01 00:00:00+00");
    }

    /** Other tools convert these to null, 0 or an arbitrary date, or drop the rows. */
    @Test
    void whatNoColumnOfAContractHoldsIsARejectedRow() throws Exception {
        SERVER.execute(
                "CREATE TABLE unfit (n numeric, d date, z timestamptz)",
                "INSERT INTO unfit VALUES (1e38, 'infinity', 'infinity'),"
                        + " (0.00000000001, '-infinity', '-infinity'), ('NaN', '0044-03-15 BC', NULL)");
        Contract contract = contract("n decimal(38,10)", "d date", "z timestamp");
        try (SourceReader reader =
                CONNECTOR.source(source(SERVER.address("unfit"), contract, options(), ""))) {
            List<List<@Nullable String>> rows = Datasets.all(reader, contract).values();
            assertThat(rows).hasSize(3);
            for (List<@Nullable String> row : rows) {
                for (int i = 0; i < row.size(); i++) {
                    byte[] text = String.valueOf(row.get(i)).getBytes(StandardCharsets.UTF_8);
                    // A contract's 'type' rule performs the same check.
                    assertThat(
                                    Lexemes.of(contract.fields().get(i).type())
                                            .read(text, 0, text.length))
                            .as(row.toString())
                            .isFalse();
                }
            }
        }
    }

    /** Drivers convert times to the local time zone, which can have a DST gap. */
    @Test
    void timesDoNotDependOnTheZoneOfTheMachineOrTheServer() throws Exception {
        SERVER.execute(
                "CREATE TABLE clocks (d date, l timestamp, z timestamptz)",
                "INSERT INTO clocks VALUES ('2011-12-30', '2011-12-30 02:30',"
                        + " '2011-12-30 02:30:00.000001+00')",
                "ALTER ROLE " + PostgresServer.USER + " SET timezone = 'Europe/Zurich'");
        Contract contract = contract("d date", "l timestamp", "z timestamp");
        TimeZone before = TimeZone.getDefault();
        try {
            // This date does not exist.
            TimeZone.setDefault(TimeZone.getTimeZone("Pacific/Apia"));
            String row = "2011-12-30|2011-12-30 02:30:00|2011-12-30T02:30:00.000001Z";
            assertThat(read("clocks", contract)).containsExactly(row);
            SERVER.execute("CREATE TABLE clocks_again (d date, z timestamptz)");
            Contract written = contract("d date", "z timestamp");
            Datasets.write(
                    Datasets.sink("clocks_again", "run-clocks"),
                    written,
                    1,
                    List.of(List.of("2011-12-30", "2011-12-30T02:30:00.000001Z")));
            assertThat(read("clocks_again", written))
                    .containsExactly("2011-12-30|2011-12-30T02:30:00.000001Z");
        } finally {
            TimeZone.setDefault(before);
            SERVER.execute("ALTER ROLE " + PostgresServer.USER + " RESET timezone");
        }
    }

    /** An incremental source also does not prevent the server from removing its log. */
    @Test
    void aTableLargerThanItsReaderIsReadRowByRow() throws Exception {
        SERVER.execute(
                "CREATE TABLE heavy AS SELECT repeat(md5(g::text), 1600) AS pad"
                        + " FROM generate_series(1, 2000) g");
        Contract contract = contract("pad string");
        long before = used();
        long most = 0;
        try (SourceReader reader =
                CONNECTOR.source(source(SERVER.address("heavy"), contract, options(), ""))) {
            boolean more = true;
            for (int i = 0; more; i++) {
                more = reader.read(new Rows(1, 1));
                most = i % 200 == 0 ? Math.max(most, used() - before) : most;
            }
            assertThat(reader.bytesRead()).isGreaterThanOrEqualTo(102_400_000);
        }
        assertThat(most).isLessThan(20_000_000);
        assertThat(SERVER.query("SELECT slot_name FROM pg_replication_slots")).isEmpty();
    }

    private static long used() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    @Test
    void splitsAreTheWholeTableInOneSnapshot() throws Exception {
        SERVER.execute(
                "CREATE TABLE long AS SELECT g AS id, repeat('x', 100) AS pad"
                        + " FROM generate_series(1, 10000) g");
        Contract contract = contract("id int32");
        try (SplitSource source =
                CONNECTOR.splits(source(SERVER.address("long"), contract, options(), "")).get()) {
            SERVER.execute("DELETE FROM long WHERE id % 2 = 0", "VACUUM long");
            assertThat(source.splits()).isGreaterThan(50);
            Rows rows = Datasets.splits(source, contract);
            assertThat(rows.all()).hasSize(10000).startsWith("1", "2").endsWith("9999", "10000");
            assertThat(rows.lines()).isSorted().doesNotHaveDuplicates().startsWith(1L, 2L);
            Rows again = new Rows(1, Integer.MAX_VALUE);
            try (SourceReader reader = source.open(3)) {
                reader.read(again);
            }
            assertThat(rows.lines()).containsSequence(again.lines());
        }
    }

    @Test
    void partitionsAreReadOneAfterTheOther() throws Exception {
        SERVER.execute(
                "CREATE TABLE parts (id int, day int) PARTITION BY LIST (day)",
                "CREATE TABLE parts_1 PARTITION OF parts FOR VALUES IN (1)",
                "CREATE TABLE parts_2 (day int, id int)",
                "ALTER TABLE parts ATTACH PARTITION parts_2 FOR VALUES IN (2)",
                "INSERT INTO parts SELECT g, 1 + g % 2 FROM generate_series(1, 2000) g");
        Contract contract = contract("id int32", "day int32");
        try (SplitSource source =
                CONNECTOR.splits(source(SERVER.address("parts"), contract, options(), "")).get()) {
            Rows rows = Datasets.splits(source, contract);
            assertThat(rows.all()).hasSize(2000).startsWith("2|1", "4|1").endsWith("1999|2");
            assertThat(rows.lines()).isSorted().doesNotHaveDuplicates();
        }
    }

    @Test
    void viewsAndQueriesAreReadInTheirOrder() throws Exception {
        SERVER.execute("CREATE VIEW three AS SELECT g AS id FROM generate_series(3, 1, -1) g");
        assertThat(read("three", contract("id int32"))).isEqualTo(List.of("3", "2", "1"));
        String query =
                "query=SELECT id AS a FROM three WHERE '{\"a\":1}'::jsonb ? 'a' ORDER BY 1; -- end";
        assertThat(read("", contract("a int32"), query)).isEqualTo(List.of("1", "2", "3"));
    }

    @Test
    void tablesThatBlocksDoNotTellAreReadAsOne() throws Exception {
        SERVER.execute(
                "CREATE TABLE parent (id int)",
                "CREATE TABLE child () INHERITS (parent)",
                "INSERT INTO parent VALUES (1)",
                "INSERT INTO child VALUES (2)",
                "CREATE MATERIALIZED VIEW kept AS SELECT * FROM parent");
        assertThat(read("parent", contract("id int32"))).containsExactly("1", "2");
        assertThat(read("kept", contract("id int32"))).containsExactly("1", "2");
    }

    @Test
    void aReaderThatWaitsEndsWithItsSource() throws Exception {
        Contract contract = contract("id string");
        SplitSource source =
                CONNECTOR
                        .splits(
                                source(
                                        SERVER.address(""),
                                        contract,
                                        options("query=SELECT pg_sleep(600)::text AS id"),
                                        ""))
                        .orElseThrow();
        var read =
                new FutureTask<>(() -> {
                    try (SourceReader reader = source.open(0)) {
                        return reader.read(new Rows(1, 9));
                    }
                });
        Thread.ofPlatform().daemon().start(read);
        String reading =
                "SELECT FROM pg_stat_activity WHERE application_name = 'runink'"
                        + " AND state = 'active' AND query LIKE 'COPY%pg_sleep(600)%'";
        for (int i = 0; i < 10_000 && SERVER.query(reading).isEmpty(); i++) {
            assertThat(read.isDone()).isFalse();
        }
        source.close();
        assertThatThrownBy(() -> read.get(1, TimeUnit.MINUTES))
                .hasMessageContaining("RNK-POSTGRES-012");
    }
}
