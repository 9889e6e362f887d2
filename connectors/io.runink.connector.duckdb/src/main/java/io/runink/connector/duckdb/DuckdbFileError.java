package io.runink.connector.duckdb;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Errors in reading a DuckDB file. See {@code docs/errors/duckfile.md}. */
enum DuckdbFileError implements ErrorCode.Declared {
    /** The file is not a DuckDB database, or its version is unsupported. */
    UNREADABLE("RNK-DUCKFILE-001"),
    NO_TABLE("RNK-DUCKFILE-002"),
    /** There is not enough space to copy the file. */
    NO_ROOM("RNK-DUCKFILE-003");

    private final Declaration declaration;

    DuckdbFileError(String code) {
        declaration = new Declaration(code, ErrorType.USER, ExitStatus.BAD_INPUT);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
