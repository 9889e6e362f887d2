package io.runink.service.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.runink.api.dag.Dag;
import io.runink.api.run.RunReport;
import io.runink.service.Caller;
import io.runink.service.Revised;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Manages the distributed engines, such as Spark clusters, of a node or cluster. */
public interface EngineService extends EngineLookup {

    /** An engine or, if {@code node} is not null, that node's definition of it. */
    record EngineName(String name, @Nullable String node) {
        public EngineName {
            node = "".equals(node) ? null : node;
        }
    }

    /**
     * Registers or changes an engine.
     *
     * @param staging a directory that this node and all machines of the engine share
     * @param software where the engine's software is installed; null retains the current value
     * @param defaultSoftware used for a Spark cluster that has no current value
     * @param parts the number of partitions of a source; 0 to derive it from the size
     * @param node the node that uses this definition instead of the cluster's; null for all
     */
    record PutEngine(
            String name,
            String address,
            String staging,
            @Nullable Path software,
            String defaultSoftware,
            int parts,
            @Nullable String node) {
        public PutEngine {
            node = "".equals(node) ? null : node;
        }
    }

    /**
     * An engine.
     *
     * @param herds the visible herds that may use it
     * @param overrides the nodes that do not use the cluster's definition
     */
    record EngineDetail(
            String name,
            String address,
            String staging,
            String software,
            int parts,
            List<String> herds,
            String revision,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> overrides)
            implements Revised {}

    record EngineList(List<EngineDetail> engines) {}

    record RemovedEngine(String name, boolean removed) {}

    /**
     * A pipeline that runs on this node.
     *
     * @param inputs URIs that replace those of sources, by node
     * @param report of the finished run; null before the run
     */
    record Workload(
            Dag dag, String digest, Map<String, String> inputs, @Nullable RunReport report) {}

    /** Sentences that suggest an engine; empty if this node is sufficient or no engine fits. */
    record EngineSuggestion(String text) {}

    EngineList list(Caller caller);

    EngineDetail show(Caller caller, EngineName request);

    EngineDetail put(Caller caller, PutEngine request);

    RemovedEngine remove(Caller caller, EngineName request);

    /** Suggests an engine for a pipeline that is too large for this node. */
    EngineSuggestion suggest(Caller caller, Workload request);
}
