package io.runink.connector.jdbc;

import static io.runink.tck.sharing.ConstraintCases.Write.ALL;
import static io.runink.tck.sharing.ConstraintCases.Write.UNVERSIONED;
import static io.runink.tck.sharing.ConstraintCases.Write.UPDATING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.connector.jdbc.dialect.MysqlDialects;
import io.runink.connector.jdbc.server.ServerFailures;
import io.runink.relational.FailureKind;
import io.runink.tck.sharing.ConstraintCases;
import io.runink.tck.sharing.ConstraintCases.Case;
import io.runink.tck.sharing.ConstraintCases.Write;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** No constraint of a MySQL or MariaDB table leaves a committed run that cannot be published. */
final class JdbcConstraintsIT {
    /** MariaDB 11.4.5 fails any INSERT ... SELECT of several rows that fires a BEFORE trigger. */
    private static final List<Case> CASES =
            List.of(
                    new Case("a check", ALL, "CHECK (length(v) < 4)", "2|long", "no error"),
                    new Case(
                            "a check with a default",
                            ALL,
                            "most int DEFAULT 3, CHECK (length(v) <= most)",
                            "2|long",
                            "no error"),
                    new Case(
                            "a check with a stored value",
                            UPDATING,
                            """
                            CREATE TABLE @ ($COLUMNS, most int, CHECK (length(v) <= most));
                            INSERT INTO @ (id, v, most) VALUES (1, 'a', 1)\
                            """,
                            "1|long",
                            "a check"),
                    new Case(
                            "a unique key",
                            UNVERSIONED,
                            """
                            CREATE TABLE @ ($COLUMNS);
                            ALTER TABLE @ MODIFY v varchar(9), ADD UNIQUE (v)\
                            """,
                            "2|a",
                            "no error"),
                    new Case("a unique prefix", UNVERSIONED, "UNIQUE (v(1))", "2|ab", "duplicates"),
                    new Case(
                            "a unique key with a default",
                            ALL,
                            """
                            CREATE TABLE @ ($COLUMNS);
                            ALTER TABLE @ MODIFY v varchar(9), ADD w int DEFAULT 1,
                                ADD UNIQUE (v, w)\
                            """,
                            "2|a",
                            "RNK-JDBC-014"),
                    new Case(
                            "an enum",
                            Set.of(Write.APPEND, Write.UPSERT, Write.MERGE, Write.HISTORY),
                            """
                            CREATE TABLE @ ($COLUMNS);
                            ALTER TABLE @ MODIFY v enum('a', 'c')\
                            """,
                            "2|long",
                            "no error"),
                    new Case(
                            "a foreign key",
                            ALL,
                            """
                            CREATE TABLE @_p (k varchar(9) PRIMARY KEY);
                            INSERT INTO @_p VALUES ('a'), ('c');
                            CREATE TABLE @ ($COLUMNS);
                            ALTER TABLE @ MODIFY v varchar(9),
                                ADD FOREIGN KEY (v) REFERENCES @_p (k)\
                            """,
                            "2|long",
                            "no error"),
                    new Case(
                            "a foreign key with a default",
                            ALL,
                            """
                            CREATE TABLE @_p (k varchar(9), n int, PRIMARY KEY (k, n));
                            INSERT INTO @_p VALUES ('a', 1), ('c', 1);
                            CREATE TABLE @ ($COLUMNS);
                            ALTER TABLE @ MODIFY v varchar(9), ADD n int DEFAULT 1,
                                ADD FOREIGN KEY (v, n) REFERENCES @_p (k, n)\
                            """,
                            "2|long",
                            "foreign key"),
                    new Case(
                            "a referenced value",
                            UPDATING,
                            """
                            CREATE TABLE @ ($COLUMNS);
                            ALTER TABLE @ MODIFY v varchar(9), ADD UNIQUE (v);
                            INSERT INTO @ (id, v) VALUES (1, 'a');
                            CREATE TABLE @_c (v varchar(9), FOREIGN KEY (v) REFERENCES @ (v));
                            INSERT INTO @_c VALUES ('a')\
                            """,
                            "1|b",
                            "RNK-JDBC-014"),
                    new Case(
                            "a failing generated column",
                            ALL,
                            "g int AS (1 / (length(v) - 4)) STORED",
                            "2|long",
                            "divides by zero"),
                    new Case(
                            "an overflowing generated column",
                            ALL,
                            "g smallint AS (length(v) * 9999) STORED",
                            "2|long",
                            "column 'g' of"),
                    new Case(
                            "an overflowing virtual column",
                            ALL,
                            "g smallint AS (length(v) * 9999) VIRTUAL, KEY (g)",
                            "2|long",
                            "out of range"),
                    new Case(
                            "a generated column with a stored value",
                            UPDATING,
                            """
                            CREATE TABLE @ ($COLUMNS, n int,
                                g tinyint AS (length(v) * n) STORED);
                            INSERT INTO @ (id, v, n) VALUES (1, 'a', 100)\
                            """,
                            "1|long",
                            "out of range"),
                    new Case(
                            "a unique generated column",
                            ALL,
                            "g int AS (ascii(v)) STORED, UNIQUE (g)",
                            "2|ab",
                            "RNK-JDBC-014"),
                    new Case(
                            "a unique virtual column",
                            ALL,
                            "g int AS (ascii(v)) VIRTUAL, UNIQUE (g)",
                            "2|ab",
                            "RNK-JDBC-014"),
                    new Case(
                            "a missing partition",
                            ALL,
                            """
                            CREATE TABLE @ ($COLUMNS)
                                PARTITION BY LIST (id) (PARTITION p VALUES IN (1, 3))\
                            """,
                            "2|b",
                            "no error"),
                    new Case(
                            "a trigger",
                            ALL,
                            """
                            CREATE TABLE @ ($COLUMNS);
                            CREATE TRIGGER @_t AFTER INSERT ON @ FOR EACH ROW
                                IF NEW.v = 'long' THEN SIGNAL SQLSTATE '45000'; END IF\
                            """,
                            "2|long",
                            "a trigger"),
                    new Case(
                            "a trigger of updates",
                            UPDATING,
                            """
                            CREATE TABLE @ ($COLUMNS);
                            CREATE TRIGGER @_t AFTER UPDATE ON @ FOR EACH ROW
                                IF NEW.v = 'long' THEN SIGNAL SQLSTATE '45000'
                                    SET MYSQL_ERRNO = 30001; END IF\
                            """,
                            "1|long",
                            "a trigger"));

