package io.runink.connector.jdbc;

import static io.runink.connector.jdbc.Datasets.BOTH;
import static io.runink.connector.jdbc.Datasets.SERVER;
import static io.runink.connector.jdbc.Datasets.contract;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.connector.jdbc.server.JdbcError;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.TwoPhaseWriter;
import io.runink.spi.connector.TwoPhaseWriter.OtherSink;
import io.runink.tck.sharing.TypedRows;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A load damages neither its target nor the tables around it. */
final class JdbcTargetIT {

    private static final Contract PAIRS = contract("id int32", "name string");
    private static final AtomicLong RUNS = new AtomicLong();

    /**
     * Loads rows whose values are separated by bars; a hyphen is NULL.
     *
     * @param options separated by spaces
     * @return row, column and expectation of each rejected row
     */
    private static List<String> load(
            Datasets datasets, String table, String options, Contract contract, String... rows)
            throws IOException {
        long token = RUNS.incrementAndGet();
        SinkContext sink = datasets.sink(table, "target-" + token, options.split(" ", -1));
        List<String> rejected = new ArrayList<>();
        try (TwoPhaseWriter writer = datasets.connector().writer(sink)) {
            writer.describe(contract, List.of());
            TypedRows.write(
                    values(rows),
                    contract,
                    batch ->
                            writer.writeFitting(
                                    batch,
                                    (row, column, expected) ->
                                            rejected.add(row + " " + column + " " + expected)));
            datasets.commit(sink, writer.prepare(), token);
        }
        return rejected;
    }

    private static List<List<@Nullable String>> values(String... rows) {
        List<List<@Nullable String>> all = new ArrayList<>();
        for (String row : rows) {
            List<@Nullable String> values = new ArrayList<>(Arrays.asList(row.split("\\|", -1)));
            values.replaceAll(it -> "-".equals(it) ? null : it);
            all.add(values);
        }
        return all;
    }

    @Test
    void anUpsertKeyThatTheContractLacksFailsTheRun() throws Exception {
        SERVER.execute(
                "CREATE TABLE keyless (id int AUTO_INCREMENT PRIMARY KEY, name text)",
                "INSERT INTO keyless (name) VALUES ('Alice')");
        for (Datasets it : BOTH) {
            assertThatThrownBy(
                            () -> load(it, "keyless", "mode=upsert", contract("name string"), "x"))
                    .hasMessageContaining(JdbcError.KEY_UNFIT.code())
                    .hasMessageContaining("[id], which the contract lacks");
        }
        assertThat(SERVER.query("SELECT * FROM keyless")).containsExactly("1|Alice");
    }

    @Test
    void nullInAKeyOrInAColumnThatTheServerWouldFillRejectsTheRow() throws Exception {
        for (Datasets it : BOTH) {
            SERVER.execute(
                    "CREATE OR REPLACE TABLE nulls (id int AUTO_INCREMENT PRIMARY KEY,"
                            + " name varchar(9) UNIQUE, at timestamp(6) NOT NULL DEFAULT now(6))",
                    "INSERT INTO nulls (name) VALUES ('Alice')");
            assertThat(load(it, "nulls", "mode=upsert", PAIRS, "-|x", "5|y"))
                    .containsExactly("0 0 a value");
            assertThat(load(it, "nulls", "mode=upsert key=name", PAIRS, "6|-", "-|y"))
                    .containsExactly("0 1 a value", "1 0 a value");
            assertThat(load(it, "nulls", "mode=append", contract("at timestamp"), "-"))
                    .containsExactly("0 0 a value");
            assertThat(SERVER.query("SELECT id, name FROM nulls ORDER BY id"))
                    .containsExactly("1|Alice", "5|y");
        }
    }

