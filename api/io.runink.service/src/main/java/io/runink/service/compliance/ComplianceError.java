package io.runink.service.compliance;

import io.runink.api.error.ErrorCategory;
import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** The errors of compliance reports, which are documented in {@code docs/errors/compliance.md}. */
public enum ComplianceError implements ErrorCode.Declared {
    NO_KEY("001", ExitStatus.BAD_INPUT),
    NO_EVIDENCE("002", ExitStatus.BAD_INPUT),
    BAD_PERIOD("003", ExitStatus.BAD_INPUT),
    NO_ERASURE("004", ExitStatus.BAD_INPUT),
    ERASURE_OWN("005", ExitStatus.REFUSED),
    ERASURE_BEGUN("006", ExitStatus.REFUSED),
    RUN_OPEN("007", ExitStatus.REFUSED),
    ERASURE_RUNNING("008", ExitStatus.REFUSED),
    SUBJECT_UNCLEAR("009", ExitStatus.BAD_INPUT),
    NO_LIFT("010", ExitStatus.REFUSED),
    /** A warning. */
    ERASURE_UNDONE("011", ExitStatus.FINDINGS),
    /** A warning. */
    OLDER_NODE("012", ExitStatus.FINDINGS),
    BAD_ATTESTATION("013", ExitStatus.BAD_INPUT);

    private final Declaration declaration;

    ComplianceError(String number, ExitStatus exit) {
        declaration = new Declaration("RNK-COMPLIANCE-" + number, ErrorType.USER, exit);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }

    @Override
    public ErrorCategory category() {
        return switch (this) {
            case NO_ERASURE -> ErrorCategory.NOT_FOUND;
            case ERASURE_BEGUN, RUN_OPEN, ERASURE_RUNNING, NO_LIFT -> ErrorCategory.CONFLICT;
            default -> ErrorCode.Declared.super.category();
        };
    }
}
