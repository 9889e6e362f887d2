package io.runink.web.http;

import io.runink.api.error.ErrorCategory;
import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** The errors of the HTTP server; {@code docs/errors/web.md} explains each. */
public enum WebError implements ErrorCode.Declared {
    CANNOT_LISTEN("001", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    TLS_NEEDED("002", ErrorType.USER, ExitStatus.REFUSED),
    BAD_CERTIFICATE("003", ErrorType.USER, ExitStatus.BAD_INPUT),
    NOT_SIGNED_IN("004", ErrorType.USER, ExitStatus.REFUSED),
    NO_SUCH_PATH("005", ErrorType.USER, ExitStatus.USAGE),
    WRONG_METHOD("006", ErrorType.USER, ExitStatus.USAGE),
    BAD_REQUEST("007", ErrorType.USER, ExitStatus.USAGE),
    TOO_LARGE("008", ErrorType.USER, ExitStatus.USAGE),
    TOO_MANY("009", ErrorType.USER, ExitStatus.REFUSED),
    FOREIGN_PAGE("010", ErrorType.USER, ExitStatus.REFUSED),
    NO_ANSWER("011", ErrorType.INTERNAL, ExitStatus.DEFECT),
    KEY_TAKEN("012", ErrorType.USER, ExitStatus.BAD_INPUT),
    CHANGED("013", ErrorType.USER, ExitStatus.REFUSED),
    NEEDS_NODE("014", ErrorType.USER, ExitStatus.USAGE),
    UPLOAD_FORBIDDEN("015", ErrorType.USER, ExitStatus.REFUSED);

    private final Declaration declaration;

    WebError(String number, ErrorType type, ExitStatus exit) {
        declaration = new Declaration("RNK-WEB-" + number, type, exit);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }

    @Override
    public ErrorCategory category() {
        return switch (this) {
            case NOT_SIGNED_IN -> ErrorCategory.UNAUTHENTICATED;
            case NO_SUCH_PATH -> ErrorCategory.NOT_FOUND;
            case WRONG_METHOD -> ErrorCategory.UNSUPPORTED;
            case CHANGED -> ErrorCategory.PRECONDITION_FAILED;
            case TOO_LARGE -> ErrorCategory.TOO_LARGE;
            case TOO_MANY -> ErrorCategory.RATE_LIMITED;
            default -> ErrorCode.Declared.super.category();
        };
    }
}
