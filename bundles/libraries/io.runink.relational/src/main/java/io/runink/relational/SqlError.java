package io.runink.relational;

import io.runink.api.error.RuninkException;
import java.util.regex.Matcher;

/** The errors that all relational connectors report, each with its own codes. */
public enum SqlError {
    ADDRESS,
    OPTION,
    UNREACHABLE,
    TLS_MISSING,
    TLS_UNTRUSTED,
    LOGIN,
    DATABASE_MISSING,
    TABLE_MISSING,
    COLUMN_MISSING,
    NO_RIGHT,
    CONNECTION_LOST,
    SERVER_FULL,
    VALUE_REFUSED,
    TYPE_UNFIT,
    MODE_MISSING,
    KEY_UNFIT,
    HISTORY_KEY,
    SCHEMA_CONFLICT,
    COMMIT_OUTDATED,
    STAGING_MISSING,
    QUERY,
    LOCKED,
    SERVER_FAILED,
    ROWS_SKIPPED,
    TABLES_UNREAD,
    UNVERIFIED,
    DEFERRED;

    /** Creates the exception. The first {@code %s} in the problem stands for the quoted URI. */
    public RuninkException at(TableUri table, String problem, String remedy) {
        return table.code(this)
                .exception(
                        problem.replaceFirst("%s", Matcher.quoteReplacement(table.place())),
                        remedy);
    }
}
