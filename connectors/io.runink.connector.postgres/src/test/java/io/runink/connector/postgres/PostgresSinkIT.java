package io.runink.connector.postgres;

import static io.runink.connector.postgres.Datasets.CONNECTOR;
import static io.runink.connector.postgres.Datasets.SERVER;
import static io.runink.connector.postgres.Datasets.commit;
import static io.runink.connector.postgres.Datasets.contract;
import static io.runink.connector.postgres.Datasets.prepare;
import static io.runink.connector.postgres.Datasets.sink;
import static io.runink.connector.postgres.Datasets.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.spi.connector.SinkCommitter;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.TwoPhaseWriter;
import io.runink.tck.sharing.TypedRows;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Rows become visible atomically and exactly once when their run commits. */
final class PostgresSinkIT {

    private static final Contract PAIRS = contract("id int32", "name string");

    private static List<@Nullable String> row(@Nullable String... values) {
        return Arrays.asList(values);
    }

    private static List<String> staging() throws Exception {
        return SERVER.query(
                "SELECT relname FROM pg_class WHERE relname LIKE 'runink\\_run%' ORDER BY 1");
    }

    @Test
    void rowsAreSeenWhenTheyAreCommittedAndOnce() throws Exception {
        SERVER.execute("CREATE TABLE once (id int PRIMARY KEY, name text, seen bool DEFAULT true)");
        SinkContext context = sink("once", "run-once-1");
        String prepared = prepare(context, PAIRS, List.of(row("1", "a\tb\\N\n"), row("2", null)));
        assertThat(SERVER.query("SELECT * FROM once")).isEmpty();
        commit(context, prepared, 7);
        commit(context, prepared, 7);
        assertThat(SERVER.query("SELECT * FROM once ORDER BY id"))
                .containsExactly("1|a\tb\\N\n|t", "2|null|t");
        assertThat(SERVER.query("SELECT run, token FROM runink_commits WHERE target = 'once'"))
                .containsExactly("run-once-1|7");
        assertThat(staging()).doesNotContain("runink_run-once-1");
    }

    @Test
    void upsertReplacesRowsWithTheSameKeyAndReplaceAllOthers() throws Exception {
        SERVER.execute(
                "CREATE TABLE modes (id int PRIMARY KEY, name text)",
                "CREATE VIEW modes_seen AS SELECT name FROM modes",
                "INSERT INTO modes VALUES (1, 'old'), (2, 'old')");
        List<List<@Nullable String>> rows = List.of(row("2", "new"), row("3", "new"));
        write(sink("modes", "run-modes-1", "mode=upsert"), PAIRS, 1, rows);
        assertThat(SERVER.query("SELECT * FROM modes ORDER BY id"))
                .containsExactly("1|old", "2|new", "3|new");
        write(sink("modes", "run-modes-2", "mode=replace"), PAIRS, 2, List.of(row("9", "all")));
        assertThat(SERVER.query("SELECT * FROM modes_seen")).containsExactly("all");
        write(sink("modes", "run-modes-3", "mode=append"), PAIRS, 3, List.of(row("1", "more")));
        assertThat(SERVER.query("SELECT count(*) FROM modes")).containsExactly("2");
    }

    /** One such row would abort a COPY of millions, and excess spaces would be truncated. */
    @Test
    void rowsThatTheTableCannotHoldAreHandedBackAndOthersWritten() throws Exception {
        SERVER.execute(
                "CREATE TABLE narrow (id int2, name varchar(3), paid numeric(4,2), doc jsonb,"
                        + " tags text[])");
        Contract wide =
                contract("id int64", "name string", "paid decimal(9,2)", "doc struct", "tags list");
        List<List<@Nullable String>> rows =
                List.of(
                        row("32767", "äöü", "-99.99", "{\"a\":\"\\\\u0000\"}", "[\"a\"]"),
                        row("32768", "a", "1", null, null),
                        row("1", "a\0", "1", null, null),
                        row("2", "abc ", "1", null, null),
                        row("3", "a", "100.00", null, null),
                        row("4", "a", "1", "{\"a\":\"\\u0000\"}", null),
                        row("5", "a", "1", null, "[\"\\u0000\"]"),
                        row("-32768", null, null, null, null));
        List<String> refused = new ArrayList<>();
        SinkContext context = sink("narrow", "run-narrow");
        try (TwoPhaseWriter writer = CONNECTOR.writer(context)) {
            TypedRows.write(
                    rows,
                    wide,
                    batch ->
                            writer.writeFitting(
                                    batch,
                                    (row, column, expected) ->
                                            refused.add(row + " " + column + " " + expected)));
            commit(context, writer.prepare(), 1);
        }
        assertThat(refused)
                .containsExactly(
                        "1 0 a number from -32768 to 32767",
                        "2 1 text without the character NUL, which PostgreSQL cannot hold",
                        "3 1 at most 3 characters",
                        "4 2 a number from -99.99 to 99.99",
                        "5 3 JSON without the character NUL, which PostgreSQL cannot hold",
                        "6 4 JSON without the character NUL, which PostgreSQL cannot hold");
        assertThat(SERVER.query("SELECT id, name, paid, doc ->> 'a', tags FROM narrow"))
                .containsExactly("32767|äöü|-99.99|\\u0000|{a}", "-32768|null|null|null|null");
    }

