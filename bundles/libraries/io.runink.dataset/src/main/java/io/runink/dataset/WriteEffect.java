package io.runink.dataset;

import io.runink.api.dag.Node;
import io.runink.api.plugin.Plugins;
import io.runink.api.table.Tables;
import io.runink.support.run.DatasetTriggers;

/** The effect of a write on the rows that a dataset already has. */
public enum WriteEffect {
    REPLACE,
    REPLACE_PART,
    UPSERT,
    APPEND,
    /** The write of a task, or of a run whose DAG is no longer stored. */
    UNKNOWN;

    /** Returns the effect of a sink. One whose connector is not installed is assumed to append. */
    public static WriteEffect of(Node.Sink sink, Plugins plugins) {
        if (Tables.keyed(sink)) {
            return UPSERT;
        }
        if (DatasetTriggers.onlyAdds(sink, plugins)) {
            return APPEND;
        }
        return Tables.replacedPart(sink).isEmpty() ? REPLACE : REPLACE_PART;
    }

    /** Returns whether the dataset is replaced, wholly or in part. */
    public boolean replaces() {
        return this == REPLACE || this == REPLACE_PART;
    }
}
