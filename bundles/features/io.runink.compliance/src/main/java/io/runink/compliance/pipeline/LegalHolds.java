package io.runink.compliance.pipeline;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetFiles;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.DatasetLabel;
import io.runink.api.lineage.DatasetName;
import io.runink.api.lineage.DatasetOverlap;
import io.runink.api.run.Bindings;
import io.runink.api.run.RunRecord;
import io.runink.servicekit.context.PastRuns;
import io.runink.servicekit.context.ServiceContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides which rows are under legal hold. A hold belongs to the dataset, so the latest version of
 * any pipeline that reads or writes it can declare one, and it also covers rows that were written
 * earlier.
 */
public final class LegalHolds {

    /** The hold of a source or sink, with its absolute URI for all partitions. */
    private record Hold(String uri, Predicate<Path> files, String reason) {}

    private final ServiceContext context;
    private final List<Hold> holds = new ArrayList<>();

    /**
     * Collects the holds.
     *
     * @param runs oldest first; only the last version of each pipeline counts
     */
    public LegalHolds(ServiceContext context, List<PipelineRun> runs) {
        this.context = context;
        Map<List<String>, PipelineRun> latest = new LinkedHashMap<>();
        runs.forEach(it -> latest.put(List.of(it.run().herd(), it.run().scenario()), it));
        List<PipelineRun> holding =
                latest.values().stream().filter(it -> !it.labels("legalHold").isEmpty()).toList();
        List<RunRecord> completed =
                holding.isEmpty() ? List.of() : new PastRuns(context).completed();
        holding.forEach(it -> addVersion(it, completed));
    }

    /** Other runs of a version may have selected other datasets, by parameter or by option. */
    private void addVersion(PipelineRun last, List<RunRecord> completed) {
        add(last);
        Set<Bindings> known = new HashSet<>(Set.of(Bindings.of(last.run()).partitioned("")));
        for (RunRecord run : completed) {
            if (run.herd().equals(last.run().herd())
                    && run.dagDigest().equals(last.run().dagDigest())
                    && known.add(Bindings.of(run).partitioned(""))) {
                Dag dag = PipelineRun.storedDag(context.kernel(), context.compiler(), run);
                add(new PipelineRun(run, dag == null ? last.dag() : dag, List.of()));
            }
        }
    }

    private void add(PipelineRun by) {
        ColumnLabels labels = ColumnLabels.of(by.dag());
        for (Node end : by.ends().filter(it -> !labels.held(it).isEmpty()).toList()) {
            String uri =
                    DatasetOverlap.extent(end, by.allPartitions(context, end), by.schemes(context));
            if (DatasetLabel.identified(end, uri)) {
                holds.add(new Hold(uri, DatasetOverlap.matcher(uri), labels.held(end)));
            }
        }
    }

    /**
     * Returns the lineage names of the held datasets that a run without a hold could rewrite. They
     * are not patterns, which would also match outputs that are created later.
     */
    public Set<String> names(List<PipelineRun> runs) {
        Set<String> names = new HashSet<>();
        for (PipelineRun by : holds.isEmpty() ? List.<PipelineRun>of() : runs) {
            for (Node end : by.ends().toList()) {
                rewritable(by, end)
                        .filter(it -> exempt(by, end, it))
                        .forEach(it -> names.add(it.uri()));
            }
        }
        if (!holds.isEmpty()) {
            names.addAll(heldOutputs(runs.stream().map(it -> it.run().herd()).toList()));
        }
        return names;
    }

