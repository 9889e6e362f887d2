package io.runink.compliance.erasure;

import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.api.lineage.DatasetName;
import io.runink.api.origin.InputFile;
import io.runink.api.run.RunReport;
import io.runink.compliance.pipeline.LegalHolds;
import io.runink.compliance.pipeline.PassedKeys;
import io.runink.compliance.pipeline.PersonalColumn;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.compliance.pipeline.RunLabels;
import io.runink.compliance.pipeline.StoredMasks;
import io.runink.compliance.pipeline.VisiblePipelines;
import io.runink.service.compliance.ErasurePlan;
import io.runink.service.compliance.PersonReport.LocationKind;
import io.runink.service.compliance.PersonReport.PersonLocation;
import io.runink.service.preview.RowSearch;
import io.runink.service.provenance.RowTracking.TrackedRow;
import io.runink.servicekit.context.ServiceContext;
import io.runink.support.home.FileKind;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the locations of a person's rows, which several searches may report repeatedly. */
final class SubjectLocations {

    /**
     * Rows of the person in one dataset.
     *
     * @param key the columns that were searched; empty if the rows were traced
     * @param by the run that wrote them; null for a source
     * @param node the sink or dead-letter queue
     * @param renewed whether the next run of the pipeline replaces the dataset
     * @param lines those that are known; a row that was combined with others may have none
     * @param numbers of the rows in the file, from 0; empty if single rows cannot be removed
     * @param found the SHA-256 digests of the file during the search
     * @param held the reason for a legal hold; empty for none
     * @param clear the unmasked personal columns
     */
    record Location(
            DatasetName dataset,
            String key,
            @Nullable PipelineRun by,
            @Nullable Node node,
            boolean rejected,
            boolean renewed,
            int rows,
            List<Long> lines,
            Set<Long> numbers,
            Set<String> found,
            String held,
            List<String> clear) {

        /** Returns whether the rows were counted in a table that a pipeline writes. */
        boolean searchedTable() {
            return by != null && !key.isEmpty();
        }

        ErasurePlan.TargetState state(ServiceContext context) {
            if (!held.isEmpty()) {
                return ErasurePlan.TargetState.HELD;
            }
            return by != null
                            && node instanceof Node.Sink sink
                            && clear.isEmpty()
                            && !OutputColumns.of(
                                            context.plugins(), context.platformBarn(), by, sink)
                                    .identify()
                    ? ErasurePlan.TargetState.PSEUDONYMISED
                    : ErasurePlan.TargetState.ERASABLE;
        }

        PersonLocation location() {
            return new PersonLocation(
                    dataset.uri(),
                    key,
                    rejected
                            ? LocationKind.REJECTED
                            : by == null ? LocationKind.SOURCE : LocationKind.OUTPUT,
                    rows,
                    lines,
                    by == null ? null : by.run().scenario(),
                    by == null ? null : by.run().run(),
                    held,
                    clear,
                    dataset);
        }
    }

    private final ServiceContext context;
    private final StoredMasks masks;

    /** The IDs of the latest run of each pipeline. */
    private final Set<String> last;

    private final List<Location> all = new ArrayList<>();

    /** Rows that runs wrote to files, which other pipelines may have read. */
    private final Set<RowSearch.Found> written = new LinkedHashSet<>();

    /** The line of each row number, by run, sink and file. */
    private final Map<List<String>, SortedMap<Long, Long>> rows = new HashMap<>();

    /** The SHA-256 digests of those files; several if one was replaced during the search. */
    private final Map<List<String>, Set<String>> digests = new HashMap<>();

    /** The keys of files with rows that combine several input rows. */
    private final Set<List<String>> mixed = new HashSet<>();

    private final List<PersonalColumn> undeclared;
    private final LegalHolds holds;
    private final RunLabels labels;
    private final PassedKeys passed;

    /** Files that sources with {@code since} have read, each with the names of the pipelines. */
    private final Map<DatasetName, Set<String>> loaded = new HashMap<>();

    SubjectLocations(ServiceContext context, VisiblePipelines pipelines) {
        this.context = context;
        this.last = pipelines.list().stream().map(it -> it.run().run()).collect(Collectors.toSet());
        this.masks = new StoredMasks(context, null);
        this.undeclared = masks.remaining(PersonalColumn.undeclared(context, pipelines));
        this.labels = new RunLabels(context, pipelines);
        this.passed = new PassedKeys(context, pipelines.versions());
        this.holds = new LegalHolds(context, pipelines.list());
    }

