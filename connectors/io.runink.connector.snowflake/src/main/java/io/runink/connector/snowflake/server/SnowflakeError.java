package io.runink.connector.snowflake.server;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;
import io.runink.relational.SqlError;

/** The errors of this connector, which docs/errors/snowflake.md explains. */
public enum SnowflakeError implements ErrorCode.Declared {
    ADDRESS("RNK-SNOWFLAKE-001", ErrorType.USER),
    OPTION("RNK-SNOWFLAKE-002", ErrorType.USER),
    PRIVATE_KEY("RNK-SNOWFLAKE-003", ErrorType.USER),
    UNREACHABLE("RNK-SNOWFLAKE-004", ErrorType.EXTERNAL),
    LOGIN("RNK-SNOWFLAKE-005", ErrorType.USER),
    NO_RIGHT("RNK-SNOWFLAKE-006", ErrorType.USER),
    TABLE_MISSING("RNK-SNOWFLAKE-007", ErrorType.USER),
    COLUMN_UNFIT("RNK-SNOWFLAKE-008", ErrorType.USER),
    VALUE_REFUSED("RNK-SNOWFLAKE-009", ErrorType.USER),
    KEY_UNFIT("RNK-SNOWFLAKE-010", ErrorType.USER),
    COMMIT_OUTDATED("RNK-SNOWFLAKE-011", ErrorType.USER),
    ROWS_MISSING("RNK-SNOWFLAKE-012", ErrorType.USER),
    QUERY("RNK-SNOWFLAKE-013", ErrorType.USER),
    BUSY("RNK-SNOWFLAKE-014", ErrorType.EXTERNAL),
    RESULT_HOST("RNK-SNOWFLAKE-015", ErrorType.EXTERNAL),
    SERVER_FAILED("RNK-SNOWFLAKE-016", ErrorType.EXTERNAL),
    HIDDEN("RNK-SNOWFLAKE-017", ErrorType.USER),
    QUERY_HISTORY("RNK-SNOWFLAKE-018", ErrorType.USER);

    private final Declaration declaration;

    SnowflakeError(String code, ErrorType type) {
        declaration =
                new Declaration(
                        code,
                        type,
                        type == ErrorType.USER ? ExitStatus.BAD_INPUT : ExitStatus.RUN_FAILED);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }

    /** Returns the code for an error of the shared library. */
    static SnowflakeError of(SqlError error) {
        return switch (error) {
            case ADDRESS -> ADDRESS;
            case OPTION, MODE_MISSING -> OPTION;
            case UNREACHABLE, TLS_MISSING, TLS_UNTRUSTED, CONNECTION_LOST -> UNREACHABLE;
            case LOGIN -> LOGIN;
            case NO_RIGHT -> NO_RIGHT;
            case DATABASE_MISSING, TABLE_MISSING -> TABLE_MISSING;
            case COLUMN_MISSING, TYPE_UNFIT, SCHEMA_CONFLICT -> COLUMN_UNFIT;
            case VALUE_REFUSED -> VALUE_REFUSED;
            case KEY_UNFIT, HISTORY_KEY -> KEY_UNFIT;
            case COMMIT_OUTDATED -> COMMIT_OUTDATED;
            case STAGING_MISSING, ROWS_SKIPPED -> ROWS_MISSING;
            case QUERY -> QUERY;
            case LOCKED, SERVER_FULL -> BUSY;
            case SERVER_FAILED, TABLES_UNREAD, UNVERIFIED, DEFERRED -> SERVER_FAILED;
        };
    }
}
