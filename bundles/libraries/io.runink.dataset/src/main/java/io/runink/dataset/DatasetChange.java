package io.runink.dataset;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/**
 * An event that changed a dataset, or what a rebuild of it would produce. Both times are from the
 * clock of the Barn's leader.
 *
 * @param reference the ID of the run or the erasure, or the name of the secret. It must not contain
 *     personal data
 */
public record DatasetChange(
        Cause cause, Periods periods, Instant from, Instant until, String reference) {

    /** The kinds of event. */
    public enum Cause {
        RUN,
        REPLAY,
        /** An incremental source has moved past a rejected row that is not retained. */
        LOST_CHANGE,
        ERASURE,
        /** An erased person is no longer suppressed. */
        LIFT,
        WITHDRAWN_CORRECTION,
        REPLACED_SECRET,
        /** A user has accepted the rows as they are. */
        ACCEPTANCE;

        /** Returns whether the run history lists all changes of this kind. */
        public boolean inHistory() {
            return this == RUN || this == REPLAY;
        }

        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /** Returns a change that covers an earlier one too. */
    DatasetChange including(DatasetChange earlier) {
        return new DatasetChange(
                cause,
                periods.plus(earlier.periods),
                Collections.min(List.of(from, earlier.from)),
                Collections.max(List.of(until, earlier.until)),
                reference);
    }
}
