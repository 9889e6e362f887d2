package io.runink.provenance.row;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.Program;
import io.runink.api.dag.Reachability;
import io.runink.api.origin.InputFile;
import io.runink.api.origin.RowIndex;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.run.Bindings;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.service.Workspace;
import io.runink.service.preview.BucketQueues;
import io.runink.service.preview.RowSearch;
import io.runink.service.provenance.RowProvenance.MissingRows;
import io.runink.service.provenance.RowProvenance.RowLoss;
import io.runink.service.provenance.RowProvenance.RowOutcome;
import io.runink.service.provenance.RowVerdict;
import io.runink.service.run.RunDetail;
import io.runink.service.run.RunFilter;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.PastRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Explains why a row is missing. It searches the sources for the row, and then looks it up in the
 * row index and the dead-letter queue. Only if the row is in neither does it repeat the run.
 */
public final class MissingRowSearch {

    private final ServiceContext context;
    private final Supplier<RowSearch> rowSearch;
    private final Supplier<BucketQueues> buckets;
    private final RunRecord run;
    private final RunOrigin origin;
    private final DagArchive archive;
    private final String output;

    /**
     * Prepares a search in a completed run.
     *
     * @param output the sink that lacks the row; empty for all
     */
    public MissingRowSearch(
            ServiceContext context,
            Supplier<RowSearch> rowSearch,
            Supplier<BucketQueues> buckets,
            RunRecord run,
            String output) {
        RunOrigin requested = run.origin();
        if (requested == null || !searchable(run)) {
            throw WhyError.NO_RUN.exception(
                    "run '"
                            + run.run()
                            + "' is '"
                            + run.status().text()
                            + "', expected a completed run that is not a replay",
                    "specify another run with --run; see 'runi runs list'");
        }
        DagArchive known = DagStore.open(context, run.dagDigest());
        this.context = context;
        this.rowSearch = rowSearch;
        this.buckets = buckets;
        this.run = run;
        this.origin = requested;
        this.archive =
                new DagArchive(
                        Bindings.of(run)
                                .declared(known.dag())
                                .inHerd(known.dag().herd().isEmpty() ? run.herd() : ""),
                        known.digest(),
                        known.jar());
        this.output = output;

        if (!output.isEmpty() && sinks().stream().noneMatch(output::equals)) {
            throw WhyError.NO_OUTPUT.exception(
                    "scenario '" + run.scenario() + "' has no output '" + output + "'",
                    "specify one of " + String.join(", ", sinks()));
        }
    }

    /**
     * Returns the latest run that can be searched and has written something.
     *
     * @param scenario null for any scenario in the caller's workspace
     */
    public static RunRecord latest(
            Workspace workspace, PastRuns pastRuns, @Nullable String scenario) {
        return pastRuns.latest(
                        RunFilter.COMPLETED.where(
                                it -> scenario == null || it.scenario().equals(scenario)),
                        it ->
                                searchable(it)
                                        && wrote(it.report())
                                        && (scenario != null
                                                || inWorkspace(workspace, it.origin())))
                .orElseThrow(() ->
                        WhyError.NO_RUN.exception(
                                scenario == null
                                        ? "this workspace has no completed run"
                                        : "scenario '" + scenario + "' has no completed run",
                                "specify a run with --run; see 'runi runs list'"));
    }

    private static boolean inWorkspace(Workspace workspace, @Nullable RunOrigin origin) {
        return origin != null && Path.of(origin.workspace()).equals(workspace.root());
    }

    /** A dry run discards all of its outputs. */
    private static boolean wrote(@Nullable RunReport report) {
        return report != null
                && report.outputs().stream().anyMatch(it -> !it.uri().endsWith(":///dev/null"));
    }

    /** A replay cannot be searched, because it reads its rows in another form. */
    private static boolean searchable(RunRecord run) {
        RunOrigin requested = run.origin();
        return run.status() == RunStatus.COMPLETED
                && requested != null
                && requested.replay() == null;
    }

    private List<String> sinks() {
        return archive.dag().nodes(Node.Sink.class).map(Node::name).toList();
    }

    /** Searches for the value of a primary key, or for {@code column=value}. */
    public MissingRows find(String key) {
        RowSearch search = rowSearch.get();
        Dag dag = archive.dag();
        List<Node.Source> sources =
                dag.nodes(Node.Source.class)
                        .filter(it -> search.state(context.caller(), dataset(it)).file())
                        .toList();
        List<SearchColumn> columns = SearchColumn.of(dag, sources, key);
        try {
            List<SourceRowOutcome> fates = new ArrayList<>();
            for (SearchColumn column : columns) {
                fates.addAll(fates(column));
            }
            return result(columns.stream().map(it -> it.source().name()).toList(), fates);
        } catch (IOException e) {
            throw AtomicFile.unreadable("the files of run " + run.run(), e);
        }
    }

    /** Returns the dataset that the run read for a source. */
    private RowSearch.Source dataset(Node.Source source) {
        String uri = Bindings.of(run).replacements().getOrDefault(source.name(), source.uri());
        return new RowSearch.Source(Path.of(origin.workspace()), source, uri);
    }

