package io.runink.connector.jdbc;

import static io.runink.connector.jdbc.Datasets.contract;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.connector.jdbc.read.GroupSnapshot;
import io.runink.connector.jdbc.server.JdbcError;
import io.runink.spi.connector.Network;
import io.runink.spi.connector.SinkCommitter;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SplitSource;
import io.runink.spi.connector.TwoPhaseWriter;
import io.runink.tck.Promise;
import io.runink.tck.RemotePromises;
import io.runink.tck.sharing.TypedRows;
import java.io.InputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests SQL Server's dialect on H2, because no SQL Server is available for tests. */
final class SqlServerConnectorIT {

    private static final Contract PAIRS = contract("id int32", "name string");

    private static CompatibleServer server;
    private static Datasets datasets;

    @BeforeAll
    static void start() throws Exception {
        server = CompatibleServer.sqlServer();
        datasets =
                new Datasets(
                        new SqlServerConnector(server.dialect()),
                        table -> server.address(SqlServerConnector.SCHEME, table));
    }

    private static List<@Nullable String> row(@Nullable String... values) {
        return Arrays.asList(values);
    }

    @Test
    void itKeepsWhatEveryConnectorPromises() throws Exception {
        CompatibleServer other = CompatibleServer.sqlServer();
        String columns =
                "id bigint PRIMARY KEY, name nvarchar(max),"
                        + " at datetimeoffset(6) NOT NULL DEFAULT CURRENT_TIMESTAMP";
        new RemotePromises(
                        () -> new SqlServerConnector(other.dialect()),
                        new CompatibleSystem(
                                other, SqlServerConnector.SCHEME, columns, new AtomicInteger()))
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
    void everyTypeHasTheFormOfItsContract() throws Exception {
        server.execute(
                """
                CREATE TABLE types (b bit, i1 tinyint, i8 bigint, d decimal(38,10), m money,
                  f4 real, f8 float, t nvarchar(max), c nchar(3), dt date, tm time(7),
                  l datetime2(7), o datetimeoffset(7), u uniqueidentifier, x varbinary(9))\
                """,
                """
                INSERT INTO types VALUES (1, 127, -9223372036854775808, 0.5, -1.25, 0.1, 1e-300,
                  'Zürich 😀', 'a', '2026-01-31', '09:30:00.1234567',
                  '2026-01-31 09:30:00.1234567', '2026-01-31 09:30:00.1234567+01:00',
                  '00000000-0000-0000-0000-00000000000a', x'00ff')\
                """);
        Contract all =
                contract(
                        "b boolean",
                        "i1 int16",
                        "i8 int64",
                        "d decimal(38,10)",
                        "m decimal(19,4)",
                        "f4 float32",
                        "f8 float64",
                        "t string",
                        "c string",
                        "dt date",
                        "tm time",
                        "l timestamp",
                        "o timestamp",
                        "u string",
                        "x bytes");
        assertThat(datasets.read("types", all))
                .containsExactly(
                        "true|127|-9223372036854775808|0.5000000000|-1.2500|0.1|1.0E-300|Zürich 😀|a|"
                                + "2026-01-31|09:30:00.123456|2026-01-31 09:30:00.123456|"
                                + "2026-01-31T08:30:00.123456Z|"
                                + "00000000-0000-0000-0000-00000000000a|AP8=");
        assertThat(datasets.read("PUBLIC.types", contract("tm string", "l string", "o string")))
                .containsExactly(
                        "09:30:00.1234567|2026-01-31 09:30:00.1234567|2026-01-31T08:30:00.1234567Z");
    }

    @Test
    void theCatalogDeclaresTheDigitsThatAContractLacks() throws Exception {
        server.execute(
                "CREATE TABLE digits (a time(7), b datetime2(7), c datetimeoffset(7), d datetime2(6))");

        // H2 reports its own names of the types.
        assertThat(datasets.nativeTypes("digits"))
                .containsExactly(
                        "time(7)", "timestamp(7)", "timestamp(7) with time zone", "timestamp");
    }

    @Test
    void eachModeLeavesTheRowsThatItPromises() throws Exception {
        server.execute(
                "CREATE TABLE Modes (Id int PRIMARY KEY, Name nvarchar(99), Seen bit DEFAULT 1)",
                "INSERT INTO Modes VALUES (1, 'old', 0), (2, 'old', 0)");
        List<List<@Nullable String>> rows = List.of(row("3", "three"), row("2", "new"));
        datasets.write(datasets.sink("modes", "modes-1", "mode=upsert"), PAIRS, 1, rows);
        assertThat(server.query("SELECT * FROM Modes ORDER BY id"))
                .containsExactly("1|old|FALSE", "2|new|FALSE", "3|three|TRUE");
        datasets.write(
                datasets.sink("modes", "modes-2", "mode=replace"),
                PAIRS,
                2,
                List.of(row("9", "all")));
        assertThat(server.query("SELECT id, name FROM modes")).containsExactly("9|all");
        assertThat(server.query("SELECT run, token FROM runink_commits WHERE target = 'modes'"))
                .containsExactly("modes-2|2");
    }

    /** A copy of the table lacks these constraints, so the rows are moved in and back out. */
    @Test
    void whatTheTableWouldRefuseFailsTheRunBeforeItsCommit() throws Exception {
        server.execute(
                "CREATE TABLE others (id int PRIMARY KEY)",
                "CREATE TABLE strict (id int PRIMARY KEY, name nvarchar(3) CHECK (name <> 'bah'),"
                        + " western varchar(9), other int, FOREIGN KEY (other) REFERENCES others)",
                "INSERT INTO strict (id) VALUES (5)");
        refused("a check", PAIRS, List.of(row("1", "bah")));
        refused("as short as the column", PAIRS, List.of(row("1", "long")));
        refused("duplicates another row's value", PAIRS, List.of(row("5", "a")));
        refused("the same value in the key 'id'", PAIRS, List.of(row("1", "a"), row("1", "b")));
        refused(
                "letters that it has",
                contract("id int32", "western string"),
                List.of(row("1", "東京")));
        refused(
                "a value that 'others' has",
                contract("id int32", "other int32"),
                List.of(row("1", "1")));
        assertThat(server.query("SELECT id FROM strict")).containsExactly("5");
        datasets.write(
                datasets.sink("strict", "strict-2", "mode=append"),
                contract("id int32", "western string"),
                1,
                List.of(row("1", "Zürich")));
        assertThat(server.query("SELECT western FROM strict WHERE id = 1"))
                .containsExactly("Zürich");
    }

    @Test
    void anIncrementalSourceOnAReplicaFails() throws Exception {
        server.execute("CREATE TABLE copied (id int, at datetimeoffset)", "CREATE SCHEMA standby");
        try {
            assertThatThrownBy(() ->
                            datasets.read("copied", contract("id int32"), "since=at", "lag=1m"))
                    .hasMessageContaining(JdbcError.REPLICA_UNKNOWN.code());
        } finally {
            server.execute("DROP SCHEMA standby");
        }
    }

    @Test
    void anUpsertKeyThatDiffersOnlyInCaseIsRejected() throws Exception {
        server.execute(
                "CREATE TABLE cased (id int, name varchar_ignorecase(9) PRIMARY KEY)",
                "INSERT INTO cased VALUES (1, 'a')");
        datasets.write(
                datasets.sink("cased", "cased-1", "mode=upsert"), PAIRS, 1, List.of(row("2", "a")));
        assertThatThrownBy(() ->
                        datasets.prepare(
                                datasets.sink("cased", "cased-2", "mode=upsert"),
                                PAIRS,
                                List.of(row("3", "A"))))
                .hasMessageContaining("collation");
        assertThat(server.query("SELECT * FROM cased")).containsExactly("2|a");
    }

    private static void refused(
            String reason, Contract contract, List<List<@Nullable String>> rows) {
        assertThatThrownBy(() ->
                        datasets.prepare(
                                datasets.sink("strict", "strict-1", "mode=append"), contract, rows))
                .hasMessageContaining(JdbcError.VALUE_REFUSED.code())
                .hasMessageContaining(reason);
    }

    /** Like an INSTEAD OF trigger, this one drops a row without changing the row count. */
    @Test
    void aTriggerCannotHideThatItSkipsRows() throws Exception {
        server.execute(
                "CREATE TABLE diverted (id int, name nvarchar(9))",
                "INSERT INTO diverted VALUES (7, 'old'), (8, 'old')",
                "CREATE TRIGGER divert AFTER INSERT ON diverted CALL '"
                        + CompatibleServer.Diversion.class.getName()
                        + "'");
        datasets.write(
                datasets.sink("diverted", "diverted-1", "mode=append"),
                PAIRS,
                1,
                List.of(row("1", "a")));

        assertThatThrownBy(() ->
                        datasets.write(
                                datasets.sink(
                                        "diverted",
                                        "diverted-2",
                                        "mode=append",
                                        "skipped-rows=fail"),
                                PAIRS,
                                2,
                                List.of(row("2", "b"), row("3", "c"))))
                .hasMessageContainingAll("RNK-JDBC-030", "skipped 1 row");
        assertThat(server.query("SELECT id FROM diverted ORDER BY id"))
                .containsExactly("1", "7", "8");

        SinkContext routed = datasets.sink("diverted", "diverted-routed", "mode=append");
        try (TwoPhaseWriter writer = datasets.connector().writer(routed);
                SinkCommitter committer = datasets.connector().committer(routed)) {
            TypedRows.write(List.of(row("2", "b"), row("3", "c")), PAIRS, writer::write);
            committer.commit(writer.prepare(), 3);
            assertThat(writer.warnings()).singleElement().asString().contains("RNK-JDBC-032");
        }
        assertThat(server.query("SELECT id FROM diverted")).hasSize(4);
        server.execute("ALTER TABLE diverted ADD UNIQUE (id)");
        try (TwoPhaseWriter writer =
                datasets.connector()
                        .writer(datasets.sink("diverted", "diverted-3", "mode=upsert", "key=id"))) {
            TypedRows.write(List.of(row("1", "x")), PAIRS, writer::write);
            assertThat(writer.warnings()).singleElement().asString().contains("RNK-JDBC-032");
        }
    }

    @Test
    void aPolicyMakesASourceIncomplete() throws Exception {
        server.execute("CREATE TABLE filtered (id int, name nvarchar(9))");
        List<Object> gaps = new ArrayList<>();
        SourceColumns plain = SourceColumns.of(PAIRS);
        InvocationHandler recorder =
                (_, method, arguments) ->
                        method.getName().equals("incomplete")
                                ? gaps.add(arguments[0])
                                : method.invoke(plain, arguments);
        SourceColumns columns =
                (SourceColumns)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {SourceColumns.class},
                                recorder);
        SourceContext source =
                new SourceContext(
                        datasets.address("filtered"),
                        InputStream.nullInputStream(),
                        PAIRS,
                        Map.of(),
                        Datasets.password(MariadbServer.PASSWORD),
                        Network.NONE,
                        Datasets.options(),
                        columns);

        try (SplitSource splits = GroupSnapshot.single(source, server.dialect())) {
            splits.open(0).close();
        }

        assertThat(gaps).singleElement().asString().contains("RNK-JDBC-032", "row-level security");
    }
}
