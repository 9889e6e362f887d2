package io.runink.trigger;

import java.time.Duration;
import java.time.Instant;

/** An infinite sequence of scheduled times. */
interface Schedule {

    /** A schedule that is never due. */
    Schedule NEVER = after -> Instant.MAX;

    /** Returns the first scheduled time after the given instant. */
    Instant next(Instant after);

    /** Returns this schedule with every time delayed. */
    default Schedule delayed(Duration delay) {
        return after -> next(after.minus(delay)).plus(delay);
    }
}
