package io.runink.connector.postgres;

import static io.runink.connector.postgres.Datasets.CONNECTOR;
import static io.runink.connector.postgres.Datasets.SERVER;
import static io.runink.connector.postgres.Datasets.commit;
import static io.runink.connector.postgres.Datasets.contract;
import static io.runink.connector.postgres.Datasets.options;
import static io.runink.connector.postgres.Datasets.prepare;
import static io.runink.connector.postgres.Datasets.rows;
import static io.runink.connector.postgres.Datasets.sink;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.TwoPhaseWriter;
import io.runink.spi.connector.TwoPhaseWriter.OtherSink;
import io.runink.tck.sharing.TypedRows;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A load respects the keys, partitions, sequences and column names of its target. */
final class PostgresTargetIT {

    private static final Contract ID = contract("id int32");
    private static final Contract CHILD = contract("id int32", "parent int32");

    private static long token;

    /** Another sink of the run, whose rows are staged once it has a result. */
    private static final class Parent implements OtherSink {

        private final SinkContext context;
        private Optional<String> result = Optional.empty();

        Parent(String table) {
            context = sink(table, "run-" + table.replace('_', '-'), "mode=upsert");
        }

        void stage(String... lines) throws IOException {
            result = Optional.of(prepare(context, ID, rows(lines)));
        }

        @Override
        public String uri() {
            return context.uri();
        }

        @Override
        public Optional<String> prepared() {
            return result;
        }
    }

    /** Writes a batch, and returns the rejected rows. */
    private static List<String> batch(TwoPhaseWriter writer, Contract contract, String... lines)
            throws IOException {
        List<String> rejected = new ArrayList<>();
        TypedRows.write(
                rows(lines),
                contract,
                it ->
                        writer.writeFitting(
                                it,
                                (row, column, why) ->
                                        rejected.add(row + " " + column + " " + why)));
        return rejected;
    }

    /** Runs a load, and returns the rejected rows. Options are separated by blanks. */
    private static List<String> load(
            String table, String options, Contract contract, String... lines) throws IOException {
        SinkContext context = sink(table, "load-" + ++token, options.split(" "));
        try (TwoPhaseWriter writer = CONNECTOR.writer(context)) {
            writer.describe(contract, List.of());
            List<String> rejected = batch(writer, contract, lines);
            commit(context, writer.prepare(), token);
            return rejected;
        }
    }

    private static void createUser(String name) throws SQLException {
        SERVER.execute(
                "CREATE ROLE %s LOGIN PASSWORD $$%s$$".formatted(name, PostgresServer.PASSWORD),
                "CREATE SCHEMA %s AUTHORIZATION %s".formatted(name, name));
    }

    @Test
    void anUpsertKeyMustBeInTheContract() throws Exception {
        SERVER.execute("CREATE TABLE numbered (id serial PRIMARY KEY, name text)");
        assertThatThrownBy(() -> load("numbered", "mode=upsert", contract("name string"), "x"))
                .hasMessageContainingAll("RNK-POSTGRES-017", "[id], which the contract lacks");
    }

    @Test
    void anUpsertKeyMayBeGeneratedIfItIsNeverNull() throws Exception {
        SERVER.execute(
                "CREATE TABLE hashed (id int,"
                        + " hash text GENERATED ALWAYS AS (md5(id::text)) STORED PRIMARY KEY)");
        load("hashed", "mode=upsert", ID, "1");
        load("hashed", "mode=upsert", ID, "1");
        assertThat(SERVER.query("SELECT id FROM hashed")).containsExactly("1");
    }

    @Test
    void aNullInTheUpsertKeyRejectsTheRowUnlessTheIndexMatchesNulls() throws Exception {
        SERVER.execute(
                "CREATE TABLE nulls_differ (id int, parent int UNIQUE)",
                "CREATE TABLE nulls_match (id int UNIQUE NULLS NOT DISTINCT)");
        for (int run = 0; run < 2; run++) {
            assertThat(load("nulls_differ", "mode=upsert key=parent", CHILD, "1|1", "2|-"))
                    .containsExactly("1 1 a value");
            assertThat(load("nulls_match", "mode=upsert key=id", ID, "-")).isEmpty();
        }
        assertThat(SERVER.query("SELECT * FROM nulls_differ")).containsExactly("1|1");
        assertThat(SERVER.query("SELECT * FROM nulls_match")).containsExactly("null");
        assertThatThrownBy(() -> load("nulls_match", "mode=upsert key=id", ID, "-", "-"))
                .hasMessageContaining("the same value in the key 'id'");
    }

