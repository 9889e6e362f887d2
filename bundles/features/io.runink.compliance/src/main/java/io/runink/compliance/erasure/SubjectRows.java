package io.runink.compliance.erasure;

import io.runink.api.access.Action;
import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.api.lineage.DatasetName;
import io.runink.api.run.RunReport;
import io.runink.api.scheme.FileEncoding;
import io.runink.compliance.cluster.ClusterSearch;
import io.runink.compliance.dependency.DatasetServices;
import io.runink.compliance.dependency.QueueServices;
import io.runink.compliance.erasure.SubjectLocations.Location;
import io.runink.compliance.pipeline.EarlierRuns;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.compliance.pipeline.RunInputs;
import io.runink.compliance.pipeline.RunLabels;
import io.runink.compliance.pipeline.SourceFormat;
import io.runink.compliance.pipeline.SubjectKey;
import io.runink.compliance.pipeline.VisiblePipelines;
import io.runink.compliance.proof.KeyInNames;
import io.runink.compliance.proof.Proof;
import io.runink.compliance.proof.Searches;
import io.runink.service.compliance.ErasurePlan;
import io.runink.service.preview.BucketQueues;
import io.runink.service.preview.RowSearch;
import io.runink.service.provenance.Erasure;
import io.runink.service.provenance.RowTracking;
import io.runink.service.provenance.RowTracking.TrackedRow;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the rows of a person. Code in slices searches the key columns; the positions of the matches
 * are then traced from run to run, also into outputs whose values are masked.
 */
final class SubjectRows {

    private static final String JOINED = "it has the person's values in joined rows without a key";

    private final ServiceContext context;
    private final DatasetServices datasets;
    private final QueueServices queues;
    private final KeySearch search;
    private final SubjectValueSearch person;
    private final SubjectKey key;
    private final String herd;
    private final VisiblePipelines pipelines;

    /** The last run of each pipeline. */
    private final List<PipelineRun> last;

    private final EarlierRuns earlier;
    private final RunLabels labels;

    /** Earlier positions of the person's rows in sources, which may since have been deleted. */
    private final Set<RowSearch.Found> before;

    private final Set<RowSearch.Found> positions = new LinkedHashSet<>();
    private final SubjectLocations locations;
    private final SourceSearch sources;
    private final Searches searches;
    private final Set<String> compared = new TreeSet<>();
    private final ClusterSearch.Gaps gaps = new ClusterSearch.Gaps();

    SubjectRows(
            ServiceContext context,
            DatasetServices datasets,
            QueueServices queues,
            KeySearch search,
            String herd,
            VisiblePipelines pipelines,
            Collection<RowSearch.Found> before) {
        this.context = context;
        this.datasets = datasets;
        this.queues = queues;
        this.search = search;
        this.key = search.key();
        this.herd = herd;
        this.pipelines = pipelines;
        this.last = pipelines.list();
        this.searches = new Searches(context);
        this.person = new SubjectValueSearch(context, datasets, key, pipelines.versions());
        this.earlier = EarlierRuns.of(context, pipelines);
        this.labels = new RunLabels(context, pipelines);
        this.locations = new SubjectLocations(context, pipelines);
        this.sources =
                new SourceSearch(context, search, locations, searches, compared, new HashMap<>());
        this.before = sources.unambiguous(before, pipelines.readers());
    }

    List<Location> locations() {
        return locations.all();
    }

    /** Returns one location per dataset, for reports. */
    List<Location> datasets() {
        return locations.byDataset();
    }

    SubjectLocations found() {
        return locations;
    }

    /** All rows of the person that some run may have read. */
    Set<RowSearch.Found> positions() {
        return positions;
    }

    Searches searches() {
        return searches;
    }

    ClusterSearch.Gaps gaps() {
        return gaps;
    }

    /** The columns that were compared with the key. */
    Set<String> compared() {
        return compared;
    }

    /** Counts the person's rows in tables, optionally after deleting them. */
    TableFindings searchTables(boolean delete) {
        List<PipelineRun> runs = earlier.chronological(pipelines);
        return new TableFindings(
                new SubjectTables(context, datasets, key, runs)
                        .including(pipelines.others())
                        .run(delete),
                delete);
    }