    /** Each rejected row names the violated constraint; the other rows are written. */
    @Test
    void rowsThatBreakAConstraintAreHandedBackAndOthersWritten() throws Exception {
        SERVER.execute(
                "CREATE TYPE temper AS ENUM ('calm')",
                "CREATE DOMAIN even AS int CONSTRAINT halves CHECK (VALUE % 2 = 0)",
                "CREATE TABLE owners (name text PRIMARY KEY)",
                "INSERT INTO owners VALUES ('ann')",
                "CREATE TABLE ruled (id int PRIMARY KEY, uid uuid, temper temper, doc json,"
                        + " owner text CONSTRAINT owned REFERENCES owners,"
                        + " code int CONSTRAINT apart UNIQUE, low even, high int,"
                        + " CONSTRAINT ordered CHECK (low <= high))",
                "INSERT INTO ruled (id, code) VALUES (1, 10), (2, 20)");
        Contract contract =
                contract(
                        "id int32",
                        "uid string",
                        "temper string",
                        "doc string",
                        "owner string",
                        "code int32",
                        "low int32",
                        "high int32");
        List<List<@Nullable String>> rows = new ArrayList<>();
        rows.add(row("3", null, "calm", "[]", "ann", "30", "2", "2"));
        rows.add(row("4", "x", null, null, null, null, null, null));
        rows.add(row("5", null, "wild", null, null, null, null, null));
        rows.add(row("6", null, null, "{", null, null, null, null));
        rows.add(row("7", null, null, null, "bob", null, null, null));
        rows.add(row("8", null, null, null, null, "20", null, null));
        rows.add(row("1", null, null, null, null, "10", "4", null));
        rows.add(row("9", null, null, null, null, "30", null, null));
        rows.add(row("10", null, null, null, null, null, "4", "3"));
        rows.add(row("11", null, null, null, null, null, "3", null));
        rows.add(row(null, null, null, null, null, null, null, null));
        for (int i = 100; i < 200; i++) {
            rows.add(row("" + i, null, null, null, "ann", "" + i, "2", "3"));
        }
        List<String> refused = new ArrayList<>();
        SinkContext context = sink("ruled", "run-ruled", "mode=upsert");
        try (TwoPhaseWriter writer = CONNECTOR.writer(context)) {
            TypedRows.write(
                    rows,
                    contract,
                    batch ->
                            writer.writeFitting(
                                    batch,
                                    (row, column, expected) ->
                                            refused.add(row + " " + column + " " + expected)));
            commit(context, writer.prepare(), 1);
        }
        assertThat(refused)
                .containsExactlyInAnyOrder(
                        "1 1 a value of type 'uuid'",
                        "2 2 a value of type 'temper'",
                        "3 3 a value of type 'json'",
                        "4 4 a value that 'public.owners' has, by the foreign key 'owned'",
                        "5 5 a value that no other row has in the unique key 'apart'",
                        "7 5 a value that no other row has in the unique key 'apart'",
                        "8 6 what the check 'ordered' allows",
                        "9 6 what the check 'halves' allows",
                        "10 0 a value");
        assertThat(SERVER.query("SELECT id, low FROM ruled WHERE id < 100 ORDER BY id"))
                .containsExactly("1|4", "2|null", "3|2");
        assertThat(SERVER.query("SELECT count(*) FROM ruled")).containsExactly("103");
    }