    @Test
    void aForeignKeyToAPartitionedTableRejectsOnlyOrphans() throws Exception {
        SERVER.execute(
                "CREATE TABLE halves (id int PRIMARY KEY) PARTITION BY HASH (id)",
                "CREATE TABLE half_0 PARTITION OF halves FOR VALUES WITH (MODULUS 2, REMAINDER 0)",
                "CREATE TABLE half_1 PARTITION OF halves FOR VALUES WITH (MODULUS 2, REMAINDER 1)",
                "CREATE TABLE shares (id int, parent int CONSTRAINT half REFERENCES halves)");
        assertThat(load("halves", "mode=append", ID, "1", "2", "3")).isEmpty();
        assertThat(load("shares", "mode=replace", CHILD, "1|1", "2|2", "3|3", "4|4"))
                .containsExactly("3 1 a value that 'public.halves' has, by the foreign key 'half'");
        assertThat(SERVER.query("SELECT id FROM shares")).containsExactly("1", "2", "3");
    }

    @Test
    void aParentThatAPolicyHidesIsAcceptedAndAnOrphanFailsBeforeTheCommit() throws Exception {
        createUser("tenant");
        SERVER.execute(
                "CREATE TABLE tenant.hidden (id int PRIMARY KEY)",
                "INSERT INTO tenant.hidden VALUES (1), (2)",
                "ALTER TABLE tenant.hidden ENABLE ROW LEVEL SECURITY",
                "CREATE POLICY one ON tenant.hidden USING (id = 1)",
                "CREATE TABLE tenant.own (id int,"
                        + " parent int CONSTRAINT up REFERENCES tenant.hidden INITIALLY DEFERRED)",
                "GRANT SELECT, INSERT ON tenant.hidden, tenant.own TO tenant");
        assertThat(load("tenant.own", "mode=append user=tenant", CHILD, "1|1", "2|2")).isEmpty();
        SinkContext context = sink("tenant.own", "run-tenant", "mode=append", "user=tenant");
        assertThatThrownBy(() -> prepare(context, CHILD, rows("3|3")))
                .hasMessageContainingAll("RNK-POSTGRES-014", "'up'");
        assertThat(SERVER.query("SELECT id FROM tenant.own")).containsExactly("1", "2");
    }

    @Test
    void aRowMayReferToAParentThatTheSameRunWrites() throws Exception {
        SERVER.execute(
                "CREATE TABLE buyers (id int PRIMARY KEY)",
                "INSERT INTO buyers VALUES (1)",
                "CREATE TABLE purchases (id int, parent int CONSTRAINT buyer REFERENCES buyers)");
        Parent parent = new Parent("buyers");
        SinkContext context = sink("purchases", "run-purchases");
        try (TwoPhaseWriter writer = CONNECTOR.writer(context)) {
            writer.describe(CHILD, List.of(parent));
            assertThat(batch(writer, CHILD, "10|1", "11|2")).isEmpty();
            parent.stage("2");
            assertThat(batch(writer, CHILD, "12|2", "13|3"))
                    .containsExactly(
                            "1 1 a value that 'public.buyers' has, by the foreign key 'buyer'");
            String prepared = writer.prepare();
            commit(parent.context, parent.result.orElseThrow(), 1);
            commit(context, prepared, 1);
        }
        assertThat(SERVER.query("SELECT id FROM purchases")).containsExactly("10", "11", "12");
    }

