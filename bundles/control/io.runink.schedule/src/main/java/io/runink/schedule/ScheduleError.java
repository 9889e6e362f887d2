package io.runink.schedule;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Reasons why a plan cannot be placed. Explained in {@code docs/errors/schedule.md}. */
public enum ScheduleError implements ErrorCode {
    /** The herd's running runs leave too little of its quota. */
    QUOTA_IN_USE("001"),
    /** Running runs leave too little capacity on every agent. */
    AGENTS_FULL("002"),
    /** The plan would not fit on any agent, even an idle one. */
    LARGER_THAN_ANY_AGENT("003"),
    /** There is no agent at all. */
    NO_AGENT("004");

    private final String number;

    ScheduleError(String number) {
        this.number = number;
    }

    @Override
    public String code() {
        return "RNK-SCHEDULE-" + number;
    }

    @Override
    public ErrorType type() {
        return ErrorType.RESOURCES;
    }

    @Override
    public ExitStatus exit() {
        return ExitStatus.REFUSED;
    }
}