    /** A file with a different date format, for example, has every row rejected. */
    @Test
    void anyNumberOfRowsMayBeRefused() throws Exception {
        SERVER.execute("CREATE TABLE hosts (id int PRIMARY KEY, address inet)");
        Contract contract = contract("id int32", "address string");
        Random random = new Random(20_261_221);
        List<List<@Nullable String>> rows = new ArrayList<>();
        List<String> wanted = new ArrayList<>();
        for (int i = 0; i < 3_000; i++) {
            // None, few, and in the end nearly all.
            boolean bad = random.nextInt(3_000) < i - 1_000 || i == 7;
            rows.add(row("" + i, bad ? "nowhere" : "10.0.0." + i % 256));
            if (bad) {
                wanted.add(i + " 1 a value of type 'inet'");
            }
        }
        List<String> refused = new ArrayList<>();
        SinkContext context = sink("hosts", "run-hosts");
        try (TwoPhaseWriter writer = CONNECTOR.writer(context)) {
            TypedRows.write(
                    rows,
                    contract,
                    batch ->
                            writer.writeFitting(
                                    batch,
                                    (row, column, expected) ->
                                            refused.add(row + " " + column + " " + expected)));
            commit(context, writer.prepare(), 1);
        }
        assertThat(refused).hasSizeGreaterThan(500).isEqualTo(wanted);
        assertThat(SERVER.query("SELECT count(*) FROM hosts"))
                .containsExactly("" + (3_000 - wanted.size()));
    }

    @Test
    void anOlderRunIsRefused() throws Exception {
        SERVER.execute("CREATE TABLE tokens (id int, name text)");
        SinkContext held = sink("tokens", "run-tokens-1", "mode=append");
        String prepared = prepare(held, PAIRS, List.of(row("1", "held")));
        write(sink("tokens", "run-tokens-2", "mode=append"), PAIRS, 6, List.of(row("2", "later")));
        assertThatThrownBy(() -> commit(held, prepared, 5))
                .hasMessageContaining("RNK-POSTGRES-018")
                .hasMessageContaining("run-tokens-2");
        assertThat(SERVER.query("SELECT id FROM tokens")).containsExactly("2");
    }

    @Test
    void abortRemovesWhatARunLeft() throws Exception {
        SERVER.execute("CREATE TABLE aborted (id int, name text)");
        SinkContext context = sink("aborted", "run-aborted-1");
        prepare(context, PAIRS, List.of(row("1", "a")));
        assertThat(staging()).contains("runink_run-aborted-1");
        for (int i = 0; i < 2; i++) {
            try (SinkCommitter committer = CONNECTOR.committer(context)) {
                committer.abort();
            }
        }
        assertThat(staging()).doesNotContain("runink_run-aborted-1");
        SinkContext committed = sink("aborted", "run-aborted-2");
        write(committed, PAIRS, 2, List.of(row("2", "b")));
        try (SinkCommitter committer = CONNECTOR.committer(committed)) {
            committer.abort();
        }
        assertThat(SERVER.query("SELECT id FROM aborted")).containsExactly("2");
    }

    @Test
    void aWriterThatEndsBeforeItHasPreparedLeavesNothing() throws Exception {
        SERVER.execute("CREATE TABLE dead (id int, name text)");
        try (TwoPhaseWriter writer = CONNECTOR.writer(sink("dead", "run-dead-1"))) {
            write(writer, PAIRS, List.of(row("1", "a")));
        }
        assertThat(staging()).doesNotContain("runink_run-dead-1");
    }

    @Test
    void arraysRowsAndEnumsAreWrittenFromJsonAndText() throws Exception {
        SERVER.execute(
                "CREATE TYPE colour AS ENUM ('red', 'green')",
                "CREATE TYPE pair AS (a text, b int)",
                "CREATE TABLE nested (tags text[] NOT NULL, pair pair, doc jsonb, colour colour,"
                        + " id uuid, span interval)");
        Contract contract =
                contract(
                        "tags list",
                        "pair struct",
                        "doc list",
                        "colour string",
                        "id string",
                        "span string");
        write(
                sink("nested", "run-nested-1"),
                contract,
                1,
                List.of(
                        row(
                                "[\"a,b\",\"\\\"\\n\",null]",
                                "{\"a\":\"x\",\"b\":2}",
                                "[\"\\\\\",1.50]",
                                "green",
                                "00000000-0000-0000-0000-00000000000A",
                                "P1DT2H"),
                        row("[]", null, null, null, null, null)));
        assertThat(SERVER.query("SELECT to_json(n) FROM nested n"))
                .containsExactly(
                        "{\"tags\":[\"a,b\",\"\\\"\\n\",null],\"pair\":{\"a\":\"x\",\"b\":2},"
                                + "\"doc\":[\"\\\\\", 1.50],\"colour\":\"green\","
                                + "\"id\":\"00000000-0000-0000-0000-00000000000a\","
                                + "\"span\":\"1 day 02:00:00\"}",
                        "{\"tags\":[],\"pair\":null,\"doc\":null,\"colour\":null,\"id\":null,"
                                + "\"span\":null}");
    }
}
