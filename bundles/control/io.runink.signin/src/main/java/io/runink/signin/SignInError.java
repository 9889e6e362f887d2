package io.runink.signin;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Error codes for sign-in, explained in {@code docs/errors/signin.md}. */
public enum SignInError implements ErrorCode.Declared {
    NO_PROVIDER("001", ErrorType.USER, ExitStatus.REFUSED),
    BAD_SETTING("002", ErrorType.USER, ExitStatus.BAD_INPUT),
    PROVIDER_AWAY("003", ErrorType.EXTERNAL, ExitStatus.RUN_FAILED),
    BAD_TOKEN("004", ErrorType.USER, ExitStatus.REFUSED),
    OTHER_ISSUER("005", ErrorType.USER, ExitStatus.REFUSED),
    OTHER_AUDIENCE("006", ErrorType.USER, ExitStatus.REFUSED),
    EXPIRED("007", ErrorType.USER, ExitStatus.REFUSED),
    NOT_YET_VALID("008", ErrorType.USER, ExitStatus.REFUSED),
    NO_ACCESS_TOKEN("009", ErrorType.USER, ExitStatus.REFUSED),
    NO_NAME("010", ErrorType.USER, ExitStatus.REFUSED),
    TOO_MANY_GROUPS("011", ErrorType.USER, ExitStatus.REFUSED),
    SESSION_ENDED("012", ErrorType.USER, ExitStatus.REFUSED),
    UNKNOWN_ATTEMPT("013", ErrorType.USER, ExitStatus.REFUSED),
    REFUSED_BY_PROVIDER("014", ErrorType.EXTERNAL, ExitStatus.REFUSED),
    LINK_SPENT("015", ErrorType.USER, ExitStatus.REFUSED),
    NOT_LOCAL("016", ErrorType.USER, ExitStatus.REFUSED),
    OTHER_SITE("017", ErrorType.USER, ExitStatus.REFUSED),
    UNKNOWN_PAGE("018", ErrorType.USER, ExitStatus.BAD_INPUT);

    private final Declaration declaration;

    SignInError(String number, ErrorType type, ExitStatus exit) {
        declaration = new Declaration("RNK-SIGNIN-" + number, type, exit);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
