package io.runink.refresh.footprint;

import io.runink.api.dag.Dag;
import io.runink.api.deploy.Deployment;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.Herd;
import io.runink.service.run.RunDefinition;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.ServiceContext;
import io.runink.support.partition.DeploymentDatasets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Caches DAGs and footprints from one evaluation to the next. Not safe for concurrent use. */
public final class Footprints {
    private final Map<String, Dag> dags = new HashMap<>();
    private final Map<List<Object>, PipelineShape> shapes = new HashMap<>();
    private Map<RunDefinition, Footprint> previous = Map.of();
    private Map<RunDefinition, Footprint> used = new HashMap<>();
    private final Set<String> deployed = new HashSet<>();
    private final Map<String, Optional<DeploymentDatasets>> datasets = new HashMap<>();

    /** Returns a deployed DAG, which remains cached; empty if this node cannot read it. */
    public Optional<Dag> deployedDag(ServiceContext context, String digest) {
        deployed.add(digest);
        return dag(context, digest);
    }

    private Optional<Dag> dag(ServiceContext context, String digest) {
        if (!dags.containsKey(digest)) {
            DagStore.ifStored(context, digest).ifPresent(it -> dags.put(digest, it));
        }
        return Optional.ofNullable(dags.get(digest));
    }

    /** Returns the footprint of a definition; empty if this node cannot read its DAG. */
    public Optional<Footprint> of(ServiceContext context, RunDefinition definition) {
        Optional<Footprint> found =
                Optional.ofNullable(previous.get(definition))
                        .or(() -> Optional.ofNullable(used.get(definition)))
                        .or(() ->
                                dag(context, definition.dag())
                                        .map(it -> resolve(context, definition, it)));
        found.ifPresent(it -> used.put(definition, it));
        return found;
    }

    private Footprint resolve(ServiceContext context, RunDefinition definition, Dag dag) {
        PipelineShape shape =
                shapes.computeIfAbsent(
                        PipelineShape.key(definition),
                        _ -> new PipelineShape(context, definition, dag));
        return new FootprintResolver(context, definition, shape).footprint();
    }

    /** Returns the datasets of all partitions of a deployment; empty if it cannot run. */
    public Optional<DeploymentDatasets> datasets(
            ServiceContext context, Deployment deployment, @Nullable Herd herd) {
        return datasets.computeIfAbsent(
                deployment.key(),
                _ -> {
                    Function<String, Optional<Dag>> stored = it -> deployedDag(context, it);
                    if (herd == null
                            || deployment.members().stream()
                                    .anyMatch(it -> stored.apply(it.dagDigest()).isEmpty())) {
                        return Optional.empty();
                    }
                    try {
                        return Optional.of(
                                DeploymentDatasets.of(
                                        deployment,
                                        stored.andThen(Optional::orElseThrow),
                                        herd,
                                        context.plugins()));
                    } catch (RuninkException e) {
                        // Its own jobs report the problem.
                        return Optional.empty();
                    }
                });
    }

    /** Removes what was not used since the last call. */
    public void sweep() {
        previous = used;
        used = new HashMap<>();
        dags.keySet().retainAll(deployed);
        shapes.values().removeIf(it -> !deployed.contains(it.digest));
        deployed.clear();
        datasets.clear();
    }
}
