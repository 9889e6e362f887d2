package io.runink.trigger;

import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;

/** Errors in triggers. Explained in {@code docs/errors/trigger.md}. */
public enum TriggerError implements ErrorCode.Declared {
    /** The schedule is neither {@code every …} nor a five-field cron expression. */
    BAD_SCHEDULE("001"),
    /** The date does not exist. */
    NEVER_DUE("002"),
    UNKNOWN_ZONE("003"),
    /** A warning that a cron expression matches either its day of month or its weekday. */
    EITHER_DAY("004"),
    /** The trigger is neither a valid dataset URI nor a valid file pattern. */
    NOT_AWAITED("005"),
    BAD_HOOK("006"),
    /** The maximum age is so low that runs would follow each other without a pause. */
    BAD_AGE("007"),
    /** A continuous trigger has an invalid interval, or is combined with another. */
    BAD_CONTINUOUS("008");

    private final Declaration declaration;

    TriggerError(String number) {
        declaration =
                new Declaration("RNK-TRIGGER-" + number, ErrorType.USER, ExitStatus.BAD_INPUT);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
