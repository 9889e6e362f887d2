package io.runink.connector.jdbc;

import static io.runink.connector.jdbc.ConstraintLogin.withoutTriggers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.spi.group.SinkGroup.Member;
import io.runink.tck.sharing.ConstraintCases;
import io.runink.tck.sharing.ConstraintCases.Write;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A dry run is made if it is needed and harmless. Otherwise, the run warns. */
final class JdbcDryRunIT {
    /** A dry run would consume a number of the AUTO_INCREMENT column. */
    @ParameterizedTest
    @CsvSource({"mysql, APPEND", "mysql, MERGE", "mariadb, HISTORY", "mariadb, GROUP"})
    void aTableWithOrdinaryConstraintsIsWrittenOnce(String scheme, Write mode) throws Exception {
        ConstraintCases table = new ConstraintCases(new ConstraintLogin(scheme), mode);
        table.create(
                "n int AUTO_INCREMENT UNIQUE, w int UNIQUE, g int AS (id + 1) STORED,"
                        + " seen datetime NOT NULL DEFAULT now(), KEY (v(9))");
        table.load("3|c");
        assertThat(table.rows("id, n")).containsExactly("1|1", "3|2");
    }

    @ParameterizedTest
    @CsvSource({"mysql, APPEND", "mysql, CHANGES", "mariadb, MERGE"})
    void aUserWhoCannotSeeTriggersHasOnlyTheDryRunsThatConstraintsNeed(String scheme, Write mode)
            throws Exception {
        ConstraintCases table = new ConstraintCases(withoutTriggers(scheme), mode);
        table.create("n int AUTO_INCREMENT UNIQUE");
        table.load("3|c");
        assertThat(table.rows("id, n")).containsExactly("1|1", "3|2");
        table.execute(
                """
                ALTER TABLE @ ADD UNIQUE (v(1));
                CREATE TABLE @_c (id int, FOREIGN KEY (id) REFERENCES @ (id) ON DELETE CASCADE)\
                """);
        assertThatThrownBy(() -> table.prepare("2|cd")).hasMessageContaining("duplicates");
        assertThat(table.warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    mariadb | APPEND | never  | KEY (v(1))
                    mysql   | APPEND | always | KEY (v(1))
                    mariadb | MERGE  | always | UNIQUE (v(1))
                    mysql   | MERGE  | never  | UNIQUE (v(1))
                    mariadb | GROUP  | never  | UNIQUE (v(1))
                    """)
    void aHiddenTriggerThatWritesAnotherTableRunsOnce(
            String scheme, Write mode, String choice, String key) throws Exception {
        ConstraintCases table = new ConstraintCases(withoutTriggers(scheme), mode);
        table.create("earlier int, " + key);
        table.execute(
                """
                CREATE TABLE @_log (n int) ENGINE = %s;
                CREATE TRIGGER @_t BEFORE INSERT ON @ FOR EACH ROW BEGIN
                    SET NEW.earlier = (SELECT count(*) FROM @_log); INSERT INTO @_log
                    VALUES (1); END\
                """
                        // With GTIDs, MySQL refuses a transaction that writes a MyISAM table.
                        .formatted(scheme.equals("mysql") ? "InnoDB" : "MyISAM"));
        table.load("3|c");
        assertThat(table.rows("id, earlier")).containsExactly("1|null", "3|0");
        assertThat(table.warnings().removeFirst().remedy())
                .contains("GRANT", "dry-run=\"" + choice + '"');
        table.dryRun(choice);
        table.load("4|d");
        assertThat(table.warnings()).isEmpty();
    }

    /** A dry run consumes a number, which the rows then show. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            textBlock =
                    """
                    mariadb | 2 | INSERT INTO @_log VALUES (1)
                    mariadb | 2 | REPLACE `@_db`.`log` VALUES (1)
                    mariadb | 2 | CALL @_p
                    mariadb | 2 | SET NEW.v = @_f()
                    mariadb | 2 | INSERT INTO @_relay VALUES (1)
                    mariadb | 2 | INSERT INTO @_view VALUES (1)
                    mariadb | 2 | UPDATE @_safe s JOIN @_log l ON true SET l.n = 2
                    mariadb | 2 | IF NEW.v = '' THEN SIGNAL SQLSTATE '45000'; END IF; CALL @_p
                    mysql   | 2 | SET NEW.v = 'x'; INSERT INTO @_open VALUES (1)
                    mysql   | 3 | INSERT INTO @_safe (@_memory) VALUES (NEW.@_memory)
                    mariadb | 3 | INSERT INTO @_safe SELECT n FROM @_memory
                    mariadb | 3 | SET NEW.v = 'update it' /* and delete nothing */
                    mysql   | 3 | CALL @_harmless()
                    """)
    void aTriggerThatWritesANontransactionalTableRunsOnce(String scheme, int number, String body)
            throws Exception {
        ConstraintCases table = new ConstraintCases(new ConstraintLogin(scheme), Write.APPEND);
        table.create("n int AUTO_INCREMENT UNIQUE, @_memory int");
        table.execute(
                """
                CREATE DATABASE @_db;
                CREATE TABLE @_db.log (n int) ENGINE = MyISAM;
                CREATE TABLE @_log (n int) ENGINE = MyISAM;
                CREATE TABLE @_memory (n int) ENGINE = MEMORY;
                CREATE TABLE @_safe (@_memory int);
                CREATE TABLE @_relay (n int);
                CREATE VIEW @_view AS SELECT n FROM @_log;
                CREATE VIEW @_open AS SELECT * FROM @_safe;
                CREATE PROCEDURE @_p() INSERT INTO @_log VALUES (1);
                CREATE PROCEDURE @_harmless() DELETE FROM @_safe;
                CREATE FUNCTION @_f() RETURNS int DETERMINISTIC BEGIN CALL @_p(); RETURN 1; END;
                CREATE TRIGGER @_r AFTER INSERT ON @_relay FOR EACH ROW CALL @_p();
                CREATE TRIGGER @_t BEFORE INSERT ON @ FOR EACH ROW BEGIN %s; END\
                """
                        .formatted(body));
        table.load("3|c");
        assertThat(table.rows("n")).containsExactly("1", String.valueOf(number));
        assertThat(table.warnings()).hasSize(number == 2 ? 1 : 0);
    }

    @Test
    void aHiddenTriggerIsNotTakenForACascade() throws Exception {
        ConstraintCases table = new ConstraintCases(withoutTriggers("mariadb"), Write.MERGE);
        table.create("n int AUTO_INCREMENT UNIQUE, UNIQUE (v(1))");
        table.execute(
                """
                CREATE TABLE @_log (n int) ENGINE = MyISAM;
                CREATE TABLE @_c (id int, FOREIGN KEY (id) REFERENCES @ (id) ON UPDATE CASCADE);
                CREATE TRIGGER @_t AFTER UPDATE ON @ FOR EACH ROW INSERT INTO @_log VALUES (1)\
                """);
        table.load("1|b", "3|c");
        assertThat(table.rows("n")).containsExactly("1", "2");
        assertThat(table.warnings()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "mariadb, SET NEW.v = @_f(), 2",
        "mysql, SET NEW.v = @_f(), 2",
        "mysql, SET NEW.v = lower(NEW.v), 3"
    })
    void aFunctionThatTheUserCannotSeeRunsOnce(String scheme, String body, int number)
            throws Exception {
        ConstraintCases table = new ConstraintCases(withoutTriggers(scheme), Write.APPEND);
        table.create("n int AUTO_INCREMENT UNIQUE");
        table.execute(
                """
                GRANT TRIGGER ON @ TO no_triggers;
                CREATE FUNCTION @_f() RETURNS int DETERMINISTIC RETURN 1;
                CREATE TRIGGER @_t BEFORE INSERT ON @ FOR EACH ROW %s\
                """
                        .formatted(body));
        table.load("3|c");
        assertThat(table.rows("n")).containsExactly("1", String.valueOf(number));
    }

    @ParameterizedTest
    @ValueSource(strings = {"mysql", "mariadb"})
    void aTriggerMayNeedTheRowsThatAnotherLoginCommits(String scheme) throws Exception {
        ConstraintCases table = new ConstraintCases(new ConstraintLogin(scheme), Write.GROUP);
        table.writePlainAs(withoutTriggers(scheme));
        table.create("CHECK (true)");
        table.execute(
                """
                CREATE TRIGGER @_t AFTER INSERT ON @ FOR EACH ROW
                    IF NEW.id NOT IN (SELECT id FROM @_plain) THEN SIGNAL SQLSTATE '45000'; END IF\
                """);
        table.load("3|c");
        assertThat(table.rows("id")).containsExactly("1", "3");
        assertThat(table.warnings()).singleElement().asString().contains("cannot see", "one login");
        table.execute(
                """
                DROP TRIGGER @_t;
                CREATE TRIGGER @_t AFTER INSERT ON @ FOR EACH ROW SIGNAL SQLSTATE '45000'\
                """);
        assertThatThrownBy(() -> table.prepare("2|b")).hasMessageContaining("a trigger");
    }

    @ParameterizedTest
    @CsvSource({"mysql, 'decimal(10,2)'", "mariadb, 'decimal(10,2)'", "mysql, smallint"})
    void aValueIsNotRefusedForWhatItsColumnWouldRoundBeforeItIsWidened(String scheme, String type)
            throws Exception {
        ConstraintCases table = new ConstraintCases(new ConstraintLogin(scheme), Write.EVOLVE);
        table.create(
                """
                CREATE TABLE @ ($COLUMNS);
                ALTER TABLE @ MODIFY v %s, ADD CHECK (v > 0), ADD UNIQUE (v);
                CREATE TRIGGER @_t AFTER INSERT ON @ FOR EACH ROW DO 1;
                INSERT INTO @ (id, v) VALUES (1, 1)\
                """
                        .formatted(type));
        table.retype("decimal(12,4)");
        table.load("1|1", "2|0.001", "3|1.001");
        assertThat(table.rows("v")).containsExactly("0.0010", "1.0000", "1.0010");
        assertThat(table.warnings()).singleElement().asString().contains("only the commit makes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"mysql", "mariadb"})
    void aGroupHasItsDryRunWithTheNewRowsOfItsParentTables(String scheme) throws Exception {
        ConstraintCases table = new ConstraintCases(new ConstraintLogin(scheme), Write.GROUP);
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

    @ParameterizedTest
    @ValueSource(strings = {"mysql", "mariadb"})
    void aRunThatRenamesAndWidensColumnsHasItsDryRunWithoutChangingThem(String scheme)
            throws Exception {
        ConstraintCases table = new ConstraintCases(new ConstraintLogin(scheme), Write.EVOLVE);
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
        assertThat(table.warnings()).singleElement().asString().contains("only the commit makes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"mysql", "mariadb"})
    void aTriggerThatRefusesADeletionFailsOnlyTheRunsThatDelete(String scheme) throws Exception {
        ConstraintCases table = new ConstraintCases(new ConstraintLogin(scheme), Write.MERGE);
        table.create(
                """
                CREATE TABLE @ ($COLUMNS);
                CREATE TRIGGER @_t BEFORE DELETE ON @ FOR EACH ROW SIGNAL SQLSTATE '45000'\
                """);
        table.load("2|b");
        assertThatThrownBy(table::prepare).hasMessageContaining("a trigger");
        table.load("2|b", "3|c");
    }

    @ParameterizedTest
    @ValueSource(strings = {"mysql", "mariadb"})
    void aTriggerThatUsesAColumnFailsTheRunThatWouldRenameIt(String scheme) throws Exception {
        ConstraintCases table = new ConstraintCases(new ConstraintLogin(scheme), Write.EVOLVE);
        table.create(
                """
                CREATE TABLE @ ($COLUMNS);
                CREATE TRIGGER @_t BEFORE INSERT ON @ FOR EACH ROW SET NEW.v = lower(NEW.v)\
                """);
        table.rename();
        assertThatThrownBy(() -> table.prepare("3|c")).hasMessageContaining("would rename");
        assertThat(table.rows("id, v")).containsExactly("1|a");
    }

    /** Only MySQL shows that a table has a trigger which uses no other table. */
    @ParameterizedTest
    @CsvSource({"mysql, auto", "mariadb, always"})
    void aHiddenTriggerRefusesARowBeforeTheCommit(String scheme, String choice) throws Exception {
        ConstraintCases table = new ConstraintCases(withoutTriggers(scheme), Write.APPEND);
        table.create("n int AUTO_INCREMENT UNIQUE");
        table.execute(
                """
                CREATE TRIGGER @_t AFTER INSERT ON @ FOR EACH ROW
                    IF NEW.v = 'long' THEN SIGNAL SQLSTATE '45000'; END IF\
                """);
        table.dryRun(choice);
        assertThatThrownBy(() -> table.prepare("2|long")).hasMessageContaining("a trigger");

        // Without a dry run, the commit fails, and keeps the rows until the trigger is gone.
        table.dryRun("never");
        List<Member> prepared = table.prepare("2|long", "3|c");
        assertThatThrownBy(() -> table.commit(prepared)).hasMessageContaining("a trigger");
        table.execute("DROP TRIGGER @_t");
        table.commit(prepared);
        assertThat(table.rows("id")).containsExactly("1", "2", "3");
        assertThat(table.warnings()).isEmpty();
    }

    @Test
    void theSequenceOfADefaultIsNotTakenForAHiddenTrigger() throws Exception {
        ConstraintCases table = new ConstraintCases(withoutTriggers("mariadb"), Write.APPEND);
        table.create("CREATE SEQUENCE @_s;\nCREATE TABLE @ ($COLUMNS, n int DEFAULT nextval(@_s))");
        table.load("3|c");
        assertThat(table.warnings()).isEmpty();
    }
}
