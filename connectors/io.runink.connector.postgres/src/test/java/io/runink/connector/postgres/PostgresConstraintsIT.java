package io.runink.connector.postgres;

import static io.runink.connector.postgres.ConstraintLogin.ADMINISTRATOR;
import static io.runink.tck.sharing.ConstraintCases.Write.ALL;
import static io.runink.tck.sharing.ConstraintCases.Write.UNVERSIONED;
import static io.runink.tck.sharing.ConstraintCases.Write.UPDATING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.error.RuninkException;
import io.runink.tck.sharing.ConstraintCases;
import io.runink.tck.sharing.ConstraintCases.Case;
import io.runink.tck.sharing.ConstraintCases.Write;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No constraint of a target leaves a committed run that cannot be published. */
final class PostgresConstraintsIT {
    /** A row whose value is too long for an index entry, and cannot be compressed. */
    private static final String LONG =
            new Random(1)
                    .ints(3000, 'A', 'z')
                    .mapToObj(Character::toString)
                    .collect(Collectors.joining("", "2|", ""));

    private static final List<Case> CASES =
            List.of(
                    new Case("a check", ALL, "CHECK (length(v) < 4)", "2|long", "no error"),
                    new Case(
                            "a check with a default",
                            ALL,
                            "most int DEFAULT 3, CHECK (length(v) <= most)",
                            "2|long",
                            "a check"),
                    new Case(
                            "a check with a null",
                            ALL,
                            "w int, CHECK (w IS NOT NULL OR v <> 'long')",
                            "2|long",
                            "a check"),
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
                            "a check that divides by zero",
                            ALL,
                            "n int DEFAULT 4, CHECK (1 / (length(v) - n) < 9)",
                            "2|long",
                            "divides by zero"),
                    new Case(
                            "a check whose function reads the table",
                            Set.of(Write.APPEND, Write.MERGE, Write.HISTORY, Write.GROUP),
                            """
                            CREATE TABLE @ ($COLUMNS);
                            CREATE FUNCTION @_f(text) RETURNS bigint LANGUAGE sql
                                AS 'SELECT count(*) FROM @ WHERE v = $1 AND id > 1';
                            ALTER TABLE @ ADD CHECK (@_f(v) < 1)\
                            """,
                            "2|b;4|b",
                            "a check"),
                    new Case(
                            "a foreign table",
                            Set.of(Write.APPEND, Write.REPLACE),
                            """
                            CREATE EXTENSION IF NOT EXISTS postgres_fdw;
                            CREATE SERVER @_s FOREIGN DATA WRAPPER postgres_fdw
                                OPTIONS (host '127.0.0.1', port '%s', sslmode 'disable');
                            CREATE USER MAPPING FOR postgres SERVER @_s
                                OPTIONS (user 'postgres', password $$%s$$);
                            CREATE TABLE @_base ($COLUMNS, CHECK (v <> 'long'));
                            CREATE FOREIGN TABLE @ (id int, v text) SERVER @_s
                                OPTIONS (table_name '@_base')\
                            """
                                    .formatted(Datasets.SERVER.port(), PostgresServer.PASSWORD),
                            "2|long",
                            "RNK-POSTGRES-014"),
                    new Case(
                            "a partial unique index",
                            ALL,
                            """
                            CREATE TABLE @ ($COLUMNS);
                            CREATE UNIQUE INDEX ON @ (v) WHERE id < 9\
                            """,
                            "2|a",
                            "duplicates"),
                    new Case(
                            "a unique expression",
                            ALL,
                            """
                            CREATE TABLE @ ($COLUMNS);
                            CREATE UNIQUE INDEX ON @ (lower(v))\
                            """,
                            "2|A",
                            "duplicates"),
                    new Case(
                            "a failing index expression",
                            ALL,
                            """
                            CREATE TABLE @ ($COLUMNS);
                            CREATE INDEX ON @ ((1 / (length(v) - 4)))\
                            """,
                            "2|long",
                            "divides by zero"),
                    new Case(
                            "a failing index predicate",
                            ALL,
                            """
                            CREATE TABLE @ ($COLUMNS);
                            CREATE INDEX ON @ (id) WHERE 1 / (length(v) - 4) > 0\
                            """,
                            "2|long",
                            "divides by zero"),
                    new Case(
                            "an index entry that is too long",
                            ALL,
                            """
                            CREATE TABLE @ ($COLUMNS);
                            CREATE INDEX ON @ (v)\
                            """,
                            LONG,
                            "too large"),
                    new Case("a unique key", UNVERSIONED, "UNIQUE (v)", "2|a", "no error"),
                    new Case(
                            "a deferred unique key",
                            ALL,
                            "UNIQUE (v) DEFERRABLE INITIALLY DEFERRED",
                            "2|a",
                            "duplicates"),
                    new Case(
                            "a unique key with a default",
                            ALL,
                            "w int DEFAULT 1, UNIQUE (v, w)",
                            "2|a",
                            "duplicates"),
                    new Case(
                            "a unique key with equal nulls",
                            ALL,
                            "w int, UNIQUE NULLS NOT DISTINCT (v, w)",
                            "2|a",
                            "duplicates"),
                    new Case(
                            "an exclusion constraint",
                            ALL,
                            "EXCLUDE USING hash (v WITH =)",
                            "2|a",
                            "conflicts"),
                    new Case(
                            "a domain",
                            ALL,
                            """
                            CREATE DOMAIN @_d AS text CHECK (length(VALUE) < 4);
                            CREATE TABLE @ ($COLUMNS);
                            ALTER TABLE @ ALTER v TYPE @_d\
                            """,
                            "2|long",
                            "no error"),
                    new Case(
                            "an enum",
                            Set.of(Write.APPEND, Write.UPSERT, Write.MERGE, Write.HISTORY),
                            """
                            CREATE TYPE @_e AS ENUM ('a', 'c');
                            CREATE TABLE @ ($COLUMNS);
                            ALTER TABLE @ ALTER v TYPE @_e USING v::@_e\
                            """,
                            "2|long",
                            "no error"),
                    new Case(
                            "a deferred foreign key",
                            ALL,
                            """
                            CREATE TABLE @_p (k varchar(9) PRIMARY KEY);
                            INSERT INTO @_p VALUES ('a'), ('c');
                            CREATE TABLE @ ($COLUMNS,
                                FOREIGN KEY (v) REFERENCES @_p INITIALLY DEFERRED)\
                            """,
                            "2|long",
                            "no error"),
                    new Case(
                            "a deferred foreign key with a default",
                            ALL,
                            """
                            CREATE TABLE @_p (k text, n int, PRIMARY KEY (k, n));
                            INSERT INTO @_p VALUES ('a', 1), ('c', 1);
                            CREATE TABLE @ ($COLUMNS, n int DEFAULT 1,
                                FOREIGN KEY (v, n) REFERENCES @_p INITIALLY DEFERRED)\
                            """,
                            "2|long",
                            "foreign key"),
                    new Case(
                            "a referenced value",
                            UPDATING,
                            """
                            CREATE TABLE @ ($COLUMNS, UNIQUE (v));
                            INSERT INTO @ (id, v) VALUES (1, 'a');
                            CREATE TABLE @_c (v text REFERENCES @ (v));
                            INSERT INTO @_c VALUES ('a')\
                            """,
                            "1|b",
                            "foreign key"),
                    new Case(
                            "a failing generated column",
                            ALL,
                            "g int GENERATED ALWAYS AS (1 / (length(v) - 4)) STORED",
                            "2|long",
                            "divides by zero"),
                    new Case(
                            "an overflowing generated column",
                            ALL,
                            "g smallint GENERATED ALWAYS AS (length(v) * 9999) STORED",
                            "2|long",
                            "out of range"),
                    new Case(
                            "a required generated column",
                            ALL,
                            "g text NOT NULL GENERATED ALWAYS AS (nullif(v, 'long')) STORED",
                            "2|long",
                            "missing"),
                    new Case(
                            "a unique generated column",
                            ALL,
                            "g text UNIQUE GENERATED ALWAYS AS (lower(v)) STORED",
                            "2|A",
                            "duplicates"),
                    new Case(
                            "a generated string that is too long",
                            Set.of(Write.APPEND, Write.MERGE),
                            "g varchar(3) GENERATED ALWAYS AS (lower(v)) STORED",
                            "2|long",
                            "too long"),
                    new Case(
                            "a generated column with a default",
                            Set.of(Write.APPEND, Write.UPSERT),
                            "n int DEFAULT 4, g int GENERATED ALWAYS AS (1/(length(v) - n)) STORED",
                            "2|long",
                            "divides by zero"),
                    new Case(
                            "a checked generated column",
                            Set.of(Write.REPLACE, Write.HISTORY),
                            "g int CHECK (g < 4) GENERATED ALWAYS AS (length(v)) STORED",
                            "2|long",
                            "a check"),
                    new Case(
                            "a generated index entry that is too long",
                            Set.of(Write.APPEND, Write.FLAG),
                            """
                            CREATE TABLE @ ($COLUMNS, g text GENERATED ALWAYS AS (v || v) STORED);
                            CREATE INDEX ON @ (g)\
                            """,
                            LONG,
                            "too large"),
                    new Case(
                            "a missing partition",
                            ALL,
                            """
                            CREATE TABLE @ ($COLUMNS) PARTITION BY LIST (id);
                            CREATE TABLE @_1 PARTITION OF @ FOR VALUES IN (1, 3)\
                            """,
                            "2|b",
                            "no error"),
                    new Case(
                            "a check of one partition",
                            ALL,
                            """
                            CREATE TABLE @ ($COLUMNS) PARTITION BY LIST (id);
                            CREATE TABLE @_1 PARTITION OF @ (CHECK (v <> 'long')) DEFAULT\
                            """,
                            "2|long",
                            "a check"),
                    new Case(
                            "a unique index of one partition",
                            ALL,
                            """
                            CREATE TABLE @ ($COLUMNS) PARTITION BY LIST (id);
                            CREATE TABLE @_1 PARTITION OF @ (UNIQUE (v)) DEFAULT\
                            """,
                            "2|a",
                            "duplicates"),
                    new Case(
                            "a foreign key of one partition",
                            ALL,
                            """
                            CREATE TABLE @_p (k varchar(9) PRIMARY KEY);
                            INSERT INTO @_p VALUES ('a'), ('c');
                            CREATE TABLE @ ($COLUMNS) PARTITION BY LIST (id);
                            CREATE TABLE @_1 PARTITION OF @ DEFAULT;
                            ALTER TABLE @_1 ADD FOREIGN KEY (v) REFERENCES @_p\
                            """,
                            "2|long",
                            "no error"),
                    new Case(
                            "a trigger",
                            ALL,
                            """
                            CREATE TABLE @ ($COLUMNS);
                            CREATE FUNCTION @_f() RETURNS trigger LANGUAGE plpgsql AS $$
                                BEGIN IF NEW.v = 'long' THEN
                                    RAISE 'no'; END IF; RETURN NEW; END $$;
                            CREATE TRIGGER t BEFORE INSERT ON @
                                FOR EACH ROW EXECUTE FUNCTION @_f()\
                            """,
                            "2|long",
                            "a trigger"),
                    new Case(
                            "a trigger of updates",
                            UPDATING,
                            """
                            CREATE TABLE @ ($COLUMNS);
                            CREATE FUNCTION @_f() RETURNS trigger LANGUAGE plpgsql AS $$
                                BEGIN IF NEW.v = 'long' THEN
                                    RAISE 'no'; END IF; RETURN NEW; END $$;
                            CREATE TRIGGER t AFTER UPDATE ON @
                                FOR EACH ROW EXECUTE FUNCTION @_f()\
                            """,
                            "1|long",
                            "a trigger"),
                    new Case(
                            "a deferred trigger",
                            ALL,
                            """
                            CREATE TABLE @ ($COLUMNS);
                            CREATE FUNCTION @_f() RETURNS trigger LANGUAGE plpgsql AS $$
                                BEGIN IF NEW.v = 'long' THEN
                                    RAISE 'no'; END IF; RETURN NEW; END $$;
                            CREATE CONSTRAINT TRIGGER t AFTER INSERT ON @ INITIALLY DEFERRED
                                FOR EACH ROW EXECUTE FUNCTION @_f()\
                            """,
                            "2|long",
                            "a trigger"),
                    new Case(
                            "a trigger that skips a row",
                            ALL,
                            """
                            CREATE TABLE @ ($COLUMNS);
                            CREATE FUNCTION @_f() RETURNS trigger LANGUAGE plpgsql AS $$
                                BEGIN IF NEW.v = 'long' THEN
                                    RETURN NULL; END IF; RETURN NEW; END $$;
                            CREATE TRIGGER t BEFORE INSERT ON @
                                FOR EACH ROW EXECUTE FUNCTION @_f()\
                            """,
                            "2|long",
                            "skipped 1 row"),
                    new Case(
                            "the check of a view",
                            Set.of(Write.APPEND, Write.REPLACE),
                            """
                            CREATE TABLE @_base ($COLUMNS);
                            CREATE VIEW @ AS SELECT * FROM @_base WHERE v <> 'long'
                                WITH CHECK OPTION\
                            """,
                            "2|long",
                            "a check"));

    @TestFactory
    Stream<DynamicTest> aViolationIsRejectedOrFailsTheRunBeforeItsCommit() {
        return ConstraintCases.tests(ADMINISTRATOR, CASES);
    }

    @Test
    void theForeignKeyOfAPartitionDoesNotApplyToTheOthers() throws Exception {
        ConstraintCases table = new ConstraintCases(ADMINISTRATOR, Write.UPSERT);
        table.create(
                """
                CREATE TABLE @_p (k text PRIMARY KEY);
                CREATE TABLE @ ($COLUMNS) PARTITION BY LIST (id);
                CREATE TABLE @_1 PARTITION OF @ FOR VALUES IN (1, 3);
                CREATE TABLE @_2 PARTITION OF @ (FOREIGN KEY (v) REFERENCES @_p) DEFAULT\
                """);
        table.load("2|b", "3|c");
        assertThat(table.rows("id")).containsExactly("1", "3");
    }

    @Test
    void aPublishedTableWithoutAReplicaIdentityIsNotCalledAServerFailure() throws Exception {
        ConstraintCases table = new ConstraintCases(ADMINISTRATOR, Write.UPSERT);
        table.create("CHECK (true)");
        table.execute("ALTER TABLE @ REPLICA IDENTITY NOTHING;\nCREATE PUBLICATION @ FOR TABLE @");
        assertThatThrownBy(() -> table.prepare("1|b")).hasMessageContaining("replica identity");
        table.execute("ALTER TABLE @ REPLICA IDENTITY DEFAULT");
        table.load("1|b");
        table.execute("DROP PUBLICATION @");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ALTER TABLE @ ADD w int, ALTER w SET DEFAULT current_setting('no.such')::int",
                "ALTER TABLE @ ADD w date NOT NULL DEFAULT now();\n"
                        + "ALTER TABLE @ ALTER w SET DEFAULT nullif(now(), now())",
                "ALTER TABLE @ ADD w int DEFAULT 1 UNIQUE",
                "ALTER TABLE @ ADD w int REFERENCES @;\nALTER TABLE @ ALTER w SET DEFAULT 7",
                "CREATE DOMAIN @_d AS int;\nALTER TABLE @ ADD w @_d;\n"
                        + "UPDATE @ SET w = 1;\nALTER DOMAIN @_d SET NOT NULL"
            })
    void aColumnOutsideTheContractThatAcceptsNoNewRowFailsTheRun(String change) throws Exception {
        ConstraintCases table = new ConstraintCases(ADMINISTRATOR, Write.APPEND);
        table.create("CHECK (true)");
        table.execute(change);
        assertThatThrownBy(() -> table.prepare("3|c")).isInstanceOf(RuninkException.class);
        table.execute("ALTER TABLE @ DROP w");
        table.load("3|c");
    }
}
