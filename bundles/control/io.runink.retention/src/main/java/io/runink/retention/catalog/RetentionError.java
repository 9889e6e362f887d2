package io.runink.retention.catalog;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Error codes for the run history and other retained files. */
public enum RetentionError implements ErrorCode.Declared {
    NOT_RECORDED("001"),
    NOT_READ("002");

    private final Declaration declaration;

    RetentionError(String number) {
        declaration =
                new Declaration(
                        "RNK-RETENTION-" + number, ErrorType.RESOURCES, ExitStatus.RUN_FAILED);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
