package io.runink.connector.jdbc;

import static io.runink.connector.jdbc.Datasets.BOTH;
import static io.runink.connector.jdbc.Datasets.SERVER;
import static io.runink.connector.jdbc.Datasets.contract;
import static io.runink.connector.jdbc.Datasets.options;
import static io.runink.connector.jdbc.Datasets.source;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.runink.api.contract.Contract;
import io.runink.api.error.RuninkException;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.connector.TwoPhaseWriter;
import io.runink.tck.RandomRows;
import io.runink.tck.sharing.TypedRows;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Rows become visible, unchanged, when their run commits. */
final class JdbcSinkIT {

    private static final Contract PAIRS = contract("id int32", "name string");

    private static List<@Nullable String> row(@Nullable String... values) {
        return Arrays.asList(values);
    }

    @Test
    void eachModeLeavesTheRowsThatItPromises() throws Exception {
        for (Datasets it : BOTH) {
            SERVER.execute(
                    "CREATE OR REPLACE TABLE modes (id int PRIMARY KEY AUTO_INCREMENT, name text,"
                            + " seen boolean DEFAULT true)",
                    "INSERT INTO modes (id, name, seen) VALUES (1, 'old', 0), (2, 'old', 0)");
            List<List<@Nullable String>> rows = List.of(row("0", "zero"), row("2", "new"));
            String run = "modes-" + it.connector().scheme();
            it.write(it.sink("modes", run + 1, "mode=upsert"), PAIRS, 1, rows);
            assertThat(SERVER.query("SELECT * FROM modes ORDER BY id"))
                    .containsExactly("0|zero|1", "1|old|0", "2|new|0");
            it.write(it.sink("modes", run + 2, "mode=replace"), PAIRS, 2, List.of(row("9", "all")));
            assertThat(SERVER.query("SELECT id, name FROM modes")).containsExactly("9|all");
            it.write(it.sink("modes", run + 3, "mode=append"), PAIRS, 3, List.of(row("1", null)));
            assertThat(SERVER.query("SELECT COUNT(*) FROM modes")).containsExactly("2");
            assertThat(SERVER.query("SELECT run, token FROM runink_commits WHERE target = 'modes'"))
                    .containsExactly(run + "3|3");
            SERVER.execute("DELETE FROM runink_commits");
        }
    }

    @Test
    void everyTypeAtItsEdges() throws Exception {
        SERVER.execute(
                """
                CREATE TABLE origin (b boolean, i1 tinyint, i2 smallint unsigned, i3 mediumint,
                  i4 int unsigned, i8 bigint, u8 bigint unsigned, d decimal(38,10), n decimal(65,0),
                  f4 float, f8 double, t longtext, v varchar(9), c char(4), d1 date, h time(6),
                  l datetime(6), ts timestamp(6) NULL, j json, e enum('a','b''c'), s set('x','y'),
                  u uuid, x longblob, x2 binary(2), y year)\
                """,
                """
                INSERT INTO origin VALUES
                (0, -128, 65535, -8388608, 4294967295, -9223372036854775808, 18446744073709551615,
                  -9999999999999999999999999999.9999999999, REPEAT('9', 65), 3.4028234e38,
                  1.7976931348623157e308,
                  CONCAT(CHAR(0, 1, 9, 10, 13, 26, 34, 39, 92, 96 USING utf8mb4),
                  '\\\\N 東京 😀'), '', ' a', '0001-01-01', '00:00', '0001-01-01 00:00:00',
                  '1970-01-01 00:00:01', '{"a": [1.50, null]}', 'b''c', 'x,y',
                  'ffffffff-ffff-ffff-ffff-ffffffffffff', x'00ff0a0d271a225c', x'0000', 1901),
                (1, 127, 0, 8388607, 0, 9223372036854775807, 0,
                  9999999999999999999999999999.9999999999, -1, 1.1754944e-38,
                  2.2250738585072014e-308,
                  ' \\r\\n ', 'NULL', '', '9999-12-31', '23:59:59.999999',
                  '9999-12-31 23:59:59.999999',
                  '2038-01-19 03:14:07.999999', '{}', 'a', '', NULL, '', NULL, 2155)\
                """,
                "INSERT INTO origin () VALUES ()");
        Contract all =
                contract(
                        "b boolean",
                        "i1 int16",
                        "i2 int32",
                        "i3 int32",
                        "i4 int64",
                        "i8 int64",
                        "u8 decimal(20,0)",
                        "d decimal(38,10)",
                        "f4 float32",
                        "f8 float64",
                        "t string",
                        "v string",
                        "c string",
                        "d1 date",
                        "h time",
                        "ts timestamp",
                        "j struct",
                        "e string",
                        "s string",
                        "u string",
                        "x bytes",
                        "x2 bytes",
                        "y int16");
        for (Datasets it : BOTH) {
            SERVER.execute("CREATE OR REPLACE TABLE replica LIKE origin");
            it.write(
                    it.sink("replica", "edges-" + it.connector().scheme(), "mode=append"),
                    all,
                    BOTH.indexOf(it) + 1,
                    rows(it, "origin", all));
            for (var field : all.fields()) {
                String select = "SELECT " + field.name() + " FROM %s ORDER BY i1";
                assertThat(SERVER.query(select.formatted("replica")))
                        .as(it.connector().scheme() + " " + field.name())
                        .isEqualTo(SERVER.query(select.formatted("origin")));
            }
        }
    }

