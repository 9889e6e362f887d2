package io.runink.connector.sqlite;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Errors in reading a SQLite file. See {@code docs/errors/sqlite.md}. */
enum SqliteError implements ErrorCode.Declared {
    /** The file is not a SQLite database, or is corrupt. */
    DAMAGED("RNK-SQLITE-001"),
    NO_TABLE("RNK-SQLITE-002"),
    /** The table is a view, a virtual table or a table without row IDs. */
    UNREADABLE_TABLE("RNK-SQLITE-003"),
    /** A non-seekable stream is too large to load into memory. */
    TOO_LARGE("RNK-SQLITE-004");

    private final Declaration declaration;

    SqliteError(String code) {
        declaration = new Declaration(code, ErrorType.USER, ExitStatus.BAD_INPUT);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
