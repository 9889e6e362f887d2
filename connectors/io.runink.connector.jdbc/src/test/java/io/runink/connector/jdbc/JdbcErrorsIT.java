package io.runink.connector.jdbc;

import static io.runink.connector.jdbc.Datasets.BOTH;
import static io.runink.connector.jdbc.Datasets.SERVER;
import static io.runink.connector.jdbc.Datasets.contract;
import static io.runink.connector.jdbc.Datasets.options;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.api.error.RuninkException;
import io.runink.connector.jdbc.server.JdbcError;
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
final class JdbcErrorsIT {

    private static final Contract ID = contract("id int32");
    private static final Contract PAIRS = contract("id int32", "name string");

    private static void fails(JdbcError code, String word, ThrowingCallable act) {
        assertThatThrownBy(act)
                .isInstanceOfSatisfying(
                        RuninkException.class,
                        it -> {
                            assertThat(it)
                                    .hasMessageContaining(code.code())
                                    .hasMessageContaining(word);
                            assertThat(it.problems().getFirst().remedy()).isNotBlank();
                            assertThat(it.getMessage())
                                    .doesNotContain(MariadbServer.PASSWORD, "s3cret");
                        });
    }

    private static ThrowingCallable reading(
            Datasets datasets,
            String uri,
            String password,
            Map<String, List<String>> options,
            String bookmark) {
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
                        bookmark);
        return () -> {
            try (SourceReader reader = datasets.connector().source(context)) {
                reader.read(new Rows(1, 9));
            }
        };
    }

    private static ThrowingCallable reading(Datasets datasets, String table, String... others) {
        return reading(
                datasets, datasets.address(table), MariadbServer.PASSWORD, options(others), "");
    }

    private static List<List<@Nullable String>> one(@Nullable String... values) {
        return Collections.singletonList(Arrays.asList(values));
    }

    @Test
    void theWayToTheServer() throws Exception {
        for (Datasets it : BOTH) {
            String scheme = it.connector().scheme() + "://";
            fails(
                    JdbcError.ADDRESS,
                    "a database",
                    reading(it, scheme + "localhost:1/", "s3cret", options(), ""));
            // A label longer than 63 characters causes no DNS query.
            String nowhere = "h".repeat(64) + ":3306";
            fails(
                    JdbcError.UNREACHABLE,
                    nowhere,
                    reading(it, scheme + nowhere + "/a/b", "s3cret", options(), ""));
            fails(
                    JdbcError.UNREACHABLE,
                    "localhost:1",
                    reading(it, scheme + "localhost:1/a/b", "s3cret", options(), ""));
            String table = it.address("any");
            fails(JdbcError.LOGIN, "'tester'", reading(it, table, "s3cret", options(), ""));
            fails(JdbcError.OPTION, "no user", reading(it, table, "s3cret", Map.of(), ""));
            fails(
                    JdbcError.DATABASE_MISSING,
                    "'none'",
                    reading(
                            it,
                            table.replace("/shop/", "/none/"),
                            MariadbServer.PASSWORD,
                            options(),
                            ""));
        }
    }

    @Test
    void encryptionIsVerified() throws Throwable {
        SERVER.execute("CREATE TABLE sealed (id int)");
        for (Datasets it : BOTH) {
            Map<String, List<String>> trusted = options("tls=verify", "ca=" + SERVER.ca());
            reading(it, it.address("sealed"), MariadbServer.PASSWORD, trusted, "").call();
            fails(
                    JdbcError.TLS_UNTRUSTED,
                    "127.0.0.1",
                    reading(
                            it,
                            it.address("sealed").replace("localhost", "127.0.0.1"),
                            MariadbServer.PASSWORD,
                            trusted,
                            ""));
            fails(JdbcError.OPTION, "'ca'", reading(it, "sealed", "ca=none"));
            fails(JdbcError.OPTION, "'ca'", reading(it, "sealed", "tls=verify", "ca=none"));
        }
        // MariaDB's driver also trusts a certificate that it can verify with the password.
        fails(
                JdbcError.TLS_UNTRUSTED,
                "localhost",
                reading(BOTH.getLast(), "sealed", "tls=verify"));
        try (PlaintextServer clear = new PlaintextServer()) {
            for (Datasets it : BOTH) {
                String uri =
                        it.connector().scheme() + "://localhost:" + clear.port() + "/shop/sealed";
                fails(
                        JdbcError.TLS_MISSING,
                        "does not offer TLS",
                        reading(it, uri, "s3cret", options("tls=verify"), ""));
            }
        }
    }

    @Test
    void whatIsRead() throws Exception {
        SERVER.execute(
                "CREATE TABLE closed (id int, at datetime(6))",
                "CREATE USER guest IDENTIFIED BY 's3cret'",
                "CREATE TABLE open (id int)",
                "GRANT SELECT ON shop.open TO guest");
        for (Datasets it : BOTH) {
            fails(JdbcError.TABLE_MISSING, "nowhere", reading(it, "nowhere"));
            fails(
                    JdbcError.NO_RIGHT,
                    "closed",
                    reading(it, it.address("closed"), "s3cret", options("user=guest"), ""));
            fails(JdbcError.OPTION, "neither a table nor 'query'", reading(it, ""));
            fails(JdbcError.OPTION, "both a table and", reading(it, "closed", "query=SELECT 1"));
            fails(JdbcError.QUERY, "1064", reading(it, "", "query=SELEC 1"));
            fails(JdbcError.QUERY, "2 statements", reading(it, "", "query=SELECT 1; DROP TABLE a"));
            fails(JdbcError.COLUMN_MISSING, "'when'", reading(it, "closed", "since=when"));
            fails(
                    JdbcError.COLUMN_MISSING,
                    "column",
                    reading(it, "", "query=SELECT id2 FROM closed"));
            fails(JdbcError.OPTION, "'lag'", reading(it, "closed", "since=at"));
            fails(JdbcError.OPTION, "'lag'", reading(it, "closed", "lag=5m"));
            fails(JdbcError.OPTION, "type 'INT", reading(it, "closed", "since=id", "lag=5m"));
            fails(JdbcError.OPTION, "no time zone", reading(it, "closed", "since=at", "lag=5m"));
            fails(
                    JdbcError.BOOKMARK,
                    "different options",
                    reading(
                            it,
                            it.address("closed"),
                            MariadbServer.PASSWORD,
                            options("since=at", "lag=5m", "zone=UTC"),
                            "time Z 2026-01-01 00:00:00.000000"));
        }
    }

    @Test
    void whatIsWritten() throws Exception {
        SERVER.execute(
                "CREATE TABLE taken (id int NOT NULL, name varchar(3), `real` float(7,3),"
                        + " twice int AS (id * 2))",
                "INSERT INTO taken (id) VALUES (1)",
                "CREATE TABLE loose (id int) ENGINE = Aria",
                "CREATE TABLE goods (id int PRIMARY KEY, code int UNIQUE)",
                "CREATE TABLE sales (id int, FOREIGN KEY (id) REFERENCES goods (id))");
        for (Datasets it : BOTH) {
            String run = "errors-" + it.connector().scheme();
            fails(
                    JdbcError.TABLE_MISSING,
                    "CREATE TABLE `nowhere` (`id` int, `name` varchar(255), PRIMARY KEY (`name`))",
                    () -> it.prepare(it.sink("nowhere", run, "key=name"), PAIRS, one("1", "a")));
            fails(
                    JdbcError.COLUMN_MISSING,
                    "ALTER TABLE `taken` ADD `price` decimal(9,2)",
                    () ->
                            it.prepare(
                                    it.sink("taken", run),
                                    contract("id int32", "price decimal(9,2)"),
                                    one("1", "2.00")));
            fails(
                    JdbcError.COLUMN_MISSING,
                    "requires values for [id]",
                    () -> it.prepare(it.sink("taken", run), contract("name string"), one("a")));
            fails(
                    JdbcError.MODE_MISSING,
                    "already contains rows",
                    () -> it.prepare(it.sink("taken", run), PAIRS, one("1", "a")));
            fails(
                    JdbcError.KEY_UNFIT,
                    "no primary key",
                    () -> it.prepare(it.sink("taken", run, "mode=upsert"), PAIRS, one("1", "a")));
            fails(
                    JdbcError.KEY_UNFIT,
                    "ADD UNIQUE (`id`)",
                    () ->
                            it.prepare(
                                    it.sink("taken", run, "mode=upsert", "key=id"),
                                    PAIRS,
                                    one("1", "a")));
            for (String unfit : List.of("id float64", "real float32", "twice int32")) {
                String name = unfit.substring(0, unfit.indexOf(' '));
                fails(
                        JdbcError.TYPE_UNFIT,
                        "'" + name + "'",
                        () ->
                                it.prepare(
                                        it.sink("taken", run, "mode=append"),
                                        name.equals("id")
                                                ? contract(unfit)
                                                : contract("id int32", unfit),
                                        name.equals("id") ? one("1") : one("1", "1")));
            }
            fails(
                    JdbcError.TYPE_UNFIT,
                    "transactional",
                    () -> it.prepare(it.sink("loose", run), ID, one("1")));
            fails(
                    JdbcError.OPTION,
                    "'sales'",
                    () -> it.prepare(it.sink("goods", run, "mode=replace"), ID, one("1")));
            fails(
                    JdbcError.STAGING_MISSING,
                    "runink_gone",
                    () -> it.commit(it.sink("taken", run, "mode=append"), "runink_gone?id?", 1));
        }
    }

    @Test
    void anOlderRunIsRefused() throws Exception {
        SERVER.execute("CREATE TABLE tokens (id int)");
        Datasets it = BOTH.getFirst();
        SinkContext held = it.sink("tokens", "tokens-1", "mode=append");
        String prepared = it.prepare(held, ID, one("1"));
        it.write(it.sink("tokens", "tokens-2", "mode=append"), ID, 6, one("2"));
        fails(JdbcError.COMMIT_OUTDATED, "'tokens-2'", () -> it.commit(held, prepared, 5));
        assertThat(SERVER.query("SELECT id FROM tokens")).containsExactly("2");
    }

    /** The run commits before its rows are moved, so the move must not reject any. */
    @Test
    void valuesThatAColumnRefusesFailTheRunBeforeItsCommit() throws Exception {
        SERVER.execute(
                "CREATE TABLE others (id int PRIMARY KEY)",
                "INSERT INTO others VALUES (1), (5)",
                "CREATE TABLE strict (id int PRIMARY KEY, name varchar(3) CHECK (name <> 'bah'),"
                        + " small smallint, kind enum('a'), pad char(4), code int UNIQUE,"
                        + " FOREIGN KEY (id) REFERENCES others (id))",
                "INSERT INTO strict (id, code) VALUES (5, 50)");
        for (Datasets it : BOTH) {
            refused(it, "'name'", "as short as the column", "id=1", "name=s3cret");
            refused(it, "'name'", "what the check", "id=1", "name=bah");
            refused(it, "'small'", "in the range", "id=1", "small=70000");
            refused(it, "'kind'", "a value of the column's type", "id=1", "kind=s3cret");
            refused(it, "'pad'", "without a blank at its end", "id=1", "pad=a ");
            refused(it, "'id'", "a value that 'others' has", "id=2");
            refused(it, "'id'", "duplicates another row's value", "id=5");
            refused(it, "'code'", "in the unique key 'code'", "id=1", "code=50");
        }
        assertThat(SERVER.query("SELECT id FROM strict")).containsExactly("5");
    }

    private static void refused(Datasets datasets, String place, String reason, String... values) {
        String[] columns = new String[values.length];
        String[] row = new String[values.length];
        for (int i = 0; i < values.length; i++) {
            int equals = values[i].indexOf('=');
            String name = values[i].substring(0, equals);
            columns[i] =
                    name + (List.of("id", "small", "code").contains(name) ? " int32" : " string");
            row[i] = values[i].substring(equals + 1);
        }
        SinkContext sink =
                datasets.sink("strict", "strict-" + datasets.connector().scheme(), "mode=append");
        ThrowingCallable act = () -> datasets.prepare(sink, contract(columns), one(row));
        fails(JdbcError.VALUE_REFUSED, reason, act);
        assertThatThrownBy(act).hasMessageContaining(place);
    }

    @Test
    void failuresOfTheServerCanBeTriedAgain() throws Exception {
        SERVER.execute(
                "CREATE TABLE breaking (id int)",
                "CREATE FUNCTION broken(code int) RETURNS int BEGIN"
                        + " IF code = 1 THEN SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = 1114;"
                        + " ELSEIF code = 2 THEN SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = 1105;"
                        + " ELSE SIGNAL SQLSTATE '40001' SET MYSQL_ERRNO = 1213; END IF;"
                        + " RETURN 1; END");
        for (Datasets it : BOTH) {
            fails(JdbcError.SERVER_FULL, "1114", reading(it, "", "query=SELECT broken(1) AS id"));
            fails(JdbcError.SERVER_FAILED, "1105", reading(it, "", "query=SELECT broken(2) AS id"));
            fails(JdbcError.LOCKED, "locked", reading(it, "", "query=SELECT broken(3) AS id"));
        }
    }

    @Test
    void aConnectionThatBreaksInMidReadOrMidWriteIsSaid() throws Exception {
        SERVER.execute(
                "CREATE TABLE endless AS SELECT seq AS id, REPEAT('x', 1000) AS pad"
                        + " FROM seq_1_to_50000",
                "CREATE TABLE cut (id int)");
        for (Datasets it : BOTH) {
            fails(
                    JdbcError.CONNECTION_LOST,
                    " lost",
                    () -> {
                        Contract contract = contract("id int32", "pad string");
                        SourceContext context =
                                Datasets.source(it.address("endless"), contract, options(), "");
                        try (SourceReader reader = it.connector().source(context)) {
                            Rows rows = new Rows(2, 10);
                            reader.read(rows);
                            endAll();
                            while (reader.read(rows)) {
                                rows.take();
                            }
                        }
                    });
            SinkContext sink = it.sink("cut", "cut-" + it.connector().scheme());
            try (TwoPhaseWriter writer = it.connector().writer(sink)) {
                Datasets.write(writer, ID, one("1"));
                endAll();
                fails(JdbcError.CONNECTION_LOST, " lost", writer::prepare);
            }
        }
        assertThat(SERVER.query("SELECT * FROM cut")).isEmpty();
    }

    /** Closes this test's connections; other tests do not run concurrently. */
    private static void endAll() throws Exception {
        for (String id :
                SERVER.query(
                        "SELECT id FROM information_schema.processlist"
                                + " WHERE user = 'tester' AND id <> CONNECTION_ID()")) {
            SERVER.execute("KILL " + id);
        }
    }
}