    private static List<List<@Nullable String>> rows(
            Datasets datasets, String table, Contract contract, String... options)
            throws Exception {
        try (SourceReader reader =
                datasets.connector()
                        .source(source(datasets.address(table), contract, options(options), ""))) {
            return Datasets.all(reader, contract).values();
        }
    }

    @Test
    void anyRowsGoThroughATableThatTheErrorProposes() throws Exception {
        int seed = 0;
        for (Datasets it : BOTH) {
            seed++;
            String table = "random_" + seed;
            Contract contract = RandomRows.ALL_TYPES;
            List<List<@Nullable String>> rows = new RandomRows(seed).table(contract, 300).rows();
            for (List<@Nullable String> row : rows) {
                // No numeric column can store these.
                row.replaceAll(
                        value -> value == null || value.matches("NaN|-?Infinity") ? null : value);
            }
            SinkContext sink = it.sink(table, "random-" + seed);
            RuninkException missing =
                    catchThrowableOfType(
                            RuninkException.class, () -> it.prepare(sink, contract, rows));
            SERVER.execute(missing.problems().getFirst().remedy());
            it.write(sink, contract, 1, rows);
            List<List<@Nullable String>> back = rows(it, table, contract);
            for (List<@Nullable String> row : back) {
                // The column has no time zone; the source assumes UTC.
                row.replaceAll(value ->
                        value != null && value.matches("\\d{4}-\\d\\d-\\d\\d \\d\\d:.*")
                                ? value.replace(' ', 'T') + "Z"
                                : value);
            }
            List<List<@Nullable String>> wanted = TypedRows.normal(contract, rows);
            List<List<@Nullable String>> found = TypedRows.normal(contract, back);
            for (int row = 0; row < wanted.size(); row++) {
                assertThat(found.get(row)).as("seed " + seed).isEqualTo(wanted.get(row));
            }
        }
    }

    @Test
    void whatAWriterHasStagedIsGoneOnceItIsAborted() throws Exception {
        SERVER.execute("CREATE TABLE aborted (id int, name text)");
        for (Datasets it : BOTH) {
            SinkContext context = it.sink("aborted", "aborted-" + it.connector().scheme());
            it.prepare(context, PAIRS, List.of(row("1", "a")));
            assertThat(staging()).containsExactly("runink_" + context.run());
            try (var committer = it.connector().committer(context)) {
                committer.abort();
                committer.abort();
            }
            assertThat(staging()).isEmpty();
        }
    }

