package io.runink.service.compliance;

import io.runink.service.provenance.Erasure;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of an erasure. The person and the users are keyed digests.
 *
 * @param left the data that others must delete, or that was not searched
 * @param assumed the places that have no data of the person only under an assumption, with reasons
 */
public record ErasureCertificate(
        String id,
        String herd,
        String subject,
        List<String> compared,
        ErasureList.ErasureState state,
        Instant asked,
        String askedBy,
        @Nullable Instant approved,
        @Nullable String approvedBy,
        @Nullable Instant finished,
        List<Erasure.Deleted> deleted,
        List<RewrittenFile> files,
        List<RemainingData> left,
        List<String> missing,
        Map<String, String> assumed,
        EvidenceEnvelope evidence)
        implements SignedReport {

    /** An output from which rows were deleted, with its SHA-256 digest before and after. */
    public record RewrittenFile(String file, int rows, String before, String after) {}

    /**
     * A dataset, run or node that may still contain rows of the person.
     *
     * @param rows null if it was not searched completely
     * @param why who deletes the rows, or why they were not searched
     * @param condition selects the rows, with {@code KEY} for the key; empty if no column does
     */
    public record RemainingData(
            String dataset,
            @Nullable Integer rows,
            List<Long> lines,
            String why,
            String condition) {}

    @Override
    public boolean findings() {
        return !left.isEmpty();
    }
}
