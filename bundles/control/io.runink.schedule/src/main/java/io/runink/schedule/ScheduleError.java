package io.runink.schedule;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Reasons why a plan cannot be placed. Explained in {@code docs/errors/schedule.md}. */
public enum ScheduleError implements ErrorCode.Declared {
    /** The herd's running runs leave too little of its quota. */
    QUOTA_IN_USE("001"),
    /** Running runs leave too little capacity on every agent. */
    AGENTS_FULL("002"),
    /** The plan would not fit on any agent, even an idle one. */
    LARGER_THAN_ANY_AGENT("003"),
    /** There is no agent at all. */
    NO_AGENT("004");

    private final Declaration declaration;

    ScheduleError(String number) {
        declaration =
                new Declaration("RNK-SCHEDULE-" + number, ErrorType.RESOURCES, ExitStatus.REFUSED);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