    /**
     * Derives the proof. Call once, after the last search.
     *
     * @param finished the person's erasures whose suppression is active, oldest first
     */
    SearchOutcome outcome(List<Erasure> finished) {
        for (Location it : locations.all()) {
            searches.found(
                    it.dataset(),
                    it.state(context) == ErasurePlan.TargetState.ERASABLE,
                    it.by(),
                    it.node());
        }
        return SearchOutcome.of(
                context,
                key,
                pipelines,
                new Proof(context, pipelines, key, searches, herd, finished));
    }

    /** Describes the extent of the search. */
    String searched() {
        return earlier.searched(last) + sources.absent(pipelines).map(it -> " " + it).orElse("");
    }

    /** Searches all pipelines, upstream ones first. */
    SubjectRows find() {
        List<PipelineRun> all = new ArrayList<>(earlier.runs());
        all.addAll(last);
        person.requireColumns(all, pipelines.missing().isEmpty());
        pipelines.herds().forEach(it -> context.require(Action.RUN_START, it));
        var rejected = new RejectedRows(context, queues, person, positions, pipelines);
        try {
            rejected.queryOtherNodes(herd, all, gaps);
            gaps.nodes().forEach(searches::blocked);
            gaps.files().forEach(searches::failedElsewhere);
            searches.examined(Searches.OTHER_NODES);
            RunInputs inputs = RunInputs.of(context, datasets.erasures(), all, before);
            positions.addAll(before);
            positions.addAll(sources.positions(all));
            for (PipelineRun pipeline : pipelines.inOrder()) {
                for (PipelineRun by : all) {
                    if (by.samePipeline(pipeline)) {
                        find(by, inputs);
                    }
                }
            }
            positions.addAll(sources.findInOthers(pipelines));
            if (locations.all().isEmpty() && key.column().isEmpty()) {
                all.forEach(it -> search.inOtherColumns(it).forEach(searches::blocked));
            }
            rejected.find(herd, all, locations, searches);
            searches.examined(Searches.REJECTED_ROWS);
            Stream.concat(all.stream(), pipelines.earlier().stream()).forEach(this::examineQueue);
            EarlierRuns.open(context, herd).forEach(searches::blocked);
            searches.examined(Searches.OPEN_RUNS);
            earlier.unrecorded().forEach(searches::doubted);
            new KeyInNames(context, key, searches).inDirectories(pipelines);
            new UndeclaredKeys(context, datasets.tracking(), search)
                    .gaps(all)
                    .forEach(searches::failedElsewhere);
        } catch (IOException e) {
            throw AtomicFile.unreadable("a file that may contain the person's rows", e);
        }
        return this;
    }

    private void find(PipelineRun by, RunInputs inputs) throws IOException {

        CorrectedKeys corrected =
                new CorrectedKeys(context, datasets.tracking(), queues.sealer(), key, searches);
        Set<Node> opaque = new HashSet<>();
        List<Node.Source> withPerson = new ArrayList<>();
        List<Node.Sink> undeclared =
                by.sinks()
                        .filter(it -> !locations.undeclared(by, by.dataset(context, it)).isEmpty())
                        .toList();
        for (Node.Source source : by.sources().toList()) {
            Set<RowSearch.Found> found = new LinkedHashSet<>();
            if (!searchSource(by, source, inputs, found)) {
                opaque.add(source);
            }
            found.addAll(corrected.of(by, source, inputs.files(by, source)));
            found.addAll(locations.written());
            exchangePositions(source, found);
            if (inputs.include(by, source, found)) {
                withPerson.add(source);
            }
            follow(by, source, found);
            if (source.readsNewFiles()) {
                locations.loaded(by, inputs.files(by, source));
            }
        }

        Optional<List<Path>> changed = inputs.changed(by);
        for (Node.Sink sink : by.sinks().toList()) {
            if (EarlierRuns.personal(by.dag())) {
                if (by.dataset(context, sink).local()
                        || undeclared.contains(sink)
                        || inputs.reach(by, sink)) {
                    examine(by, sink, untraced(by, sink, inputs, changed, opaque), withPerson);
                }
            } else if (undeclared.contains(sink)) {
                searchOutput(by, sink, "it has personal data that its contract does not declare");
            } else if (untraced(by, sink, inputs, changed, opaque).isEmpty()) {
                traced(by, sink);
            } else {
                Searches.Method method =
                        gone(by, sink) ? Searches.Method.GONE : Searches.Method.NONE;
                searches.completed(by, sink, method, List.of());
            }
        }
    }

