package io.runink.audit;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/**
 * Error codes for failed audits and, from 101, for audit findings. Explained in {@code
 * docs/errors/audit.md}.
 */
public enum AuditError implements ErrorCode.Declared {
    /** The data file is missing or unreadable. */
    GOLDEN_MISSING("001", ErrorType.USER, ExitStatus.BAD_INPUT),
    /** The scenario has several sources, and the data file does not identify one. */
    SOURCE_UNCLEAR("002", ErrorType.USER, ExitStatus.BAD_INPUT),
    /** The run failed without reporting an error. */
    RUN_FAILED("003", ErrorType.INTERNAL, ExitStatus.RUN_FAILED),
    /** A working file of the audit cannot be written or read. */
    WORK_FILES("004", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    /** The labels are not in the format that synth writes. */
    LABELS_UNREADABLE("005", ErrorType.USER, ExitStatus.BAD_INPUT),

    /** A row labeled invalid was accepted. */
    ROW_ACCEPTED("101", ErrorType.USER, ExitStatus.FINDINGS),
    /** A row labeled invalid was rejected by a different rule. */
    ROW_OTHER_RULE("102", ErrorType.USER, ExitStatus.FINDINGS),
    /** A row without a label was rejected. */
    ROW_REJECTED("103", ErrorType.USER, ExitStatus.FINDINGS),
    /** A column looks like personal data but is not marked. */
    PERSONAL_UNMARKED("104", ErrorType.USER, ExitStatus.FINDINGS),
    /** A personal column reaches a sink unmarked and unmasked. */
    PERSONAL_AT_SINK("105", ErrorType.USER, ExitStatus.FINDINGS),
    /** A contract is unused. */
    CONTRACT_UNUSED("106", ErrorType.USER, ExitStatus.FINDINGS),
    /** The data has a column that no contract declares. */
    COLUMN_UNKNOWN("107", ErrorType.USER, ExitStatus.FINDINGS),
    /** A contract declares a column that never has a value in the data. */
    COLUMN_NEVER("108", ErrorType.USER, ExitStatus.FINDINGS),
    /** A Python function raised an exception, and the data has no labels. */
    FUNCTION_RAISED("109", ErrorType.USER, ExitStatus.FINDINGS);

    private final Declaration declaration;

    AuditError(String number, ErrorType type, ExitStatus exit) {
        declaration = new Declaration("RNK-AUDIT-" + number, type, exit);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
