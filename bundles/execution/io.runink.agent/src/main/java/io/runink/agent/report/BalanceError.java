package io.runink.agent.report;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Rows that are not accounted for; {@code docs/errors/balance.md} explains it. */
public enum BalanceError implements ErrorCode.Declared {
    UNBALANCED;

    @Override
    public Declaration declaration() {
        return new Declaration("RNK-BALANCE-001", ErrorType.INTERNAL, ExitStatus.RUN_FAILED);
    }
}
