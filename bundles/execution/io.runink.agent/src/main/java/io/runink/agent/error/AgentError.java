package io.runink.agent.error;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Errors in the execution of a run. {@code docs/errors/agent.md} explains each by its code. */
public enum AgentError implements ErrorCode.Declared {
    INPUT("RNK-AGENT-001", ErrorType.USER, ExitStatus.BAD_INPUT),
    OUTPUT("RNK-AGENT-002", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    SLICE_SIGNAL("RNK-AGENT-003", ErrorType.EXTERNAL, ExitStatus.RUN_FAILED),
    SLICE_MEMORY("RNK-AGENT-004", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    SLICE_EXIT("RNK-AGENT-005", ErrorType.INTERNAL, ExitStatus.RUN_FAILED),
    AGENT_GONE("RNK-AGENT-006", ErrorType.EXTERNAL, ExitStatus.RUN_FAILED),
    ASSERTION("RNK-AGENT-007", ErrorType.EXTERNAL, ExitStatus.RUN_FAILED),
    DEFECT("RNK-AGENT-008", ErrorType.INTERNAL, ExitStatus.DEFECT),
    DISTRIBUTION("RNK-AGENT-009", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    SCRATCH("RNK-AGENT-010", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    COMMAND("RNK-AGENT-011", ErrorType.USER, ExitStatus.RUN_FAILED),
    COMMAND_MISSING("RNK-AGENT-012", ErrorType.USER, ExitStatus.RUN_FAILED),
    COMMAND_FILE("RNK-AGENT-013", ErrorType.USER, ExitStatus.BAD_INPUT),
    TIMEOUT("RNK-AGENT-014", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    STAGED_CHANGED("RNK-AGENT-015", ErrorType.EXTERNAL, ExitStatus.RUN_FAILED),
    NO_SECRET("RNK-AGENT-016", ErrorType.USER, ExitStatus.REFUSED),
    SECRET_FILE("RNK-AGENT-017", ErrorType.USER, ExitStatus.REFUSED),
    HOST_REFUSED("RNK-AGENT-018", ErrorType.USER, ExitStatus.REFUSED),
    RECORDING("RNK-AGENT-019", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    NOTHING_PASSED("RNK-AGENT-020", ErrorType.USER, ExitStatus.DONE),
    INCOMPLETE_SOURCE("RNK-AGENT-051", ErrorType.USER, ExitStatus.FINDINGS),
    VALUES_DIFFER("RNK-AGENT-052", ErrorType.EXTERNAL, ExitStatus.DONE),
    LAYOUT_UNKNOWN("RNK-AGENT-053", ErrorType.EXTERNAL, ExitStatus.DONE),
    ERASED_KEYS("RNK-AGENT-054", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    KEY_UNREAD("RNK-AGENT-055", ErrorType.USER, ExitStatus.DONE),
    WOULD_EMPTY("RNK-AGENT-050", ErrorType.USER, ExitStatus.FINDINGS),
    /** A warning: a sink deletes nothing, because the run does not read the complete dataset. */
    NOTHING_DELETED("RNK-AGENT-040", ErrorType.USER, ExitStatus.FINDINGS),
    INPUT_CHANGED("RNK-AGENT-021", ErrorType.EXTERNAL, ExitStatus.RUN_FAILED),
    GIVEN_UP("RNK-AGENT-022", ErrorType.EXTERNAL, ExitStatus.RUN_FAILED),
    SINK_COMMIT("RNK-AGENT-023", ErrorType.EXTERNAL, ExitStatus.RUN_FAILED),
    OUTPUT_AWAITED("RNK-AGENT-024", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    NOT_UNDONE("RNK-AGENT-025", ErrorType.EXTERNAL, ExitStatus.DONE),
    UNDO_LOG("RNK-AGENT-026", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    HOST_UNREACHABLE("RNK-AGENT-027", ErrorType.EXTERNAL, ExitStatus.RUN_FAILED),
    CANCELLED("RNK-AGENT-028", ErrorType.USER, ExitStatus.RUN_FAILED),
    NO_REPAIRS("RNK-AGENT-029", ErrorType.USER, ExitStatus.BAD_INPUT),
    INPUT_JOURNAL("RNK-AGENT-030", ErrorType.USER, ExitStatus.BAD_INPUT),
    SINK_MISSING("RNK-AGENT-031", ErrorType.INTERNAL, ExitStatus.RUN_FAILED),
    BUILD_TOO_LARGE("RNK-AGENT-032", ErrorType.USER, ExitStatus.REFUSED),
    SECRET_AWAY("RNK-AGENT-033", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    NODE_SILENT("RNK-AGENT-034", ErrorType.EXTERNAL, ExitStatus.RUN_FAILED),
    SEVERAL_NODES("RNK-AGENT-035", ErrorType.RESOURCES, ExitStatus.DONE),
    QUEUE_DETACHED("RNK-AGENT-103", ErrorType.RESOURCES, ExitStatus.DONE),
    SCRATCH_EXCEEDED("RNK-AGENT-060", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    THREADED_QUERY("RNK-AGENT-061", ErrorType.USER, ExitStatus.DONE),
    BOOKMARK_DATASET("RNK-AGENT-080", ErrorType.USER, ExitStatus.BAD_INPUT),
    BOOKMARK_SINKS("RNK-AGENT-081", ErrorType.USER, ExitStatus.BAD_INPUT),
    BOOKMARK_NEW("RNK-AGENT-082", ErrorType.USER, ExitStatus.DONE),
    ROLE_NOT_GRANTED("RNK-AGENT-090", ErrorType.USER, ExitStatus.REFUSED),
    NO_IDENTITY("RNK-AGENT-091", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    CHANGE_LOG("RNK-AGENT-120", ErrorType.USER, ExitStatus.RUN_FAILED),
    CHANGES_FILTERED("RNK-AGENT-121", ErrorType.USER, ExitStatus.FINDINGS),
    WEAK_MASK("RNK-AGENT-130", ErrorType.USER, ExitStatus.DONE),
    ROLE_DENIED("RNK-AGENT-092", ErrorType.USER, ExitStatus.REFUSED),
    TOKEN_SERVICE("RNK-AGENT-093", ErrorType.EXTERNAL, ExitStatus.RUN_FAILED);

    private final Declaration declaration;

    AgentError(String code, ErrorType type, ExitStatus exit) {
        declaration = new Declaration(code, type, exit);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