    @Test
    void anOrphanThatArrivesBeforeItsParentTableIsCompleteFailsBeforeTheCommit() throws Exception {
        SERVER.execute(
                "CREATE TABLE sellers (id int PRIMARY KEY)",
                "CREATE TABLE offers (id int, parent int REFERENCES sellers)");
        Parent parent = new Parent("sellers");
        for (String remedy : List.of("in an earlier run", "declared first")) {
            try (TwoPhaseWriter writer = CONNECTOR.writer(sink("offers", "run-offers"))) {
                writer.describe(CHILD, List.of(parent));
                batch(writer, CHILD, "10|2");
                if (remedy.equals("declared first")) {
                    parent.stage("1");
                }
                assertThatThrownBy(writer::prepare)
                        .hasMessageContainingAll("RNK-POSTGRES-014", "'public.sellers'", remedy);
            }
        }
        commit(parent.context, parent.result.orElseThrow(), 1);
    }

    @Test
    void replaceDoesNotCascadeToATableThatRefersToAPartition() throws Exception {
        SERVER.execute(
                "CREATE TABLE years (id int PRIMARY KEY) PARTITION BY LIST (id)",
                "CREATE TABLE years_all PARTITION OF years DEFAULT",
                "CREATE TABLE notes_of_years (id int REFERENCES years_all ON DELETE CASCADE)",
                "INSERT INTO years VALUES (1)",
                "INSERT INTO notes_of_years VALUES (1)");
        assertThatThrownBy(() -> load("years", "mode=replace", ID, "1"))
                .hasMessageContainingAll("RNK-POSTGRES-002", "'notes_of_years' refers to its rows");
        assertThat(SERVER.query("SELECT id FROM notes_of_years")).containsExactly("1");
    }

    @Test
    void anOrphanOfAKeyToTheTargetItselfFailsBeforeTheCommit() throws Exception {
        SERVER.execute(
                "CREATE TABLE nodes (id int PRIMARY KEY,"
                        + " parent int CONSTRAINT up REFERENCES nodes)");
        assertThat(load("nodes", "mode=append", CHILD, "2|1", "1|-")).isEmpty();
        assertThat(load("nodes", "mode=append", CHILD, "3|2")).isEmpty();
        assertThatThrownBy(() ->
                        prepare(sink("nodes", "run-nodes", "mode=append"), CHILD, rows("4|9")))
                .hasMessageContainingAll("RNK-POSTGRES-014", "'up'");
        assertThatThrownBy(() ->
                        prepare(sink("nodes", "run-nodes", "mode=replace"), CHILD, rows("4|1")))
                .hasMessageContainingAll("RNK-POSTGRES-014", "'up'");
        assertThat(load("nodes", "mode=replace", CHILD, "5|5")).isEmpty();
    }

    @Test
    void aRowWithoutAPartitionIsRejected() throws Exception {
        SERVER.execute("CREATE TABLE ranges (id int, parent int) PARTITION BY RANGE (parent)");
        String expected = " a value for which the table has a partition";
        assertThat(load("ranges", "mode=append", CHILD, "1|1")).containsExactly("0 0" + expected);
        SERVER.execute(
                "CREATE TABLE ranges_1 PARTITION OF ranges FOR VALUES FROM (0) TO (10)",
                "CREATE TABLE ranges_2 PARTITION OF ranges FOR VALUES FROM (20) TO (30)");
        assertThat(load("ranges", "mode=append", CHILD, "1|1", "2|10", "3|-", "4|20"))
                .containsExactly("1 1" + expected, "2 1" + expected);
        assertThat(load("ranges_1", "mode=append", CHILD, "5|5", "6|20"))
                .containsExactly("1 1" + expected);
        assertThatThrownBy(
                        () -> prepare(sink("ranges", "run-ranges", "mode=append"), ID, rows("7")))
                .hasMessageContaining("has no partition for a row");
        assertThat(SERVER.query("SELECT id FROM ranges ORDER BY 1")).containsExactly("1", "4", "5");
    }

