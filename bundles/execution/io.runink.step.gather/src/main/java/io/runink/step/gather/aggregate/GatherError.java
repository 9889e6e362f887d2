package io.runink.step.gather.aggregate;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Error codes of the steps that combine rows. */
enum GatherError implements ErrorCode {
    /** A sum is too large for its column's type. */
    SUM_TOO_LARGE;

    @Override
    public String code() {
        return "RNK-GATHER-001";
    }

    @Override
    public ErrorType type() {
        return ErrorType.USER;
    }

    @Override
    public ExitStatus exit() {
        return ExitStatus.RUN_FAILED;
    }
}
