package io.runink.service.compliance;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.runink.api.lineage.DatasetName;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The steps that erase a person's data. See {@link PersonReport} for the shared components.
 *
 * @param rows the number of rows in each {@link TargetState}
 * @param assumed the places that have no personal values only if unanalyzed code copied or printed
 *     none, each with a description of those values
 * @param datasets all places in the scope, with their evidence
 * @param remedies the commands that close gaps, by place
 * @param recordsSince since when runs have recorded their datasets. Before, only those of the
 *     retained runs are known. Null while a cluster has older nodes
 * @param erased whether every place in the scope has evidence
 * @param request the ID of the stored request; null if none was made
 * @param certify whether the caller asked for proof of the erasure
 */
public record ErasurePlan(
        String subject,
        Map<String, Long> rows,
        List<ErasureTarget> places,
        List<String> steps,
        List<String> compared,
        String searched,
        Map<String, String> unsearched,
        List<String> missing,
        Map<String, String> assumed,
        List<DatasetEvidence> datasets,
        Map<String, String> remedies,
        Instant examined,
        @Nullable Instant recordsSince,
        boolean erased,
        @Nullable String request,
        @JsonIgnore boolean certify,
        EvidenceEnvelope evidence)
        implements SignedReport {

    /** How an erasure treats the rows in a dataset. */
    public enum TargetState implements LowercaseName {
        ERASABLE,
        /** They contain no unmasked personal value. */
        PSEUDONYMISED,
        /** They are under a legal hold. */
        HELD
    }

    /**
     * A {@link PersonReport.PersonLocation}, with the way to erase its rows.
     *
     * @param condition selects the rows, with {@code KEY} for the key; empty if no column does
     */
    public record ErasureTarget(
            String dataset,
            String key,
            PersonReport.LocationKind kind,
            int rows,
            List<Long> lines,
            @Nullable String pipeline,
            @Nullable String run,
            String held,
            List<String> clear,
            TargetState state,
            String deletedBy,
            String condition,
            @JsonIgnore DatasetName name) {}

    /** Returns a copy with its signature. */
    public ErasurePlan with(EvidenceEnvelope signed) {
        return new ErasurePlan(
                subject,
                rows,
                places,
                steps,
                compared,
                searched,
                unsearched,
                missing,
                assumed,
                datasets,
                remedies,
                examined,
                recordsSince,
                erased,
                request,
                certify,
                signed);
    }

    /** Returns the number of rows in a state. */
    public long count(TargetState state) {
        return rows.getOrDefault(state.text(), 0L);
    }

    @Override
    public boolean findings() {
        return certify && !erased;
    }
}
