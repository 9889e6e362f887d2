package io.runink.compliance.pipeline;

import io.runink.api.command.KernelInfo;
import io.runink.api.contract.Contract;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagCompiler;
import io.runink.api.dag.DatasetFiles;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.flow.SubjectScope;
import io.runink.api.lineage.DataFlow;
import io.runink.api.lineage.DatasetName;
import io.runink.api.run.Bindings;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.api.scheme.DatasetKind;
import io.runink.api.table.Tables;
import io.runink.service.run.RunPurpose;
import io.runink.servicekit.context.PastRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.AtomicFile;
import io.runink.support.run.ContinuousRuns;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The runs before the latest of each pipeline whose outputs still exist: the file of another
 * partition, or a file that was appended to a directory.
 *
 * @param runs oldest first
 * @param unrecorded the files whose runs have expired, with the reasons
 */
public record EarlierRuns(List<PipelineRun> runs, Map<String, String> unrecorded) {

    /** Matches the names of files that runs append to directories. */
    private static final Pattern RUN = Pattern.compile("([0-9]{8}-[0-9]{6}-[0-9a-z]+)[.-].*");

    /** Finds the earlier runs of the pipelines. */
    public static EarlierRuns of(ServiceContext context, VisiblePipelines all) {
        List<PipelineRun> last = all.list();
        PastRuns known = new PastRuns(context);
        RunKeys keys = all.keys(context);
        List<PipelineRun> runs = new ArrayList<>();
        Map<String, String> unrecorded = new TreeMap<>();
        Map<List<Object>, Optional<Dag>> dags = new HashMap<>();
        Set<DatasetName> produced =
                last.stream()
                        .flatMap(it -> it.flows().stream())
                        .map(DataFlow::to)
                        .collect(Collectors.toSet());
        for (PipelineRun by : last) {
            Map<String, String> withOutputs = withOutputs(context, by);
            withOutputs.remove(by.run().run());
            withOutputs.forEach((id, dataset) -> {
                RunRecord run = known.find(id).filter(it -> it.run().equals(id)).orElse(null);
                // Environments that share a directory append to it under the same scenario name.
                if (run != null && !run.herd().equals(by.run().herd())) {
                    return;
                }
                Dag dag =
                        run == null
                                ? null
                                : stored(context.kernel(), context.compiler(), run, dags);
                if (run == null || dag == null) {
                    if (personal(by.dag())) {
                        unrecorded.put(
                                dataset,
                                "run %s of '%s' wrote it, but the run's record or DAG has expired"
                                        .formatted(id, by.run().scenario()));
                    }
                } else if (run.scenario().equals(by.run().scenario())) {
                    runs.add(keys.inherit(new PipelineRun(run, dag, all.flows(run, by))));
                }
            });
        }
        for (PipelineRun by : all.versions()) {
            if (personal(by.dag())) {

                expired(context, by, produced, unrecorded);
            }
        }

        runs.sort(
                Comparator.comparing((PipelineRun it) -> it.run().started())
                        .thenComparing(it -> it.run().run()));
        return new EarlierRuns(List.copyOf(runs), unrecorded);
    }

    /** Runs of one digest share a DAG only if they had the same connections and parameters. */
    private static @Nullable Dag stored(
            KernelInfo kernel,
            DagCompiler compiler,
            RunRecord run,
            Map<List<Object>, Optional<Dag>> cache) {
        return cache.computeIfAbsent(
                        List.of(run.dagDigest(), Bindings.of(run).partitioned("")),
                        _ -> Optional.ofNullable(PipelineRun.storedDag(kernel, compiler, run)))
                .orElse(null);
    }

    /** Returns the runs of a pipeline with existing outputs, each with the URI of one output. */
    private static Map<String, String> withOutputs(ServiceContext context, PipelineRun by) {
        Map<String, String> runs = new TreeMap<>();
        for (DataFlow flow : by.flows()) {
            if (!flow.to().local() || Files.exists(Path.of(flow.to().name()))) {
                runs.put(flow.run(), flow.to().uri());
            }
        }
        Stream<Path> now =
                Stream.concat(by.sinks(), by.dag().nodes(Node.Dlq.class))
                        .filter(Node::appends)
                        .flatMap(it -> folders(context, by, it));
        // Earlier versions of the pipeline may have appended to other directories.
        Stream<Path> before = by.flows().stream().map(DataFlow::to).flatMap(EarlierRuns::path);
        Stream.concat(now, before).distinct().forEach(folder -> added(folder, runs));
        return runs;
    }

    private static Stream<Path> path(DatasetName dataset) {
        return dataset.local() ? Stream.of(Path.of(dataset.name())) : Stream.empty();
    }

    /** Returns the directories that an output appends to. Each partition or value may have one. */
    private static Stream<Path> folders(ServiceContext context, PipelineRun by, Node node) {
        return Stream.concat(
                path(by.dataset(context, node)),
                pattern(context, by, node, by.everyUri(context, node)).stream()
                        .flatMap(it -> DatasetFiles.of(it.resolve("**")).stream())
                        .flatMap(it -> Stream.ofNullable(it.getParent())));
    }

    /** Returns the path of a URI pattern; empty if it matches only the run's own output. */
    private static Optional<Path> pattern(
            ServiceContext context, PipelineRun by, Node node, String uris) {
        return uris.equals(by.uri(node)) || !by.dataset(context, node).local()
                ? Optional.empty()
                : DatasetUri.parse(uris)
                        .map(it -> it.resolve(by.workspace(context.workspace())).path());
    }

