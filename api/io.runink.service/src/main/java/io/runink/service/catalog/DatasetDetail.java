package io.runink.service.catalog;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import io.runink.service.refresh.DatasetState;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A dataset with its record. A list of partitions has single keys and ranges such as {@code
 * 2027-01-04 to 2027-01-09}, oldest first, and is empty for the whole dataset.
 *
 * @param contents how the columns of its rows are known
 * @param protection its columns; empty if none is known, or the caller may not read contracts
 * @param states empty unless a pipeline maintains it
 * @param derived the URIs of the datasets that a task reports building from this one
 * @param changes at most the 20 latest, newest first
 */
public record DatasetDetail(
        @JsonUnwrapped PipelineCatalog.Dataset dataset,
        List<DatasetContents> contents,
        List<ProtectedColumn> protection,
        List<PartitionStates> states,
        List<String> derived,
        List<RecentChange> changes) {

    /** The source of the knowledge about columns. */
    public enum ContentKind {
        /** Runink wrote the rows, and a contract or a task's lineage lists their columns. */
        WRITTEN,
        /** A task wrote the rows. The columns are those that it may have copied from its inputs. */
        ASSUMED,
        /** The rows are in a dead-letter queue. */
        REJECTED,
        /** The pipeline that wrote the rows was no longer stored when the records began. */
        UNKNOWN,
        /** Runink has written no rows. The columns are those in the contracts of the readers. */
        DECLARED,
        /** Runink has written no rows yet. The columns are those that a run would write. */
        PLANNED,
        /** The caller may not read contracts. */
        HIDDEN;

        @JsonValue
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Rows of one kind.
     *
     * @param written when such rows were last written; null if Runink has written none
     */
    public record DatasetContents(
            ContentKind kind, List<String> partitions, @Nullable Instant written) {}

    /** Whether a column has personal data, in ascending order of certainty. */
    public enum PersonalContent {
        NO,
        /** It derives from personal data, but a contract declares that it contains none. */
        EXEMPTED,
        /** Code that is not analyzed may have copied personal data to it. */
        POSSIBLE,
        YES;

        @JsonValue
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * A column.
     *
     * @param name its name in the dataset
     * @param part its sheet or table if the file has several, or {@code (query)}; otherwise empty
     * @param type empty if it is unknown
     * @param subjectKey whether it identifies a person, in any of its forms
     * @param required the mask that a contract requires; empty for none
     * @param forms the forms that its values may have, the latest first
     */
    public record ProtectedColumn(
            String name,
            String part,
            String type,
            PersonalContent personal,
            boolean subjectKey,
            String required,
            List<StoredForm> forms) {}

    /** The rows that have a form. */
    public enum RowAge {
        /** The latest rows of a writer. */
        LATEST,
        /** Only rows that were written earlier, and have not been rewritten since. */
        EARLIER,
        /**
         * Only what a complete copy has not updated: the rows of removed or rejected keys, earlier
         * versions of rows, and removed columns.
         */
        LEFTOVER;

        @JsonValue
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * A form in which the values of a column are stored.
     *
     * @param masks those that were applied to the original values, in order; empty for clear values
     * @param hours the same periods as {@code partitions}
     * @param written when such values were last written; null if Runink has written none
     */
    public record StoredForm(
            List<FormMask> masks,
            RowAge rows,
            List<String> partitions,
            List<HourRange> hours,
            @Nullable Instant written) {}

    /**
     * An applied mask.
     *
     * @param precision the detail that a generalization retains; empty for the default
     * @param secret the name of the secret of a pseudonym or token; otherwise empty
     * @param replaced whether the secret has received another value since
     * @param assumed whether only the contract of a source states that it was applied
     */
    public record FormMask(
            String method, String precision, String secret, boolean replaced, boolean assumed) {}

    /** The keys of the first and the last hour of a period, such as {@code 2027-01-04T00}. */
    public record HourRange(String first, String last) {}

    /**
     * The partitions of one writer that have the same state for the same reason.
     *
     * @param deployment empty if the pipeline was run manually
     * @param count the number of partitions; 0 if the pipeline has none
     */
    public record PartitionStates(
            String pipeline,
            String node,
            String deployment,
            DatasetState state,
            String reason,
            boolean running,
            List<String> partitions,
            int count) {}

    /**
     * An event that changed the dataset, or what a rebuild of it would produce.
     *
     * @param cause {@code run}, {@code replay}, or another event such as {@code erasure}
     * @param reference the ID of the run or the erasure, or the name of the secret; may be empty
     * @param pipeline null unless the history has the run
     * @param rows the number of rows that the run wrote; null if it is unknown
     */
    public record RecentChange(
            String cause,
            Instant at,
            List<String> partitions,
            String reference,
            @Nullable String pipeline,
            @Nullable Long rows) {}
}
