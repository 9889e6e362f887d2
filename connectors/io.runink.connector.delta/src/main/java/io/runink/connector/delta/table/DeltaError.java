package io.runink.connector.delta.table;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Errors of the Delta Lake connector. */
public enum DeltaError implements ErrorCode.Declared {
    /** The URI or an option is invalid, or an option is missing. */
    OPTION("RNK-DELTA-001", ErrorType.USER),
    /** There is no table at the URI. */
    TABLE_MISSING("RNK-DELTA-002", ErrorType.USER),
    /** The table uses a feature that the connector does not implement. */
    UNSUPPORTED("RNK-DELTA-003", ErrorType.USER),
    /** The log does not have the requested version. */
    VERSION_MISSING("RNK-DELTA-004", ErrorType.USER),
    /** The changes since the last run cannot be read as appended rows. */
    NOT_APPENDED("RNK-DELTA-005", ErrorType.USER),
    /** The table cannot store the columns of the sink. */
    COLUMNS("RNK-DELTA-006", ErrorType.USER),
    /** The table was replaced or altered after the rows were written. */
    TABLE_CHANGED("RNK-DELTA-007", ErrorType.USER),
    /** The run is older than the last committed run, or was discarded. */
    COMMIT_OUTDATED("RNK-DELTA-008", ErrorType.USER),
    /** The files of a prepared run no longer exist. */
    STAGING_MISSING("RNK-DELTA-009", ErrorType.USER),
    /** The store ignores the conditions of writes. */
    UNFENCED("RNK-DELTA-010", ErrorType.USER),
    /** The log cannot be interpreted. */
    DAMAGED("RNK-DELTA-011", ErrorType.EXTERNAL),
    /** A run has written more files than one commit can hold. */
    TOO_MANY_FILES("RNK-DELTA-012", ErrorType.USER);

    private final Declaration declaration;

    DeltaError(String code, ErrorType type) {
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
}
