package io.runink.dataset;

import io.runink.api.run.RunReport;
import java.time.Instant;
import java.util.List;

/**
 * The rows that one run writes to a dataset. See {@link Layer} for the other components.
 *
 * @param versioned whether the dataset keeps the rows that are replaced in its earlier versions
 */
public record DatasetWrite(
        Dataset dataset,
        String content,
        Periods periods,
        String scope,
        String pipeline,
        String node,
        List<DatasetId> inputs,
        Rewrite rewrite,
        boolean versioned) {

    /** The effect of a completed write on the earlier rows in its periods and its scope. */
    public enum Rewrite {
        /** They remain. */
        NONE,
        /** Those whose keys are still in the inputs are updated. */
        KEYS,
        /** Each is updated or deleted, but keeps the columns that are no longer written. */
        ROWS,
        /** They are removed. */
        ALL
    }

    public DatasetWrite {
        inputs = List.copyOf(inputs);
    }

    /** Describes a write to a dataset without versions. */
    public DatasetWrite(
            Dataset dataset,
            String content,
            Periods periods,
            String scope,
            String pipeline,
            String node,
            List<DatasetId> inputs,
            Rewrite rewrite) {
        this(dataset, content, periods, scope, pipeline, node, inputs, rewrite, false);
    }

    /** Returns a write whose rows may have any content and origin, and that removes nothing. */
    public static DatasetWrite unknown(
            Dataset dataset, Periods periods, String pipeline, String node) {
        List<DatasetId> inputs = List.of(DatasetId.any(dataset.id().herd()));
        return new DatasetWrite(
                dataset,
                Content.UNKNOWN.digest(),
                periods,
                "",
                pipeline,
                node,
                inputs,
                Rewrite.NONE);
    }

    /** Returns whether a completed run has changed the dataset. */
    public boolean changesRows(RunReport report) {
        return report.outputs().stream()
                .filter(it -> it.name().equals(node))
                .allMatch(it -> it.changed(rewrite != Rewrite.ALL));
    }

    Layer layer(Instant from, Instant until) {
        return new Layer(content, periods, scope, pipeline, node, inputs, from, until, false);
    }
}
