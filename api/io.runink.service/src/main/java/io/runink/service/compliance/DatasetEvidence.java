package io.runink.service.compliance;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A dataset or another place in the scope of an erasure, with the evidence that it has no erasable
 * data of the person. A dataset has several entries if its rows have different evidence.
 *
 * @param herd empty for a place that is no dataset
 * @param detail what was checked, the attested reason, or why there is no evidence
 * @param attestedBy the user, as a keyed digest; null unless it was attested
 */
public record DatasetEvidence(
        String dataset,
        String herd,
        Kind evidence,
        String detail,
        @Nullable String attestedBy,
        @Nullable Instant attested) {

    /** The kinds of evidence. */
    public enum Kind implements LowercaseName {
        SEARCHED,
        REBUILT,

        /** No column derives from personal data or from a subject key. */
        IMPERSONAL,
        ATTESTED,
        NONE
    }
}
