package io.runink.connector.postgres;

import static io.runink.connector.postgres.ConstraintLogin.ADMINISTRATOR;
import static io.runink.connector.postgres.ConstraintLogin.login;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.tck.sharing.ConstraintCases;
import io.runink.tck.sharing.ConstraintCases.Write;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A dry run is made if it is needed and harmless. Otherwise, the run warns. */
final class PostgresDryRunIT {
    /** A dry run would consume a number of the identity column. */
    @ParameterizedTest
    @EnumSource(names = {"APPEND", "MERGE", "HISTORY", "EVOLVE", "GROUP"})
    void aTableWithOrdinaryConstraintsIsWrittenOnce(Write mode) throws Exception {
        ConstraintCases table = new ConstraintCases(ADMINISTRATOR, mode);
        table.create(
                """
                CREATE TABLE @ ($COLUMNS, n bigint GENERATED ALWAYS AS IDENTITY UNIQUE,
                    u uuid UNIQUE DEFAULT gen_random_uuid(), w int UNIQUE,
                    seen timestamptz NOT NULL DEFAULT now(), state text DEFAULT 'new',
                    g varchar(1) NOT NULL GENERATED ALWAYS AS (upper(v) || ' ') STORED,
                    h smallint GENERATED ALWAYS AS (id * 1.5) STORED,
                    s tsvector GENERATED ALWAYS AS (to_tsvector('simple', v)) STORED);
                CREATE INDEX ON @ (h);
                CREATE INDEX ON @ USING gin (s);
                CREATE INDEX ON @ (v)\
                """);
        table.load("3|c");
        assertThat(table.rows("id, n")).containsExactly("1|1", "3|2");
    }

