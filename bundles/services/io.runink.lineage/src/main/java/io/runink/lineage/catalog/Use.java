package io.runink.lineage.catalog;

import io.runink.dataset.Dataset;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The use of a dataset by a node, according to the current versions of its pipeline or to a record.
 *
 * @param location the dataset's absolute URI, with an asterisk for each placeholder
 * @param endpoint null unless a known version names the dataset
 * @param deployment empty unless the use is that of a deployed version
 * @param inputs the locations from which a task reports building it; null for other uses
 */
record Use(
        Dataset dataset,
        String location,
        String pipeline,
        String node,
        boolean writes,
        Basis basis,
        @Nullable Endpoint endpoint,
        String deployment,
        @Nullable List<String> inputs) {

    /** How the use is known. */
    enum Basis {
        /** The next run would use the dataset. */
        CURRENT,
        /** Likewise, but its workspace or the values of its parameters are not known. */
        GUESSED,
        /** Only earlier runs have used it. */
        FORMER
    }

    /** Describes a dataset that a version names. */
    static Use of(Endpoint it, Basis basis, String deployment) {
        return new Use(
                it.dataset(),
                it.location(),
                it.definition().scenario(),
                it.node(),
                it.writes(),
                basis,
                it,
                deployment,
                null);
    }

    /** Returns a key that the uses of one node for one purpose share. */
    List<Object> nodeKey() {
        return nodeKey(dataset.id().herd(), pipeline, node, writes);
    }

    static List<Object> nodeKey(String herd, String pipeline, String node, boolean writes) {
        return List.of(herd, pipeline, node, writes);
    }

    /** Returns the same use of another dataset. */
    Use at(Dataset other, String where) {
        return new Use(
                other, where, pipeline, node, writes, Basis.CURRENT, endpoint, deployment, inputs);
    }
}
