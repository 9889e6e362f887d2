package io.runink.lineage.file;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Error codes for storing and delivering lineage. */
public enum LineageError implements ErrorCode.Declared {
    NOT_WRITTEN("001", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    BAD_RUN_ID("002", ErrorType.INTERNAL, ExitStatus.DEFECT),
    NOT_READ("003", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    GIVEN_UP("004", ErrorType.EXTERNAL, ExitStatus.RUN_FAILED),
    NO_SECRET("005", ErrorType.USER, ExitStatus.BAD_INPUT);

    private final Declaration declaration;

    LineageError(String number, ErrorType type, ExitStatus exit) {
        declaration = new Declaration("RNK-LINEAGE-" + number, type, exit);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