    /** Records files that a run has read from a source with {@code since}. */
    void loaded(PipelineRun by, List<InputFile> files) {
        for (InputFile file : files) {
            loaded.computeIfAbsent(DatasetName.of(Path.of(file.path())), _ -> new TreeSet<>())
                    .add(by.run().scenario());
        }
    }

    /** The pipelines that read the whole file again if it is edited. */
    Set<String> reloadedBy(Location location) {
        return loaded.getOrDefault(location.dataset(), Set.of());
    }

    /** The columns of an output that only other contracts mark as personal. */
    List<String> undeclared(PipelineRun by, DatasetName dataset) {
        return undeclared.stream()
                .filter(it -> it.writtenBy(by) && it.dataset().equals(dataset))
                .map(PersonalColumn::column)
                .toList();
    }

    List<Location> all() {
        return all;
    }

    Set<RowSearch.Found> written() {
        return written;
    }

    /** Returns whether a run is the last of its pipeline. */
    boolean isLast(PipelineRun by) {
        return last.contains(by.run().run());
    }

    /** Adds rows of a source, unless their file is already known as the output of a pipeline. */
    void source(PipelineRun by, Node.Source source, List<Field> keys, Set<RowSearch.Found> found) {
        Map<DatasetName, List<RowSearch.Found>> files = new LinkedHashMap<>();
        for (RowSearch.Found row : found) {
            files.computeIfAbsent(
                            DatasetName.of(Path.of(row.file().path())), file -> new ArrayList<>())
                    .add(row);
        }
        files.forEach((file, inFile) -> {
            String held = holds.reason(by, source, file);
            // An earlier run may have read the file with a hold.
            all.removeIf(it ->
                    !held.isEmpty()
                            && it.held().isEmpty()
                            && it.by() == null
                            && it.dataset().equals(file));
            if (all.stream().noneMatch(it -> it.dataset().equals(file))) {
                all.add(
                        new Location(
                                file,
                                keys.stream().map(Field::name).collect(Collectors.joining(", ")),
                                null,
                                null,
                                false,
                                false,
                                inFile.size(),
                                inFile.stream().map(RowSearch.Found::line).sorted().toList(),
                                Set.of(),
                                Set.of(),
                                held,
                                unmasked(by, source)));
            }
        });
    }

    /** Returns one location per dataset: several runs may have written to a table or a queue. */
    List<Location> byDataset() {
        Map<DatasetName, Location> merged = new LinkedHashMap<>();
        all.forEach(it -> merged.merge(it.dataset(), it, SubjectLocations::merge));
        return List.copyOf(merged.values());
    }

    private static Location merge(Location earlier, Location later) {
        Node node = later.node();
        return new Location(
                later.dataset(),
                later.key(),
                later.by(),
                node,
                later.rejected(),
                later.renewed(),
                // Unless runs append, they wrote the same rows again.
                node != null && node.appends()
                        ? earlier.rows() + later.rows()
                        : Math.max(earlier.rows(), later.rows()),
                later.lines(),
                Set.of(),
                Set.of(),
                later.rejected() && earlier.held().isEmpty() ? "" : later.held(),
                Stream.concat(earlier.clear().stream(), later.clear().stream())
                        .distinct()
                        .toList());
    }

    /** Adds rows that a run rejected. */
    void rejected(PipelineRun by, Node source, int more) {
        String held = holds.ofRejected(by, source.name());
        boolean erasable =
                all.stream().anyMatch(it -> it.rejected() && isBy(it, by) && it.held().isEmpty());
        rejected(by, others -> others + more, erasable ? "" : held);
    }

    /**
     * Records all of the person's rows in a run's queue, including those that were traced to it.
     */
    void queued(PipelineRun by, int count, String held) {
        rejected(by, others -> Math.max(others, count), held);
    }

    private void rejected(PipelineRun by, IntUnaryOperator count, String held) {
        Node queue = by.dag().nodes(Node.Dlq.class).findFirst().orElseThrow();
        DatasetName dataset = queue(by, queue);
        int others =
                all.stream()
                        .filter(it -> it.dataset().equals(dataset) && isBy(it, by))
                        .mapToInt(Location::rows)
                        .sum();
        replace(
                by,
                new Location(
                        dataset,
                        "",
                        by,
                        queue,
                        true,
                        isLast(by) && !queue.appends(),
                        count.applyAsInt(others),
                        List.of(),
                        Set.of(),
                        Set.of(),
                        held,
                        clear(by, dataset)));
    }

