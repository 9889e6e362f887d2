package io.runink.service.plan;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** The errors and findings of a plan. They are explained in docs/errors/change.md. */
public enum ChangeError implements ErrorCode.Declared {
    NO_ENVIRONMENT("001", ExitStatus.USAGE),
    INVALID("002", ExitStatus.BAD_INPUT),
    NAME("003", ExitStatus.BAD_INPUT),
    OWNED("004", ExitStatus.FINDINGS),
    BREAKS("005", ExitStatus.FINDINGS),
    VERSION("006", ExitStatus.FINDINGS),
    SECRET("007", ExitStatus.FINDINGS),
    BOOKMARK_LOST("008", ExitStatus.FINDINGS),
    PERSONAL("009", ExitStatus.FINDINGS),
    RUNS_TWICE("010", ExitStatus.FINDINGS),
    HERD_FILE("011", ExitStatus.FINDINGS),
    TRY_FAILED("012", ExitStatus.FINDINGS),
    RENAME("013", ExitStatus.FINDINGS),
    RETAINED("014", ExitStatus.FINDINGS),
    DRAFT("015", ExitStatus.BAD_INPUT);

    private final Declaration declaration;

    ChangeError(String number, ExitStatus exit) {
        declaration = new Declaration("RNK-CHANGE-" + number, ErrorType.USER, exit);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
