package io.runink.service.provenance;

import io.runink.api.error.ErrorCategory;
import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Errors of receipts and repeated runs; {@code docs/errors/receipt.md} explains each. */
public enum ReceiptError implements ErrorCode.Declared {
    NOT_COMPLETED("001", ExitStatus.REFUSED),
    NO_RECEIPT("002", ExitStatus.BAD_INPUT),
    NOT_REPEATABLE("003", ExitStatus.REFUSED),
    BUILD_GONE("004", ExitStatus.REFUSED),
    NO_LINEAGE("005", ExitStatus.BAD_INPUT);

    private final Declaration declaration;

    ReceiptError(String number, ExitStatus exit) {
        declaration = new Declaration("RNK-RECEIPT-" + number, ErrorType.USER, exit);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }

    @Override
    public ErrorCategory category() {
        return switch (this) {
            case NO_LINEAGE -> ErrorCategory.NOT_FOUND;
            case NOT_COMPLETED, NOT_REPEATABLE, BUILD_GONE -> ErrorCategory.CONFLICT;
            default -> ErrorCode.Declared.super.category();
        };
    }
}