    /** Returns why the rows of the inputs cannot be followed to an output, if they cannot. */
    private static Optional<String> untraced(
            PipelineRun by,
            Node.Sink sink,
            RunInputs inputs,
            Optional<List<Path>> changed,
            Set<Node> opaque)
            throws IOException {
        if (changed.isPresent()) {
            return Optional.of(inputs.whyNotFollowed(by, sink, changed.get()));
        }
        if (!Collections.disjoint(by.upstream(sink), opaque)) {
            return Optional.of("it derives from a source that was not searched");
        }
        return inputs.followsAll(by, sink)
                ? Optional.empty()
                : Optional.of("it has more rows than can be traced");
    }

    /** Covers an output of a pipeline with personal data. */
    private void examine(
            PipelineRun by, Node.Sink sink, Optional<String> untraced, List<Node.Source> withPerson)
            throws IOException {
        boolean local = by.dataset(context, sink).local();
        OutputColumns columns =
                OutputColumns.of(context.plugins(), context.platformBarn(), by, sink);
        List<Node.Source> joined =
                withPerson.stream().filter(it -> columns.untraceable(it, key)).toList();
        if (joined.stream().anyMatch(it -> !columns.hasKeyOf(it, key))) {
            searchOutput(by, sink, List.of(), JOINED);
        }
        if (untraced.isPresent() || !joined.isEmpty()) {
            searchOutput(by, sink, untraced.orElse(JOINED));
        } else {
            if (by.changesValues(sink) && local && !columns.keys(key, by.dag()).isEmpty()) {
                searchOutput(by, sink, "it may contain keys that are not in its sources");
            }
            traced(by, sink);
        }
        if (!local && !EarlierRuns.replaces(context, by, sink)) {
            searches.failed(
                    by, sink, "it is in an external system and retains the rows of earlier runs");
        }
    }

    /** The index covers only the rows of one run, which must be all that its output has. */
    private void traced(PipelineRun by, Node.Sink sink) {
        if (by.dataset(context, sink).local() || EarlierRuns.replaces(context, by, sink)) {
            searches.completed(by, sink, Searches.Method.TRACE, List.of());
        }
    }

    /** Returns whether none of the files remain that a run has written to a sink. */
    private boolean gone(PipelineRun by, Node.Sink sink) throws IOException {
        return by.dataset(context, sink).local()
                && (!(by.remains(context, sink) || locations.isLast(by))
                        || track(by).present(sink.name()) == 0);
    }

    /** The search of rejected rows reads only JSON. */
    private void examineQueue(PipelineRun by) {
        boolean rejected =
                Optional.ofNullable(by.run().report())
                        .map(RunReport::dlq)
                        .filter(it -> it.rows() > 0)
                        .isPresent();
        for (Node.Dlq queue :
                by.dag().nodes(Node.Dlq.class).filter(it -> it.uri() != null).toList()) {
            if (FileEncoding.JSON.scheme().equals(by.scheme(queue))
                    || BucketQueues.directory(by.run()).isPresent()) {
                searches.completed(by, queue, Searches.Method.QUEUE, List.of());
            } else if (rejected && EarlierRuns.personal(by.dag())) {
                searches.failed(by, queue, "only rejected rows in JSON are searched");
            } else if (!rejected && !queue.appends() && by.dataset(context, queue).local()) {
                searches.completed(by, queue, Searches.Method.GONE, List.of());
            }
        }
    }

    /** Other sources may have found rows in the same part of a file. */
    private void exchangePositions(Node source, Set<RowSearch.Found> found) {
        String part = SourceFormat.part(source);
        positions.addAll(found);
        positions.stream().filter(it -> it.file().source().equals(part)).forEach(found::add);
    }

