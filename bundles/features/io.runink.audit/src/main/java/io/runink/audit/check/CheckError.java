package io.runink.audit.check;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Error codes for workspace checks. Explained in {@code docs/errors/check.md}. */
public enum CheckError implements ErrorCode.Declared {
    NO_SCENARIO("001", ExitStatus.BAD_INPUT),
    NAME_TAKEN("002", ExitStatus.BAD_INPUT),
    NO_CONTRACT("003", ExitStatus.BAD_INPUT),
    NOT_FORMATTED("004", ExitStatus.FINDINGS),
    TEST_FAILED("005", ExitStatus.FINDINGS),
    VERSION("006", ExitStatus.FINDINGS),
    INCOMPATIBLE("007", ExitStatus.FINDINGS),
    PERSONAL_UNMARKED("008", ExitStatus.FINDINGS),
    REVISION("009", ExitStatus.BAD_INPUT),
    SKIPPED("101", ExitStatus.DONE),
    RISK("102", ExitStatus.DONE),
    ISOLATION("103", ExitStatus.DONE),
    IGNORED("104", ExitStatus.DONE),
    UNMATCHED("105", ExitStatus.DONE);

    private final Declaration declaration;

    CheckError(String number, ExitStatus exit) {
        declaration = new Declaration("RNK-CHECK-" + number, ErrorType.USER, exit);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
