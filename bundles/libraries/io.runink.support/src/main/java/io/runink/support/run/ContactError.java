package io.runink.support.run;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** The error of {@link Contact}, explained in {@code docs/errors/control.md}. */
enum ContactError implements ErrorCode.Declared {
    LOST;

    @Override
    public Declaration declaration() {
        return new Declaration("RNK-CONTROL-044", ErrorType.RESOURCES, ExitStatus.RUN_FAILED);
    }
}
