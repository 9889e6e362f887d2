package io.runink.connector.jdbc;

import static io.runink.connector.jdbc.Datasets.contract;
import static io.runink.connector.jdbc.Datasets.options;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.connector.jdbc.dialect.OracleDialect;
import io.runink.connector.jdbc.server.JdbcError;
import io.runink.connector.jdbc.write.StagingGroup;
import io.runink.relational.Connections;
import io.runink.relational.FailureKind;
import io.runink.relational.Login;
import io.runink.spi.connector.Catalogue;
import io.runink.spi.connector.SinkCommitter;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.trial.TrialLocation;
import io.runink.tck.Promise;
import io.runink.tck.RemotePromises;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests Oracle SQL on H2, because no Oracle server is available for tests. */
final class OracleConnectorIT {

    private static final Contract PAIRS = contract("id int32", "name string");

    private static CompatibleServer server;
    private static Datasets datasets;

    @BeforeAll
    static void start() throws Exception {
        server = CompatibleServer.oracle();
        datasets =
                new Datasets(
                        new OracleConnector(server.dialect()),
                        table -> server.address(OracleConnector.SCHEME, table));
    }

    private static List<@Nullable String> row(@Nullable String... values) {
        return Arrays.asList(values);
    }

    @Test
    void itKeepsWhatEveryConnectorPromises() throws Exception {
        CompatibleServer other = CompatibleServer.oracleWithEmptyTexts();
        String columns =
                "id NUMBER(18) PRIMARY KEY, name CLOB,"
                        + " at TIMESTAMP(6) WITH TIME ZONE DEFAULT CURRENT_TIMESTAMP NOT NULL";
        new RemotePromises(
                        () -> new OracleConnector(other.dialect()),
                        new CompatibleSystem(
                                other, OracleConnector.SCHEME, columns, new AtomicInteger()))
                .secret("password", MariadbServer.PASSWORD)
                .sourceOption("user", MariadbServer.USER)
                .sourceOption("tls", "off")
                .sourceOption("since", "at")
                .sourceOption("lag", "0s")
                .sinkOption("user", MariadbServer.USER)
                .sinkOption("tls", "off")
                .sinkOption("mode", "append")
                .without(
                        Promise.CRASH,
                        "Another process would not know the dialect of what stands in for the"
                                + " server.")
                .verify();
    }

    @Test
    void theCatalogDeclaresTheDigitsThatAContractLacks() throws Exception {
        server.execute(
                "CREATE TABLE digits (a TIMESTAMP(8), b TIMESTAMP(9) WITH TIME ZONE, c TIMESTAMP)");

        assertThat(datasets.nativeTypes("digits"))
                .containsExactly("timestamp(8)", "timestamp(9) with time zone", "timestamp");
    }

    @Test
    void everyTypeHasTheFormOfItsContract() throws Exception {
        server.execute(
                """
                CREATE TABLE types (b NUMBER(1), n9 NUMBER(9), n NUMBER, p NUMBER(9,2),
                  f4 BINARY_FLOAT, f8 BINARY_DOUBLE, t CLOB, v VARCHAR2(9), c CHAR(3), dt DATE,
                  d DATE, ts TIMESTAMP(9), o TIMESTAMP(9) WITH TIME ZONE, x RAW(9))\
                """,
                """
                INSERT INTO types VALUES (1, 100, 1e-30, -0.5, 0.1, 1e-300, 'Zürich 😀', 'a b', 'a',
                  TIMESTAMP '2026-01-31 00:00:00', TIMESTAMP '2026-01-31 09:30:00',
                  TIMESTAMP '2026-01-31 09:30:00.123456789',
                  TIMESTAMP '2026-01-31 09:30:00.123456789+01:00', x'00ff')\
                """);
        Contract all =
                contract(
                        "b boolean",
                        "n9 int32",
                        "n string",
                        "p decimal(9,2)",
                        "f4 float32",
                        "f8 float64",
                        "t string",
                        "v string",
                        "c string",
                        "dt date",
                        "d timestamp",
                        "ts timestamp",
                        "o timestamp",
                        "x bytes");
        // Oracle converts unquoted names to uppercase.
        for (String table : List.of("types", "TYPES", "\"TYPES\"", "public.Types")) {
            assertThat(datasets.read(table, all))
                    .containsExactly(
                            "true|100|0.000000000000000000000000000001|-0.5|0.1|1.0E-300|Zürich 😀|"
                                    + "a b|a|2026-01-31|2026-01-31 09:30:00.000000|"
                                    + "2026-01-31 09:30:00.123456|2026-01-31T08:30:00.123456Z|"
                                    + "AP8=");
        }
        assertThat(datasets.read("types", contract("ts string", "o string")))
                .containsExactly("2026-01-31 09:30:00.123456789|2026-01-31T08:30:00.123456789Z");
    }

    @Test
    void eachModeLeavesTheRowsThatItPromises() throws Exception {
        server.execute(
                "CREATE TABLE modes (id NUMBER(10) PRIMARY KEY, name VARCHAR2(99),"
                        + " seen NUMBER(1) DEFAULT 1)",
                "INSERT INTO modes VALUES (1, 'old', 0)",
                "INSERT INTO modes VALUES (2, 'old', 0)");
        List<List<@Nullable String>> rows = List.of(row("3", null), row("2", "new"));
        datasets.write(datasets.sink("modes", "modes-1", "mode=upsert", "key=id"), PAIRS, 1, rows);
        assertThat(server.query("SELECT * FROM modes ORDER BY id"))
                .containsExactly("1|old|0", "2|new|0", "3|null|1");
        datasets.write(
                datasets.sink("modes", "modes-2", "mode=replace"),
                PAIRS,
                2,
                List.of(row("9", "all")));
        assertThat(server.query("SELECT id, name FROM modes")).containsExactly("9|all");
        assertThat(server.query("SELECT run, token FROM RUNINK_COMMITS WHERE target = 'MODES'"))
                .containsExactly("modes-2|2");
    }

