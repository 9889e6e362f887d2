package io.runink.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.error.Problem;
import io.runink.api.run.RunReport.Changes;
import io.runink.spi.connector.Connector;
import io.runink.spi.connector.SinkCommitter;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.connector.SplitSource;
import io.runink.spi.connector.TwoPhaseWriter;
import io.runink.spi.connector.TwoPhaseWriter.Coverage;
import io.runink.spi.connector.TwoPhaseWriter.OtherSink;
import io.runink.spi.erasure.ErasingConnector;
import io.runink.spi.erasure.KeyValue;
import io.runink.spi.erasure.MatchingRows;
import io.runink.spi.erasure.ReadableRows;
import io.runink.spi.group.GroupConnector;
import io.runink.spi.group.SinkGroup;
import io.runink.spi.group.SinkGroup.Member;
import io.runink.spi.group.SourceGroup;
import io.runink.tck.RemotePromises;
import io.runink.tck.TableSystem;
import io.runink.tck.sharing.Rows;
import io.runink.tck.sharing.TypedRows;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The behavior of created, evolved and related tables that is specific to MySQL and MariaDB. */
final class JdbcTablesIT {

    private static final MariadbServer SERVER = MariadbServer.shared();
    private static final AtomicInteger RUNS = new AtomicInteger();
    private static final Datasets MARIADB = Datasets.BOTH.getFirst();
    private static final MysqlFamilyConnector CONNECTOR = new MariadbConnector();

    /** Creates a contract whose key is its first column. */
    private static Contract keyed(String... columns) {
        List<Field> fields = Datasets.contract(columns).fields();
        return keyed(fields);
    }

    private static Contract keyed(List<Field> fields) {
        return new Contract(
                "Sample",
                "sample",
                "1.0.0",
                "",
                "Sample",
                fields,
                List.of(),
                null,
                null,
                null,
                List.of(fields.getFirst().name()),
                new TreeMap<>());
    }

    private static List<List<@Nullable String>> rows(String... rows) {
        List<List<@Nullable String>> all = new ArrayList<>();
        for (String row : rows) {
            List<@Nullable String> values = new ArrayList<>();
            for (String value : row.split("\\|", -1)) {
                values.add(value.equals("-") ? null : value);
            }
            all.add(values);
        }
        return all;
    }

    private static SinkContext sink(String table, String... options) {
        return MARIADB.sink(table, "tables-" + RUNS.incrementAndGet(), options);
    }

    /** Writes a complete dataset, and returns the state for the commit. */
    private static String prepare(TwoPhaseWriter writer, Contract contract, String... rows)
            throws IOException {
        try (writer) {
            writer.describe(contract, List.of());
            Datasets.write(writer, contract, rows(rows));
            return writer.review(writer.prepare(), Coverage.COMPLETE).prepared();
        }
    }

    private static Changes load(SinkContext sink, Contract contract, String... rows)
            throws IOException {
        try (SinkCommitter committer = CONNECTOR.committer(sink)) {
            try {
                committer.commit(
                        prepare(CONNECTOR.writer(sink), contract, rows), RUNS.incrementAndGet());
                return committer.changes().orElseThrow();
            } finally {
                committer.abort();
            }
        }
    }

    private static String definition(String table) throws SQLException {
        return SERVER.query("SHOW CREATE TABLE " + table).getFirst();
    }

    private record Tables(String scheme) implements TableSystem {
        private MariadbServer server() {
            return MariadbServer.of(scheme);
        }

        @Override
        public String create() {
            return server().address(scheme, "t" + RUNS.incrementAndGet())
                    .replace("/shop/", "/modes/");
        }

        private static String table(String dataset) {
            return dataset.substring(dataset.lastIndexOf('/') + 1);
        }

        @Override
        public List<String> columns(String dataset) throws SQLException {
            return server().query(
                            "SELECT column_name FROM information_schema.columns WHERE table_schema = 'modes'"
                                    + " AND table_name = '"
                                    + table(dataset)
                                    + "'");
        }

