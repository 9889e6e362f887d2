package io.runink.api.run;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.RemoteUri;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.SlicePlan;
import java.util.List;
import java.util.Map;

/**
 * Starts slices in advance. They wait in their sandboxes, without any herd's data, until a
 * committed assignment claims them. Unclaimed slices are stopped.
 */
public interface SlicePool {

    /**
     * Starts a parked slice for each plan in the background. Failures are ignored here, because the
     * claim then starts its own slice and reports the error.
     *
     * @param slices the slices that are likely to run next
     * @param isolation the isolation level
     * @param inputBytes the expected input size, which determines the JIT settings; 0 if unknown
     */
    void prepare(List<SlicePlan> slices, IsolationLevel isolation, long inputBytes);

    /**
     * Terminates a herd's idle slices on this node, and prevents the reuse of its working ones.
     *
     * @return whether the memory of all earlier runs is gone; false if a reused slice is still
     *     working after a short wait
     */
    default boolean retire(String herd) {
        return true;
    }

    /**
     * Returns whether a run reads an external system, so its input size is unknown. Sources that
     * only sample rows do not count.
     *
     * @param uris the absolute URIs, by node
     */
    static boolean readsUnknownAmount(Dag dag, Map<String, String> uris) {
        return dag.nodes(Node.Source.class)
                .filter(it -> !it.options().containsKey("look"))
                .map(it -> uris.getOrDefault(it.name(), ""))
                .anyMatch(it -> RemoteUri.parse(it).isPresent() || DatasetUri.program(it));
    }
}