    private static final List<Case> ONLY_MYSQL =
            List.of(
                    new Case(
                            "a unique expression",
                            ALL,
                            "UNIQUE ((ascii(v)))",
                            "2|ab",
                            "RNK-JDBC-014"),
                    new Case(
                            "an index on a conversion",
                            Set.of(Write.APPEND, Write.UPSERT),
                            "KEY ((cast(if(v = 'long', v, '1') AS unsigned)))",
                            "2|long",
                            "the expression of an index"),
                    new Case(
                            "a required generated column",
                            ALL,
                            "g int AS (nullif(length(v), 4)) VIRTUAL NOT NULL",
                            "2|long",
                            "missing"));

    @TestFactory
    Stream<DynamicTest> inMariadbAViolationIsRejectedOrFailsTheRunBeforeItsCommit() {
        return ConstraintCases.tests(new ConstraintLogin("mariadb"), CASES);
    }

    @Test
    void aDuplicateInAColumnOutsideTheContractNamesThatColumn() throws Exception {
        ConstraintCases table = new ConstraintCases(new ConstraintLogin("mysql"), Write.UPSERT);
        table.create("tenant int DEFAULT 1 UNIQUE");
        assertThatThrownBy(() -> table.prepare("3|c"))
                .hasMessageContaining("fills in 'tenant', which the contract lacks");
    }

    @Test
    void aTableWithTooManyTextColumnsIsNotAnInvalidQuery() {
        String columns =
                IntStream.range(0, 200)
                        .mapToObj(it -> "c" + it + " longtext")
                        .collect(Collectors.joining(", "));
        ConstraintCases table = new ConstraintCases(new ConstraintLogin("mysql"), Write.APPEND);
        assertThatThrownBy(() -> table.create(columns))
                .isInstanceOfSatisfying(
                        SQLException.class,
                        it ->
                                assertThat(ServerFailures.failure(it, MysqlDialects.MYSQL))
                                        .isEqualTo(FailureKind.TOO_WIDE));
    }

    @TestFactory
    Stream<DynamicTest> inMysqlAViolationIsRejectedOrFailsTheRunBeforeItsCommit() {
        return ConstraintCases.tests(
                new ConstraintLogin("mysql"),
                Stream.concat(ONLY_MYSQL.stream(), CASES.stream()).toList());
    }
}
