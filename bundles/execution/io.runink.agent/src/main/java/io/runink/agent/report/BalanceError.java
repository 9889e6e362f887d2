package io.runink.agent.report;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Rows that are not accounted for; {@code docs/errors/balance.md} explains it. */
public enum BalanceError implements ErrorCode {
    UNBALANCED;

    @Override
    public String code() {
        return "RNK-BALANCE-001";
    }

    @Override
    public ErrorType type() {
        return ErrorType.INTERNAL;
    }

    @Override
    public ExitStatus exit() {
        return ExitStatus.RUN_FAILED;
    }
}
