package io.runink.connector.file;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Errors that affect a whole file. Errors in a single row produce a rejected row instead. */
public enum FileError implements ErrorCode.Declared {
    /** A CSV file whose header cannot be read. */
    HEADER_UNREADABLE("RNK-CONNECTOR-001"),
    /** A setting that is not a number in the permitted range. */
    SETTING_INVALID("RNK-CONNECTOR-002"),
    /** A CSV file whose header is not on the expected line. */
    HEADER_ELSEWHERE("RNK-CONNECTOR-003"),
    /** A JSON file whose rows are inside an object. */
    ROWS_INSIDE("RNK-CONNECTOR-004"),
    /** A CSV file whose first line could be a header or a row. */
    HEADER_AMBIGUOUS("RNK-CONNECTOR-005");

    private final Declaration declaration;

    FileError(String code) {
        declaration = new Declaration(code, ErrorType.USER, ExitStatus.BAD_INPUT);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
