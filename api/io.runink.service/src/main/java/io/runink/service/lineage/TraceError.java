package io.runink.service.lineage;

import io.runink.api.error.ErrorCategory;
import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Errors of lineage and catalog queries; {@code docs/errors/trace.md} explains each. */
public enum TraceError implements ErrorCode {
    UNKNOWN("001"),
    SEVERAL("002"),
    NO_COLUMN("003"),
    PIPELINE_UNKNOWN("004"),
    /** A warning. */
    PROTECTION_UNKNOWN("005");

    private final String number;

    TraceError(String number) {
        this.number = number;
    }

    @Override
    public String code() {
        return "RNK-TRACE-" + number;
    }

    @Override
    public ErrorType type() {
        return ErrorType.USER;
    }

    @Override
    public ExitStatus exit() {
        return ExitStatus.BAD_INPUT;
    }

    @Override
    public ErrorCategory category() {
        return switch (this) {
            case UNKNOWN, NO_COLUMN, PIPELINE_UNKNOWN -> ErrorCategory.NOT_FOUND;
            default -> ErrorCode.super.category();
        };
    }
}