    /**
     * Adds the rows of the person that a source has now.
     *
     * @return false if the source has personal data that can be neither searched nor followed
     */
    private boolean searchSource(
            PipelineRun by, Node.Source source, RunInputs inputs, Set<RowSearch.Found> found)
            throws IOException {
        Contract contract = by.contract(source);
        List<Field> keys = key.columns(contract);

        boolean untraced = !key.masked(contract).isEmpty() && !inputs.followed(by, source);
        if (untraced && search.canRead(by, source) && search.exists(by, source)) {
            // An external system has written these rows, so nothing confirms their masks.
            Optional.of(key.claimed(contract))
                    .filter(it -> !it.isEmpty())
                    .flatMap(it -> sources.find(by, source, it))
                    .ifPresent(found::addAll);
            searches.failed(by, source, "its subject key is masked, and its rows cannot be traced");
        }
        if (keys.isEmpty()) {
            if (inputs.followed(by, source)) {
                searches.completed(by, source, Searches.Method.OUTPUTS, List.of());
                return true;
            }
            if (key.excludes(contract)) {
                return true;
            }
            if (!RunInputs.hasPersons(by, source)) {
                return !labels.undeclared(by, source);
            }
            if (!search.canRead(by, source) || search.exists(by, source)) {
                String column =
                        key.column().isEmpty()
                                ? "subject key"
                                : "personal column '" + key.column() + "'";
                searches.failed(
                        by,
                        source,
                        key.scope().columns(contract).isEmpty()
                                ? "it has personal data, but its contract has no " + column
                                : "its " + column + " is masked, and its rows cannot be traced");
            }
            return false;
        }
        Optional<Set<RowSearch.Found>> rows = sources.find(by, source, keys);
        rows.ifPresent(found::addAll);
        return rows.isPresent();
    }

    private void follow(PipelineRun by, Node.Source source, Set<RowSearch.Found> found)
            throws IOException {
        Map<String, List<TrackedRow>> outputs = new TreeMap<>();
        for (TrackedRow it : track(by).of(source, found)) {
            outputs.computeIfAbsent(it.output(), output -> new ArrayList<>()).add(it);
        }
        outputs.forEach((output, rows) -> {
            if (output.isEmpty()) {
                locations.rejected(by, source, rows.size());
            } else {
                locations.written(by, by.dag().node(output), rows);
            }
        });
    }

    /** Searches the files of an output to which rows cannot be traced, for the given reason. */
    private void searchOutput(PipelineRun by, Node.Sink sink, String why) throws IOException {
        List<Field> keys =
                OutputColumns.of(context.plugins(), context.platformBarn(), by, sink)
                        .keys(key, by.dag());
        searchOutput(by, sink, keys, why);
    }

    private void searchOutput(PipelineRun by, Node.Sink sink, List<Field> keys, String why)
            throws IOException {
        DatasetName dataset = by.dataset(context, sink);
        boolean remains = by.remains(context, sink);
        RowTracking.RunTracker run = track(by);
        List<Path> files = run.files(sink.name());
        if (remains && files.size() < run.present(sink.name())) {
            searches.doubted(
                    by,
                    sink,
                    dataset.uri(),
                    "it was modified after run '" + by.run().run() + "' wrote it");
        }
        // Discarded output has no namespace.
        boolean exists = dataset.local() ? !files.isEmpty() : !dataset.namespace().isEmpty();
        if (!exists || !(remains || locations.isLast(by))) {
            if (dataset.local() || EarlierRuns.replaces(context, by, sink)) {
                searches.completed(by, sink, Searches.Method.GONE, List.of());
            }
            return;
        }
        if (keys.isEmpty() && dataset.local() && sink.appends()) {
            // The other files of the directory are from other runs.
            files.forEach(it -> searches.failed(by, sink, DatasetName.of(it).uri(), why));
            return;
        }
        if (keys.isEmpty() || !dataset.local()) {
            searches.failed(by, sink, why);
            return;
        }
        Set<RowSearch.Found> found = sources.rows(search.written(by, sink, keys), by, sink, keys);
        for (Path file : files) {
            Set<RowSearch.Found> inFile =
                    found.stream()
                            .filter(it -> it.file().path().equals(file.toString()))
                            .collect(Collectors.toSet());
            List<TrackedRow> rows =
                    inFile.isEmpty() ? List.of() : run.in(file, sink.name(), inFile);
            if (rows.size() < inFile.size()) {
                searches.doubted(
                        by,
                        sink,
                        DatasetName.of(file).uri(),
                        "it was replaced during the search; try again");
            }
            locations.written(by, sink, rows);
        }
    }

    private RowTracking.RunTracker track(PipelineRun by) {
        return datasets.tracking().get().track(context.caller(), by.run(), by.dag());
    }
}
