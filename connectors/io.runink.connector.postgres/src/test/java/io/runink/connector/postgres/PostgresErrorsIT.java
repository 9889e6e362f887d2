package io.runink.connector.postgres;

import static io.runink.connector.postgres.Datasets.CONNECTOR;
import static io.runink.connector.postgres.Datasets.SERVER;
import static io.runink.connector.postgres.Datasets.contract;
import static io.runink.connector.postgres.Datasets.options;
import static io.runink.connector.postgres.Datasets.prepare;
import static io.runink.connector.postgres.Datasets.read;
import static io.runink.connector.postgres.Datasets.sink;
import static io.runink.connector.postgres.Datasets.source;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.api.error.ErrorType;
import io.runink.api.error.RuninkException;
import io.runink.connector.postgres.server.PostgresError;
import io.runink.spi.connector.Network;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.connector.TwoPhaseWriter;
import io.runink.tck.sharing.Rows;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Checks that every error has a code and a remedy, and reveals no values or secrets. */
final class PostgresErrorsIT {

    private static final Contract ID = contract("id int32");

    private static void fails(PostgresError code, String word, ThrowingCallable act) {
        assertThatThrownBy(act)
                .isInstanceOfSatisfying(
                        RuninkException.class,
                        it -> {
                            assertThat(it)
                                    .hasMessageContaining(code.code())
                                    .hasMessageContaining(word);
                            assertThat(it.problems().getFirst().remedy()).isNotBlank();
                            assertThat(it.getMessage())
                                    .doesNotContain(PostgresServer.PASSWORD, "s3cret");
                        });
    }

    private static ThrowingCallable reading(
            String uri, String password, Map<String, List<String>> options) {
        SourceContext context =
                new SourceContext(
                        uri,
                        InputStream.nullInputStream(),
                        ID,
                        Map.of(),
                        Datasets.password(password),
                        Network.NONE,
                        options,
                        SourceColumns.of(ID),
                        "");
        return () -> CONNECTOR.splits(context).orElseThrow().close();
    }

    private static ThrowingCallable reading(String uri, String... others) {
        return reading(uri, PostgresServer.PASSWORD, options(others));
    }

    private static List<List<@Nullable String>> one(@Nullable String... values) {
        return Collections.singletonList(Arrays.asList(values));
    }

    @Test
    void theWayToTheServer() throws Exception {
        String table = SERVER.address("pg_catalog.pg_class");
        fails(PostgresError.ADDRESS, "SCHEMA.TABLE", reading("postgres://localhost:1/"));
        fails(PostgresError.ADDRESS, "SCHEMA.TABLE", reading("postgres://localhost:1/a/b.c.d"));
        // A label longer than 63 characters causes no DNS query.
        String nowhere = "h".repeat(64) + ":5432";
        fails(PostgresError.HOST_UNKNOWN, nowhere, reading("postgres://" + nowhere + "/a/b"));
        fails(PostgresError.UNREACHABLE, "localhost:1", reading("postgres://localhost:1/a/b"));
        fails(PostgresError.LOGIN, "'postgres'", reading(table, "s3cret", options()));
        fails(PostgresError.LOGIN, "'nobody'", reading(table, "s3cret", options("user=nobody")));
        fails(
                PostgresError.DATABASE_MISSING,
                "'shop'",
                reading("postgres://localhost:" + SERVER.port() + "/shop/public.orders"));
        fails(PostgresError.OPTION, "no user", reading(table, "s3cret", Map.of()));
        SERVER.execute("CREATE ROLE crowd LOGIN PASSWORD 's3cret' CONNECTION LIMIT 0");
        fails(
                PostgresError.SERVER_FULL,
                "no connection",
                reading(table, "s3cret", options("user=crowd")));
    }

