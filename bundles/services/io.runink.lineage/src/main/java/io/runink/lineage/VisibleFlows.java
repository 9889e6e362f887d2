package io.runink.lineage;

import io.runink.api.access.Action;
import io.runink.api.dag.Dag;
import io.runink.api.error.RuninkException;
import io.runink.api.lineage.DataFlow;
import io.runink.api.lineage.LineageIndex;
import io.runink.lineage.catalog.PipelineState;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.DatasetUris;
import io.runink.servicekit.context.ServiceContext;
import io.runink.support.home.FileKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The data flows that the caller may see. */
record VisibleFlows(ServiceContext context, Supplier<LineageIndex> index) {

    /** Opening a DAG takes a millisecond or two. */
    private static final int PLANNED_MAX = 200;

    /** Returns the flows of runs at a given time; null for now. */
    List<DataFlow> completed(@Nullable Instant at) {
        context.files().require(FileKind.LINEAGE);
        return index.get().flows(herd -> context.may(Action.RUN_READ, herd), at);
    }

    /** Returns the flows of runs, and those of recorded pipelines that have not run. */
    List<DataFlow> all() {
        List<DataFlow> flows = new ArrayList<>(completed(null));
        Set<List<String>> ran = new HashSet<>();
        flows.forEach(it -> ran.add(List.of(it.herd(), it.pipeline())));
        LineageIndex lineage = index.get();
        DatasetUris uris = new DatasetUris(context);
        for (Map.Entry<List<String>, Path> pipeline : recorded(ran).entrySet()) {
            String herd = pipeline.getKey().getFirst();
            Path jar = pipeline.getValue();
            try {
                Dag dag = context.compiler().open(jar.toString(), jar).orThrow().dag();
                flows.addAll(
                        lineage.planned(
                                herd, dag, uris.of(dag.herd().isEmpty() ? dag.inHerd(herd) : dag)));
            } catch (RuninkException e) {
                // Its format is no longer supported, so it cannot run either.
            }
        }
        return flows;
    }

    /** Returns the latest DAG of each pipeline that has not run, by herd and name. */
    private Map<List<String>, Path> recorded(Set<List<String>> ran) {
        context.files().require(FileKind.DAGS);
        DagStore store = context.dags();
        Map<List<String>, Path> latest = new HashMap<>();
        Map<List<String>, FileTime> times = new HashMap<>();
        context.barn()
                .image()
                .dags()
                .forEach((key, scenario) -> {
                    String[] parts = key.split("/", 2);
                    List<String> pipeline = List.of(parts[0], scenario);
                    Path jar = store.jar(parts[1]);
                    if (PipelineState.GENERATED.contains(scenario)
                            || ran.contains(pipeline)
                            || latest.size() >= PLANNED_MAX) {
                        return;
                    }
                    try {
                        FileTime time = Files.getLastModifiedTime(jar);
                        FileTime known = times.get(pipeline);
                        if (known == null || time.compareTo(known) > 0) {
                            times.put(pipeline, time);
                            latest.put(pipeline, jar);
                        }
                    } catch (IOException e) {
                        // This node does not have the DAG.
                    }
                });
        return latest;
    }
}