    @Test
    void stagingAndScratchTablesBypassTheRecycleBin() throws Exception {
        server.execute("CREATE TABLE bins (id NUMBER(10), name VARCHAR2(9))");
        List<List<@Nullable String>> rows = List.of(row("1", "a"));
        datasets.write(datasets.sink("bins", "published", "mode=append"), PAIRS, 1, rows);
        SinkContext discarded = datasets.sink("bins", "discarded", "mode=append");
        var _ = datasets.prepare(discarded, PAIRS, rows);
        try (SinkCommitter committer = datasets.connector().committer(discarded)) {
            committer.abort();
        }
        TrialLocation trial =
                new OracleConnector(server.dialect())
                        .trialLocation(
                                Datasets.source(
                                        datasets.address(TrialLocation.NAME), PAIRS, options(), ""),
                                "t0123abcd");
        var _ = trial.create(1, PAIRS);
        assertThat(trial.clean()).isOne();
        assertThat(server.query("SELECT name FROM bin.purged").toString())
                .contains("runink_published", "runink_discarded", "RUNINK_TRIAL_T0123ABCD_1");
    }

    @Test
    void aConstraintOutsideTheContractFailsTheRunBeforeItsCommit() throws Exception {
        server.execute(
                "CREATE TABLE limited (id NUMBER(10) PRIMARY KEY, name VARCHAR2(9),"
                        + " most NUMBER(1) DEFAULT 3, CHECK (LENGTH(name) <= most))");
        for (String mode : List.of("append", "upsert", "replace")) {
            SinkContext sink = datasets.sink("limited", "limited-" + mode, "mode=" + mode);
            assertThatThrownBy(() -> datasets.prepare(sink, PAIRS, List.of(row("1", "long"))))
                    .hasMessageContaining(JdbcError.VALUE_REFUSED.code());
        }
    }

    @Test
    void theErrorNumbersOfApplicationsMeanThatATriggerRefusedARow() {
        for (int number : List.of(20_000, 20_123, 20_999)) {
            assertThat(OracleDialect.ORACLE.failure(number)).contains(FailureKind.RAISED);
        }
        assertThat(OracleDialect.ORACLE.failure(21_000)).isEmpty();
    }

    /** The database would silently store null. */
    @Test
    void anEmptyTextIsRefused() throws Exception {
        server.execute("CREATE TABLE texts (id NUMBER(10), name VARCHAR2(9))");
        assertThatThrownBy(() ->
                        datasets.prepare(
                                datasets.sink("texts", "texts-1"), PAIRS, List.of(row("1", ""))))
                .hasMessageContaining(JdbcError.VALUE_REFUSED.code())
                .hasMessageContaining("empty");
    }

    @Test
    void itsTablesAreListedByTheNamesThatAddressesHave() throws Exception {
        server.execute(
                "CREATE TABLE orders (id NUMBER(18) PRIMARY KEY, \"At\" TIMESTAMP(6))",
                "CREATE TABLE \"Mixed\" (id NUMBER(18) REFERENCES orders)");
        Contract contract =
                contract(
                        "name string",
                        "rows string",
                        "key string",
                        "since string",
                        "references string");
        Catalogue.Reference id = new Catalogue.Reference("ID", "PUBLIC.ORDERS", "ID", true);
        try (SourceReader reader =
                datasets.connector()
                        .catalogue(
                                Datasets.source(datasets.address(""), contract, options(), ""))) {
            assertThat(Datasets.all(reader, contract).all())
                    .contains(
                            "PUBLIC.ORDERS|2|ID|At|[]",
                            "PUBLIC.\"Mixed\"|-|-|-|" + Catalogue.Reference.json(List.of(id)));
        }
        Contract column = contract("name string", "type string", "local string");
        try (SourceReader reader =
                datasets.connector()
                        .catalogue(
                                Datasets.source(
                                        datasets.address("orders"), column, options(), ""))) {
            assertThat(Datasets.all(reader, column).all())
                    .containsExactly("ID|int64|false", "At|timestamp|true");
        }
    }

    /** Oracle's driver commits when it is closed, which H2 does not. */
    @Test
    void failedWorkIsRolledBackBeforeTheConnectionIsClosed() throws Exception {
        server.execute("CREATE TABLE closing AS SELECT 1 AS id");
        Connection real = server.connect();
        real.setAutoCommit(false);
        InvocationHandler oracle =
                (_, method, arguments) -> {
                    if (method.getName().equals("close")) {
                        real.commit();
                    }
                    return method.invoke(real, arguments);
                };
        Connection connection =
                (Connection)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {Connection.class},
                                oracle);
        Login login = new StagingGroup(server.dialect()).login(datasets.sink("closing", "closing"));

        assertThatThrownBy(() ->
                        login.run(
                                connection,
                                it ->
                                        Connections.run(
                                                it, "DELETE FROM closing", "DELETE FROM absent")))
                .hasMessageContaining("RNK-JDBC-009");

        assertThat(server.query("SELECT id FROM closing")).containsExactly("1");
    }
}
