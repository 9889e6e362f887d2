package io.runink.registry.contract;

import io.runink.api.dag.Dag;
import io.runink.api.deploy.Deployment;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.Herd;
import io.runink.api.parameter.Parameters;
import io.runink.api.run.Bindings;
import io.runink.service.registry.DagRegistry.AdmissionRequest;
import io.runink.servicekit.context.BoundDatasets;
import io.runink.servicekit.context.DatasetUris;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The settings that determine which datasets a DAG reads and writes.
 *
 * @param herd the herd with the connections and defaults that runs will use; null for the stored
 *     one
 * @param parameters the specified values; null if the DAG is only being recorded
 * @param inputs the URIs that {@code --input} specifies, by node
 * @param outputs the URIs that {@code --output} specifies, by node
 * @param deployment the name that the DAG is deployed under; empty if it is not being deployed
 */
public record Destination(
        @Nullable Herd herd,
        @Nullable Map<String, String> parameters,
        Map<String, String> inputs,
        Map<String, String> outputs,
        String deployment) {

    /** The destination of a DAG that is only being recorded. Its parameters remain patterns. */
    public static final Destination DECLARED = new Destination(null, null, Map.of(), Map.of(), "");

    public static Destination of(@Nullable Herd herd, AdmissionRequest request) {
        return new Destination(
                herd,
                request.parameters(),
                request.inputs(),
                request.outputs(),
                request.deployment());
    }

    BoundDatasets datasets(DatasetUris datasetUris, Dag dag, @Nullable Herd stored) {
        return BoundDatasets.of(datasetUris, bound(dag, stored), outputs.keySet());
    }

    private Dag bound(Dag dag, @Nullable Herd stored) {
        Herd its = herd != null ? herd : stored != null ? stored : Herd.named("default");
        if (parameters != null) {
            try {
                Map<String, String> given = Parameters.declared(dag.parameters(), parameters);
                return Bindings.of(its, dag, given, inputs, outputs).effective(dag);
            } catch (RuninkException e) {
                // Planning rejects the same values, so nothing is written with them.
            }
        }
        return Bindings.connect(dag, its.connections()).at(inputs).at(outputs);
    }

    /** Returns whether a deployment of the DAG already has the same datasets at some nodes. */
    boolean isThatOf(
            Deployment deployed,
            Set<String> nodes,
            DatasetUris datasetUris,
            Dag dag,
            @Nullable Herd stored) {
        Map<String, String> values = parameters == null ? null : deployed.parameters();
        return new Destination(null, values, deployed.inputs(), deployed.outputs(), "")
                .datasets(datasetUris, dag, stored)
                .sameAs(datasets(datasetUris, dag, stored), nodes);
    }
}
