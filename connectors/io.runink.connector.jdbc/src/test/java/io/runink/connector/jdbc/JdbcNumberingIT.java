package io.runink.connector.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.runink.api.error.RuninkException;
import io.runink.tck.sharing.ConstraintCases;
import io.runink.tck.sharing.ConstraintCases.Write;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A counter that cannot number the rows fails the run before its commit. */
final class JdbcNumberingIT {
    @ParameterizedTest
    @CsvSource({
        "mysql, APPEND, tinyint, 127",
        "mariadb, MERGE, tinyint unsigned, 255",
        "mysql, UPSERT, smallint, 32767",
        "mariadb, GROUP, smallint, 32767"
    })
    void anExhaustedCounterFailsTheRunWithAStatementThatRepairsIt(
            String scheme, Write mode, String type, int last) throws Exception {
        ConstraintCases table = new ConstraintCases(new ConstraintLogin(scheme), mode);
        table.create(
                """
                CREATE TABLE @ ($COLUMNS, n %s AUTO_INCREMENT UNIQUE COMMENT 'kept');
                CREATE TRIGGER @_t BEFORE INSERT ON @ FOR EACH ROW SET NEW.v = NEW.v;
                INSERT INTO @ (id, v, n) VALUES (1, 'a', %s)\
                """
                        .formatted(type, last));
        RuninkException failure =
                catchThrowableOfType(RuninkException.class, () -> table.prepare("3|c"));
        assertThat(failure).hasMessageContainingAll("RNK-JDBC-014", "too few numbers");
        assertThat(failure.problems().getFirst().remedy()).contains("COMMENT 'kept'");
        table.execute(failure.problems().getFirst().remedy());
        table.load("3|c");
        assertThat(table.rows("id")).containsExactly("1", "3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"mysql", "mariadb"})
    void theRemedyForAReferencedCounterIncludesTheReferringColumns(String scheme) throws Exception {
        ConstraintCases table = new ConstraintCases(new ConstraintLogin(scheme), Write.APPEND);
        table.create(
                """
                CREATE TABLE @ ($COLUMNS, n tinyint AUTO_INCREMENT UNIQUE);
                CREATE TABLE @_c (m tinyint, CONSTRAINT @_k FOREIGN KEY (m) REFERENCES @ (n));
                INSERT INTO @ (id, v, n) VALUES (1, 'a', 127)\
                """);
        RuninkException failure =
                catchThrowableOfType(RuninkException.class, () -> table.prepare("3|c"));
        String remedy = failure.problems().getFirst().remedy();
        assertThat(remedy).matches("drop the foreign key '\\w+_k' of 'shop.\\w+_c', run .*");
        table.execute("ALTER TABLE @_c DROP FOREIGN KEY @_k");
        table.execute(remedy.replaceAll(".*, run |, give .*", ""));
        table.execute("ALTER TABLE @_c MODIFY m bigint, ADD FOREIGN KEY (m) REFERENCES @ (n)");
        table.load("3|c");
    }

    /** A statement reserves numbers in batches that double, so four rows consume seven. */
    @ParameterizedTest
    @CsvSource({"mysql, APPEND, 123", "mysql, MERGE, 119", "mariadb, GROUP, 119"})
    void theLastNumbersOfACounterAreLeftToTheCommit(String scheme, Write mode, int last)
            throws Exception {
        ConstraintCases table = new ConstraintCases(new ConstraintLogin(scheme), mode);
        table.create(
                """
                CREATE TABLE @ ($COLUMNS, n tinyint AUTO_INCREMENT UNIQUE, UNIQUE (v(1)));
                INSERT INTO @ (id, v, n) VALUES (1, 'a', %s)\
                """
                        .formatted(last));
        table.load("2|b", "3|c", "4|d", "5|e");
        assertThat(table.rows("max(n)")).containsExactly(String.valueOf(last + 4));
        assertThat(table.warnings()).singleElement().asString().contains("JDBC-032", "numbers");
        table.execute(table.warnings().removeFirst().remedy());
        table.load("6|f");
        assertThat(table.warnings()).isEmpty();
    }
}