        @Override
        public List<List<@Nullable String>> rows(String dataset, List<String> columns)
                throws SQLException {
            List<List<@Nullable String>> rows = new ArrayList<>();
            String select =
                    "SELECT `" + String.join("`, `", columns) + "` FROM modes." + table(dataset);
            try (Connection connection = server().connect();
                    Statement statement = connection.createStatement();
                    ResultSet found = statement.executeQuery(select)) {
                while (found.next()) {
                    List<@Nullable String> row = new ArrayList<>();
                    for (String column : columns) {
                        Object value = found.getObject(column);
                        if (value instanceof java.sql.Timestamp) {
                            value =
                                    found.getObject(column, LocalDateTime.class)
                                            .toInstant(ZoneOffset.UTC);
                        }
                        row.add(Objects.toString(value, null));
                    }
                    rows.add(row);
                }
            }
            return rows;
        }

        @Override
        public List<String> leftovers(String dataset) throws SQLException {
            return server().query(
                            "SELECT table_name FROM information_schema.tables WHERE table_schema = 'modes'"
                                    + " AND table_name LIKE 'runink%' AND table_name <> 'runink_commits'");
        }
    }

    private static void verifyTables(Supplier<Connector> connector, TableSystem tables) {
        new RemotePromises(connector, tables)
                .secret("password", MariadbServer.PASSWORD)
                .sinkOption("user", MariadbServer.USER)
                .sinkOption("tls", "off")
                .histories(1, 1)
                .within(Duration.ofMinutes(10))
                .verifyTables(Boolean.getBoolean("runink.long") ? 10 : 3);
    }

    @Test
    void deletionsInSeveralBatchesSurviveKeysThatTheTableCannotStore() throws Exception {
        Contract contract = keyed("id int32");
        List<List<@Nullable String>> keys = rows("2", "99999", "-", "2");
        for (int id = 3; id < 5_000; id++) {
            keys.addAll(rows("" + id));
        }
        for (MysqlFamilyConnector connector : List.of(CONNECTOR, new MysqlConnector())) {
            SERVER.execute(
                    "CREATE OR REPLACE TABLE deleted_keys (id smallint PRIMARY KEY)",
                    "INSERT INTO deleted_keys SELECT seq FROM seq_1_to_5000",
                    "INSERT INTO deleted_keys VALUES (32767)");
            SinkContext sink =
                    new Datasets(connector, it -> SERVER.address(connector.scheme(), it))
                            .sink("deleted_keys", "tables-" + RUNS.incrementAndGet(), "mode=merge");
            String state;
            try (TwoPhaseWriter writer = connector.writer(sink)) {
                writer.describe(contract, List.of());
                Datasets.write(writer, contract, rows("0"));
                state = writer.prepare();
                TypedRows.write(keys, contract, writer::keep);
                state = writer.review(state, Coverage.CHANGES).prepared();
            }
            try (SinkCommitter committer = connector.committer(sink)) {
                committer.commit(state, RUNS.incrementAndGet());
            }
            assertThat(SERVER.query("SELECT id FROM deleted_keys ORDER BY id"))
                    .containsExactly("0", "1", "5000", "32767");
        }
    }

    @Test
    void theModesMatchTheModelWithTheMariadbDriver() {
        verifyTables(MariadbConnector::new, new Tables("mariadb"));
    }

    @Test
    void theModesMatchTheModelWithTheMysqlDriver() {
        verifyTables(MysqlConnector::new, new Tables("mysql"));
    }

    /** airbytehq/airbyte#2800: a sync drops the views that depend on a table. */
    @Test
    void aViewSurvivesAChangeOfItsTable() throws Exception {
        load(sink("viewed", "schema=evolve"), keyed("id int32"), "1");
        SERVER.execute("CREATE VIEW viewing AS SELECT id FROM viewed");

        load(
                sink("viewed", "mode=replace", "schema=evolve"),
                keyed("id int64", "name string"),
                "5000000000|a");

        assertThat(SERVER.query("SELECT * FROM viewing")).containsExactly("5000000000");
    }

    @Test
    void rowsWithoutAContractCreateATable() throws Exception {
        Contract contract =
                Datasets.contract("a int8", "b decimal(9,2)", "c struct", "d timestamp", "e bytes");

        MARIADB.write(sink("undescribed", "schema=create"), contract, 1, rows("1|1.50|-|-|-"));

        assertThat(SERVER.query("SELECT * FROM undescribed"))
                .containsExactly("1|1.50|null|null|null");
    }

