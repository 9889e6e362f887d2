package io.runink.service.compliance;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.runink.api.lineage.DatasetName;
import java.util.List;

/**
 * The columns that contain personal data.
 *
 * @param unmarked unmasked output columns that their contracts do not mark as personal
 * @param possible the outputs that may contain personal data; they are not findings
 */
public record PersonalDataReport(
        List<PersonalDataColumn> columns,
        List<String> unmarked,
        List<PossibleExposure> possible,
        List<String> missing,
        EvidenceEnvelope evidence)
        implements SignedReport {

    /** How a pipeline uses a column. */
    public enum ColumnRole implements LowercaseName {
        READ,
        WRITTEN
    }

    /** Whether the values of a column are masked. */
    public enum MaskState implements LowercaseName {
        CLEAR,
        MASKED
    }

    /**
     * A column that is marked as personal, or is derived from one that is.
     *
     * @param contract with its version; empty if it is inferred
     * @param rule the mask that the contract of its origin requires; empty for none
     * @param key the name of the mask's secret; empty for none
     * @param of the dataset and column of its origin; empty for a source column
     * @param assumed whether a task could not trace it, or only a contract claims its mask. The
     *     column {@code *} stands for all
     */
    public record PersonalDataColumn(
            String herd,
            String pipeline,
            String dataset,
            String column,
            ColumnRole role,
            String contract,
            boolean marked,
            String rule,
            String key,
            MaskState state,
            String of,
            boolean assumed,
            @JsonIgnore DatasetName name) {

        /** Describes the state of its values, with any reservation. */
        public String describe() {
            return state.text() + (unmarked() ? ", not marked" : "") + (assumed ? ", assumed" : "");
        }

        /** Returns whether it is written unmasked although its contract does not mark it. */
        public boolean unmarked() {
            return role == ColumnRole.WRITTEN && state == MaskState.CLEAR && !marked;
        }
    }

    /**
     * Columns of an output to which a function, program or task may have copied personal data.
     *
     * @param columns empty for a task, whose columns are unknown
     * @param origin the source or step, and its personal column; for a task, a description
     */
    public record PossibleExposure(
            String herd,
            String pipeline,
            String dataset,
            List<String> columns,
            String origin,
            @JsonIgnore DatasetName name) {}

    @Override
    public boolean findings() {
        return !unmarked.isEmpty();
    }
}