    @Test
    void anUpsertKeyThatMatchesOnlyByCollationRejectsTheRow() throws Exception {
        for (Datasets it : BOTH) {
            SERVER.execute(
                    "CREATE OR REPLACE TABLE collated (id int, name varchar(9) PRIMARY KEY)",
                    "INSERT INTO collated VALUES (0, 'k7qA'), (0, 'e'), (0, 'pad'), (0, 'same')");
            assertThat(
                            load(
                                    it,
                                    "collated",
                                    "mode=upsert",
                                    PAIRS,
                                    "1|k7Qa",
                                    "2|é",
                                    "3|pad ",
                                    "4|same"))
                    .hasSize(3)
                    .allMatch(text -> text.contains("collation"));
            assertThat(SERVER.query("SELECT * FROM collated ORDER BY name"))
                    .containsExactly("0|e", "0|k7qA", "0|pad", "4|same");
        }
    }

    @Test
    void aKeyThatOccursTwiceInARunIsNamed() throws Exception {
        SERVER.execute("CREATE TABLE repeated (id int PRIMARY KEY, name text)");
        for (Datasets it : BOTH) {
            assertThatThrownBy(() -> load(it, "repeated", "mode=upsert", PAIRS, "1|a", "1|b"))
                    .hasMessageContaining("the same value in the key 'id'")
                    .hasMessageContaining("deduplicate");
        }
    }

    @Test
    void aValueThatTheServerWouldChangeRejectsTheRow() throws Exception {
        Contract contract =
                contract("e string", "s string", "y int32", "v string", "t string", "n int32");
        for (Datasets it : BOTH) {
            SERVER.execute(
                    "CREATE OR REPLACE TABLE coerced (e enum('open', 'paid', 'a''b\\\\c', '😀'),"
                            + " s set('x', 'y'), y year, v varchar(3), t tinytext, n enum('2', '1'))");
            List<String> rejected =
                    load(
                            it,
                            "coerced",
                            "mode=append",
                            contract,
                            "2|-|-|-|-|-",
                            "PAID|-|-|-|-|-",
                            "-|3|-|-|-|-",
                            "-|-|26|-|-|-",
                            "-|-|-|abc  |-|-",
                            "-|-|-|-|" + "é".repeat(127) + "  |-",
                            "a'b\\c|y,x|2026|é  |t |1",
                            "😀||0|-|-|2");
            assertThat(rejected)
                    .map(text -> text.substring(0, 3))
                    .containsExactly("0 0", "1 0", "2 1", "3 2", "4 3", "5 4");
            assertThat(SERVER.query("SELECT e, s, y + 0, v, t, n FROM coerced"))
                    .containsExactly("a'b\\c|x,y|2026|é  |t |1", "😀||0|null|null|2");
        }
    }

    @Test
    void aRowWithoutAPartitionIsRejected() throws Exception {
        for (Datasets it : BOTH) {
            SERVER.execute(
                    "CREATE OR REPLACE TABLE ranged (name text, id int)"
                            + " PARTITION BY RANGE (id) (PARTITION low VALUES LESS THAN (10))");
            assertThat(
                            load(
                                    it,
                                    "ranged",
                                    "mode=append",
                                    contract("name string", "id int32"),
                                    "a|1",
                                    "b|10"))
                    .containsExactly("1 1 a value for which the table has a partition");
            assertThat(SERVER.query("SELECT * FROM ranged")).containsExactly("a|1");
        }
    }

    @Test
    void aForeignKeyToAnotherDatabaseIsCheckedThere() throws Exception {
        SERVER.execute(
                "CREATE DATABASE far",
                "CREATE TABLE far.namesake (id int PRIMARY KEY, name text)",
                "INSERT INTO far.namesake (id) VALUES (1)",
                "CREATE TABLE namesake (id int PRIMARY KEY, name text,"
                        + " CONSTRAINT parent FOREIGN KEY (id) REFERENCES far.namesake (id)"
                        + " ON DELETE CASCADE)");
        for (Datasets it : BOTH) {
            assertThat(load(it, "namesake", "mode=replace", PAIRS, "1|a", "2|b"))
                    .containsExactly(
                            "1 0 a value that 'namesake' has, by the foreign key 'parent'");
            Datasets far =
                    new Datasets(
                            it.connector(), table -> it.address(table).replace("/shop/", "/far/"));
            assertThatThrownBy(() -> load(far, "namesake", "mode=replace", PAIRS, "1|a"))
                    .hasMessageContaining("refers to its rows");
            assertThat(SERVER.query("SELECT * FROM namesake")).containsExactly("1|a");
        }
    }