    @Test
    void aCreatedKeyDistinguishesCaseAccentsAndTrailingSpaces() throws Exception {
        Contract contract = keyed("code string", "name string", "tags list");
        String table = "new_database/exact";
        for (Datasets it : Datasets.BOTH) {
            Datasets elsewhere =
                    new Datasets(
                            it.connector(), name -> it.address("").replace("/shop", "/" + name));
            SinkContext sink =
                    elsewhere.sink(
                            table,
                            "tables-" + RUNS.incrementAndGet(),
                            "mode=merge",
                            "schema=create");
            String name = it.connector().scheme().equals("mysql") ? "X" : "x";
            elsewhere.commit(
                    sink,
                    prepare(
                            it.connector().writer(sink),
                            contract,
                            "a|" + name + "|[]",
                            "A|y|-",
                            "ä|😀|-",
                            "a |-|-"),
                    RUNS.incrementAndGet());
        }

        assertThat(SERVER.query("SELECT * FROM new_database.exact"))
                .containsExactlyInAnyOrder("a|X|[]", "A|y|null", "ä|😀|null", "a |null|null");
    }

    @Test
    void evolvingRetainsTheAttributesOfColumnsAndWaitsForTheCommit() throws Exception {
        SERVER.execute(
                "CREATE TABLE attributes (id int AUTO_INCREMENT PRIMARY KEY,"
                        + " n tinyint NOT NULL DEFAULT 7 COMMENT 'it''s NOT NULL\\\\',"
                        + " old varchar(9) CHARACTER SET latin1 NOT NULL CHECK (old <> 'no'),"
                        + " gone enum('a) NOT NULL', 'b''') NOT NULL, unused int NOT NULL) COMMENT 'kept'",
                "INSERT INTO attributes VALUES (1, 1, 'é', 'b''', 0)");
        List<Field> fields =
                new ArrayList<>(
                        Datasets.contract("id int64", "n int32", "name string", "added date")
                                .fields());
        fields.set(2, fields.get(2).withNames("name", "old"));
        String before = definition("attributes");
        SinkContext sink = sink("attributes", "mode=merge", "schema=evolve");

        String prepared =
                prepare(
                        CONNECTOR.writer(sink),
                        keyed(fields),
                        "1|1000|é|-",
                        "5000000000|-|-|2026-01-31");
        assertThat(definition("attributes")).isEqualTo(before);
        MARIADB.commit(sink, prepared, RUNS.incrementAndGet());

        assertThat(definition("attributes"))
                .contains("`id` bigint(20) NOT NULL AUTO_INCREMENT")
                .contains("`n` int(11) DEFAULT 7 COMMENT 'it''s NOT NULL\\\\'")
                .containsPattern(
                        "`name` varchar\\(9\\) CHARACTER SET latin1 .* CHECK \\(`name` <> 'no'\\)")
                .contains("`gone` enum('a) NOT NULL','b''') DEFAULT NULL", "COMMENT='kept'");
        assertThat(SERVER.query("SELECT * FROM attributes"))
                .containsExactly("1|1000|é|b'|0|null", "5000000000|null|null|null|null|2026-01-31");
    }

    @Test
    void anOutdatedRunChangesNoColumn() throws Exception {
        load(sink("outdated", "schema=create"), keyed("id int32"), "1");
        SinkContext held = sink("outdated", "mode=merge", "schema=evolve");
        String prepared = prepare(CONNECTOR.writer(held), keyed("id int32", "added string"), "1|a");

        assertThatThrownBy(() -> MARIADB.commit(held, prepared, 0))
                .hasMessageContaining("RNK-JDBC-018");

        assertThat(definition("outdated")).doesNotContain("added");
        CONNECTOR.committer(held).abort();
    }

    @Test
    void theStatementOfAConflictResolvesIt() throws Exception {
        SERVER.execute(
                "CREATE TABLE conflict (other int PRIMARY KEY, id int, at datetime COMMENT 'c')");
        Contract contract = keyed("id int32", "other int32", "at timestamp");
        SinkContext sink = sink("conflict", "mode=history", "schema=evolve");
        String statement =
                "ALTER TABLE `conflict` ADD `valid_from` datetime(6), ADD `valid_to` datetime(6),"
                        + " DROP PRIMARY KEY, ADD PRIMARY KEY (`id`, `valid_from`),"
                        + " MODIFY `at` datetime(6) DEFAULT NULL COMMENT 'c'";

        assertThatThrownBy(() -> load(sink, contract, "1|1|-"))
                .hasMessageContainingAll("RNK-JDBC-029", statement);
        SERVER.execute(statement);

        assertThat(load(sink, contract, "1|1|-")).isEqualTo(new Changes(1, 0, 0, 0));
    }