    private static void added(Path folder, Map<String, String> runs) {
        if (!Files.isDirectory(folder)) {
            return;
        }
        try (Stream<Path> files = Files.walk(folder)) {
            files.filter(Files::isRegularFile)
                    .forEach(file -> {
                        Matcher name = RUN.matcher(String.valueOf(file.getFileName()));
                        if (name.matches()) {
                            runs.put(name.group(1), DatasetName.of(file).uri());
                        }
                    });
        } catch (UncheckedIOException e) {
            throw AtomicFile.unreadable(folder.toString(), Objects.requireNonNull(e.getCause()));
        } catch (IOException e) {
            throw AtomicFile.unreadable(folder.toString(), e);
        }
    }

    /** Returns whether a DAG may process personal data. */
    public static boolean personal(Dag dag) {
        return dag.contracts().stream().anyMatch(EarlierRuns::personal);
    }

    public static boolean personal(Contract contract) {
        return SubjectScope.possible(contract);
    }

    /**
     * Returns whether a sink is on a path with personal data, unlike most tables of a database.
     *
     * @param produced outputs of pipelines, whose readers may not declare the personal data
     */
    static boolean hasPersons(
            PipelineRun by, Node.Sink sink, ServiceContext context, Set<DatasetName> produced) {
        for (Node node : Stream.concat(Stream.of(sink), by.upstream(sink).stream()).toList()) {
            Contract contract = by.contract(node);
            if (personal(contract) || PersonalColumn.encoded(by, contract).findAny().isPresent()) {
                return true;
            }
            // A pattern of files may match any output.
            if (node instanceof Node.Source
                    && (by.dataset(context, node).local()
                            || produced.contains(by.dataset(context, node)))) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether each run replaces the whole dataset, and leaves no older rows. */
    public static boolean replaces(ServiceContext context, PipelineRun by, Node.Sink sink) {
        String uri = by.uri(sink);
        List<String> mode = sink.options().getOrDefault("mode", List.of());
        return by.everyUri(context, sink).equals(uri)
                && Tables.replacedPart(sink).isEmpty()
                && !by.schemes(context).of(uri).is(DatasetKind.VERSIONED_TABLE)
                && DatasetUri.parse(uri)
                        .map(DatasetUri::scheme)
                        .flatMap(it -> context.plugins().descriptor(it, "sink"))
                        .filter(it -> it.replaces(uri, mode))
                        .isPresent();
    }

    /**
     * Reports files of other partitions or parameter values whose runs have expired.
     *
     * @param produced the outputs of the runs that are still recorded
     */
    private static void expired(
            ServiceContext context,
            PipelineRun by,
            Set<DatasetName> produced,
            Map<String, String> unrecorded) {
        for (Node.Sink sink : by.sinks().toList()) {
            List<DatasetName> files =
                    pattern(context, by, sink, by.everyUri(context, sink)).stream()
                            .flatMap(it -> DatasetFiles.of(it).stream())
                            .map(DatasetName::of)
                            .filter(it -> !produced.contains(it))
                            .toList();
            if (!files.isEmpty()) {
                unrecorded.put(
                        files.getFirst().uri(),
                        ("the record of the run that wrote it has expired, as for %d other files"
                                        + " of this output")
                                .formatted(files.size() - 1));
            }
        }
    }

    /** Runs with personal data that have not ended: their staged rows are not searched. */
    public static Map<String, String> open(ServiceContext context, String herd) {
        Map<String, String> open = new TreeMap<>();
        for (RunRecord run : context.runs().list()) {
            if (!run.status().ended()
                    && run.status() != RunStatus.PENDING
                    && RunPurpose.of(run) != RunPurpose.TRIAL
                    && (herd.isEmpty() || run.herd().equals(herd))) {
                Dag dag = PipelineRun.storedDag(context.kernel(), context.compiler(), run);
                if (dag == null || personal(dag)) {
                    open.put("run " + run.run(), whyOpen(run));
                }
            }
        }
        return open;
    }

    /** Waiting does not help with a continuous run, because the next one follows. */
    private static String whyOpen(RunRecord run) {
        String reason = "it is " + run.status().text() + ", and may have staged rows";
        RunOrigin origin = run.origin();
        if (origin == null || !ContinuousRuns.is(run) || run.status() == RunStatus.HELD) {
            return reason;
        }
        return ("%s; for a complete search, use 'runi deployments pause %s', wait a few seconds"
                        + " until its run has ended, search again, and resume it")
                .formatted(reason, origin.deployment());
    }

    /** Returns these runs and the earlier versions, oldest first, and then the latest runs. */
    public List<PipelineRun> chronological(VisiblePipelines pipelines) {
        List<PipelineRun> all = new ArrayList<>(pipelines.earlier());
        all.addAll(runs);
        all.sort(Comparator.comparing(it -> it.run().started()));
        all.addAll(pipelines.list());
        return all;
    }

    /** Describes the extent of a search in a sentence. */
    public String searched(List<PipelineRun> last) {
        Set<String> pipelines = new TreeSet<>();
        last.forEach(it -> pipelines.add(it.run().herd() + "/" + it.run().scenario()));
        int all = runs.size() + last.size();
        return "Searched the inputs and remaining outputs of %d %s of %d %s."
                .formatted(
                        all,
                        all == 1 ? "run" : "runs",
                        pipelines.size(),
                        pipelines.size() == 1 ? "pipeline" : "pipelines");
    }

    /** Returns the pattern of a dataset's files in all partitions, if other partitions have any. */
    public static Optional<Path> otherPartitions(
            ServiceContext context, PipelineRun by, Node node) {
        String own = by.dataset(context, node).name();
        return pattern(context, by, node, by.uris(node)).stream()
                .flatMap(it -> Stream.of(it, it.resolve("**")))
                .filter(it ->
                        DatasetFiles.of(it).stream()
                                .anyMatch(file -> !DatasetFiles.means(Path.of(own), file)))
                .findFirst();
    }
}
