package io.runink.barn.state.decision;

import io.runink.api.error.ErrorCategory;
import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Error codes for commands that the Barn rejects and for failures of the Barn itself. */
public enum BarnError implements ErrorCode.Declared {
    UNKNOWN_HERD("001", ErrorType.USER, ExitStatus.BAD_INPUT),
    RUN_TAKEN("002", ErrorType.INTERNAL, ExitStatus.DEFECT),
    CONTRACT_CHANGED("003", ErrorType.USER, ExitStatus.BAD_INPUT),
    UNKNOWN_RUN("004", ErrorType.USER, ExitStatus.BAD_INPUT),
    NOT_PENDING("005", ErrorType.INTERNAL, ExitStatus.DEFECT),
    FOREIGN_ASSIGNMENT("006", ErrorType.INTERNAL, ExitStatus.DEFECT),
    NOT_RUNNING("007", ErrorType.INTERNAL, ExitStatus.RUN_FAILED),
    STALE_TOKEN("008", ErrorType.INTERNAL, ExitStatus.RUN_FAILED),
    MUST_COMPLETE("009", ErrorType.INTERNAL, ExitStatus.RUN_FAILED),
    NO_END("010", ErrorType.INTERNAL, ExitStatus.DEFECT),
    TOO_LARGE("011", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    NOT_HELD("012", ErrorType.USER, ExitStatus.REFUSED),
    VAULT_CHANGED("013", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    UNKNOWN_SECRET("014", ErrorType.USER, ExitStatus.BAD_INPUT),
    VAULT_FULL("015", ErrorType.USER, ExitStatus.REFUSED),
    FORBIDDEN("016", ErrorType.USER, ExitStatus.REFUSED),
    LOG_INCOMPLETE("017", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    LOG_KEY("018", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    BOOKMARK_MOVED("019", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    NO_ANSWER("020", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    UNSAFE_SETTING("021", ErrorType.INTERNAL, ExitStatus.DEFECT),
    DAMAGED("022", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    CANNOT_START("023", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    COMPACTED("024", ErrorType.INTERNAL, ExitStatus.DEFECT),
    FUTURE_REVISION("025", ErrorType.INTERNAL, ExitStatus.DEFECT),
    CLOSED("026", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    NEWER_FORMAT("027", ErrorType.USER, ExitStatus.BAD_INPUT),
    DIVERGED("028", ErrorType.INTERNAL, ExitStatus.DEFECT),
    OLDER_NODE("029", ErrorType.USER, ExitStatus.REFUSED),
    BAD_MEMBER("030", ErrorType.USER, ExitStatus.BAD_INPUT),
    NO_CERTIFICATE("031", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    REMOVED("032", ErrorType.USER, ExitStatus.REFUSED),
    NOT_EMPTY("033", ErrorType.USER, ExitStatus.REFUSED),
    SERVER_RUNS("034", ErrorType.USER, ExitStatus.REFUSED),
    FILES("035", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    CANNOT_CANCEL("036", ErrorType.USER, ExitStatus.REFUSED),
    CANCELLED("037", ErrorType.USER, ExitStatus.RUN_FAILED),
    NO_ROOM("038", ErrorType.RESOURCES, ExitStatus.REFUSED),
    UNKNOWN_DEPLOYMENT("039", ErrorType.USER, ExitStatus.BAD_INPUT),
    UNKNOWN_BACKFILL("040", ErrorType.USER, ExitStatus.BAD_INPUT),
    NO_PARTITIONS("041", ErrorType.USER, ExitStatus.BAD_INPUT),
    BACKFILLS_FULL("042", ErrorType.USER, ExitStatus.REFUSED),
    UNKNOWN_RECEIVER("043", ErrorType.USER, ExitStatus.BAD_INPUT),
    UNKNOWN_HOOK("044", ErrorType.USER, ExitStatus.BAD_INPUT),
    BAD_KEY("045", ErrorType.USER, ExitStatus.BAD_INPUT),
    SESSION_CHANGED("046", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    ROWS_SETTLED("047", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    UNKNOWN_NODE("048", ErrorType.USER, ExitStatus.BAD_INPUT),
    NODE_LOST("049", ErrorType.RESOURCES, ExitStatus.REFUSED),
    NODE_WORKS("050", ErrorType.USER, ExitStatus.REFUSED),
    NODE_UNFIT("051", ErrorType.RESOURCES, ExitStatus.REFUSED),
    NODES_LOST("052", ErrorType.INTERNAL, ExitStatus.RUN_FAILED),
    NODE_FORGOTTEN("053", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    OUTPUT_TAKEN("054", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    STALE_PLAN("055", ErrorType.USER, ExitStatus.REFUSED),
    OTHER_PROJECT("056", ErrorType.USER, ExitStatus.REFUSED),
    SCENARIO_IN_USE("057", ErrorType.USER, ExitStatus.REFUSED),
    FACT_CHANGED("058", ErrorType.RESOURCES, ExitStatus.REFUSED),
    NOT_REPLICATED("059", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    NOT_CURRENT("060", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    TOKEN_REFUSED("080", ErrorType.USER, ExitStatus.REFUSED),
    JOIN_UNANSWERED("081", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    VOTER_ONLY("082", ErrorType.USER, ExitStatus.REFUSED),
    UNKNOWN_TOKEN("083", ErrorType.USER, ExitStatus.BAD_INPUT),
    RESTRICTED_WORKER("084", ErrorType.USER, ExitStatus.REFUSED),
    WORKER_NEEDED("085", ErrorType.USER, ExitStatus.REFUSED),
    STALE_CONTRACT("070", ErrorType.USER, ExitStatus.REFUSED),
    NOT_APPROVED("071", ErrorType.USER, ExitStatus.REFUSED),
    DUPLICATE_WORK("072", ErrorType.USER, ExitStatus.REFUSED);

    private final Declaration declaration;

    BarnError(String number, ErrorType type, ExitStatus exit) {
        declaration = new Declaration("RNK-BARN-" + number, type, exit);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }

    @Override
    public ErrorCategory category() {
        return switch (this) {
            case UNKNOWN_HERD,
                    UNKNOWN_RUN,
                    UNKNOWN_SECRET,
                    UNKNOWN_DEPLOYMENT,
                    UNKNOWN_BACKFILL,
                    UNKNOWN_RECEIVER,
                    UNKNOWN_HOOK,
                    UNKNOWN_TOKEN,
                    UNKNOWN_NODE ->
                    ErrorCategory.NOT_FOUND;
            case NOT_HELD, CANNOT_CANCEL, NODE_LOST, NODE_WORKS, DUPLICATE_WORK ->
                    ErrorCategory.CONFLICT;
            case STALE_PLAN, OTHER_PROJECT, SCENARIO_IN_USE, FACT_CHANGED -> ErrorCategory.CONFLICT;
            case COMPACTED, FUTURE_REVISION -> ErrorCategory.GONE;
            case NO_ANSWER, CLOSED, NOT_REPLICATED, NOT_CURRENT -> ErrorCategory.UNAVAILABLE;
            default -> ErrorCode.Declared.super.category();
        };
    }
}