    @Test
    void encryptionIsVerified() throws Throwable {
        String table = SERVER.address("pg_catalog.pg_class");
        fails(PostgresError.TLS_UNTRUSTED, "localhost", reading(table, "tls=verify"));
        fails(
                PostgresError.TLS_UNTRUSTED,
                "lib/security/cacerts', and RUNINK_JDK",
                reading(table, "tls=verify"));
        Map<String, List<String>> trusted = options("tls=verify");
        trusted.put("ca", List.of(SERVER.ca()));
        assertThat(SERVER.query("SELECT 1")).containsExactly("1");
        reading(table, PostgresServer.PASSWORD, trusted).call();
        fails(
                PostgresError.TLS_UNTRUSTED,
                "127.0.0.1",
                reading(table.replace("localhost", "127.0.0.1"), PostgresServer.PASSWORD, trusted));
        fails(PostgresError.OPTION, "'ca'", reading(table, "ca=no certificate"));
        fails(PostgresError.OPTION, "'ca'", reading(table, "tls=verify", "ca=no certificate"));
        SERVER.execute("ALTER SYSTEM SET ssl = off", "SELECT pg_reload_conf()");
        try {
            fails(
                    PostgresError.TLS_MISSING,
                    "does not offer TLS",
                    () -> {
                        // The server reloads its configuration asynchronously.
                        for (int i = 0; i < 1000; i++) {
                            reading(table, PostgresServer.PASSWORD, trusted).call();
                        }
                    });
        } finally {
            SERVER.execute("ALTER SYSTEM RESET ssl", "SELECT pg_reload_conf()");
        }
    }

    @Test
    void whatIsRead() throws Exception {
        SERVER.execute(
                "CREATE TABLE closed (id int)",
                "CREATE ROLE guest LOGIN PASSWORD 's3cret'",
                "CREATE VIEW hole AS SELECT 1 AS id",
                "CREATE VIEW few AS SELECT g AS id FROM generate_series(1, 9) g");
        fails(PostgresError.TABLE_MISSING, "public.none", reading(SERVER.address("public.none")));
        fails(
                PostgresError.NO_RIGHT,
                "closed",
                () -> {
                    SourceContext context =
                            new SourceContext(
                                    SERVER.address("closed"),
                                    InputStream.nullInputStream(),
                                    ID,
                                    Map.of(),
                                    Datasets.password("s3cret"),
                                    Network.NONE,
                                    options("user=guest"),
                                    SourceColumns.of(ID),
                                    "");
                    try (SourceReader reader = CONNECTOR.source(context)) {
                        reader.read(new Rows(1, 9));
                    }
                });
        fails(PostgresError.OPTION, "neither a table nor 'query'", reading(SERVER.address("")));
        fails(
                PostgresError.OPTION,
                "both a table and",
                reading(SERVER.address("hole"), "query=SELECT 1"));
        fails(PostgresError.QUERY, "42601", reading(SERVER.address(""), "query=SELEC 1"));
        fails(
                PostgresError.QUERY,
                "2 statements",
                reading(SERVER.address(""), "query=SELECT 1; DROP TABLE closed"));
        fails(
                PostgresError.QUERY,
                "22012",
                () -> read("", ID, "query=SELECT 1 / (id - 3) AS id FROM few"));
        SERVER.execute("CREATE SEQUENCE tickets");
        fails(
                PostgresError.QUERY,
                "sources are read-only",
                () -> read("", ID, "query=SELECT nextval('tickets') AS id"));
        SERVER.execute("CREATE DATABASE bytes ENCODING 'SQL_ASCII' TEMPLATE template0");
        fails(
                PostgresError.QUERY,
                "22021",
                () -> {
                    String uri = SERVER.address("").replaceAll("postgres$", "bytes");
                    var options = options("query=SELECT chr(255) AS id");
                    try (SourceReader reader = CONNECTOR.source(source(uri, ID, options, ""))) {
                        reader.read(new Rows(1, 9));
                    }
                });
        fails(PostgresError.COLUMN_MISSING, "'at'", reading(SERVER.address("hole"), "since=at"));
        fails(PostgresError.OPTION, "'lag'", reading(SERVER.address("hole"), "since=id"));
        fails(PostgresError.OPTION, "'lag'", reading(SERVER.address("hole"), "lag=5m"));
        fails(
                PostgresError.BOOKMARK,
                "another server",
                () ->
                        CONNECTOR.splits(
                                source(
                                        SERVER.address("closed"),
                                        ID,
                                        options("since=id"),
                                        "transaction 1 1000")));
    }

