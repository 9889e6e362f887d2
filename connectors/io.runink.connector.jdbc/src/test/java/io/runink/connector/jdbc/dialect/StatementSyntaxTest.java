package io.runink.connector.jdbc.dialect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alibaba.druid.DbType;
import com.alibaba.druid.sql.SQLUtils;
import com.alibaba.druid.sql.parser.ParserException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Parses every statement with a real SQL parser, including those that no test server runs. */
final class StatementSyntaxTest {

    /** Valid syntax that the parser does not support. */
    private static final Pattern UNKNOWN = Pattern.compile("AT TIME ZONE|RETURNING|CONTENT");

    /**
     * A production of Oracle's SQL Language Reference that the parser lacks. See
     * https://docs.oracle.com/en/database/oracle/oracle-database/12.2/sqlrf/img_text/set_constraints.html
     */
    private static final String SET_CONSTRAINTS =
            "SET CONSTRAINTS? (\\w+(, \\w+)*|ALL) (IMMEDIATE|DEFERRED)";

    private static String filled(String template) {
        return Statements.fill(
                template,
                "target",
                "\"dbo\".\"orders\"",
                "staging",
                "\"dbo\".\"runink_1\"",
                "columns",
                "\"id\", \"name\"",
                "match",
                "t.\"id\" = s.\"id\"",
                "assignments",
                "t.\"name\" = s.\"name\"",
                "condition",
                "1 = 1",
                "name",
                "runink_1",
                "value",
                "t.\"id\"",
                "time",
                "2026-01-31 09:30:00.000000");
    }

    private static void parse(Dialect dialect, DbType type) {
        Statements statements = dialect.statements();
        List<String> all = new ArrayList<>(statements.session());
        all.addAll(statements.share());
        statements
                .others()
                .forEach((purpose, sql) ->
                        all.add(
                                purpose == Sql.MOMENT || purpose == Sql.EXACT
                                        ? "SELECT 1 FROM t WHERE a > " + sql
                                        : sql));
        for (ColumnType column : dialect.types()) {
            all.add("SELECT " + column.select().formatted("\"a\"") + " FROM t");
        }
        dialect.definitions()
                .forEach((name, definition) ->
                        all.add(
                                "CREATE TABLE t (a "
                                        + definition
                                        + (name.equals("decimal") ? "(9,2)" : "")
                                        + " NOT NULL)"));
        all.removeIf(it -> UNKNOWN.matcher(it).find());
        for (String sql : all) {
            if (type == DbType.oracle && sql.equals(statements.get(Sql.CHECK_DEFERRED))) {
                assertThat(sql).matches(SET_CONSTRAINTS).endsWith(" ALL IMMEDIATE");
            } else {
                assertThat(SQLUtils.parseStatements(filled(sql), type)).as(sql).isNotEmpty();
            }
        }
    }

    @Test
    void sqlServerUnderstandsItsStatements() {
        parse(SqlServerDialect.SQL_SERVER, DbType.sqlserver);
    }

    @Test
    void oracleUnderstandsItsStatements() {
        parse(OracleDialect.ORACLE, DbType.oracle);
        assertThatThrownBy(() -> SQLUtils.parseStatements("SELEC 1 FROM t", DbType.oracle))
                .isInstanceOf(ParserException.class);
    }
}
