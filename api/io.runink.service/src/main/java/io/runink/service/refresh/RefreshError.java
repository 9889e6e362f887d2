package io.runink.service.refresh;

import io.runink.api.error.ErrorCategory;
import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Errors of refreshes; {@code docs/errors/refresh.md} explains each. */
public enum RefreshError implements ErrorCode {
    UNKNOWN("001"),
    /** A warning. */
    NOT_REPEATED("002"),
    NOT_ACCEPTABLE("003");

    private final String number;

    RefreshError(String number) {
        this.number = number;
    }

    @Override
    public String code() {
        return "RNK-REFRESH-" + number;
    }

    @Override
    public ErrorType type() {
        return ErrorType.USER;
    }

    @Override
    public ExitStatus exit() {
        return ExitStatus.BAD_INPUT;
    }

    @Override
    public ErrorCategory category() {
        return this == UNKNOWN ? ErrorCategory.NOT_FOUND : ErrorCode.super.category();
    }
}