    @Test
    void sequencesAdvancePastWrittenValuesAndNeverGoBack() throws Exception {
        SERVER.execute(
                "CREATE SEQUENCE odd_numbers INCREMENT 2",
                "CREATE SEQUENCE downward INCREMENT -1",
                "CREATE TABLE counted (a int GENERATED ALWAYS AS IDENTITY, b serial,"
                        + " c int DEFAULT nextval('odd_numbers'), d int DEFAULT nextval('downward'))",
                "ALTER SEQUENCE counted_b_seq RESTART WITH 100");
        Contract all = contract("a int32", "b int32", "c int32", "d int32");
        String next = "INSERT INTO counted DEFAULT VALUES RETURNING *";
        load("counted", "mode=append", all, "1|7|6|-4", "-1|3|-|9");
        assertThat(SERVER.query(next)).containsExactly("2|100|7|-5");
        load("counted", "mode=append", all, "1|101|1|-1");
        assertThat(SERVER.query(next)).containsExactly("3|102|9|-6");
    }

    @Test
    void aSequenceThatTheUserCannotAdvanceFailsBeforeTheCommit() throws Exception {
        createUser("loader");
        SERVER.execute(
                "CREATE TABLE loader.items (id serial)",
                "GRANT SELECT, INSERT ON loader.items TO loader",
                "GRANT SELECT ON loader.items_id_seq TO loader");
        SinkContext context = sink("loader.items", "run-loader", "user=loader");
        assertThatThrownBy(() -> prepare(context, ID, rows("5")))
                .hasMessageContainingAll("RNK-POSTGRES-011", "SEQUENCE loader.items_id_seq");
        SERVER.execute("SELECT setval('loader.items_id_seq', 5)");
        assertThat(load("loader.items", "user=loader", ID, "5")).isEmpty();
    }

    @Test
    void aRunThatWasPreparedWithoutTheSequenceCheckIsCommitted() throws Exception {
        createUser("holder");
        SERVER.execute(
                "CREATE TABLE holder.items (id serial)",
                "GRANT SELECT, INSERT ON holder.items TO holder",
                "GRANT SELECT ON holder.items_id_seq TO holder",
                "CREATE TABLE holder.runink_held AS SELECT 5 AS id",
                "ALTER TABLE holder.runink_held OWNER TO holder");
        commit(sink("holder.items", "held", "user=holder"), "runink_held", 1);
        assertThat(SERVER.query("SELECT id FROM holder.items")).containsExactly("5");
    }

    @Test
    void columnNamesAreMatchedAsSourcesMatchThem() throws Exception {
        SERVER.execute(
                "CREATE TABLE camel (\"userId\" int PRIMARY KEY, \"Nachname\" text)",
                "CREATE TABLE camel_twice (\"userId\" int, userid int)");
        DataType text = DataType.of(DataType.Kind.STRING);
        Field named =
                new Field(
                        "name",
                        "name",
                        text,
                        false,
                        null,
                        null,
                        List.of(),
                        List.of(),
                        null,
                        "Nachname");
        Contract id = contract("user_id int32");
        Contract users = keyed(List.of(id.fields().getFirst(), named));
        load("camel", "mode=upsert", users, "1|old");
        load("camel", "mode=upsert key=user_id", users, "1|new");
        assertThat(SERVER.query("SELECT * FROM camel")).containsExactly("1|new");
        assertThatThrownBy(() -> load("camel_twice", "mode=append", id, "1"))
                .hasMessageContainingAll("[userId, userid]", "@Name");
    }

    @Test
    void theSuggestedTableHasTheContractsPrimaryKey() {
        assertThatThrownBy(() -> load("absent", "mode=upsert", keyed(ID.fields()), "1"))
                .hasMessageContainingAll("PRIMARY KEY (\"id\")", "runi contract export");
    }

    @Test
    void theSuggestedTableOfAnUpsertAsksForAKeyThatTheContractLacks() {
        assertThatThrownBy(() -> load("absent", "mode=upsert", ID, "1"))
                .hasMessageContainingAll("replacing KEY", "PRIMARY KEY (\"KEY\")");
    }

    /** A contract whose first column is its primary key. */
    private static Contract keyed(List<Field> fields) {
        return new Contract(
                "Keyed",
                "keyed",
                "1.0.0",
                "",
                "Keyed",
                fields,
                List.of(),
                null,
                null,
                null,
                List.of(fields.getFirst().name()),
                ID.labels());
    }
}
