package io.runink.relational.task;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Errors of tasks that run SQL. */
public enum ScriptError implements ErrorCode.Declared {
    /** The script or an option is invalid. */
    INVALID("RNK-SCRIPT-001", ErrorType.USER, ExitStatus.BAD_INPUT),
    /** The script cannot run in one transaction. */
    NOT_TRANSACTIONAL("RNK-SCRIPT-002", ErrorType.USER, ExitStatus.BAD_INPUT),
    /** The server rejected a statement. */
    FAILED("RNK-SCRIPT-003", ErrorType.USER, ExitStatus.RUN_FAILED),
    /** A statement failed for a reason that may pass. */
    INTERRUPTED("RNK-SCRIPT-004", ErrorType.EXTERNAL, ExitStatus.RUN_FAILED),
    /** It is unknown whether the server committed. */
    UNCERTAIN("RNK-SCRIPT-005", ErrorType.EXTERNAL, ExitStatus.RUN_FAILED),
    /** The final query returns too much. */
    RESULT_TOO_LARGE("RNK-SCRIPT-006", ErrorType.USER, ExitStatus.RUN_FAILED),
    /** The task's key cannot be stored. */
    COMMIT_LOG("RNK-SCRIPT-007", ErrorType.USER, ExitStatus.BAD_INPUT);

    private final Declaration declaration;

    ScriptError(String code, ErrorType type, ExitStatus exit) {
        declaration = new Declaration(code, type, exit);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
