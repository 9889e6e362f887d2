package io.runink.service.lineage;

import io.runink.api.error.ErrorCategory;
import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Errors of lineage and catalog queries; {@code docs/errors/trace.md} explains each. */
public enum TraceError implements ErrorCode.Declared {
    UNKNOWN("001"),
    SEVERAL("002"),
    NO_COLUMN("003"),
    PIPELINE_UNKNOWN("004"),
    /** A warning. */
    PROTECTION_UNKNOWN("005");

    private final Declaration declaration;

    TraceError(String number) {
        declaration = new Declaration("RNK-TRACE-" + number, ErrorType.USER, ExitStatus.BAD_INPUT);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }

    @Override
    public ErrorCategory category() {
        return switch (this) {
            case UNKNOWN, NO_COLUMN, PIPELINE_UNKNOWN -> ErrorCategory.NOT_FOUND;
            default -> ErrorCode.Declared.super.category();
        };
    }
}
