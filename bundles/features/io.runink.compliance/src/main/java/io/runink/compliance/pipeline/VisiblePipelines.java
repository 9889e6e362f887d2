package io.runink.compliance.pipeline;

import io.runink.api.contract.Contract;
import io.runink.api.dag.Dag;
import io.runink.api.lineage.DataFlow;
import io.runink.api.lineage.DatasetName;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.api.scheme.Schemes;
import io.runink.compliance.dependency.LineageServices;
import io.runink.servicekit.context.PastRuns;
import io.runink.servicekit.context.ServiceContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The pipelines that have run and that the caller may read.
 *
 * @param list the latest run of each pipeline whose DAG is available, oldest first
 * @param earlier earlier versions, each with the flows to those of its outputs that remain
 * @param missing pipelines with a run whose outputs may remain, and whose lineage or DAG this node
 *     neither has nor can fetch
 */
public record VisiblePipelines(
        List<PipelineRun> list,
        List<PipelineRun> earlier,
        List<String> missing,
        List<OtherSource> others,
        PartOutputs parts) {

    /** Describes pipelines that have always had the same sources. */
    public VisiblePipelines(
            List<PipelineRun> list, List<PipelineRun> earlier, List<String> missing) {
        this(list, earlier, missing, List.of(), new PartOutputs(Schemes.RELEASED));
    }

    /** The latest versions, followed by the earlier ones. */
    public List<PipelineRun> versions() {
        return Stream.concat(list.stream(), earlier.stream()).toList();
    }

    /** The {@link #versions}, followed by the runs that selected other sources. */
    public List<PipelineRun> readers() {
        Stream<PipelineRun> more =
                others.stream().filter(OtherSource::selectable).map(OtherSource::by);
        return Stream.concat(versions().stream(), more).toList();
    }

    /** The latest versions; one that writes a dataset comes before those that read it. */
    public List<PipelineRun> inOrder() {
        List<PipelineRun> left = new ArrayList<>(list);
        List<PipelineRun> ordered = new ArrayList<>();
        while (!left.isEmpty()) {
            PipelineRun next =
                    left.stream()
                            .filter(it ->
                                    left.stream()
                                            .filter(other -> !other.samePipeline(it))
                                            .noneMatch(other -> other.feeds(it)))
                            .findFirst()
                            .orElse(left.getFirst());
            left.remove(next);
            ordered.add(next);
        }
        return ordered;
    }

    /**
     * The flows of an earlier run. Its own version decides which columns were masked.
     *
     * @param last the latest run of its pipeline
     */
    public List<DataFlow> flows(RunRecord run, PipelineRun last) {
        List<DataFlow> flows = new ArrayList<>();
        earlier.stream()
                .filter(it -> PastRuns.version(it.run()).equals(PastRuns.version(run)))
                .forEach(it -> flows.addAll(it.flows()));
        Set<DatasetName> own = flows.stream().map(DataFlow::to).collect(Collectors.toSet());
        last.flows().stream().filter(it -> !own.contains(it.to())).forEach(flows::add);
        return flows;
    }

    /** Returns the pipelines of a herd, or of all herds if it is empty. */
    public static VisiblePipelines of(
            ServiceContext context, LineageServices lineage, String herd) {
        PastRuns runs = new PastRuns(context);
        List<RunRecord> latest =
                runs.latestOfEach().stream()
                        .filter(it -> herd.isEmpty() || it.herd().equals(herd))
                        .toList();
        List<RunRecord> completed =
                latest.stream().filter(it -> it.status() == RunStatus.COMPLETED).toList();
        // The Barn lists all runs. Local lineage only has those that ran here or were fetched.
        List<RunRecord> versions = runs.fetchLatest(completed);
        List<DataFlow> known = lineage.queries().get().completed(context.caller()).flows();
        List<RunRecord> partial =
                runs.find(known.stream().map(DataFlow::run).collect(Collectors.toSet()))
                        .filter(it -> it.status().ended() && it.status() != RunStatus.COMPLETED)
                        .toList();
        Set<String> missing = new TreeSet<>();
        List<PipelineRun> list =
                last(
                        context,
                        known.stream().filter(it -> herd.isEmpty() || it.herd().equals(herd)),
                        partial.stream().map(RunRecord::run).collect(Collectors.toSet()),
                        missing);
        PipelineVersions others = new PipelineVersions(context, lineage.index(), list, known);
        List<PipelineRun> earlier = new ArrayList<>();
        for (RunRecord run : versions) {
            if (!others.add(run, earlier)) {
                missing.add(run.herd() + "/" + run.scenario());
            }
        }
        List<OtherSource> sources = OtherSource.of(context, list, versions);
        RunKeys keys = new RunKeys(context, list, earlier, sources);
        return new VisiblePipelines(
                list.stream().map(keys::inherit).toList(),
                earlier.stream().map(keys::inherit).toList(),
                List.copyOf(missing),
                sources,
                PartOutputs.of(context, herd, latest, partial));
    }

    /**
     * Returns the {@link #list}, and adds the other pipelines to {@code missing}.
     *
     * @param partial the runs that have published nothing, and have flows only from their parts
     */
    private static List<PipelineRun> last(
            ServiceContext context,
            Stream<DataFlow> known,
            Set<String> partial,
            Set<String> missing) {
        Map<String, List<DataFlow>> pipelines =
                known.collect(Collectors.groupingBy(it -> it.herd() + "/" + it.pipeline()));
        List<PipelineRun> list = new ArrayList<>();
        pipelines.forEach((pipeline, flows) -> {
            Optional<DataFlow> last =
                    flows.stream()
                            .filter(it -> !partial.contains(it.run()))
                            .max(Comparator.comparing(it -> Objects.toString(it.at(), "")));
            RunRecord run = last.flatMap(it -> new PastRuns(context).find(it.run())).orElse(null);
            Dag dag =
                    run == null
                            ? null
                            : PipelineRun.storedDag(context.kernel(), context.compiler(), run);
            if (run != null && dag != null) {
                list.add(new PipelineRun(run, dag, flows));
            } else if (last.isPresent()) {
                missing.add(pipeline);
            }
        });
        list.sort(
                Comparator.comparing((PipelineRun it) -> it.run().started())
                        .thenComparing(it -> it.run().run()));
        return list;
    }

    /** Returns the subject keys of the datasets, for runs that are not among these. */
    public RunKeys keys(ServiceContext context) {
        return new RunKeys(context, list, earlier, others);
    }

    /** Returns the herds of all pipelines, including the missing ones. */
    public SortedSet<String> herds() {
        SortedSet<String> herds = new TreeSet<>();
        list.forEach(it -> herds.add(it.run().herd()));
        missing.forEach(it -> herds.add(it.substring(0, it.indexOf('/'))));
        return herds;
    }

    /**
     * Returns the identifiers that pipelines use. They are not overwritten even if they equal a
     * personal value: erasing a customer named Silver must not destroy the history of 'Silver'.
     */
    public Set<String> identifiers() {
        Set<String> names = new HashSet<>();
        for (PipelineRun by : list()) {
            names.add(by.run().herd());
            names.addAll(List.of(by.run().scenario().split("\\s+", -1)));
            by.dag().nodes().forEach(it -> names.add(it.name()));
            for (Contract contract : by.dag().contracts()) {
                names.addAll(List.of(contract.id(), contract.name()));
                contract.fields().forEach(it -> names.add(it.name()));
            }
        }
        return names;
    }
}
