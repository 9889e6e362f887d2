package io.runink.lineage.catalog;

import io.runink.api.access.Action;
import io.runink.api.barn.BarnImage;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.service.catalog.PipelineCatalog.Pipeline;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.context.StoredRuns;
import io.runink.support.home.FileKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** The runs, deployments and recorded DAGs of one pipeline. At least one of them exists. */
public final class PipelineState {

    /** The scenarios that Runink generates to preview datasets and to compare contracts. */
    public static final Set<String> GENERATED = Set.of("Look", "Compare");

    final String herd;
    final String name;
    final List<Deployment> deployments = new ArrayList<>();
    PipelineRuns runs = PipelineRuns.NONE;
    private final List<String> recorded = new ArrayList<>();
    private final DagStore store;

    private PipelineState(String key, DagStore store) {
        int slash = key.indexOf('/');
        this.herd = key.substring(0, slash);
        this.name = key.substring(slash + 1);
        this.store = store;
    }

    /**
     * Returns the pipelines that the caller may see.
     *
     * @param herd the herd, or empty for all herds
     */
    public static List<PipelineState> visible(ServiceContext context, String herd) {
        context.files().require(FileKind.DAGS, FileKind.LINEAGE);
        DagStore store = context.dags();
        Map<String, PipelineState> all = new TreeMap<>();
        Function<String, PipelineState> state =
                key -> all.computeIfAbsent(key, _ -> new PipelineState(key, store));
        new StoredRuns(context)
                .summarize(PipelineRuns.ALL)
                .forEach((key, runs) -> state.apply(key).runs = runs);
        // The image has only the DAGs of herds whose contracts the caller may read.
        BarnImage image = context.barn().image();
        for (Deployed deployed : image.automation().deployments().values()) {
            for (Deployment it : deployed.deployment().members()) {
                state.apply(PipelineRuns.key(it.herd(), it.scenario())).deployments.add(it);
            }
        }
        image.dags()
                .forEach((key, scenario) -> {
                    String[] herdAndDigest = key.split("/", 2);
                    if (!GENERATED.contains(scenario)) {
                        state.apply(PipelineRuns.key(herdAndDigest[0], scenario))
                                .recorded
                                .add(herdAndDigest[1]);
                    }
                });
        Map<String, Boolean> readable = new HashMap<>();
        return all.values().stream()
                .filter(it -> herd.isEmpty() || it.herd.equals(herd))
                .filter(it ->
                        readable.computeIfAbsent(
                                it.herd, _ -> context.may(Action.RUN_READ, it.herd)))
                .toList();
    }

    public String herd() {
        return herd;
    }

    public String name() {
        return name;
    }

    /** Returns the key for sorting and paging. */
    public String key() {
        return PipelineRuns.key(herd, name);
    }

    public Pipeline describe() {
        PipelineRuns.Execution published = runs.published();
        return new Pipeline(
                herd,
                name,
                dag(),
                deployments.stream().map(Deployment::name).toList(),
                runs.counts(),
                runs.recent(),
                published == null ? null : published.run());
    }

    /** See {@link Pipeline#dag}. */
    String dag() {
        if (runs.latest() != null) {
            return runs.latest().run().dag();
        }
        if (!deployments.isEmpty()) {
            return deployments.getFirst().dagDigest();
        }
        // The Barn does not store when a DAG was recorded. A missing jar has the time 0.
        return recorded.stream()
                .max(Comparator.comparingLong(it -> store.jar(it).toFile().lastModified()))
                .orElseGet(() -> runs.recent().getFirst().dag());
    }
}
