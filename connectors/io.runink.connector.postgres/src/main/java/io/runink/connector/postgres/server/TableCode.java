package io.runink.connector.postgres.server;

import io.runink.relational.Connections;
import io.runink.relational.commit.DryRun.Scope;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The possible effects of the code that runs when a table is written. The catalog does not record
 * what a function uses, so the names in its source are followed, in all schemas.
 *
 * @param irreversible whether it may have an effect that a rollback does not undo
 * @param scope what a dry run of the table depends on
 */
public record TableCode(boolean irreversible, Scope scope) {
    /**
     * Each row is a written table or a piece of source. Of the foreign data wrappers, only
     * PostgreSQL's own is known to take part in a rollback. The trigger functions and random
     * generators of extensions are volatile, but stay within the transaction. Dynamic SQL may write
     * any table that it names, or that an argument of its trigger names.
     */
    private static final String SOURCES =
            """
            WITH RECURSIVE code(rel, events, source, outside) AS (
                SELECT ?::regclass::oid, ?::int, ''::text COLLATE "C", false
                UNION SELECT next.* FROM code, LATERAL (
                    SELECT 0::oid, 0, (tgfoid::regproc || '()' || CASE WHEN tgnargs = 0 THEN ''
                        ELSE ' EXECUTE(' || replace(encode(tgargs, 'escape'), '\\000', ' ')
                        END) COLLATE "C", false
                    FROM pg_trigger WHERE tgrelid = rel AND NOT tgisinternal AND tgenabled <> 'D'
                        AND tgtype & events <> 0
                    UNION ALL SELECT 0, 0, unnest(ARRAY(
                        SELECT pg_get_ruledef(oid) FROM pg_rewrite WHERE ev_class = rel
                        UNION ALL SELECT pg_get_expr(adbin, rel) FROM pg_attrdef WHERE adrelid = rel
                        UNION ALL SELECT pg_get_constraintdef(oid) FROM pg_constraint
                        WHERE contype = 'c' AND conrelid = rel
                        UNION ALL SELECT pg_get_constraintdef(k.oid) FROM pg_attribute
                            JOIN pg_constraint k ON contypid = atttypid WHERE attrelid = rel
                        UNION ALL SELECT concat(pg_get_expr(polqual, rel), ' ',
                            pg_get_expr(polwithcheck, rel)) FROM pg_policy WHERE polrelid = rel)),
                        false WHERE rel <> 0
                    UNION ALL SELECT inhrelid, events, '', false FROM pg_inherits
                    WHERE inhparent = rel
                    UNION ALL SELECT refobjid, -1, '', false FROM pg_rewrite r
                        JOIN pg_depend ON objid = r.oid AND classid = 'pg_rewrite'::regclass
                    WHERE ev_class = rel AND refclassid = 'pg_class'::regclass
                    UNION ALL SELECT conrelid, -1, '', false FROM pg_constraint
                    WHERE rel <> 0 AND confrelid = rel AND (
                        events & 8 <> 0 AND confdeltype ~ '[cnd]'
                        OR events & 16 <> 0 AND confupdtype ~ '[cnd]')
                    UNION ALL SELECT 0, 0, '', true FROM pg_foreign_table
                        JOIN pg_foreign_server s ON s.oid = ftserver
                        JOIN pg_foreign_data_wrapper w ON w.oid = srvfdw
                    WHERE ftrelid = rel AND fdwhandler::regproc::text !~ 'postgres_fdw_handler$'
                    UNION ALL SELECT c.oid, -1, '', false
                    FROM regexp_matches(source, CASE WHEN source ~* '\\mEXECUTE\\M' THEN '' ELSE
                        '\\m(?:INTO|UPDATE|DELETE\\s+FROM|TRUNCATE)\\s+(?:(?:ONLY|TABLE)\\s+)*'
                        END || ?, 'gi') m
                        JOIN pg_class c ON relname = coalesce(m[1], lower(m[2]))::name
                    UNION ALL SELECT 0, 0, pg_get_functiondef(p.oid),
                        NOT lanpltrusted AND provolatile = 'v' AND NOT (lanname = 'c' AND (
                            prorettype IN ('trigger'::regtype, 'uuid'::regtype)
                            OR probin ~ 'pgcrypto$'))
                    FROM regexp_matches(source, ? || '\\s*\\(', 'g') m
                        JOIN pg_proc p ON proname = coalesce(m[1], lower(m[2]))::name
                        JOIN pg_language l ON l.oid = prolang
                    WHERE prokind IN ('f', 'p') AND pronamespace <> 'pg_catalog'::regnamespace
                ) next)
            SELECT source, outside FROM code
            """;

    /** The groups are the last part of a name with and without quotes. */
    private static final String NAME = "(?:(?:\"[^\"]+\"|[\\w$]+)\\.)*(?:\"([^\"]+)\"|([\\w$]+))";

    private static final Pattern IRREVERSIBLE =
            Pattern.compile(
                    "(?i)\\b(setval|lo_export)\\s*\\(|\\bCOPY\\b[^;]*\\bTO (PROGRAM\\b|['%])");

    private static final Pattern READS =
            Pattern.compile("(?i)\\b((?<!DISTINCT )FROM|UPDATE|MERGE|EXECUTE)\\s");

    private static final Pattern WRITES = Pattern.compile("(?i)\\bINSERT\\s");

    /**
     * Reads the code of a table.
     *
     * @param events the bits of {@code pg_trigger.tgtype} for the statements that will write it
     */
    public static TableCode of(Connection connection, String table, int events)
            throws SQLException {
        List<List<String>> rows =
                Connections.rows(connection, SOURCES, table, String.valueOf(events), NAME, NAME);
        List<String> sources = rows.stream().map(List::getFirst).toList();
        Scope unread = sources.stream().anyMatch(WRITES.asPredicate()) ? Scope.WRITES : Scope.TABLE;
        return new TableCode(
                rows.stream().anyMatch(it -> it.getLast().equals("t"))
                        || sources.stream().anyMatch(IRREVERSIBLE.asPredicate()),
                sources.stream().anyMatch(READS.asPredicate()) ? Scope.READS : unread);
    }
}
