package io.runink.compliance.erasure;

import io.runink.api.access.Action;
import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.api.lineage.DatasetName;
import io.runink.compliance.cluster.ClusterSearch;
import io.runink.compliance.dependency.DatasetServices;
import io.runink.compliance.dependency.QueueServices;
import io.runink.compliance.erasure.SubjectLocations.Location;
import io.runink.compliance.pipeline.EarlierRuns;
import io.runink.compliance.pipeline.PersonalOutputs;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.compliance.pipeline.RunInputs;
import io.runink.compliance.pipeline.RunLabels;
import io.runink.compliance.pipeline.SourceFormat;
import io.runink.compliance.pipeline.SubjectKey;
import io.runink.compliance.pipeline.VisiblePipelines;
import io.runink.service.preview.RowSearch;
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
    private final Map<String, String> unsearched = new TreeMap<>();
    private final Map<String, String> conditions = new TreeMap<>();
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
        this.person = new SubjectValueSearch(context, datasets, key, pipelines.versions());
        this.earlier = EarlierRuns.of(context, pipelines, key);
        this.labels = new RunLabels(context, pipelines);
        this.locations = new SubjectLocations(context, pipelines);
        this.sources =
                new SourceSearch(context, search, locations, unsearched, compared, new HashMap<>());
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

    /** Returns the datasets that were not searched completely, with the reasons. */
    Map<String, String> unsearched() {
        return unsearched;
    }

    /** Returns the conditions that select the person's rows in unsearched external datasets. */
    Map<String, String> conditions() {
        return conditions;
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

    /** Returns whether the search covered everything. */
    boolean complete() {
        return unsearched.isEmpty() && pipelines.missing().isEmpty();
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
            List.of(gaps.nodes(), gaps.files()).forEach(unsearched::putAll);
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
                all.forEach(it -> unsearched.putAll(search.inOtherColumns(it)));
            }
            rejected.find(herd, all, locations, unsearched);
            EarlierRuns.open(context, herd).forEach(unsearched::putIfAbsent);
            earlier.unsearched().forEach(unsearched::putIfAbsent);
            PersonalOutputs outputs = new PersonalOutputs(context, pipelines);
            outputs.afterSearching(all).unchecked().forEach(unsearched::putIfAbsent);
            new UnsearchedDatasets(context, key, unsearched, conditions).review(pipelines);
            unsearched.putAll(new UndeclaredKeys(context, datasets.tracking(), search).gaps(all));
        } catch (IOException e) {
            throw AtomicFile.unreadable("a file that may contain the person's rows", e);
        }
        return this;
    }

    private void find(PipelineRun by, RunInputs inputs) throws IOException {
        CorrectedKeys corrected =
                new CorrectedKeys(context, datasets.tracking(), queues.sealer(), key, unsearched);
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
        if (!EarlierRuns.personal(by.dag())) {
            for (Node.Sink sink : undeclared) {
                searchOutput(by, sink, "it has personal data that its contract does not declare");
            }
            return;
        }
        Optional<List<Path>> changed = inputs.changed(by);
        for (Node.Sink sink : by.sinks().toList()) {
            DatasetName dataset = by.dataset(context, sink);
            if (!dataset.local() && !undeclared.contains(sink) && !inputs.reach(by, sink)) {
                continue;
            }
            OutputColumns columns =
                    OutputColumns.of(context.plugins(), context.platformBarn(), by, sink);
            List<Node.Source> joined =
                    withPerson.stream().filter(it -> columns.untraceable(it, key)).toList();
            if (joined.stream().anyMatch(it -> !columns.hasKeyOf(it, key))) {
                searchOutput(by, sink, List.of(), JOINED);
            }
            if (changed.isPresent()) {
                searchOutput(by, sink, inputs.whyNotFollowed(by, sink, changed.get()));
            } else if (!Collections.disjoint(by.upstream(sink), opaque)) {
                searchOutput(by, sink, "it derives from a source that was not searched");
            } else if (!inputs.followsAll(by, sink)) {
                searchOutput(by, sink, "it has more rows than can be traced");
            } else if (!joined.isEmpty()) {
                searchOutput(by, sink, JOINED);
            } else if (by.changesValues(sink)
                    && dataset.local()
                    && !columns.keys(key, by.dag()).isEmpty()) {
                searchOutput(by, sink, "it may contain keys that are not in its sources");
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
        String dataset = by.dataset(context, source).uri();
        boolean untraced = !key.masked(contract).isEmpty() && !inputs.followed(by, source);
        if (untraced && search.canRead(by, source) && search.exists(by, source)) {
            // An external system has written these rows, so nothing confirms their masks.
            Optional.of(key.claimed(contract))
                    .filter(it -> !it.isEmpty())
                    .flatMap(it -> sources.find(by, source, it))
                    .ifPresent(found::addAll);
            unsearched.put(dataset, "its subject key is masked, and its rows cannot be traced");
        }
        if (keys.isEmpty()) {
            if (key.excludes(contract) || inputs.followed(by, source)) {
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
                unsearched.put(
                        dataset,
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
            unsearched.put(
                    dataset.uri(), "it was modified after run '" + by.run().run() + "' wrote it");
        }
        // Discarded output has no namespace.
        boolean exists = dataset.local() ? !files.isEmpty() : !dataset.namespace().isEmpty();
        if (!exists || !(remains || locations.isLast(by))) {
            return;
        }
        if (keys.isEmpty() && dataset.local() && sink.appends()) {
            // The other files of the directory are from other runs.
            files.forEach(it -> unsearched.put(DatasetName.of(it).uri(), why));
            return;
        }
        if (keys.isEmpty() || !dataset.local()) {
            unsearched.put(dataset.uri(), why);
            return;
        }
        Set<RowSearch.Found> found =
                sources.rows(search.written(by, sink, keys), dataset.uri(), keys);
        for (Path file : files) {
            Set<RowSearch.Found> inFile =
                    found.stream()
                            .filter(it -> it.file().path().equals(file.toString()))
                            .collect(Collectors.toSet());
            List<TrackedRow> rows =
                    inFile.isEmpty() ? List.of() : run.in(file, sink.name(), inFile);
            if (rows.size() < inFile.size()) {
                unsearched.put(
                        DatasetName.of(file).uri(), "it was replaced during the search; try again");
            }
            locations.written(by, sink, rows);
        }
    }

    private RowTracking.RunTracker track(PipelineRun by) {
        return datasets.tracking().get().track(context.caller(), by.run(), by.dag());
    }
}