    /** A dry run would consume a number, which the rows then show. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    APPEND | 2 | PERFORM @_send()
                    GROUP  | 2 | INSERT INTO @_relay VALUES (1)
                    MERGE  | 2 | EXECUTE format('INSERT INTO %I VALUES (1)', TG_ARGV[0])
                    APPEND | 2 | IF NEW.v = '' THEN RAISE 'no'; END IF; PERFORM @_send()
                    APPEND | 2 | IF NEW.v = '' THEN INSERT INTO "@_File" VALUES (1); END IF
                    APPEND | 3 | PERFORM 1 FROM @_relay, "@_File"
                    APPEND | 3 | PERFORM uuid_generate_v4(), gen_random_bytes(1)
                    MERGE  | 3 | IF NEW.v = '' THEN RAISE 'no'; END IF
                    """)
    void aTriggerWithAnEffectThatOutlastsARollbackRunsOnce(Write mode, int number, String body)
            throws Exception {
        ConstraintCases table = new ConstraintCases(ADMINISTRATOR, mode);
        table.create("n serial, sent bigint");
        table.execute(
                """
                CREATE EXTENSION IF NOT EXISTS dblink;
                CREATE EXTENSION IF NOT EXISTS file_fdw;
                CREATE EXTENSION IF NOT EXISTS pgcrypto;
                CREATE EXTENSION IF NOT EXISTS "uuid-ossp";
                CREATE SERVER @_s FOREIGN DATA WRAPPER file_fdw;
                CREATE FOREIGN TABLE "@_File" (n int) SERVER @_s OPTIONS (filename '/dev/null');
                CREATE TABLE @_log (n int);
                CREATE TABLE @_relay (n int);
                CREATE FUNCTION @_send() RETURNS text RETURN dblink_exec(
                    $$host=127.0.0.1 port=%s sslmode=disable user=postgres password='%s'$$,
                    'INSERT INTO @_log VALUES (1)');
                CREATE FUNCTION @_g() RETURNS trigger LANGUAGE plpgsql
                    AS 'BEGIN PERFORM @_send(); RETURN NEW; END';
                CREATE TRIGGER t AFTER INSERT ON @_relay FOR EACH ROW EXECUTE FUNCTION @_g();
                CREATE FUNCTION @_f() RETURNS trigger LANGUAGE plpgsql
                    AS $$ BEGIN NEW.sent = (SELECT count(*) FROM @_log); %s; RETURN NEW; END $$;
                CREATE TRIGGER t BEFORE INSERT ON @ FOR EACH ROW EXECUTE FUNCTION @_f(%s)\
                """
                        .formatted(
                                Datasets.SERVER.port(),
                                PostgresServer.PASSWORD.replace("'", "\\'"),
                                body,
                                body.contains("TG_ARGV") ? "'@_relay'" : ""));
        table.load("3|c");
        assertThat(table.rows("n, sent")).containsExactly("1|null", number + "|0");
        assertThat(table.warnings()).hasSize(number == 2 ? 1 : 0);
    }

    @Test
    void aTriggerMayNeedTheRowsThatAnotherLoginCommits() throws Exception {
        ConstraintCases table = new ConstraintCases(ADMINISTRATOR, Write.GROUP);
        table.writePlainAs(login("parent_writer"));
        table.create("CHECK (true)");
        table.execute(
                """
                GRANT ALL ON @_plain TO PUBLIC;
                CREATE FUNCTION @_f() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                    SELECT id INTO STRICT NEW.id FROM @_plain WHERE id = NEW.id; RETURN NEW; END $$;
                CREATE TRIGGER t BEFORE INSERT ON @ FOR EACH ROW EXECUTE FUNCTION @_f()\
                """);
        table.load("3|c");
        assertThat(table.rows("id")).containsExactly("1", "3");
        assertThat(table.warnings().removeFirst().text()).contains("cannot see", "one login");
        table.load("2|b", "3|c");
        assertThat(table.warnings()).isEmpty();
        table.execute(
                "CREATE OR REPLACE FUNCTION @_f() RETURNS trigger LANGUAGE plpgsql"
                        + " AS 'BEGIN INSERT INTO @_plain VALUES (9); RAISE ''no''; END'");
        assertThatThrownBy(() -> table.prepare("4|d")).hasMessageContaining("a trigger");
    }

    @Test
    void aGroupHasItsDryRunWithTheNewRowsOfItsParentTables() throws Exception {
        ConstraintCases table = new ConstraintCases(ADMINISTRATOR, Write.GROUP);
        table.create(
                """
                CREATE TABLE @ ($COLUMNS, most int, CHECK (length(v) <= most));
                INSERT INTO @ (id, v, most) VALUES (1, 'a', 1)\
                """);
        table.execute(
                """
                INSERT INTO @_plain (id) VALUES (1);
                ALTER TABLE @ ADD FOREIGN KEY (id) REFERENCES @_plain (id)\
                """);
        assertThatThrownBy(() -> table.prepare("1|long", "2|b")).hasMessageContaining("a check");
        table.load("3|c");
        assertThat(table.rows("id")).containsExactly("1", "3");
    }

    @Test
    void aRunThatRenamesAndWidensColumnsHasItsDryRunWithoutChangingThem() throws Exception {
        ConstraintCases table = new ConstraintCases(ADMINISTRATOR, Write.EVOLVE);
        table.create(
                """
                CREATE TABLE @ ($COLUMNS, most int, CHECK (length(v) <= most));
                INSERT INTO @ (id, v, most) VALUES (1, 'a', 1), (9, 'z', 1)\
                """);
        table.rename();
        assertThatThrownBy(() -> table.prepare("1|long")).hasMessageContaining("a check");
        assertThat(table.rows("id, v")).containsExactly("1|a", "9|z");
        table.load("1|b", "5000000000|long");
        assertThat(table.rows("k, w")).containsExactly("1|b", "5000000000|long");
    }

    @Test
    void aTriggerThatRefusesADeletionFailsOnlyTheRunsThatDelete() throws Exception {
        ConstraintCases table = new ConstraintCases(ADMINISTRATOR, Write.MERGE);
        table.create(
                """
                CREATE TABLE @ ($COLUMNS);
                CREATE FUNCTION @_f() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE ''no''; END';
                CREATE TRIGGER t BEFORE DELETE ON @ FOR EACH ROW EXECUTE FUNCTION @_f()\
                """);
        table.load("2|b");
        assertThatThrownBy(table::prepare).hasMessageContaining("a trigger");
        table.load("2|b", "3|c");
    }

    @Test
    void aTriggerThatUsesAColumnFailsTheRunThatWouldRenameIt() throws Exception {
        ConstraintCases table = new ConstraintCases(ADMINISTRATOR, Write.EVOLVE);
        table.create(
                """
                CREATE TABLE @ ($COLUMNS);
                CREATE FUNCTION @_f() RETURNS trigger LANGUAGE plpgsql
                    AS 'BEGIN NEW.v = lower(NEW.v); RETURN NEW; END';
                CREATE TRIGGER t BEFORE INSERT ON @ FOR EACH ROW EXECUTE FUNCTION @_f()\
                """);
        table.rename();
        assertThatThrownBy(() -> table.prepare("3|c")).hasMessageContaining("RNK-POSTGRES-010");
        assertThat(table.rows("id, v")).containsExactly("1|a");
    }

    /**
     * Gives a table a trigger that runs a statement. The sequence {@code @_calls} can count them.
     */
    private static String trigger(String table, String statement) {
        return """
        CREATE SEQUENCE @_calls MINVALUE 0;
        CREATE FUNCTION @_f() RETURNS trigger LANGUAGE plpgsql
            AS $$ BEGIN %s; RETURN NEW; END $$;
        CREATE TRIGGER t BEFORE INSERT ON %s FOR EACH ROW EXECUTE FUNCTION @_f()\
        """
                .formatted(statement, table);
    }