    @Test
    void aPartitionIsMatchedExactly() throws Exception {
        SERVER.execute(
                "CREATE TABLE parts (id int PRIMARY KEY, part varchar(9) CHARACTER SET latin1)",
                "INSERT INTO parts VALUES (1, 'é''\\\\'), (2, 'É''\\\\'), (3, NULL)");
        Contract contract = keyed("id int32", "part string");
        String[] options = {"mode=replace", "where=part = 'é''\\'"};

        assertThat(load(sink("parts", options), contract, "4|é'\\"))
                .isEqualTo(new Changes(1, 0, 0, 1));

        assertThat(SERVER.query("SELECT id FROM parts")).containsExactly("2", "3", "4");
        SinkContext invalid = sink("parts", "mode=replace", "where=id = '1 OR 1'");
        assertThatThrownBy(() -> load(invalid, contract)).hasMessageContaining("RNK-JDBC-002");
    }

    @Test
    void aDeletionNeverCascadesToAnotherTable() throws Exception {
        SERVER.execute(
                "CREATE TABLE owner (id int PRIMARY KEY)",
                "CREATE TABLE owned (id int, FOREIGN KEY (id) REFERENCES owner (id) ON DELETE CASCADE)",
                "INSERT INTO owner VALUES (1), (2), (3)");
        SinkContext sink = sink("owner", "mode=merge");
        String prepared = prepare(CONNECTOR.writer(sink), keyed("id int32"), "1", "2");
        SERVER.execute("INSERT INTO owned VALUES (3)");

        assertThatThrownBy(() -> MARIADB.commit(sink, prepared, 1))
                .hasMessageContaining("'shop.owned' refers");
        assertThatThrownBy(() -> load(sink, keyed("id int32"), "1", "2"))
                .hasMessageContaining("'shop.owned' refers");
        assertThatThrownBy(() ->
                        load(
                                sink("owner", "mode=upsert", "schema=evolve"),
                                keyed("id decimal(30,2)")))
                .hasMessageContaining("RNK-JDBC-029");

        assertThat(SERVER.query("SELECT * FROM owned")).containsExactly("3");
    }

    @Test
    void aHiddenKeyPreventsADeletionFromATableThatRefersToItself() throws Exception {
        SERVER.execute(
                "CREATE TABLE chain (id int PRIMARY KEY, parent int,"
                        + " FOREIGN KEY (parent) REFERENCES chain (id))",
                "INSERT INTO chain VALUES (1, NULL), (2, 1), (3, 1)",
                "CREATE DATABASE unseen",
                "CREATE TABLE unseen.link (id int, FOREIGN KEY (id) REFERENCES shop.chain (id))",
                "INSERT INTO unseen.link VALUES (3)",
                "CREATE USER merger IDENTIFIED BY '" + MariadbServer.PASSWORD + "'",
                "GRANT ALL ON shop.* TO merger");
        Contract contract = keyed("id int32", "parent int32");
        String[] options = {"mode=merge", "user=merger"};

        assertThatThrownBy(() -> load(sink("chain", options), contract, "1|-", "2|1"))
                .hasMessageContaining("RNK-JDBC-014");

        assertThat(load(sink("chain", options), contract, "1|-", "3|1"))
                .isEqualTo(new Changes(0, 0, 2, 1));
    }

    @Test
    void aNewRowTakesOverTheUniquePrefixOfADeletedOne() throws Exception {
        SERVER.execute(
                "CREATE TABLE logins (id int PRIMARY KEY, nick varchar(9), UNIQUE (nick(2)))",
                "INSERT INTO logins VALUES (1, 'abc'), (2, 'x')");

        assertThat(
                        load(
                                sink("logins", "mode=merge"),
                                keyed("id int32", "nick string"),
                                "2|x",
                                "3|abd"))
                .isEqualTo(new Changes(1, 0, 1, 1));
    }