    /** Returns the location of a run's rejected rows. A later run replaces the declared queue. */
    private DatasetName queue(PipelineRun by, Node queue) {
        Path stored =
                FileKind.QUARANTINE.in(context.kernel().home()).resolve(by.run().run() + ".jsonl");
        if (!isLast(by) && !queue.appends() && Files.isRegularFile(stored)) {
            return DatasetName.of(stored);
        }
        RunReport report = by.run().report();
        RunReport.DlqFigures figures = report == null ? null : report.dlq();
        return figures != null && figures.uri().startsWith("file:")
                ? DatasetName.of(Path.of(URI.create(figures.uri())))
                : by.dataset(context, queue);
    }

    /** Adds rows that a sink wrote. */
    void written(PipelineRun by, Node sink, List<TrackedRow> more) {
        Map<String, List<TrackedRow>> files = new TreeMap<>();
        boolean remains = by.remains(context, sink);
        for (TrackedRow it : more) {
            Path file = it.file();
            // A file that a later run replaced belongs to that run, even if its content is equal.
            if (file == null
                    || (isLast(by) && !isGone(file))
                    || (remains && Files.isRegularFile(file))) {
                files.computeIfAbsent(
                                file == null ? "" : file.toString(), same -> new ArrayList<>())
                        .add(it);
            }
        }
        files.forEach((file, inFile) -> written(by, sink, file, inFile));
    }

    /** Returns whether a file was deleted. In a cluster, another node may have it. */
    private boolean isGone(Path file) {
        return Files.notExists(file) && context.platformBarn().alone();
    }

    private void written(PipelineRun by, Node sink, String file, List<TrackedRow> more) {
        List<String> location = List.of(by.run().run(), sink.name(), file);
        SortedMap<Long, Long> present = rows.computeIfAbsent(location, same -> new TreeMap<>());
        Set<String> digest = digests.computeIfAbsent(location, same -> new HashSet<>());
        for (TrackedRow row : more) {
            row.seen().forEach(it -> written.add(KeySearch.position(sink, it)));
            digest.add(row.sha256());
            // An erased row has no location.
            if (!row.erased()) {
                present.put(row.number(), row.line());
            }
        }
        if (present.isEmpty()) {
            return;
        }
        if (more.stream().anyMatch(TrackedRow::mixed)) {
            mixed.add(location);
        }
        List<Long> lines = present.values().stream().filter(it -> it > 0).sorted().toList();
        DatasetName dataset = by.dataset(context, sink);
        DatasetName place = file.isEmpty() ? dataset : DatasetName.of(Path.of(file));
        replace(
                by,
                new Location(
                        place,
                        "",
                        by,
                        sink,
                        false,
                        sink instanceof Node.Sink output
                                && by.replaces(context, output)
                                && (isLast(by) || !by.run().partition().isEmpty()),
                        present.size(),
                        lines,
                        lines.size() == present.size() && !mixed.contains(location)
                                ? Set.copyOf(present.keySet())
                                : Set.of(),
                        Set.copyOf(digest),
                        holds.reason(by, sink, place),
                        clear(by, dataset)));
    }

    private static boolean isBy(Location location, PipelineRun by) {
        PipelineRun other = location.by();
        return other != null && other.run().run().equals(by.run().run());
    }

    private void replace(PipelineRun by, Location location) {
        all.removeIf(
                it -> it.dataset().equals(location.dataset()) && (it.by() == null || isBy(it, by)));
        all.add(location);
    }

    /** Returns the unmasked personal columns of a source or sink. */
    List<String> unmasked(PipelineRun by, Node node) {
        return node instanceof Node.Sink
                ? clear(by, by.dataset(context, node))
                : by.contract(node).fields().stream()
                        .map(Field::name)
                        .filter(it -> labels.of(by).exposed(node, it))
                        .toList();
    }

    private List<String> clear(PipelineRun by, DatasetName dataset) {
        Stream<String> declared =
                PersonalColumn.of(context, by).stream()
                        .filter(it -> !it.source() && !it.masked() && it.dataset().equals(dataset))
                        .map(PersonalColumn::column);
        List<Node.Sink> sinks =
                by.sinks().filter(it -> by.dataset(context, it).equals(dataset)).toList();
        // The rows of earlier runs may lack a mask that this one applies.
        Stream<String> earlier = sinks.stream().flatMap(it -> masks.clear(by, it));
        return Stream.of(
                        declared,
                        undeclared(by, dataset).stream(),
                        passed.undeclared(by, dataset),
                        earlier)
                .flatMap(it -> it)
                .distinct()
                .toList();
    }
}
