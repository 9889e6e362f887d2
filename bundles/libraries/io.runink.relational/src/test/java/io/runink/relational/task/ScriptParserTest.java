package io.runink.relational.task;

import static io.runink.relational.task.ScriptSyntax.MYSQL;
import static io.runink.relational.task.ScriptSyntax.ORACLE;
import static io.runink.relational.task.ScriptSyntax.POSTGRESQL;
import static io.runink.relational.task.ScriptSyntax.SQL_SERVER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.parameter.BoundValue;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Scripts are split as the databases' own clients split them. */
final class ScriptParserTest {

    private static final BoundValue COUNTRY = new BoundValue("country", "string", "'; --");

    private static List<ScriptStatement> parse(ScriptSyntax syntax, String text) {
        return ScriptParser.parse(syntax, "a.sql", text, Map.of("country", COUNTRY));
    }

    private static List<String> starts(ScriptSyntax syntax, String text) {
        return parse(syntax, text).stream()
                .map(it -> it.place().line() + " " + it.command())
                .toList();
    }

    @Test
    void postgresqlStatementsEndOnlyOutsideQuotesCommentsAndBodies() {
        String script =
                """
                \uFEFF-- it's; a comment
                /* nested /* ; */ ; */ SELECT ';', "a;b", E'\\';', 'c:\\', a$b$c;;
                DO $x$ BEGIN PERFORM $$;$$; END $x$;\r
                CREATE FUNCTION f(begin int) RETURNS int BEGIN ATOMIC
                  SELECT CASE WHEN true THEN 1 END AS end; SELECT t.end FROM t;
                END;
                CREATE RULE r AS ON INSERT TO t DO (SELECT 1; SELECT 2);
                (SELECT date'2026-01-01') -- ;
                """;
        assertThat(starts(POSTGRESQL, script))
                .containsExactly("2 SELECT", "3 DO", "4 CREATE", "7 CREATE", "8 SELECT");
    }

    @Test
    void parametersBecomeMarkersAndOperatorsAreEscaped() {
        ScriptStatement statement =
                parse(POSTGRESQL, "SELECT j ?| '{a}', '?', E'a''\\'?' /* {x} */, {country}")
                        .getFirst();
        assertThat(statement.sql())
                .isEqualTo("SELECT j ??| '{a}', '?', E'a\\'\\'?' /* {x} */, CAST(? AS text)");
        assertThat(statement.values()).containsExactly(COUNTRY);
    }

    @Test
    void mysqlHasItsOwnCommentsEscapesAndDelimiters() {
        String script =
                """
                # it's;
                SELECT 1--1, 'a\\';', `b;`; -- it's
                /*!40101 SET NAMES utf8 */;
                DELIMITER $$
                CREATE PROCEDURE p() BEGIN SELECT 1; END$$
                delimiter ;
                CALL p()
                """;
        assertThat(starts(MYSQL, script))
                .containsExactly("2 SELECT", "3 /*!", "5 CREATE", "7 CALL");
    }

    @Test
    void sqlServerBatchesEndAtGoAndOracleBlocksAtASlash() {
        assertThat(
                        starts(
                                SQL_SERVER,
                                "DECLARE @a int; SELECT [a]]'] go, '\nGO\n'\r\n go\r\nDELETE t"))
                .containsExactly("1 DECLARE", "5 DELETE");
        assertThat(starts(ORACLE, "SELECT q'[';]', 4\n/ 2 FROM t;\nBEGIN a; b; END;\n/\nDELETE t"))
                .containsExactly("1 SELECT", "3 BEGIN", "5 DELETE");
    }

    @Test
    void mistakesAreReportedWithTheirLine() {
        for (String mistake :
                List.of(
                        "'open",
                        "/* open",
                        "DO $a$ open $b$",
                        "SELECT (1;",
                        "\\set a 1",
                        "COPY t FROM STDIN;",
                        "SELECT {unknown}",
                        "SELECT '{country}'",
                        "DO $$ {country} $$")) {
            assertThatThrownBy(() -> parse(POSTGRESQL, "SELECT 1;\n" + mistake + "\n"), mistake)
                    .hasMessageStartingWith("RNK-SCRIPT-001 a.sql:2: ");
        }
        assertThatThrownBy(() -> parse(POSTGRESQL, "-- nothing\n;"))
                .hasMessageContaining("no statement");
    }

    @Test
    void aSqlServerBatchThatChangesDataIsNotAQuery() {
        String script =
                """
                WITH d AS (SELECT 1 AS a) INSERT t SELECT a FROM d; SELECT count(*) FROM t
                GO
                SELECT a INTO u FROM t
                GO
                SELECT [update], 'DELETE', last_update FROM t
                """;
        assertThat(parse(SQL_SERVER, script).stream().map(SQL_SERVER::query))
                .containsExactly(false, false, true);
    }

    @Test
    void aLargeScriptIsParsed() {
        String script =
                "INSERT INTO t VALUES ('"
                        + "a\\b".repeat(100_000)
                        + "')"
                        + ", (NULL)".repeat(20_000);
        assertThat(MYSQL.transactional(parse(MYSQL, script).getFirst())).isTrue();
    }

    private static void classifies(ScriptSyntax syntax, boolean transactional, String... all) {
        for (String sql : all) {
            assertThat(syntax.transactional(parse(syntax, sql).getFirst()))
                    .as(sql)
                    .isEqualTo(transactional);
        }
    }

    @Test
    void statementsThatCanCommitAreNeverTransactional() {
        classifies(
                POSTGRESQL,
                false,
                "commit",
                "END",
                "ROLLBACK",
                "rollback and chain",
                "BEGIN",
                "PREPARE TRANSACTION 'a'",
                "VACUUM t",
                "CREATE UNIQUE INDEX /**/ CONCURRENTLY i ON t (a)",
                "REINDEX TABLE CONCURRENTLY t");
        classifies(
                POSTGRESQL,
                true,
                "ROLLBACK TO a",
                "CREATE TEMP TABLE t () ON COMMIT DROP",
                "REFRESH MATERIALIZED VIEW CONCURRENTLY v",
                "TRUNCATE t",
                "CALL p()");
        classifies(
                MYSQL,
                false,
                "TRUNCATE t",
                "CREATE TABLE t (a int)",
                "CALL p()",
                "SET @@autocommit = 1",
                "LOCK TABLES t READ",
                "/*! COMMIT */",
                "EXECUTE s",
                "ANALYZE TABLE t",
                "SET STATEMENT a = 1 FOR DROP TABLE t");
        classifies(
                MYSQL,
                true,
                "REPLACE t VALUES (1)",
                "SET @a = 1",
                "CREATE TEMPORARY TABLE t (a int)");
        classifies(
                SQL_SERVER,
                false,
                "DELETE t; COMMIT",
                "EXEC p",
                "dbo.p 1",
                "ALTER DATABASE d SET x ON");
        classifies(SQL_SERVER, true, "CREATE TABLE t (a int); INSERT t VALUES ('COMMIT')");
        classifies(ORACLE, false, "BEGIN p; END;", "TRUNCATE TABLE t");
        classifies(ORACLE, true, "MERGE INTO t USING s ON (1 = 1)");
    }
}
