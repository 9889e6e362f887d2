package io.runink.api.run;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.dag.RemoteUri;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.SlicePlan;
import java.util.List;
import java.util.Map;

/**
 * Starts slices ahead of their work. They wait in their sandboxes, without data of any herd, until
 * an assignment that the agent saw committed claims them. Those that nothing claims are ended.
 */
public interface SlicePool {

    /**
     * Starts one parked slice for each, in the background. Failures are kept quiet: the claim then
     * starts a slice itself and says what is wrong.
     *
     * @param slices what is likely to run next
     * @param isolation the level
     * @param inputBytes how much they will read, which decides how they compile; 0 if unknown
     */
    void prepare(List<SlicePlan> slices, IsolationLevel isolation, long inputBytes);

    /**
     * Whether a run reads another system, so that no file says how much it will be. One that only
     * looks at some rows reads little.
     *
     * @param uris absolute, by node
     */
    static boolean readsUnknownAmount(Dag dag, Map<String, String> uris) {
        return dag.nodes(Node.Source.class)
                .filter(it -> !it.options().containsKey("look"))
                .anyMatch(it -> RemoteUri.parse(uris.getOrDefault(it.name(), "")).isPresent());
    }
}