    @Test
    void aForeignKeyThatCannotBeLookedUpFailsTheRunBeforeItsCommit() throws Exception {
        SERVER.execute(
                "CREATE TABLE tree (id int PRIMARY KEY, parent int REFERENCES tree (id))",
                "CREATE DATABASE hidden",
                "CREATE TABLE hidden.parents (id int PRIMARY KEY)",
                "CREATE TABLE orphans (id int, parent int REFERENCES hidden.parents (id))",
                "CREATE USER loader IDENTIFIED BY '" + MariadbServer.PASSWORD + "'",
                "GRANT ALL ON shop.* TO loader");
        for (Datasets it : BOTH) {
            for (String table : List.of("tree", "orphans")) {
                SinkContext sink = it.sink(table, "unchecked", "mode=append", "user=loader");
                assertThatThrownBy(() ->
                                it.prepare(
                                        sink, contract("id int32", "parent int32"), values("1|7")))
                        .hasMessageContaining("it violates a foreign key");
            }
        }
    }

    /** A parent sink that is complete once it has been asked a number of times. */
    private record Parent(String uri, String staged, AtomicLong incomplete) implements OtherSink {
        @Override
        public Optional<String> prepared() {
            return incomplete.getAndDecrement() > 0 ? Optional.empty() : Optional.of(staged);
        }
    }

    @Test
    void aChildRowFindsItsParentInAnotherSinkOfTheRun() throws Exception {
        SERVER.execute(
                "CREATE TABLE buyers (id int PRIMARY KEY, name text)",
                "CREATE TABLE purchases (id int, name text, CONSTRAINT buyer FOREIGN KEY (id)"
                        + " REFERENCES buyers (id))");
        for (Datasets it : BOTH) {
            String staged = it.prepare(it.sink("buyers", "buyers"), PAIRS, values("1|new"));
            Parent parent = new Parent(it.address("buyers"), staged, new AtomicLong());
            assertThat(prepareChild(it, parent, "1|a", "2|b")).containsExactly(1);
            parent.incomplete().set(1);
            assertThat(prepareChild(it, parent, "1|a")).isEmpty();
            parent.incomplete().set(1);
            assertThatThrownBy(() -> prepareChild(it, parent, "1|a", "2|b"))
                    .hasMessageContaining("load 'buyers' in an earlier scenario");
        }
    }

    private static List<Integer> prepareChild(Datasets datasets, Parent parent, String... rows)
            throws IOException {
        List<Integer> rejected = new ArrayList<>();
        try (TwoPhaseWriter writer =
                datasets.connector().writer(datasets.sink("purchases", "purchases"))) {
            writer.describe(PAIRS, List.of(parent));
            TypedRows.write(
                    values(rows),
                    PAIRS,
                    batch -> writer.writeFitting(batch, (row, _, _) -> rejected.add(row)));
            writer.prepare();
        }
        return rejected;
    }

    @Test
    void aColumnIsFoundByTheNameThatTheContractGivesIt() throws Exception {
        Field field =
                new Field(
                        "customer",
                        "customer",
                        DataType.parse("int32"),
                        false,
                        null,
                        null,
                        List.of(),
                        List.of(),
                        null,
                        "CUST_NO");
        Contract named =
                new Contract(
                        "Row",
                        "row",
                        "1.0.0",
                        "",
                        "Row",
                        List.of(field),
                        List.of(),
                        null,
                        null,
                        null);
        for (Datasets it : BOTH) {
            SERVER.execute("CREATE OR REPLACE TABLE aliased (CUST_NO int PRIMARY KEY)");
            load(it, "aliased", "mode=upsert", named, "7");
            assertThat(SERVER.query("SELECT * FROM aliased")).containsExactly("7");
        }
    }

