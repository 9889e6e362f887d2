package io.runink.lineage.catalog;

import io.runink.api.dag.Dag;
import io.runink.api.deploy.Deployment;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.Herd;
import io.runink.api.run.Bindings;
import io.runink.api.scenario.WorkflowStep;
import io.runink.lineage.catalog.PipelineRuns.Execution;
import io.runink.lineage.catalog.Use.Basis;
import io.runink.service.run.RunDefinition;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.ServiceContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the datasets that a pipeline would use next: those of each deployment and of its last
 * manual run, or else those of its latest recorded DAG. They may not have a record yet.
 */
record PlannedUses(ServiceContext context, Endpoints endpoints, PipelineState pipeline, Herd herd) {

    List<Use> all() {
        List<Use> uses = new ArrayList<>();
        pipeline.deployments.forEach(it -> uses.addAll(deployed(it)));
        Execution published = pipeline.runs.published();
        manual(published).forEach(uses::add);
        // The inputs of a run that has failed may not exist, but its outputs have a state.
        manual(pipeline.runs.latest())
                .filter(it -> published == null || it.writes())
                .forEach(uses::add);
        if (uses.isEmpty() && pipeline.deployments.isEmpty()) {
            String workspace = context.workspace().root().toString();
            endpoints
                    .of(context, definition(pipeline.dag(), workspace, unbound(new TreeMap<>())))
                    .forEach(it -> uses.add(Use.of(it, Basis.GUESSED, "")));
        }
        return uses;
    }

    /** The definition of a deployment supersedes its earlier runs. */
    private Stream<Use> manual(@Nullable Execution run) {
        return Optional.ofNullable(run).map(Execution::definition).stream()
                .filter(it ->
                        pipeline.deployments.stream()
                                .map(Deployment::name)
                                .noneMatch(it.deployment()::equals))
                .flatMap(it -> endpoints.of(context, it).stream())
                .map(it -> Use.of(it, Basis.CURRENT, ""));
    }

    private List<Use> deployed(Deployment deployment) {
        SortedMap<String, String> replaced = new TreeMap<>(deployment.inputs());
        replaced.putAll(deployment.outputs());
        List<Endpoint> open = resolve(deployment, unbound(replaced));
        Optional<Bindings> bound =
                open.stream().anyMatch(Endpoint::varies) ? bound(deployment) : Optional.empty();
        return bound.map(it -> resolve(deployment, it)).orElse(open).stream()
                .map(it ->
                        Use.of(
                                it,
                                it.varies() && bound.isEmpty() ? Basis.GUESSED : Basis.CURRENT,
                                deployment.name()))
                .toList();
    }

    private List<Endpoint> resolve(Deployment it, Bindings bindings) {
        return endpoints.of(context, definition(it.dagDigest(), it.workspace(), bindings));
    }

    /** Returns nothing if each run has its own values. */
    private Optional<Bindings> bound(Deployment it) {
        Map<String, String> given = it.parameters();
        try {
            return DagStore.ifStored(context, it.dagDigest())
                    .filter(dag -> !repeated(dag))
                    .map(dag -> Bindings.of(herd, dag, given, it.inputs(), it.outputs()));
        } catch (RuninkException _) {
            // Its runs report the missing value, and the catalog shows a pattern.
            return Optional.empty();
        }
    }

    private static boolean repeated(Dag dag) {
        WorkflowStep step = dag.policy().step();
        return step != null && !step.items().isEmpty();
    }

    private Bindings unbound(SortedMap<String, String> replaced) {
        return new Bindings("", herd.connections(), new TreeMap<>(), replaced);
    }

    private RunDefinition definition(String dag, String workspace, Bindings bindings) {
        return new RunDefinition(pipeline.herd, pipeline.name, "", dag, workspace, bindings, false);
    }
}
