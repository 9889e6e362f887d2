package io.runink.provenance.row;

import io.runink.api.error.ErrorCategory;
import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Errors of row provenance; {@code docs/errors/why.md} explains each. */
enum WhyError implements ErrorCode.Declared {
    NOT_WRITTEN("001"),
    CHANGED("002"),
    NO_ROW("003"),
    NO_ORIGIN("004"),
    NO_REJECTION("005"),
    NO_COLUMN("006"),
    NO_RUN("007"),
    NO_OUTPUT("008");

    private final Declaration declaration;

    WhyError(String number) {
        declaration = new Declaration("RNK-WHY-" + number, ErrorType.USER, ExitStatus.BAD_INPUT);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }

    @Override
    public ErrorCategory category() {
        return switch (this) {
            case NO_ROW -> ErrorCategory.NOT_FOUND;
            case CHANGED -> ErrorCategory.CONFLICT;
            default -> ErrorCode.Declared.super.category();
        };
    }
}
