package io.runink.plan;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Error codes for planning, documented in {@code docs/errors/plan.md}. */
public enum PlanError implements ErrorCode.Declared {
    /** No installed connector supports the scheme in the required direction. */
    NO_CONNECTOR("001", ErrorType.USER, ExitStatus.BAD_INPUT),
    /** No installed check implements the rule kind. */
    NO_CHECK("002", ErrorType.USER, ExitStatus.BAD_INPUT),
    /** The requested isolation level is below the herd's minimum. */
    ISOLATION_TOO_WEAK("003", ErrorType.USER, ExitStatus.REFUSED),
    /** The plan exceeds the herd's total quota. */
    LARGER_THAN_QUOTA("004", ErrorType.RESOURCES, ExitStatus.REFUSED),
    /** The DAG refers to something that it does not contain. */
    BROKEN_DAG("005", ErrorType.USER, ExitStatus.BAD_INPUT),
    /** No installed plugin implements the step. */
    NO_STEP("006", ErrorType.USER, ExitStatus.BAD_INPUT),
    /** A step starts a program that the herd does not grant. */
    COMMAND_NOT_GRANTED("007", ErrorType.USER, ExitStatus.REFUSED),
    /** A node would connect to a host that the herd does not grant. */
    HOST_NOT_GRANTED("008", ErrorType.USER, ExitStatus.REFUSED),
    /** A sink would receive unmasked personal data, but the herd requires masking. */
    PERSONAL_IN_CLEAR("009", ErrorType.USER, ExitStatus.REFUSED),
    /** A node would assume a role that the herd is not granted. */
    ROLE_NOT_GRANTED("015", ErrorType.USER, ExitStatus.REFUSED),
    /** The herd does not grant the engine. */
    ENGINE_NOT_GRANTED("020", ErrorType.USER, ExitStatus.REFUSED),
    /** No node of the pipeline can run on an engine. */
    NOTHING_FOR_ENGINE("021", ErrorType.USER, ExitStatus.BAD_INPUT),
    /** The sources of a group cannot share a slice. */
    SOURCE_GROUP("022", ErrorType.USER, ExitStatus.BAD_INPUT);

    private final Declaration declaration;

    PlanError(String number, ErrorType type, ExitStatus exit) {
        declaration = new Declaration("RNK-PLAN-" + number, type, exit);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
