package io.runink.exchange;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Error codes for invalid data on an edge. */
public enum ExchangeError implements ErrorCode.Declared {
    /** A message exceeds the size limit. */
    MESSAGE_TOO_LARGE("RNK-EXCHANGE-001"),
    /** The data is not a valid batch of the edge's schema. */
    MESSAGE_MALFORMED("RNK-EXCHANGE-002"),
    /** The columns do not match the edge's schema. */
    COLUMNS_UNFIT("RNK-EXCHANGE-003");

    private final Declaration declaration;

    ExchangeError(String code) {
        declaration = new Declaration(code, ErrorType.INTERNAL, ExitStatus.RUN_FAILED);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