    /** Includes rows rejected by the server, which only reports failure for a whole batch. */
    @Test
    void rowsThatTheTableCannotHoldAreHandedBackAndOthersWritten() throws Exception {
        Contract contract =
                contract("id int32", "name string", "pad string", "ratio float64", "kind string");
        List<List<@Nullable String>> rows =
                List.of(
                        row("127", "äöü", "a", "0.5", "x"),
                        row("128", "a", "a", "1", "x"),
                        row("1", "abcd", "a", "1", "x"),
                        row("2", "a", "a ", "1", "x"),
                        row("3", "a", "a", "1", "y"),
                        row("4", "a", "a", "NaN", "x"),
                        row("5", "a", "a", "-Infinity", "x"),
                        row("-128", null, null, null, null));
        for (Datasets it : BOTH) {
            SERVER.execute(
                    "CREATE OR REPLACE TABLE narrow (id tinyint, name varchar(3), pad char(3),"
                            + " ratio double, kind enum('x'))");
            List<String> refused = new ArrayList<>();
            SinkContext context = it.sink("narrow", "narrow-" + it.connector().scheme());
            try (TwoPhaseWriter writer = it.connector().writer(context)) {
                TypedRows.write(
                        rows,
                        contract,
                        batch ->
                                writer.writeFitting(
                                        batch,
                                        (row, column, expected) ->
                                                refused.add(row + " " + column + " " + expected)));
                it.commit(context, writer.prepare(), 1);
            }
            assertThat(refused)
                    .containsExactlyInAnyOrder(
                            "1 0 a number in the range of the column's type",
                            "2 1 a value as short as the column",
                            "3 2 text without a blank at its end",
                            "4 4 a value of the column's type",
                            "5 3 a finite number",
                            "6 3 a finite number");
            assertThat(SERVER.query("SELECT id, name FROM narrow ORDER BY id"))
                    .containsExactly("-128|null", "127|äöü");
        }
    }

    /** Each rejected row names the violated constraint; the other rows are written. */
    @Test
    void rowsThatBreakAConstraintAreHandedBackAndOthersWritten() throws Exception {
        Contract contract =
                contract(
                        "id int32",
                        "uid string",
                        "doc string",
                        "owner string",
                        "code int32",
                        "low int32",
                        "high int32");
        List<List<@Nullable String>> rows =
                List.of(
                        row("3", null, "[]", "ann", "30", "2", "2"),
                        row("4", "x", null, null, null, null, null),
                        row("5", null, "{", null, null, null, null),
                        row("6", null, null, "bob", null, null, null),
                        row("7", null, null, null, "20", null, null),
                        row("1", null, null, null, "10", "4", null),
                        row("8", null, null, null, "30", null, null),
                        row("9", null, null, null, null, "4", "3"),
                        row(null, null, null, null, null, null, null));
        SERVER.execute(
                "CREATE TABLE owners (name varchar(9) PRIMARY KEY)",
                "INSERT INTO owners VALUES ('ann')");
        for (Datasets it : BOTH) {
            SERVER.execute(
                    "CREATE OR REPLACE TABLE ruled (id int PRIMARY KEY, uid uuid, doc json,"
                            + " owner varchar(9), code int, low int, high int,"
                            + " CONSTRAINT owned FOREIGN KEY (owner) REFERENCES owners (name),"
                            + " CONSTRAINT ordered CHECK (low <= high), UNIQUE apart (code))",
                    "INSERT INTO ruled (id, code) VALUES (1, 10), (2, 20)");
            List<String> refused = new ArrayList<>();
            SinkContext context =
                    it.sink("ruled", "ruled-" + it.connector().scheme(), "mode=upsert");
            try (TwoPhaseWriter writer = it.connector().writer(context)) {
                TypedRows.write(
                        rows,
                        contract,
                        batch ->
                                writer.writeFitting(
                                        batch,
                                        (row, column, expected) ->
                                                refused.add(row + " " + column + " " + expected)));
                it.commit(context, writer.prepare(), 1);
            }
            assertThat(refused)
                    .containsExactlyInAnyOrder(
                            "1 1 a value of the column's type",
                            "2 2 what the check 'doc' allows",
                            "3 3 a value that 'owners' has, by the foreign key 'owned'",
                            "4 4 a value that no other row has in the unique key 'apart'",
                            "6 4 a value that no other row has in the unique key 'apart'",
                            "7 5 what the check 'ordered' allows",
                            "8 0 a value");
            assertThat(SERVER.query("SELECT id, low FROM ruled ORDER BY id"))
                    .containsExactly("1|4", "2|null", "3|2");
        }
    }

    private static List<String> staging() throws Exception {
        return SERVER.query(
                "SELECT table_name FROM information_schema.tables"
                        + " WHERE table_name LIKE 'runink\\_aborted%'");
    }
}