    @Test
    void tablesWhoseNamesDifferInCaseHaveTheirOwnForeignKeys() throws Exception {
        SERVER.execute(
                "CREATE TABLE Cased (id int PRIMARY KEY)",
                "CREATE TABLE cased (id int PRIMARY KEY)",
                "CREATE TABLE cased_child (id int, FOREIGN KEY (id) REFERENCES Cased (id))",
                "INSERT INTO Cased VALUES (2)",
                "INSERT INTO cased VALUES (1), (2)",
                "INSERT INTO cased_child VALUES (2)");

        assertThat(load(sink("cased", "mode=merge"), keyed("id int32"), "1"))
                .isEqualTo(new Changes(0, 0, 1, 1));
    }

    /** Prepares tables of two integer columns, given as {@code table=row,row}. */
    private static List<Member> members(SinkGroup group, String... tables) throws IOException {
        Contract contract = keyed("id int32", "parent int32");
        Map<SinkContext, TwoPhaseWriter> writers = new LinkedHashMap<>();
        List<OtherSink> all = new ArrayList<>();
        for (String table : tables) {
            SinkContext sink =
                    sink(table.substring(0, table.indexOf('=')), "mode=merge", "most-deleted=100");
            writers.put(sink, group.writer(sink));
            all.add(new Unprepared(sink.uri()));
        }
        List<Member> members = new ArrayList<>();
        for (Map.Entry<SinkContext, TwoPhaseWriter> it : writers.entrySet()) {
            String table = tables[members.size()];
            try (TwoPhaseWriter writer = it.getValue()) {
                writer.describe(
                        contract,
                        all.stream().filter(one -> !one.uri().equals(it.getKey().uri())).toList());
                Datasets.write(
                        writer,
                        contract,
                        rows(table.substring(table.indexOf('=') + 1).split(",", -1)));
                members.add(
                        new Member(
                                it.getKey(),
                                writer.review(writer.prepare(), Coverage.COMPLETE).prepared()));
            }
        }
        return members;
    }

    private record Unprepared(String uri) implements OtherSink {
        @Override
        public Optional<String> prepared() {
            return Optional.empty();
        }
    }

    private static Map<String, Changes> commit(String... tables) throws IOException {
        SinkGroup group = CONNECTOR.sinks().orElseThrow();
        List<Member> members = members(group, tables);
        try {
            group.check(members);
            long token = RUNS.incrementAndGet();
            Map<String, Changes> changes = group.commitAll(members, token);
            assertThat(CONNECTOR.sinks().orElseThrow().commitAll(members, token))
                    .isEqualTo(changes);
            return changes;
        } finally {
            for (Member member : members) {
                CONNECTOR.committer(member.context()).abort();
            }
        }
    }

    @Test
    void relatedTablesAreCommittedTogetherInAnyOrder() throws Exception {
        SERVER.execute(
                "CREATE TABLE store (id int PRIMARY KEY, parent int NOT NULL)",
                "CREATE TABLE staff (id int PRIMARY KEY, parent int NOT NULL, FOREIGN KEY (parent) REFERENCES store (id))",
                "ALTER TABLE store ADD FOREIGN KEY (parent) REFERENCES staff (id)",
                "CREATE TABLE rental (id int PRIMARY KEY, parent int, FOREIGN KEY (parent) REFERENCES staff (id))",
                "CREATE TABLE ancestry (id int PRIMARY KEY, parent int, FOREIGN KEY (parent) REFERENCES ancestry (id))");
        commit("rental=1|1,2|2", "staff=1|1,2|2", "store=1|1,2|2", "ancestry=1|2,2|3,3|-");

        assertThatThrownBy(() -> commit("rental=1|1,2|2", "staff=1|1", "store=1|1"))
                .hasMessageContaining("RNK-JDBC-014");
        assertThatThrownBy(() -> commit("ancestry=1|2,2|9,3|-"))
                .hasMessageContaining("RNK-JDBC-014");
        assertThatThrownBy(() -> commit("staff=1|1", "store=1|1"))
                .hasMessageContaining("'shop.rental' refers");
        assertThat(commit("store=1|1", "staff=1|1", "rental=2|1", "ancestry=3|-").values())
                .containsExactlyInAnyOrder(
                        new Changes(0, 0, 1, 1),
                        new Changes(0, 0, 1, 1),
                        new Changes(0, 1, 0, 1),
                        new Changes(0, 0, 1, 2));

        SERVER.execute(
                "CREATE TRIGGER refuses BEFORE INSERT ON rental FOR EACH ROW SIGNAL SQLSTATE '45000'");
        assertThatThrownBy(() -> commit("store=1|1,5|5", "staff=1|1,5|5", "rental=5|5"))
                .hasMessageContaining("rental");
        assertThat(SERVER.query("SELECT id FROM store UNION ALL SELECT id FROM staff"))
                .containsExactly("1", "1");
    }