    @Test
    void countersAndSequencesAdvancePastTheLoadedValues() throws Exception {
        for (Datasets it : BOTH) {
            SERVER.execute(
                    "CREATE OR REPLACE SEQUENCE rising",
                    "CREATE OR REPLACE SEQUENCE falling INCREMENT BY -1",
                    "CREATE OR REPLACE TABLE counted (id int AUTO_INCREMENT PRIMARY KEY,"
                            + " up int DEFAULT NEXT VALUE FOR rising,"
                            + " down int DEFAULT NEXT VALUE FOR falling)");
            Contract contract = contract("id int32", "up int32", "down int32");
            load(it, "counted", "mode=append", contract, "1|1|-1", "7|8|-9");
            load(it, "counted", "mode=append", contract, "2|2|-2");
            SERVER.execute("INSERT INTO counted () VALUES ()");
            assertThat(SERVER.query("SELECT * FROM counted WHERE id > 7"))
                    .containsExactly("8|9|-10");
        }
    }

    @Test
    void aSequenceKeepsItsRangeAndItsSeries() throws Exception {
        for (Datasets it : BOTH) {
            SERVER.execute(
                    "CREATE OR REPLACE SEQUENCE bounded MAXVALUE 99",
                    "CREATE OR REPLACE SEQUENCE odd INCREMENT BY 2",
                    "CREATE OR REPLACE SEQUENCE tens INCREMENT BY -10",
                    "CREATE OR REPLACE TABLE series (a int DEFAULT NEXT VALUE FOR bounded,"
                            + " b int DEFAULT NEXT VALUE FOR odd,"
                            + " c int DEFAULT NEXT VALUE FOR tens)");
            Contract contract = contract("a int32", "b int32", "c int32");
            load(it, "series", "mode=append", contract, "3|6|-15", "5000|-|-");
            assertThat(SERVER.query("INSERT INTO series () VALUES () RETURNING a, b, c"))
                    .containsExactly("4|7|-21");
        }
    }

    @Test
    void aSequenceThatTheUserMayNotAdvanceFailsTheRunBeforeItsCommit() throws Exception {
        SERVER.execute(
                "CREATE DATABASE guarded",
                "CREATE SEQUENCE guarded.ids",
                "CREATE TABLE numbered (id int DEFAULT NEXT VALUE FOR guarded.ids, name text)",
                "CREATE USER writer IDENTIFIED BY '" + MariadbServer.PASSWORD + "'",
                "GRANT SELECT ON guarded.ids TO writer",
                "GRANT ALL ON shop.* TO writer");
        for (Datasets it : BOTH) {
            SinkContext sink = it.sink("numbered", "guarded", "user=writer");
            assertThatThrownBy(() -> it.prepare(sink, PAIRS, values("1|a")))
                    .hasMessageContaining(JdbcError.NO_RIGHT.code());
        }
    }

    @Test
    void columnNamesMatchAsTheyDoForSources() throws Exception {
        for (Datasets it : BOTH) {
            SERVER.execute("CREATE OR REPLACE TABLE camel (userId int UNIQUE, `Full Name` text)");
            Contract contract = contract("user_id int32", "full_name string");
            load(it, "camel", "mode=upsert key=user_id", contract, "1|a");
            assertThat(SERVER.query("SELECT * FROM camel")).containsExactly("1|a");
            assertThatThrownBy(() ->
                            load(
                                    it,
                                    "camel",
                                    "mode=append",
                                    contract("userId int32", "user_id int32"),
                                    "2|3"))
                    .hasMessageContaining("lacks 'user_id',");
        }
    }
}