    /** Past runs supply the outputs of other partitions, parameters and replaced URIs. */
    private Set<String> heldOutputs(List<String> herds) {
        Set<String> names = new HashSet<>();
        Set<List<Object>> known = new HashSet<>();
        Map<List<Object>, Optional<Dag>> dags = new HashMap<>();
        for (RunRecord run : new PastRuns(context).completed()) {
            Bindings bindings = Bindings.of(run);
            if (herds.contains(run.herd()) && known.add(List.of(run.dagDigest(), bindings))) {
                dags.computeIfAbsent(
                                List.of(run.dagDigest(), bindings.partitioned("")),
                                _ ->
                                        Optional.ofNullable(
                                                PipelineRun.storedDag(
                                                        context.kernel(), context.compiler(), run)))
                        .ifPresent(it ->
                                names.addAll(heldOutputs(new PipelineRun(run, it, List.of()))));
            }
        }
        return names;
    }

    private List<String> heldOutputs(PipelineRun by) {
        List<String> names = new ArrayList<>();
        for (Node sink : by.sinks().toList()) {
            DatasetName dataset = by.dataset(context, sink);
            if ((!dataset.local() || (!sink.appends() && mayExist(dataset)))
                    && ColumnLabels.of(by.dag()).held(sink).isEmpty()
                    && exempt(by, sink, dataset)) {
                names.add(dataset.uri());
            }
        }
        return names;
    }

    /** In a cluster, a file may be visible only to another node. */
    private boolean mayExist(DatasetName file) {
        return Files.exists(Path.of(file.name())) || !context.platformBarn().alone();
    }

    private Stream<DatasetName> rewritable(PipelineRun by, Node end) {
        DatasetName dataset = by.dataset(context, end);
        if (!dataset.local()) {
            return Stream.of(dataset);
        }
        return DatasetUri.parse(by.allPartitions(context, end)).stream()
                .filter(_ ->
                        end instanceof Node.Sink
                                && !end.appends()
                                && ColumnLabels.of(by.dag()).held(end).isEmpty())
                .flatMap(it -> DatasetFiles.of(it.path()).stream())
                .map(DatasetName::of);
    }

    /** Returns the reason for the hold on the rows that a run rejected from a source; or empty. */
    public String ofRejected(PipelineRun by, String source) {
        return by.sources()
                .filter(it -> it.name().equals(source))
                .flatMap(node ->
                        Stream.concat(
                                Stream.of(PipelineRun.label(by.contract(node), "legalHold")),
                                holds.stream()
                                        .filter(it ->
                                                DatasetOverlap.contains(
                                                        it.uri(),
                                                        by.absolute(context, node),
                                                        by.schemes(context)))
                                        .map(Hold::reason)))
                .filter(it -> !it.isEmpty())
                .findFirst()
                .orElse("");
    }

    /**
     * Returns the reason for the hold on rows of a source or sink; empty if there is none. An
     * output also keeps the hold with which it was written.
     *
     * @param place the file that has the rows, or the node's external dataset
     */
    public String reason(PipelineRun by, Node node, DatasetName place) {
        // Deleting is irreversible, so a table is held under every spelling that may be its name.
        return reason(
                by,
                node,
                place,
                (one, other) -> DatasetOverlap.shareRows(one, other, by.schemes(context)));
    }

    /** A held output keeps erased persons, so a file is not taken for a directory here. */
    private boolean exempt(PipelineRun by, Node node, DatasetName place) {
        return !reason(
                        by,
                        node,
                        place,
                        (one, other) ->
                                one.equals(other)
                                        || DatasetOverlap.exists(one, other, by.schemes(context)))
                .isEmpty();
    }

    private String reason(
            PipelineRun by, Node node, DatasetName place, BiPredicate<String, String> same) {
        String uri = by.absolute(context, node);
        boolean identified = DatasetLabel.identified(node, uri);
        String own = ColumnLabels.of(by.dag()).held(node);
        if (!identified || (node instanceof Node.Sink && !own.isEmpty())) {
            return own;
        }
        return holds.stream()
                .filter(it ->
                        place.local()
                                ? it.files().test(Path.of(place.name()))
                                : same.test(it.uri(), uri))
                .map(Hold::reason)
                .findFirst()
                .orElse(place.local() ? own : "");
    }
}
