package io.runink.retention.catalog;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Error codes for the run history and other retained files. */
public enum RetentionError implements ErrorCode {
    NOT_RECORDED("001"),
    NOT_READ("002");

    private final String number;

    RetentionError(String number) {
        this.number = number;
    }

    @Override
    public String code() {
        return "RNK-RETENTION-" + number;
    }

    @Override
    public ErrorType type() {
        return ErrorType.RESOURCES;
    }

    @Override
    public ExitStatus exit() {
        return ExitStatus.RUN_FAILED;
    }
}
