package io.runink.slice.repair;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Error codes for repairing rejected rows, documented in {@code docs/errors/repair.md}. */
enum RepairError implements ErrorCode.Declared {
    /** An assignment is not a valid expression over the row. */
    EXPRESSION("001"),
    /** Several rows start on the same line, so the rejected one cannot be identified. */
    SHARED_LINE("002"),
    /** No row starts at the position of a rejected row. */
    ROW_GONE("003"),
    /** Several rows of an external system match a rejected row. */
    AMBIGUOUS("004"),
    /** An external system no longer has a rejected row as it was rejected. */
    NOT_FOUND("005"),
    /** A warning: rows were resolved without being loaded, because their source has changed. */
    SUPERSEDED("006");

    private final Declaration declaration;

    RepairError(String number) {
        declaration = new Declaration("RNK-REPAIR-" + number, ErrorType.USER, ExitStatus.BAD_INPUT);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
