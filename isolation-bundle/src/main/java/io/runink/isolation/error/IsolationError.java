package io.runink.isolation.error;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;
import java.io.IOException;

/** Isolation errors. Explained in {@code docs/errors/isolation.md}. */
public enum IsolationError implements ErrorCode.Declared {
    /** The machine does not provide the requested level. */
    LEVEL_MISSING("RNK-ISOLATION-001", ErrorType.USER, ExitStatus.REFUSED),
    /** This module does not handle the level, or the request is invalid. */
    BAD_REQUEST("RNK-ISOLATION-002", ErrorType.INTERNAL, ExitStatus.DEFECT),
    /** A path to bind is missing, or readable only by its owner. */
    BIND("RNK-ISOLATION-003", ErrorType.USER, ExitStatus.REFUSED),
    /** The process did not start in its sandbox. */
    START("RNK-ISOLATION-004", ErrorType.EXTERNAL, ExitStatus.RUN_FAILED),
    /** The process started, but a part of its sandbox is missing. */
    WALL_MISSING("RNK-ISOLATION-005", ErrorType.INTERNAL, ExitStatus.REFUSED),
    /** The cgroup cannot be created or limited. */
    CGROUP("RNK-ISOLATION-006", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    /** A slice with that name is already running. */
    NAME_TAKEN("RNK-ISOLATION-007", ErrorType.INTERNAL, ExitStatus.RUN_FAILED),
    /** A slice cannot listen for some of its hosts. */
    LISTENING("RNK-ISOLATION-008", ErrorType.EXTERNAL, ExitStatus.RUN_FAILED);

    private final Declaration declaration;

    IsolationError(String code, ErrorType type, ExitStatus exit) {
        declaration = new Declaration(code, type, exit);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }

    /** Returns a short description of an I/O failure. */
    public static String reason(IOException e) {
        String reason = e instanceof java.nio.file.FileSystemException it ? it.getReason() : null;
        if (reason != null) {
            return reason;
        }
        String message = e.getMessage();
        return e.getClass().getSimpleName() + (message == null ? "" : " " + message);
    }
}
