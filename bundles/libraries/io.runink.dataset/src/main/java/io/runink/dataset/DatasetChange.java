package io.runink.dataset;

import io.runink.api.run.Bindings;
import io.runink.support.Sha256;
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
 * @param owner the {@link #owner} whose rows it concerns; empty for those of all writers
 */
public record DatasetChange(
        Cause cause, Periods periods, Instant from, Instant until, String reference, String owner) {

    /** The digest only distinguishes the parameters of one scenario. */
    private static final int DIGEST_DIGITS = 12;

    /** Creates a change that concerns the rows of all writers. */
    public DatasetChange(
            Cause cause, Periods periods, Instant from, Instant until, String reference) {
        this(cause, periods, from, until, reference, "");
    }

    /** Names the runs that advance the same bookmarks. Parameters may have personal data. */
    public static String owner(String scenario, Bindings bindings) {
        return scenario
                + "/"
                + Sha256.hex(bindings.parameters().toString()).substring(0, DIGEST_DIGITS);
    }

    /** The kinds of event. */
    public enum Cause {
        RUN,
        REPLAY,
        /** A run has ignored its bookmarks. It ends earlier problems after it has expired, too. */
        REREAD,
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
            return this == RUN || this == REPLAY || this == REREAD;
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
                // The first loss identifies the alert.
                cause == Cause.LOST_CHANGE ? earlier.reference : reference,
                owner.equals(earlier.owner) ? owner : "");
    }
}
