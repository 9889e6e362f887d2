package io.runink.step.gather.aggregate;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Error codes of the steps that combine rows. */
enum GatherError implements ErrorCode.Declared {
    /** A sum is too large for its column's type. */
    SUM_TOO_LARGE;

    @Override
    public Declaration declaration() {
        return new Declaration("RNK-GATHER-001", ErrorType.USER, ExitStatus.RUN_FAILED);
    }
}
