package io.runink.delivery.plan;

import io.runink.api.dag.DatasetFiles;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.servicekit.deploy.BoundPipeline;
import java.util.List;

/** Compares the datasets of a project that has one scenario with those that are in use. */
public record SharedDatasets(ProjectState state) {

    /** Returns the retained scenarios that have both a source and a sink of this one. */
    public List<String> duplicateScenarios() {
        return state.retained().stream()
                .flatMap(it -> it.members().stream())
                .flatMap(it -> state.pipeline(it).stream())
                .filter(it -> BookmarkImpact.alike(it, state.targets().getFirst()))
                .map(it -> it.bound().scenario())
                .toList();
    }

    /**
     * Returns whether an input has files on this node, or a deployment of any herd reads or writes
     * it. A deployment whose DAG is unavailable is assumed to do so.
     */
    public boolean inputInUse() {
        BoundPipeline planned = state.targets().getFirst().after();
        boolean exists =
                planned.bound()
                        .nodes(Node.Source.class)
                        .flatMap(it -> DatasetUri.file(planned.uri(it)).stream())
                        .anyMatch(it -> !DatasetFiles.of(it.path()).isEmpty());
        return exists
                || state.image().automation().deployments().values().stream()
                        .flatMap(it -> it.deployment().members().stream())
                        .map(state::pipeline)
                        .anyMatch(it -> it.isEmpty() || usesInput(it.get(), planned));
    }

    private static boolean usesInput(BoundPipeline other, BoundPipeline planned) {
        // Either source may have the wider pattern.
        return readsInput(other, planned) || readsInput(planned, other) || planned.consumes(other);
    }

    private static boolean readsInput(BoundPipeline reader, BoundPipeline of) {
        return of.bound()
                .nodes(Node.Source.class)
                .anyMatch(it -> reader.readers(of.uri(it)).findAny().isPresent());
    }
}
