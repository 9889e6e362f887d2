package io.runink.service.deploy;

import io.runink.api.error.ErrorCategory;
import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** The errors of {@link ProjectService}. They are explained in docs/errors/apply.md. */
public enum ApplyError implements ErrorCode.Declared {
    STALE("001", ExitStatus.REFUSED),
    OTHER_WORKSPACE("002", ExitStatus.REFUSED),
    NO_PLAN("003", ExitStatus.BAD_INPUT),
    NO_PREVIOUS("004", ExitStatus.BAD_INPUT),
    ENVIRONMENT_CHANGED("005", ExitStatus.REFUSED);

    private final Declaration declaration;

    ApplyError(String number, ExitStatus exit) {
        declaration = new Declaration("RNK-APPLY-" + number, ErrorType.USER, exit);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }

    @Override
    public ErrorCategory category() {
        return switch (this) {
            case STALE, OTHER_WORKSPACE, ENVIRONMENT_CHANGED -> ErrorCategory.CONFLICT;
            case NO_PREVIOUS -> ErrorCategory.NOT_FOUND;
            case NO_PLAN -> ErrorCategory.INVALID_INPUT;
        };
    }
}
