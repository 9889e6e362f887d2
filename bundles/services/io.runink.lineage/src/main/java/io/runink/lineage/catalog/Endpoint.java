package io.runink.lineage.catalog;

import io.runink.dataset.Dataset;
import io.runink.service.run.RunDefinition;
import org.jspecify.annotations.Nullable;

/**
 * A dataset that a version of a pipeline names.
 *
 * @param definition the version, for any partition
 * @param location its absolute URI, with an asterisk for each placeholder
 * @param declared the URI in the compiled DAG
 * @param schema null unless the node is a source or sink
 * @param varies whether a parameter selects the dataset
 */
record Endpoint(
        RunDefinition definition,
        Dataset dataset,
        String location,
        String node,
        Role role,
        String declared,
        @Nullable DatasetSchema schema,
        boolean varies) {

    /** The way in which the node uses the dataset. */
    enum Role {
        READS,
        /** A sink replaces rows, so even a run without rows changes it. */
        REPLACES,
        /** A sink adds or updates rows. */
        ADDS,
        REJECTS,
        /** A task declares that it writes it. */
        TASK_WRITES
    }

    boolean writes() {
        return role != Role.READS;
    }
}