    private Collection<SourceRowOutcome> fates(SearchColumn column) throws IOException {
        Dag dag = archive.dag();
        Node.Source source = column.source();
        Set<String> scope = scope(dag, source);
        RowSearch.Search search =
                new RowSearch.Search(
                        run.herd(),
                        dataset(source),
                        column.contract(),
                        column.column(),
                        column.value(),
                        RowSearch.ROWS_MAX);
        List<RowSearch.Found> found = rowSearch.get().find(context.caller(), search).exact();
        Map<RowSearch.Found, SourceRowOutcome> fates =
                new RecordedRows(
                                context.caller(),
                                context.kernel(),
                                context.barn().id(),
                                run,
                                dag,
                                scope)
                        .withQueue(buckets)
                        .fates(source, found);
        Map<RowSearch.Found, SourceRowOutcome> open = new LinkedHashMap<>(fates);
        Optional<String> calling = Program.unrepeatable(dag, origin.inputs());
        if (calling.isPresent()) {
            // A trace would start the program again, and repeat its effects.
            String cause = "whose " + calling.get();
            List<RowLoss> unknown = RowLosses.notRepeatable(dag, source, scope, cause);
            fates.replaceAll((_, fate) -> fate.known() ? fate : fate.lost(unknown));
            return fates.values();
        }
        if (incremental(dag, scope)) {
            // A trace reads only new files, so it explains no row that a run has already read.
            if (source.readsNewFiles()) {
                Map<RowSearch.Found, SourceRowOutcome> read = alreadyRead(source, found);
                fates.putAll(read);
                open.keySet().removeAll(read.keySet());
            } else {
                open.clear();
            }
            List<RowLoss> unknown = RowLosses.notRepeatable(dag, source, scope);
            fates.replaceAll((row, fate) ->
                    fate.known() || open.containsKey(row) ? fate : fate.lost(unknown));
        }
        if (!open.values().stream().allMatch(SourceRowOutcome::known)) {
            new RowTrace(context, archive, origin, source, scope).explain(open);
            fates.putAll(open);
        }
        return fates.values();
    }

    private Set<String> scope(Dag dag, Node.Source source) {
        Set<String> scope = Reachability.downstream(dag, source.name());
        if (!output.isEmpty()) {
            scope.retainAll(Reachability.upstream(dag, output));
        }
        return scope;
    }

    /** Returns whether rows of a source with a bookmark reach any of the nodes. */
    private static boolean incremental(Dag dag, Set<String> scope) {
        return dag.nodes(Node.Source.class)
                .filter(it ->
                        it.options().containsKey(ConnectorDescriptor.SINCE)
                                || !it.changes().isEmpty()
                                || DatasetUri.program(it.uri()))
                .anyMatch(it ->
                        !Collections.disjoint(Reachability.downstream(dag, it.name()), scope));
    }

    /** Explains the rows that this run read, or else the latest other run of the pipeline. */
    private Map<RowSearch.Found, SourceRowOutcome> alreadyRead(
            Node.Source source, List<RowSearch.Found> found) throws IOException {
        List<RunRecord> runs = new ArrayList<>(List.of(run));
        context.runs().list().stream().filter(this::samePipeline).forEach(runs::add);
        Map<RowSearch.Found, SourceRowOutcome> fates = new HashMap<>();
        List<RowSearch.Found> open = new ArrayList<>(found);
        Path home = context.kernel().home();
        for (int i = 0; i < runs.size() && !open.isEmpty(); i++) {
            RunRecord other = runs.get(i);
            List<InputFile> files =
                    RowIndex.read(home, other.run())
                            .map(it -> it.inputs(source.name()))
                            .orElse(List.of());
            List<RowSearch.Found> read =
                    open.stream()
                            .filter(row ->
                                    files.stream().anyMatch(it -> RunRows.same(it, row.file())))
                            .toList();
            if (!read.isEmpty() && Files.exists(new DagStore(home).jar(other.dagDigest()))) {
                Dag dag =
                        Bindings.of(other)
                                .declared(DagStore.open(context, other.dagDigest()).dag());
                Node.Source then = (Node.Source) dag.node(source.name());
                fates.putAll(
                        new RecordedRows(
                                        context.caller(),
                                        context.kernel(),
                                        context.barn().id(),
                                        other,
                                        dag,
                                        scope(dag, then))
                                .withQueue(buckets)
                                .fates(then, read));
                open.removeAll(read);
            }
        }
        return fates;
    }

    private boolean samePipeline(RunRecord other) {
        RunOrigin its = other.origin();
        return its != null
                && searchable(other)
                && other.herd().equals(run.herd())
                && other.scenario().equals(run.scenario())
                && its.workspace().equals(origin.workspace())
                && its.parameters().equals(origin.parameters())
                && RunDetail.addresses(other).equals(RunDetail.addresses(run))
                && its.inputs().equals(origin.inputs())
                && its.outputs().equals(origin.outputs());
    }

    private MissingRows result(List<String> sources, List<SourceRowOutcome> fates) {
        List<String> runs = fates.stream().map(SourceRowOutcome::run).distinct().toList();
        String id = runs.size() == 1 ? runs.getFirst() : run.run();
        List<RowOutcome> rows = fates.stream().map(SourceRowOutcome::outcome).toList();
        return new MissingRows(id, run.scenario(), sources, verdict(rows), rows);
    }

    /** That a row was written is the most useful result, so it takes precedence. */
    private static RowVerdict verdict(List<RowOutcome> rows) {
        if (rows.stream().anyMatch(it -> it.verdict() == RowVerdict.WRITTEN)) {
            return RowVerdict.WRITTEN;
        }
        return rows.isEmpty() ? RowVerdict.ABSENT : rows.getFirst().verdict();
    }
}
