package io.runink.relational.task;

import java.util.regex.Pattern;

/**
 * The lexical rules of a database, and the statements that stay within a transaction. Patterns over
 * statements apply to {@link ScriptStatement#words}.
 */
public enum ScriptSyntax {
    /** The server itself rejects any other statement that cannot run in a transaction. */
    POSTGRESQL(
            "--[^\\r\\n]*+",
            "[eE]'(?:[^'\\\\]++|\\\\.|'')*+'|'[^']*+'|\"[^\"]*+\"",
            "(?!(?:BEGIN|START|COMMIT|END|ABORT|PREPARE TRANSACTION|VACUUM|ALTER SYSTEM"
                    + "|ROLLBACK(?! (?:WORK |TRANSACTION )?TO )|DISCARD ALL"
                    + "|(?:CREATE|DROP) (?:DATABASE|TABLESPACE)"
                    + "|(?:(?:CREATE|DROP) (?:UNIQUE )?INDEX|REINDEX.*) CONCURRENTLY) ).*"),

    /** All DDL commits implicitly, and so can any procedure or prepared statement. */
    MYSQL(
            "(?:#|--(?=\\s|\\z))[^\\n]*+",
            "'(?:[^'\\\\]++|\\\\.)*+'|\"(?:[^\"\\\\]++|\\\\.)*+\"|`[^`]*+`",
            "(?:"
                    + Words.PORTABLE
                    + "|REPLACE|DO|SHOW|RELEASE|(?:CREATE|DROP) (?:OR REPLACE )?TEMPORARY TABLE"
                    + "|SET(?!.* (?:AUTOCOMMIT|SQL_MODE) | (?:PASSWORD|DEFAULT|STATEMENT) )) .*"),

    /** A statement is a batch, which ends at {@code GO}, because variables do not outlive it. */
    SQL_SERVER(
            "--[^\\r\\n]*+",
            "'[^']*+'|\"[^\"]*+\"|\\[(?:[^]]++|]])*+]",
            "(?!.*\\b(?:COMMIT|ROLLBACK|EXEC|EXECUTE|BEGIN TRAN\\w*|BEGIN DISTRIBUTED|USE|BACKUP"
                    + "|RESTORE|DBCC|RECONFIGURE|IMPLICIT_TRANSACTIONS"
                    + "|(?:CREATE|ALTER|DROP) (?:DATABASE|FULLTEXT)) )(?:"
                    + Words.PORTABLE
                    + "|CREATE|ALTER|DROP|TRUNCATE|DECLARE|SET|IF|WHILE|BEGIN|GRANT|REVOKE) .*"),

    /** All DDL commits implicitly, and PL/SQL can commit. */
    ORACLE(
            "--[^\\r\\n]*+",
            "[nN]?[qQ]'(?:\\[.*?]|\\{.*?}|\\(.*?\\)|<.*?>|(?<mark>\\S).*?\\k<mark>)'"
                    + "|'[^']*+'|\"[^\"]*+\"",
            "(?:" + Words.PORTABLE + "|LOCK TABLE) .*"),

    /** All DDL commits implicitly, and so can any procedure. TRUNCATE is not DDL there. */
    SNOWFLAKE(
            "(?:--|//)[^\\r\\n]*+",
            "'(?:[^'\\\\]++|\\\\.)*+'|\"[^\"]*+\"|\\$\\$.*?\\$\\$",
            "(?:SELECT|WITH(?! \\S+ AS PROCEDURE )|INSERT|UPDATE|DELETE|MERGE|TRUNCATE) .*");

    private static final class Words {
        static final String PORTABLE =
                "SELECT|WITH|VALUES|INSERT|UPDATE|DELETE|MERGE|SAVEPOINT|ROLLBACK (?:WORK )?TO";
    }

    private static final Pattern CHANGE =
            Pattern.compile(
                    " (?:INSERT|UPDATE|DELETE|MERGE|INTO|TRUNCATE|CREATE|ALTER|DROP|GRANT|REVOKE"
                            + "|DENY|ENABLE|DISABLE) ");

    final Pattern comment;
    final Pattern quoted;
    private final Pattern transactional;

    ScriptSyntax(String comment, String quoted, String transactional) {
        this.comment = Pattern.compile(comment);
        this.quoted = Pattern.compile(quoted, Pattern.DOTALL);
        this.transactional = Pattern.compile(transactional);
    }

    /**
     * Returns whether a statement can run as a read-only query. SQL Server has no read-only
     * transactions, so a change in the query's batch would be rolled back without an error.
     */
    boolean query(ScriptStatement statement) {
        return statement.isQuery()
                && transactional(statement)
                && !(this == SQL_SERVER && CHANGE.matcher(statement.words()).find());
    }

    /** Returns whether a statement is known to neither end the transaction nor refuse it. */
    boolean transactional(ScriptStatement statement) {
        return transactional.matcher(statement.words()).matches();
    }
}
