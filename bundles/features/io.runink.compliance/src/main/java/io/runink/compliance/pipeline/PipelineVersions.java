package io.runink.compliance.pipeline;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetFiles;
import io.runink.api.dag.Node;
import io.runink.api.lineage.DataFlow;
import io.runink.api.lineage.DatasetName;
import io.runink.api.lineage.LineageIndex;
import io.runink.api.run.RunRecord;
import io.runink.service.history.RunGroup;
import io.runink.service.history.WrittenDatasets;
import io.runink.service.run.RunFilter;
import io.runink.servicekit.context.PastRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.support.run.ContinuousRuns;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Checks the versions of pipelines that have run against the lineage that this node has. */
final class PipelineVersions {

    private final ServiceContext context;
    private final Supplier<LineageIndex> index;
    private final List<PipelineRun> last;
    private final List<DataFlow> known;

    /** For each version, the flows that no later run has replaced. */
    private final Map<List<Object>, List<DataFlow>> remaining = new HashMap<>();

    PipelineVersions(
            ServiceContext context,
            Supplier<LineageIndex> index,
            List<PipelineRun> last,
            List<DataFlow> known) {
        this.context = context;
        this.index = index;
        this.last = last;
        this.known = known;
        Map<String, List<DataFlow>> byRun =
                known.stream().collect(Collectors.groupingBy(DataFlow::run));
        for (RunRecord run : new PastRuns(context).withoutDetails(byRun.keySet())) {
            if (RunFilter.COMPLETED.withoutInternal().matches(run)) {
                remaining
                        .computeIfAbsent(PastRuns.version(run), _ -> new ArrayList<>())
                        .addAll(byRun.getOrDefault(run.run(), List.of()));
            }
        }
    }

    /**
     * Adds a version to a list if it is not the latest and some of its outputs remain.
     *
     * @param run the latest run of the version
     * @return false if outputs may remain whose content is unknown
     */
    boolean add(RunRecord run, List<PipelineRun> earlier) {
        List<Object> version = PastRuns.version(run);
        List<DataFlow> own = remaining.getOrDefault(version, List.of());
        List<DatasetName> outputs =
                WrittenDatasets.of(run).stream().filter(this::mayExist).toList();
        boolean traced =
                own.stream().anyMatch(it -> describes(it, run))
                        || outputs.stream().allMatch(it -> writtenSince(run.started(), it));
        List<DataFlow> flows =
                new ArrayList<>(own.stream().filter(it -> mayExist(it.to())).toList());
        if ((outputs.isEmpty() && flows.isEmpty())
                || last.stream().anyMatch(it -> PastRuns.version(it.run()).equals(version))) {
            return traced;
        }
        Dag dag = PipelineRun.storedDag(context.kernel(), context.compiler(), run);
        if (dag == null) {
            return traced && flows.isEmpty();
        }
        flows.addAll(accumulated(new PipelineRun(run, dag, own)));
        if (!flows.isEmpty()) {
            earlier.add(new PipelineRun(run, dag, flows));
        }
        return traced;
    }

    /** Lineage has only the latest run that appended to a dataset; its DAG supplies the rest. */
    private List<DataFlow> accumulated(PipelineRun by) {
        Set<DatasetName> datasets = new HashSet<>();
        for (Node.Sink sink : by.sinks().toList()) {
            DatasetName dataset = by.dataset(context, sink);
            if (dataset.local() ? sink.appends() && mayExist(dataset) : !replaced(dataset)) {
                datasets.add(dataset);
            }
        }
        by.flows().forEach(it -> datasets.remove(it.to()));
        if (datasets.isEmpty()) {
            return List.of();
        }
        Map<String, String> uris =
                by.ends().collect(Collectors.toMap(Node::name, it -> by.absolute(context, it)));
        return index.get().planned(by.run().herd(), by.dag(), uris).stream()
                .filter(it -> datasets.contains(it.to()))
                .toList();
    }

    private boolean replaced(DatasetName dataset) {
        return last.stream()
                .anyMatch(by ->
                        by.sinks()
                                .filter(it -> by.dataset(context, it).equals(dataset))
                                .anyMatch(it -> EarlierRuns.replaces(context, by, it)));
    }

    /** In a cluster, a file that is absent here may be on the disk of another node. */
    private boolean mayExist(DatasetName dataset) {
        return !dataset.local()
                || Files.exists(Path.of(dataset.name()))
                || !DatasetFiles.of(Path.of(dataset.name())).isEmpty()
                || !context.platformBarn().alone();
    }

    private boolean writtenSince(Instant time, DatasetName output) {
        return known.stream()
                .filter(it -> it.at() != null && it.at().isAfter(time))
                .map(DataFlow::to)
                .anyMatch(it ->
                        it.equals(output)
                                || (it.local()
                                        && output.local()
                                        && Path.of(output.name()).startsWith(it.name())));
    }

    /** A later run of the same version may have superseded the lineage that a run shares. */
    private static boolean describes(DataFlow flow, RunRecord run) {
        return ContinuousRuns.compact(run)
                ? !RunGroup.created(flow.run())
                        .isBefore(RunGroup.created(ContinuousRuns.lineage(run)))
                : flow.run().equals(run.run());
    }
}
