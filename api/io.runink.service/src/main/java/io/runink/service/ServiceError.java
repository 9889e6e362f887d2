package io.runink.service;

import io.runink.api.error.ErrorCategory;
import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** The command-line errors, which are documented in {@code docs/errors/cli.md}. */
public enum ServiceError implements ErrorCode.Declared {
    UNKNOWN_COMMAND("001", ErrorType.USER, ExitStatus.USAGE),
    WRONG_USAGE("002", ErrorType.USER, ExitStatus.USAGE),
    BAD_HERD_NAME("003", ErrorType.USER, ExitStatus.USAGE),
    SERVICE_MISSING("004", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    UNREADABLE("005", ErrorType.USER, ExitStatus.BAD_INPUT),
    UNWRITABLE("006", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    HERD_UNKNOWN("007", ErrorType.USER, ExitStatus.BAD_INPUT),
    RUN_UNKNOWN("008", ErrorType.USER, ExitStatus.BAD_INPUT),
    EXAMPLE_MISSING("009", ErrorType.EXTERNAL, ExitStatus.BAD_INPUT),
    DATASET_UNKNOWN("010", ErrorType.USER, ExitStatus.USAGE),
    VERSION_TAKEN("011", ErrorType.USER, ExitStatus.BAD_INPUT),
    CONTRACT_UNKNOWN("012", ErrorType.USER, ExitStatus.BAD_INPUT),
    NOT_UTF8("013", ErrorType.USER, ExitStatus.BAD_INPUT),
    SLICE_UNKNOWN("014", ErrorType.USER, ExitStatus.BAD_INPUT),
    POLICY_UNKNOWN("015", ErrorType.USER, ExitStatus.BAD_INPUT),
    DECISION_DIFFERS("016", ErrorType.USER, ExitStatus.FINDINGS),
    FORBIDDEN("017", ErrorType.USER, ExitStatus.REFUSED),
    BAD_PLUGIN_NAME("020", ErrorType.USER, ExitStatus.USAGE),
    PROJECT_EXISTS("021", ErrorType.USER, ExitStatus.BAD_INPUT),
    NO_PROJECT("022", ErrorType.USER, ExitStatus.BAD_INPUT),
    PLUGIN_BROKEN("023", ErrorType.USER, ExitStatus.BAD_INPUT),
    NO_SERVER("024", ErrorType.USER, ExitStatus.USAGE),
    NOTHING_TO_REPLAY("025", ErrorType.USER, ExitStatus.BAD_INPUT),
    ROWS_LEFT_OUT("026", ErrorType.USER, ExitStatus.DONE),
    DEPLOYMENT_UNKNOWN("027", ErrorType.USER, ExitStatus.BAD_INPUT),
    NOTICE_UNKNOWN("028", ErrorType.USER, ExitStatus.BAD_INPUT),
    RECEIVER_UNKNOWN("029", ErrorType.USER, ExitStatus.BAD_INPUT),
    BACKFILL_UNKNOWN("030", ErrorType.USER, ExitStatus.BAD_INPUT),
    NOTHING_TO_FILL("031", ErrorType.USER, ExitStatus.BAD_INPUT),
    NOT_RETRIABLE("032", ErrorType.USER, ExitStatus.BAD_INPUT),
    CODE_GONE("033", ErrorType.USER, ExitStatus.BAD_INPUT),
    NO_CONSOLE("034", ErrorType.USER, ExitStatus.USAGE),
    DAG_UNKNOWN("035", ErrorType.USER, ExitStatus.BAD_INPUT),
    NO_REJECTED_ROWS("036", ErrorType.USER, ExitStatus.BAD_INPUT),
    APPROVAL_MISSING("037", ErrorType.USER, ExitStatus.REFUSED),
    APPROVAL_OWN("038", ErrorType.USER, ExitStatus.REFUSED),
    NOT_COMPILED("039", ErrorType.USER, ExitStatus.DONE),
    SERVER_AWAY("040", ErrorType.EXTERNAL, ExitStatus.RUN_FAILED),
    SERVER_REFUSED("041", ErrorType.USER, ExitStatus.REFUSED),
    CONTEXT_UNKNOWN("042", ErrorType.USER, ExitStatus.BAD_INPUT),
    NODE_UNKNOWN("043", ErrorType.USER, ExitStatus.BAD_INPUT),
    REMOTE_PATH("044", ErrorType.USER, ExitStatus.REFUSED),
    ENGINE_UNKNOWN("050", ErrorType.USER, ExitStatus.BAD_INPUT),
    ARTIFACT_UNKNOWN("051", ErrorType.USER, ExitStatus.BAD_INPUT),
    FILES_REPEATED("065", ErrorType.USER, ExitStatus.DONE),
    /** A warning: a deployment writes in a dataset that triggers it, but does not loop. */
    OWN_OUTPUT("066", ErrorType.USER, ExitStatus.DONE),
    INTERNAL("070", ErrorType.INTERNAL, ExitStatus.DEFECT),
    FILES_MISSING("071", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    KEY_IN_USE("072", ErrorType.EXTERNAL, ExitStatus.REFUSED),
    NOT_APPLIED("078", ErrorType.USER, ExitStatus.FINDINGS),
    NOT_CONFIRMED("079", ErrorType.RESOURCES, ExitStatus.DONE),
    OVERRIDDEN("080", ErrorType.USER, ExitStatus.DONE),
    /** A warning: the decision log lacks a change by the owner. */
    NOT_LOGGED("081", ErrorType.USER, ExitStatus.DONE),
    /** A warning: a voting node executes the command of a worker. */
    FORWARDED("082", ErrorType.USER, ExitStatus.DONE),
    NOT_FORWARDED("083", ErrorType.RESOURCES, ExitStatus.REFUSED),
    FORWARD_LOST("084", ErrorType.RESOURCES, ExitStatus.RUN_FAILED),
    NOT_ADOPTED("090", ErrorType.USER, ExitStatus.BAD_INPUT),
    /** A warning: only a contract states that the values of a source are masked. */
    MASK_UNCONFIRMED("091", ErrorType.USER, ExitStatus.DONE),
    SERVER_REQUIRED("099", ErrorType.USER, ExitStatus.REFUSED);

    private final Declaration declaration;

    ServiceError(String number, ErrorType type, ExitStatus exit) {
        declaration = new Declaration("RNK-CLI-" + number, type, exit);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }

    @Override
    public ErrorCategory category() {
        return switch (this) {
            case HERD_UNKNOWN,
                    RUN_UNKNOWN,
                    CONTRACT_UNKNOWN,
                    SLICE_UNKNOWN,
                    POLICY_UNKNOWN,
                    DEPLOYMENT_UNKNOWN,
                    NOTICE_UNKNOWN,
                    RECEIVER_UNKNOWN,
                    BACKFILL_UNKNOWN,
                    CODE_GONE,
                    ARTIFACT_UNKNOWN,
                    NODE_UNKNOWN,
                    ENGINE_UNKNOWN ->
                    ErrorCategory.NOT_FOUND;
            case NOT_RETRIABLE, KEY_IN_USE -> ErrorCategory.CONFLICT;
            case SERVICE_MISSING, FILES_MISSING -> ErrorCategory.UNAVAILABLE;
            default -> ErrorCode.Declared.super.category();
        };
    }
}