    @Test
    void whatIsWritten() throws Exception {
        Contract pairs = contract("id int32", "name string");
        SERVER.execute(
                "CREATE TABLE taken (id int NOT NULL, name varchar(3) CHECK (name <> 'no'))",
                "INSERT INTO taken VALUES (1, 'one')");
        fails(
                PostgresError.TABLE_MISSING,
                "CREATE TABLE \"public\".\"none\" (\"id\" integer, \"name\" text,"
                        + " PRIMARY KEY (\"id\"))",
                () -> prepare(sink("none", "run-e-1", "key=id"), pairs, one("1", "a")));
        fails(
                PostgresError.COLUMN_MISSING,
                "ADD \"price\" numeric(9,2)",
                () ->
                        prepare(
                                sink("taken", "run-e-2"),
                                contract("id int32", "price decimal(9,2)"),
                                one("1", "2.00")));
        fails(
                PostgresError.COLUMN_MISSING,
                "requires values for [id]",
                () -> prepare(sink("taken", "run-e-3"), contract("name string"), one("a")));
        fails(
                PostgresError.MODE_MISSING,
                "already contains rows",
                () -> prepare(sink("taken", "run-e-4"), pairs, one("1", "a")));
        fails(
                PostgresError.KEY_UNFIT,
                "no primary key",
                () -> prepare(sink("taken", "run-e-5", "mode=upsert"), pairs, one("1", "a")));
        fails(
                PostgresError.KEY_UNFIT,
                "ALTER TABLE \"public\".\"taken\" ADD UNIQUE (\"id\")",
                () ->
                        prepare(
                                sink("taken", "run-e-6", "mode=upsert", "key=id"),
                                pairs,
                                one("1", "a")));
        fails(
                PostgresError.TYPE_UNFIT,
                "'int4'",
                () ->
                        prepare(
                                sink("taken", "run-e-7", "mode=append"),
                                contract("id float64", "name string"),
                                one("1.5", "a")));
        fails(
                PostgresError.STAGING_MISSING,
                "runink_gone",
                () -> Datasets.commit(sink("taken", "run-e-8", "mode=append"), "runink_gone", 1));
    }

    @Test
    void whatTheCommitWouldBeRefusedIsRefusedBefore() throws Exception {
        SERVER.execute(
                "CREATE SCHEMA team",
                "CREATE ROLE clerk LOGIN PASSWORD 's3cret'",
                "GRANT ALL ON SCHEMA team TO clerk",
                "CREATE TABLE team.goods (id int PRIMARY KEY, name text)",
                "GRANT SELECT, INSERT ON team.goods TO clerk",
                "CREATE TABLE team.sales (id int REFERENCES team.goods)");
        Contract pairs = contract("id int32", "name string");
        for (String mode : List.of("append", "replace", "upsert")) {
            SinkContext admin = sink("team.goods", "run-clerk-" + mode, "mode=" + mode);
            SinkContext clerk =
                    new SinkContext(
                            admin.run(),
                            admin.issuer(),
                            admin.uri(),
                            admin.output(),
                            Map.of(),
                            Datasets.password("s3cret"),
                            Network.NONE,
                            options("user=clerk", "mode=" + mode));
            switch (mode) {
                case "append" -> Datasets.write(clerk, pairs, 1, one("1", "a"));
                case "replace" ->
                        fails(
                                PostgresError.OPTION,
                                "team.sales",
                                () -> prepare(clerk, pairs, one("2", "b")));
                default ->
                        fails(
                                PostgresError.NO_RIGHT,
                                "goods",
                                () -> prepare(clerk, pairs, one("2", "b")));
            }
        }
        assertThat(SERVER.query("SELECT id FROM team.goods")).containsExactly("1");
    }