    /** The run deletes the parent 2, to which a new row of {@code @_plain} refers. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    auto  | 3     | @       | PERFORM setval('@_calls', 1) | foreign key
                    auto  | 3     | @_plain | PERFORM setval('@_calls', 1) | foreign key
                    never | 3     | @       | PERFORM 1 FROM @_plain       | foreign key
                    auto  | 32766 | @       | NULL                         | too few numbers
                    """)
    void nothingRemovesTheCheckOfRelatedTables(
            String choice, int position, String triggered, String statement, String problem)
            throws Exception {
        ConstraintCases table = new ConstraintCases(ADMINISTRATOR, Write.GROUP);
        table.create("n smallserial");
        table.execute(
                """
                INSERT INTO @ (id, v) VALUES (2, 'b'), (3, 'c');
                SELECT setval('@_n_seq', %s);
                ALTER TABLE @_plain ADD FOREIGN KEY (id) REFERENCES @ (id)\
                """
                        .formatted(position));
        table.execute(trigger(triggered, statement));
        table.dryRun(choice);
        assertThatThrownBy(() -> table.prepare("3|c", "4|d")).hasMessageContaining(problem);
        assertThat(table.warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"auto, true", "never, true", "auto, false", "never, false"})
    void nothingRemovesTheCheckOfAHiddenParentOrAnUnstagedPartitionKey(
            String choice, boolean partitioned) throws Exception {
        ConstraintCases table = new ConstraintCases(login("hidden_parent"), Write.APPEND);
        table.create(
                partitioned
                        ? """
                        CREATE TABLE @_base ($COLUMNS);
                        CREATE TABLE @ (LIKE @_base, n int DEFAULT 0) PARTITION BY LIST ((id + n));
                        CREATE TABLE @_1 PARTITION OF @ FOR VALUES IN (1, 3)\
                        """
                        : """
                        CREATE TABLE @_p AS SELECT * FROM (VALUES (1), (3)) p(id);
                        ALTER TABLE @_p ADD PRIMARY KEY (id);
                        CREATE TABLE @ ($COLUMNS, FOREIGN KEY (id) REFERENCES @_p)\
                        """);
        table.execute(trigger("@", "PERFORM setval('@_calls', 1)"));
        table.execute("GRANT ALL ON @, @_calls TO PUBLIC");
        table.dryRun(choice);
        assertThatThrownBy(() -> table.prepare("2|b")).hasMessageContaining("RNK-POSTGRES-014");
        table.load("3|c");
        assertThat(table.warnings()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"APPEND", "GROUP"})
    void eitherChoiceEndsTheWarningAboutALastingEffect(Write mode) throws Exception {
        ConstraintCases table = new ConstraintCases(ADMINISTRATOR, mode);
        table.create("n bigint");
        table.execute(trigger("@", "NEW.n = setval('@_calls', nextval('@_calls'))"));
        table.load("2|b");
        assertThat(table.warnings().removeFirst().text())
                .contains("RNK-POSTGRES-030", "dry-run=\"always\"", "dry-run=\"never\"");
        table.dryRun("never");
        table.load("4|d");
        table.dryRun("always");
        table.load("5|e");
        // The trigger has run once for each of two rows, and then twice.
        assertThat(table.rows("id, n")).endsWith("5|3");
        assertThat(table.warnings()).isEmpty();
    }

    @Test
    void aTableIsCheckedWithoutAParentThatCannotTakePart() throws Exception {
        ConstraintCases table = new ConstraintCases(ADMINISTRATOR, Write.GROUP);
        table.create("EXCLUDE USING hash (v WITH =)");
        table.execute(
                """
                INSERT INTO @_plain VALUES (1, 'a'), (2, 'b');
                ALTER TABLE @ ADD FOREIGN KEY (id) REFERENCES @_plain (id)\
                """);
        table.execute(trigger("@_plain", "PERFORM setval('@_calls', 1)"));
        assertThatThrownBy(() -> table.prepare("2|a")).hasMessageContaining("conflicts");
        table.load("3|c");
        assertThat(table.warnings().toString()).contains("rollback does not undo", "cannot see");
    }
}