    @Test
    void aGroupIsReadInOneSnapshot() throws Exception {
        SERVER.execute(
                "CREATE TABLE first_read (id int)",
                "CREATE TABLE second_read (id int)",
                "CREATE TABLE no_snapshot (id int) ENGINE = MyISAM",
                "INSERT INTO first_read SELECT a.id FROM (SELECT 1 id FROM information_schema.collations LIMIT 250) a");
        Contract contract = keyed("id int32");
        for (Datasets it : Datasets.BOTH) {
            SERVER.execute("DELETE FROM second_read", "INSERT INTO second_read VALUES (1)");
            List<SourceContext> members =
                    Stream.of("first_read", "second_read", "no_snapshot")
                            .map(table ->
                                    Datasets.source(
                                            it.address(table), contract, Datasets.options(), ""))
                            .toList();
            GroupConnector connector = (GroupConnector) it.connector();
            try (SourceGroup group = connector.group(members.subList(0, 2))) {
                SERVER.execute("UPDATE second_read SET id = 2");
                try (SplitSource first = group.open(members.getFirst());
                        SourceReader reader = first.open(0)) {
                    assertThat(reader.read(new Rows(1, 1))).isTrue();
                }
                try (SplitSource second = group.open(members.get(1));
                        SourceReader reader = second.open(0)) {
                    assertThat(Datasets.all(reader, contract).all()).containsExactly("1");
                }
            }
            assertThatThrownBy(() -> connector.group(members))
                    .hasMessageContaining("has no snapshot");
        }
    }

    private static MatchingRows matching(
            Datasets it,
            String table,
            String column,
            String text,
            boolean ignoreCase,
            String... options)
            throws IOException {
        KeyValue value =
                new KeyValue(Datasets.contract(column).fields().getFirst(), text, ignoreCase);
        return ((ErasingConnector) it.connector())
                .matching(it.sink(table, "erase", options), List.of(value));
    }

    @Test
    void erasureMatchesExactlyAndChangesNoOtherRow() throws Exception {
        SERVER.execute(
                "CREATE TABLE person (id int PRIMARY KEY, name varchar(9) CHARACTER SET latin1)",
                "CREATE TABLE visit (id int, FOREIGN KEY (id) REFERENCES person (id) ON DELETE CASCADE)",
                "INSERT INTO person VALUES (1, 'anna'), (2, ' anna '), (3, 'Anna'), (4, 'änna'), (5, '07')",
                "INSERT INTO visit VALUES (2)");
        for (Datasets it : Datasets.BOTH) {
            assertThat(matching(it, "person", "name string", "anna", true).count().rows())
                    .isEqualTo(3);
            assertThat(matching(it, "person", "name string", "änna", false).count().rows()).isOne();
            assertThat(matching(it, "person", "name int32", "7", false).count().rows()).isZero();
            assertThat(matching(it, "person", "id string", "1x", false).count().rows()).isZero();
            assertThat(matching(it, "absent", "id int32", "1", false).delete().rows()).isZero();
            assertThatThrownBy(() -> matching(it, "person", "mail string", "a", false).count())
                    .hasMessageContaining("RNK-JDBC-010");
        }
        MatchingRows anna = matching(MARIADB, "person", "name string", "anna", false);

        assertThat(anna.delete().blocked()).contains("'shop.visit'");
        assertThat(matching(MARIADB, "visit", "id int64", "2", false).delete().rows()).isOne();
        assertThat(anna.delete()).isEqualTo(new MatchingRows.Deletion(2, ""));

        assertThat(SERVER.query("SELECT id FROM person")).containsExactly("3", "4", "5");
    }

