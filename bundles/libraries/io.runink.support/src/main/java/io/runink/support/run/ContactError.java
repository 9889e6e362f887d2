package io.runink.support.run;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** The error of {@link Contact}, explained in {@code docs/errors/control.md}. */
enum ContactError implements ErrorCode {
    LOST;

    @Override
    public String code() {
        return "RNK-CONTROL-044";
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
