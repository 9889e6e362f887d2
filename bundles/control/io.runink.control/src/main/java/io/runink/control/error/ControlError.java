package io.runink.control.error;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Errors that reject a run before it starts. Explained in {@code docs/errors/control.md}. */
public enum ControlError implements ErrorCode.Declared {
    HERD_UNKNOWN("RNK-CONTROL-001", ErrorType.USER, ExitStatus.BAD_INPUT),
    ISOLATION("RNK-CONTROL-002", ErrorType.RESOURCES, ExitStatus.REFUSED),
    SOURCE("RNK-CONTROL-003", ErrorType.USER, ExitStatus.BAD_INPUT),
    NODE_UNKNOWN("RNK-CONTROL-004", ErrorType.USER, ExitStatus.USAGE),
    SERVICE_LATE("RNK-CONTROL-005", ErrorType.INTERNAL, ExitStatus.DEFECT),
    SAME_FILE("RNK-CONTROL-006", ErrorType.USER, ExitStatus.BAD_INPUT),
    URI("RNK-CONTROL-007", ErrorType.USER, ExitStatus.BAD_INPUT),
    HOME("RNK-CONTROL-008", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    NOT_VISIBLE("RNK-CONTROL-009", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    TRIED_AGAIN("RNK-CONTROL-010", ErrorType.EXTERNAL, ExitStatus.DONE),
    HERD_UNCLEAR("RNK-CONTROL-011", ErrorType.USER, ExitStatus.BAD_INPUT),
    COMMITTING("RNK-CONTROL-012", ErrorType.USER, ExitStatus.BAD_INPUT),
    FOLDER("RNK-CONTROL-013", ErrorType.USER, ExitStatus.BAD_INPUT),
    HOST_UNDECLARED("RNK-CONTROL-014", ErrorType.USER, ExitStatus.REFUSED),
    WAITED("RNK-CONTROL-015", ErrorType.RESOURCES, ExitStatus.REFUSED),
    NO_SERVER("RNK-CONTROL-016", ErrorType.USER, ExitStatus.REFUSED),
    NOT_STOPPED("RNK-CONTROL-017", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    NO_SCHEDULE("RNK-CONTROL-018", ErrorType.USER, ExitStatus.USAGE),
    NO_FOLDER("RNK-CONTROL-019", ErrorType.USER, ExitStatus.BAD_INPUT),
    ROWS_LOST("RNK-CONTROL-020", ErrorType.USER, ExitStatus.BAD_INPUT),
    NO_PARTITION("RNK-CONTROL-021", ErrorType.USER, ExitStatus.BAD_INPUT),
    SHARED_OUTPUT("RNK-CONTROL-022", ErrorType.USER, ExitStatus.BAD_INPUT),
    PARTITIONS_MEET("RNK-CONTROL-023", ErrorType.USER, ExitStatus.BAD_INPUT),
    READS_ON("RNK-CONTROL-024", ErrorType.USER, ExitStatus.BAD_INPUT),
    BAD_PARTITION("RNK-CONTROL-025", ErrorType.USER, ExitStatus.USAGE),
    OWN_OUTPUT("RNK-CONTROL-026", ErrorType.USER, ExitStatus.BAD_INPUT),
    NO_AGE("RNK-CONTROL-027", ErrorType.USER, ExitStatus.BAD_INPUT),
    LOOP("RNK-CONTROL-028", ErrorType.USER, ExitStatus.BAD_INPUT),
    NODE_SILENT("RNK-CONTROL-029", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    ENGINE_UNKNOWN("RNK-CONTROL-040", ErrorType.USER, ExitStatus.BAD_INPUT),
    FILES_ELSEWHERE("RNK-CONTROL-041", ErrorType.RESOURCES, ExitStatus.REFUSED),
    RESERVED_DIRECTORY("RNK-CONTROL-042", ErrorType.USER, ExitStatus.BAD_INPUT),
    SETTING_INVALID("RNK-CONTROL-043", ErrorType.USER, ExitStatus.BAD_INPUT),
    NOT_CONTINUOUS("RNK-CONTROL-045", ErrorType.USER, ExitStatus.BAD_INPUT),
    UNDETERMINED_PARTITION("RNK-CONTROL-046", ErrorType.USER, ExitStatus.BAD_INPUT),
    ZONES_DIFFER("RNK-CONTROL-047", ErrorType.USER, ExitStatus.BAD_INPUT),
    NOT_PRODUCED("RNK-CONTROL-048", ErrorType.USER, ExitStatus.BAD_INPUT),
    PARTITION_SKIPPED("RNK-CONTROL-049", ErrorType.USER, ExitStatus.BAD_INPUT),
    MASK_MISSING("RNK-CONTROL-060", ErrorType.USER, ExitStatus.REFUSED),
    MASK_UNCONFIRMED("RNK-CONTROL-061", ErrorType.USER, ExitStatus.REFUSED);

    private final Declaration declaration;

    ControlError(String code, ErrorType type, ExitStatus exit) {
        declaration = new Declaration(code, type, exit);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