    @Test
    void valuesThatAColumnRefusesFailTheRunBeforeItsCommit() throws Exception {
        SERVER.execute(
                "CREATE TABLE others (id int PRIMARY KEY)",
                "INSERT INTO others VALUES (1)",
                "CREATE TABLE strict (id int PRIMARY KEY REFERENCES others, name varchar(3)"
                        + " CONSTRAINT polite CHECK (name <> 'bah'), small int2, doc jsonb)");
        Contract contract = contract("id int32", "name string", "small int32", "doc string");
        refused("'name'", "at most 3 characters", contract, one("1", "s3cret", null, null));
        refused("'name'", "NUL", contract, one("1", "a\0b", null, null));
        refused("'name'", "what the check 'polite' allows", contract, one("1", "bah", null, null));
        refused("'small'", "from -32768 to 32767", contract, one("1", "a", "70000", null));
        refused("'doc'", "a value of type 'jsonb'", contract, one("1", "a", "1", "{s3cret"));
        refused("'id'", "expected a value", contract, one(null, "a", null, null));
        refused("'id'", "'public.others' has", contract, one("2", "a", null, null));
        refused(
                "'deduplicate'",
                "several rows of this run have the same value in the key 'id'",
                contract,
                List.of(Arrays.asList("1", "a", null, null), Arrays.asList("1", "b", null, null)));
        SERVER.execute("INSERT INTO strict VALUES (1)");
        refused("'id'", "duplicates another row's value", contract, one("1", "a", null, null));
        assertThat(SERVER.query("SELECT count(*) FROM strict")).containsExactly("1");
    }

    private static void refused(
            String place, String reason, Contract contract, List<List<@Nullable String>> rows) {
        fails(
                PostgresError.VALUE_REFUSED,
                reason,
                () -> prepare(sink("strict", "run-strict", "mode=append"), contract, rows));
        assertThatThrownBy(
                        () -> prepare(sink("strict", "run-strict", "mode=append"), contract, rows))
                .hasMessageContaining(place);
    }

    @Test
    void failuresOfTheServerCanBeTriedAgain() throws Exception {
        SERVER.execute(
                "CREATE FUNCTION broken(code text) RETURNS bool LANGUAGE plpgsql AS"
                        + " 'BEGIN RAISE EXCEPTION ''s3cret'' USING ERRCODE = code; END'",
                "CREATE TABLE breaking (id int CHECK (broken(CASE id WHEN 1 THEN '53100'"
                        + " WHEN 2 THEN 'XX000' WHEN 3 THEN '57P01' ELSE '40P01' END)))");
        fails(
                PostgresError.SERVER_FULL,
                "no disk space",
                () -> prepare(sink("breaking", "run-b-1"), ID, one("1")));
        fails(
                PostgresError.SERVER_FAILED,
                "XX000",
                () -> prepare(sink("breaking", "run-b-2"), ID, one("2")));
        fails(
                PostgresError.CONNECTION_LOST,
                "was lost",
                () -> prepare(sink("breaking", "run-b-3"), ID, one("3")));
        fails(
                PostgresError.LOCKED,
                "another transaction",
                () -> prepare(sink("breaking", "run-b-4"), ID, one("4")));
        assertThat(PostgresError.CONNECTION_LOST.type()).isEqualTo(ErrorType.EXTERNAL);
    }

    @Test
    void aConnectionThatBreaksInMidReadOrMidWriteIsSaid() throws Exception {
        SERVER.execute(
                "CREATE TABLE wide AS SELECT g AS id, repeat('x', 1000) AS pad"
                        + " FROM generate_series(1, 20000) g",
                "CREATE TABLE cut (id int)");
        String end =
                "SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
                        + " WHERE application_name = 'runink'";
        Contract contract = contract("id int32", "pad string");
        SourceContext context =
                source(SERVER.address(""), contract, options("query=SELECT * FROM wide"), "");
        try (SourceReader reader = CONNECTOR.source(context)) {
            Rows rows = new Rows(2, 10);
            assertThat(reader.read(rows)).isTrue();
            SERVER.execute(end);
            fails(
                    PostgresError.CONNECTION_LOST,
                    "was lost",
                    () -> {
                        rows.take();
                        while (reader.read(rows)) {
                            rows.take();
                        }
                    });
        }
        try (TwoPhaseWriter writer = CONNECTOR.writer(sink("cut", "run-cut"))) {
            Datasets.write(writer, ID, one("1"));
            SERVER.execute(end);
            fails(PostgresError.CONNECTION_LOST, "was lost", writer::prepare);
        }
        assertThat(SERVER.query("SELECT * FROM cut")).isEmpty();
    }
}
