package io.runink.service.refresh;

import io.runink.api.error.ErrorCategory;
import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Errors of refreshes; {@code docs/errors/refresh.md} explains each. */
public enum RefreshError implements ErrorCode.Declared {
    UNKNOWN("001"),
    /** A warning. */
    NOT_REPEATED("002"),
    NOT_ACCEPTABLE("003");

    private final Declaration declaration;

    RefreshError(String number) {
        declaration =
                new Declaration("RNK-REFRESH-" + number, ErrorType.USER, ExitStatus.BAD_INPUT);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }

    @Override
    public ErrorCategory category() {
        return this == UNKNOWN ? ErrorCategory.NOT_FOUND : ErrorCode.Declared.super.category();
    }
}
