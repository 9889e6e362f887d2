package io.runink.service.compliance;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Stored erasure requests. */
public record ErasureList(List<ErasureSummary> erasures) {

    /** The progress of a request. */
    public enum ErasureState implements LowercaseName {
        WAITS,
        REJECTED,
        /** It is approved, and is running or was interrupted. */
        UNFINISHED,
        DONE,

        /** A backup from before the erasure was restored, and the erasure has not been repeated. */
        UNDONE
    }

    /** Whether runs omit the person's rows. */
    public enum SuppressionState implements LowercaseName {
        /** The erasure is not approved, or an earlier version performed it. */
        NONE,
        ACTIVE,

        /** It is active, and a request to lift it awaits approval. */
        LIFTING,
        LIFTED
    }

    /**
     * A request. The person and the users are keyed digests.
     *
     * @param own whether the caller made the request, and therefore cannot approve it
     * @param ownLift likewise for the request to lift the suppression
     */
    public record ErasureSummary(
            String id,
            String herd,
            String subject,
            List<String> compared,
            ErasureState state,
            Instant asked,
            String askedBy,
            boolean own,
            @Nullable Instant approved,
            @Nullable String approvedBy,
            @Nullable Instant finished,
            SuppressionState suppression,
            boolean ownLift) {}
}