    @Test
    void erasureSelectsARowAgainByItsText() throws Exception {
        SERVER.execute(
                "CREATE TABLE versions_read (id int, at datetime(6), name text)",
                "INSERT INTO versions_read VALUES (1, '2026-01-01 01:02:03.5', NULL), (1, '2020-01-01', 'b'), (2, '2026-01-01 01:02:03.5', 'c')");
        var columns = Datasets.contract("id int32", "at string", "name string").fields();
        KeyValue one = new KeyValue(columns.getFirst(), "1", false);
        for (Datasets it : Datasets.BOTH) {
            ErasingConnector connector = (ErasingConnector) it.connector();
            List<List<String>> read = new ArrayList<>();
            ReadableRows rows =
                    connector.selecting(it.sink("versions_read", "erase"), List.of(List.of(one)));
            rows.read(columns, read::add);
            rows.readOthers(columns, read::add);
            assertThat(read).extracting(List::getLast).containsExactly("", "b", "c");

            KeyValue at = new KeyValue(columns.get(1), read.getFirst().get(1), false);
            assertThat(
                            connector
                                    .selecting(
                                            it.sink("versions_read", "erase"),
                                            List.of(List.of(one, at)))
                                    .count()
                                    .rows())
                    .isOne();
        }
    }

    @Test
    void erasureReportsVersionsAndRespectsHiddenKeys() throws Exception {
        SERVER.execute(
                "CREATE TABLE versioned (id int) WITH SYSTEM VERSIONING",
                "INSERT INTO versioned VALUES (1)",
                "CREATE TABLE visible (id int PRIMARY KEY)",
                "CREATE TABLE hidden (a int, b int, FOREIGN KEY (a) REFERENCES visible (id),"
                        + " FOREIGN KEY (b) REFERENCES visible (id) ON DELETE CASCADE)",
                "INSERT INTO visible VALUES (1), (2)",
                "INSERT INTO hidden VALUES (1, 2)",
                "CREATE USER eraser IDENTIFIED BY '" + MariadbServer.PASSWORD + "'",
                "GRANT SELECT, DELETE ON visible TO eraser");
        MatchingRows versioned = matching(MARIADB, "versioned", "id int32", "1", false);

        assertThat(versioned.delete().rows()).isOne();
        assertThat(versioned.count().retained()).contains("DELETE HISTORY");
        assertThat(
                        matching(MARIADB, "visible", "id int32", "1", false, "user=eraser")
                                .delete()
                                .blocked())
                .isNotEmpty();
        assertThat(
                        matching(MARIADB, "visible", "id int32", "2", false, "user=eraser")
                                .delete()
                                .rows())
                .isOne();
        assertThat(SERVER.query("SELECT * FROM hidden")).containsExactly("1|2");
    }

    @Test
    void theMysqlClientReadsEveryValueAsItWasWritten() {
        new RemotePromises(MysqlConnector::new, new Tables("mysql"))
                .secret("password", MariadbServer.PASSWORD)
                .sinkOption("user", MariadbServer.USER)
                .sinkOption("tls", "off")
                .histories(1, Boolean.getBoolean("runink.long") ? 20 : 2)
                .verifyRoundTrip(JdbcTablesIT::mysql);
    }

    private static List<String> mysql(String dataset, List<Field> columns) throws Exception {
        StringJoiner select =
                new StringJoiner(", ", "SELECT ", " FROM modes." + Tables.table(dataset));
        for (Field column : columns) {
            String form =
                    switch (column.type().kind()) {
                        case STRING, BYTES -> "HEX(%s)";
                        case FLOAT32 -> "%s * 1E0";
                        default -> "%s";
                    };
            select.add(form.formatted('`' + column.name().replace("`", "``") + '`'));
        }
        ProcessBuilder client =
                new ProcessBuilder(
                        MysqlProcess.program().resolveSibling("mysql").toString(),
                        "--no-defaults",
                        "-BN",
                        "--default-character-set=utf8mb4",
                        "--get-server-public-key",
                        "-h127.0.0.1",
                        "-P" + MariadbServer.of("mysql").port(),
                        "-u" + MariadbServer.USER);
        client.environment().put("MYSQL_PWD", MariadbServer.PASSWORD);
        Process process = client.redirectErrorStream(true).start();
        try (var input = process.outputWriter(StandardCharsets.UTF_8)) {
            input.write(select.toString());
        }
        List<String> lines = process.inputReader(StandardCharsets.UTF_8).lines().toList();
        assertThat(process.waitFor()).as("%s", lines).isZero();
        return lines;
    }

    @Test
    void aCommitFailsIfStagedRowsHaveDisappeared() throws Exception {
        SERVER.execute("CREATE TABLE thinned (id int PRIMARY KEY)");
        for (String mode : List.of("append", "merge")) {
            SinkContext sink = sink("thinned", "mode=" + mode);
            String prepared = prepare(CONNECTOR.writer(sink), keyed("id int32"), "1", "2");
            SERVER.execute("DELETE FROM `runink_" + sink.run() + "` WHERE id = 2");

            try (SinkCommitter committer = CONNECTOR.committer(sink)) {
                assertThatThrownBy(() -> committer.commit(prepared, 1))
                        .hasMessageContaining("RNK-JDBC-019");
                committer.abort();
            }
        }
        assertThat(SERVER.query("SELECT id FROM thinned")).isEmpty();
    }

    @Test
    void aCommitFailsIfTheTableDoesNotChangeAsPredicted() throws Exception {
        SERVER.execute(
                "CREATE TABLE flagged_away (id int PRIMARY KEY, n int, gone boolean)",
                "INSERT INTO flagged_away VALUES (1, 0, 0)");
        SinkContext sink = sink("flagged_away", "mode=merge", "deleted=gone");
        String prepared = prepare(CONNECTOR.writer(sink), keyed("id int32", "n int32"), "1|5");
        SERVER.execute(
                "CREATE TRIGGER flag_away BEFORE UPDATE ON flagged_away FOR EACH ROW SET NEW.gone = 1");
        SinkContext later = sink("flagged_away", "mode=merge", "deleted=gone");
        assertThatThrownBy(
                        () -> prepare(CONNECTOR.writer(later), keyed("id int32", "n int32"), "1|5"))
                .hasMessageContainingAll("RNK-JDBC-030", "skipped 1 row");

        assertThatThrownBy(() -> MARIADB.commit(sink, prepared, 1))
                .hasMessageContainingAll("RNK-JDBC-030", "skipped 1 row");
        assertThat(SERVER.query("SELECT n FROM flagged_away")).containsExactly("0");

        // Version 1.0.0 prepared the state without the number of rows.
        MARIADB.commit(sink, prepared.replace(",1?", "?"), 1);
        assertThat(SERVER.query("SELECT n FROM flagged_away")).containsExactly("5");
    }

    @Test
    void aSourceNamesTheExpectedTablesThatAreNotRead() throws Exception {
        SERVER.execute(
                "CREATE TABLE listed_read (id int)",
                "CREATE TABLE listed_later (id int)",
                "CREATE TABLE listed_ignored (id int)");
        Contract contract = keyed("id int32");
        List<Problem> warnings = new ArrayList<>();
        SourceContext context =
                Datasets.reporting(
                        Datasets.source(
                                MARIADB.address("listed_read"),
                                contract,
                                Datasets.options(
                                        "expected-tables=listed_*", "ignored-tables=*ignored"),
                                ""),
                        "warn",
                        warnings);
        try (SourceReader reader = CONNECTOR.source(context)) {
            Datasets.all(reader, contract);
        }
        assertThat(warnings).extracting(Problem::code).containsExactly("RNK-JDBC-031");
        assertThat(warnings.getFirst().message()).endsWith("not copied: listed_later");
    }

    @Test
    void anUpdateThatATriggerUndoesIsCounted() throws Exception {
        Contract contract = keyed("id int32", "v string");
        load(sink("undone", "mode=merge", "schema=create"), contract, "1|a", "2|b");
        SERVER.execute(
                "CREATE TRIGGER undo_one BEFORE UPDATE ON undone FOR EACH ROW SET NEW.v = IF(OLD.id = 1, OLD.v, NEW.v)");
        assertThat(load(sink("undone", "mode=merge"), contract, "1|x", "2|y"))
                .isEqualTo(new Changes(0, 2, 0, 0, 1L));
    }
}
