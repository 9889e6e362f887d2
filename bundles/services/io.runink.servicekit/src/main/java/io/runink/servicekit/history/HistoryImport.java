package io.runink.servicekit.history;

import io.runink.api.barn.BarnImage;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.dag.TaskNode;
import io.runink.api.error.RuninkException;
import io.runink.api.plugin.IncrementalFlow;
import io.runink.api.run.Bindings;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.api.table.Tables;
import io.runink.api.task.TaskPart;
import io.runink.dataset.Dataset;
import io.runink.dataset.DatasetChange;
import io.runink.dataset.DatasetRecords;
import io.runink.dataset.DatasetUpdate;
import io.runink.dataset.DatasetWrite;
import io.runink.dataset.DatasetWrite.Rewrite;
import io.runink.dataset.LostChanges;
import io.runink.dataset.Periods;
import io.runink.dataset.PipelineUse;
import io.runink.dataset.RecordEditor;
import io.runink.dataset.RunUse;
import io.runink.dataset.TaskUse;
import io.runink.service.history.EndedRun;
import io.runink.service.history.RunGroup;
import io.runink.service.run.RunDefinition;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.context.StoredRuns;
import io.runink.support.home.FileKind;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Derives dataset records from the retained runs, DAGs and parts, with the rules that apply to live
 * runs. Of the runs of one definition, it needs only a few.
 */
final class HistoryImport {

    private static final Logger LOG = LoggerFactory.getLogger(HistoryImport.class);

    /** Each value of a parameter has its own, so the cache must not grow with the history. */
    private static final int PIPELINES_MAX = 2000;

    private static final long WEEK_NANOS = Duration.ofDays(7).toNanos();

    /** The known outcome of a run. */
    private enum Outcome {
        /** It may have written rows. */
        PARTIAL,
        COMPLETED,
        /** It has completed, and has read all rows of its incremental sources. */
        REREAD
    }

    /**
     * A run that matters for the records.
     *
     * @param report the same run, or a later one of the same definition
     */
    private record Event(
            RunGroup group, EndedRun report, Instant from, Instant until, Outcome outcome) {}

    /** The writes and reads of a run, and the facts from which they follow. */
    private record Analysis(
            List<Object> basis, List<DatasetWrite> writes, List<DatasetUpdate.Read> reads) {}

    private final ServiceContext context;
    private final ReplacedSecrets secrets;
    private final RecordEditor editor = new RecordEditor(BarnImage.EMPTY);
    private final Map<String, Optional<Dag>> dags = new HashMap<>();
    private final Map<List<Object>, PipelineUse> pipelines = new HashMap<>();
    private final Map<PipelineUse, Analysis> analyses = new HashMap<>();

    HistoryImport(ServiceContext context) {
        this.context = context;
        this.secrets =
                new ReplacedSecrets(context.platformBarn().image(), context::platformDecisions);
    }

    DatasetRecords records() {
        context.files().require(FileKind.DAGS);
        context.files().require(FileKind.LINEAGE);
        List<Event> events = new ArrayList<>();
        // An unfinished run comes first, so that it cannot be missed by ending in between.
        context.platformBarn().image().runs().values().forEach(it -> addUnfinished(it, events));
        StoredRuns runs = new StoredRuns(context);
        RunGroups groups = RunGroups.of(runs.summarize(RunGroups.ALL));
        groups.irregular().forEach(it -> add(it, events));
        runs.summarize(FirstReleaseRuns.ALL)
                .values()
                .forEach(it -> add(it.group(dag(it.dag())), events));
        // Only the plain runs of one week are expanded at a time.
        for (long week : weeks(groups)) {
            for (RunDefinition version : groups.plain().keySet()) {
                List<RunGroup> found =
                        groups.outlines(version, (all, it) -> all.until(it) / WEEK_NANOS == week)
                                .toList();
                // Without a DAG, only the records of the runs name their outputs.
                (dag(version.dag()).isPresent()
                                ? found
                                : new RunGroups.Details().addTo(found, runs::find))
                        .forEach(it -> add(it, events));
            }
            applyBefore(Instant.EPOCH.plusNanos((week + 1) * WEEK_NANOS), events);
        }
        applyBefore(Instant.MAX, events);
        // Few homes have such a pipeline, and the others need not read their history again.
        if (dags.values().stream()
                .flatMap(Optional::stream)
                .anyMatch(it -> !losing(it, _ -> true).isEmpty())) {
            runs.summarize(LastRejections.ALL)
                    .forEach((run, last) -> {
                        try {
                            addLoss(run, last);
                        } catch (RuntimeException e) {
                            LOG.warn(
                                    "the rejected rows of run '{}' are not imported: {}",
                                    last.run().run(),
                                    e.toString());
                        }
                    });
        }
        return editor.records();
    }

    /** Returns the writes of single runs, oldest first, without applying them. */
    List<StoredDatasets.Write> writes(Stream<RunRecord> runs, DatasetRecords records) {
        Map<List<Object>, List<DatasetWrite>> sinks = new HashMap<>();
        List<StoredDatasets.Write> all = new ArrayList<>();
        runs.forEach(run -> {
            RunRecord.Span span = run.span();
            Instant until = span == null ? null : span.until();
            boolean completed = until != null && run.status() == RunStatus.COMPLETED;
            Instant from = span == null ? run.started() : span.from();
            writes(run, records, sinks)
                    .forEach(it ->
                            all.add(
                                    new StoredDatasets.Write(
                                            it, from, until == null ? from : until, completed)));
        });
        all.sort(Comparator.comparing(StoredDatasets.Write::until));
        return all;
    }

    private List<DatasetWrite> writes(
            RunRecord record, DatasetRecords records, Map<List<Object>, List<DatasetWrite>> sinks) {
        RunDefinition run = RunDefinition.of(record).orElse(null);
        Dag compiled = run == null ? null : dag(run.dag()).orElse(null);
        if (run == null || compiled == null) {
            return List.of();
        }
        PipelineUse pipeline = pipeline(run, compiled);
        RunUse use = new RunUse(pipeline, run.bindings(), records, _ -> "");
        RunUse.Extent extent = new RunUse.Extent(run.replay(), _ -> false, Set.of(), _ -> true);
        List<DatasetWrite> ofSinks =
                sinks.computeIfAbsent(
                        List.of(pipeline, run.partition(), run.replay()),
                        _ ->
                                use.dag()
                                        .nodes(Node.Sink.class)
                                        .flatMap(it -> use.write(it, extent).stream())
                                        .toList());
        Stream<DatasetWrite> ofTask =
                TaskNode.of(use.dag())
                        .filter(it -> !run.bindings().replaced().containsKey(it.node()))
                        .stream()
                        .flatMap(it ->
                                new TaskUse(use, it, parts(record.run()))
                                                .writes(
                                                        part -> part.run().equals(record.run()),
                                                        true)
                                                .stream());
        return Stream.concat(ofSinks.stream(), ofTask).toList();
    }

    private Set<String> losing(Dag dag, Predicate<String> rejecting) {
        return LostChanges.retained(dag)
                ? Set.of()
                : LostChanges.sinks(dag, context.plugins(), rejecting, Set.of());
    }

    private void addLoss(RunDefinition run, LastRejections last) {
        Dag dag = dag(run.dag()).orElse(null);
        if (dag == null) {
            return;
        }
        DatasetChange change =
                new DatasetChange(
                        DatasetChange.Cause.LOST_CHANGE,
                        Periods.of(run.partition()),
                        last.run().from(),
                        last.run().until(),
                        last.run().run(),
                        DatasetChange.owner(run.scenario(), run.bindings()));
        for (String sink : losing(dag, last.nodes()::contains)) {
            PipelineUse use = pipeline(run, dag);
            use.dataset(use.dag().node(sink)).ifPresent(it -> editor.change(it, change));
        }
    }

    private static SortedSet<Long> weeks(RunGroups groups) {
        return groups.plain().values().stream()
                .flatMap(List::stream)
                .flatMap(all ->
                        IntStream.range(0, all.size()).mapToObj(it -> all.until(it) / WEEK_NANOS))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Applies and removes the events that ended before a time. */
    private void applyBefore(Instant end, List<Event> events) {
        Predicate<Event> due = it -> it.until().isBefore(end);
        events.stream()
                .filter(due)
                .sorted(Comparator.comparing(Event::until))
                .forEach(this::applySafely);
        events.removeIf(due);
    }

    private static void addUnfinished(RunRecord run, List<Event> events) {
        if (run.status().ended() || run.status() == RunStatus.PENDING) {
            return;
        }
        Instant from = Optional.ofNullable(run.span()).map(it -> it.from()).orElse(run.started());
        EndedRun report = new EndedRun(run.run(), from, from, "", Map.of(), Map.of(), 0);
        RunDefinition.of(run)
                .map(RunGroup::empty)
                .ifPresent(it -> events.add(new Event(it, report, from, from, Outcome.PARTIAL)));
    }

    private static void add(RunGroup group, List<Event> events) {
        EndedRun last = group.completed();
        if (last != null) {
            if (group.first().isBefore(last.from())) {
                events.add(new Event(group, last, group.first(), group.first(), Outcome.PARTIAL));
            }
            group.rereads()
                    .before(Instant.MAX)
                    .ifPresent(it ->
                            events.add(
                                    new Event(group, last, it.from(), it.until(), Outcome.REREAD)));
            events.add(new Event(group, last, last.from(), last.until(), Outcome.COMPLETED));
        }
        EndedRun failed = group.failed();
        if (failed != null && group.partial().isAfter(RunGroup.NEVER)) {
            Instant until = group.partial();
            Instant from = failed.from().isBefore(until) ? failed.from() : until;
            events.add(new Event(group, failed, from, until, Outcome.PARTIAL));
        }
    }

    private Optional<Dag> dag(String digest) {
        return dags.computeIfAbsent(digest, _ -> DagStore.ifStored(context, digest));
    }

    /** A run that this release cannot analyze must not prevent the import of all others. */
    private void applySafely(Event event) {
        try {
            apply(event);
        } catch (RuntimeException e) {
            LOG.warn(
                    "the datasets of run '{}' have unknown content: {}",
                    event.report().run(),
                    e.toString());
            addUnknown(event);
        }
    }

    private void apply(Event event) {
        RunDefinition run = event.group().definition();
        Dag compiled = dag(run.dag()).orElse(null);
        if (compiled == null) {
            addUnknown(event);
            return;
        }
        PipelineUse pipeline = pipeline(run, compiled);
        RunUse use =
                new RunUse(
                        pipeline,
                        run.bindings(),
                        editor.records(),
                        name -> secrets.fingerprint(run.herd(), name, event.from()));
        List<DatasetWrite> writes = new ArrayList<>();
        TaskNode.of(use.dag())
                .filter(it -> !it.builtIn() && !run.bindings().replaced().containsKey(it.node()))
                .ifPresent(it -> writes.addAll(ofTask(use, it, event)));
        Analysis analysis = analyze(pipeline, use, event);
        analysis.writes().stream()
                .filter(it -> wrote(it, event))
                .map(use::repeat)
                .forEach(writes::add);
        if (event.report().rejected() > 0) {
            use.dag().nodes(Node.Dlq.class).forEach(it -> use.write(it).ifPresent(writes::add));
        }
        analysis.reads().forEach(editor::read);
        use.takeContents().forEach(editor::add);
        writes.forEach(it -> apply(it, event));
    }

    /** Most partitions find the same contents in their inputs as the one before. */
    private Analysis analyze(PipelineUse pipeline, RunUse use, Event event) {
        List<Object> basis =
                List.of(
                        use.dag().nodes(Node.Source.class).map(use::input).toList(),
                        event.outcome(),
                        secrets.countAfter(event.from()),
                        event.group().definition().replay(),
                        mayHaveRejected(event));
        Analysis known = analyses.get(pipeline);
        if (known != null && known.basis().equals(basis) && TaskNode.of(use.dag()).isEmpty()) {
            return known;
        }
        RunUse.Extent extent = extent(use.dag(), event);
        Analysis found =
                new Analysis(
                        basis,
                        use.dag()
                                .nodes(Node.Sink.class)
                                .flatMap(it -> use.write(it, extent).stream())
                                .toList(),
                        use.reads());
        use.takeContents().forEach(editor::add);
        analyses.put(pipeline, found);
        return found;
    }

    private PipelineUse pipeline(RunDefinition run, Dag compiled) {
        Bindings bindings = run.bindings();
        List<Object> key =
                List.of(
                        run.herd(),
                        run.dag(),
                        run.workspace(),
                        bindings.partitioned(""),
                        bindings.partition().isEmpty());
        Path workspace = Path.of(run.workspace());
        if (pipelines.size() == PIPELINES_MAX) {
            pipelines.clear();
            analyses.clear();
        }
        return pipelines.computeIfAbsent(
                key,
                _ -> new PipelineUse(run.herd(), compiled, bindings, workspace, context.plugins()));
    }

    private List<DatasetWrite> ofTask(RunUse use, TaskNode node, Event event) {
        TaskUse task = new TaskUse(use, node, parts(event.report().run()));
        task.reads().forEach(editor::read);
        boolean finished = event.outcome() != Outcome.PARTIAL;
        return Stream.concat(
                        task.writes(_ -> true, finished).stream(),
                        task.undeclared(finished).stream())
                .toList();
    }

    /** A damaged file must not prevent the import of all other runs. */
    private List<TaskPart> parts(String run) {
        try {
            return ReportedParts.of(context.kernel(), run);
        } catch (RuninkException e) {
            context.caller().listener().warn(e.problems());
            return List.of();
        }
    }

    /** The history does not say which node rejected a row, or whether a sink deleted rows. */
    private RunUse.Extent extent(Dag dag, Event event) {
        RunDefinition run = event.group().definition();
        boolean reread = event.outcome() == Outcome.REREAD;
        Set<String> incremental =
                IncrementalFlow.of(dag.nodes(), dag.edges(), context.plugins()).keySet();
        boolean whole =
                run.partition().isEmpty()
                        && run.bindings().parameters().isEmpty()
                        && TaskNode.of(dag).isEmpty();
        Set<String> deleting =
                dag.nodes(Node.Sink.class)
                        .map(Node::name)
                        .filter(it ->
                                incremental.contains(it)
                                        ? reread && Tables.capturesChanges(dag)
                                        : whole)
                        .collect(Collectors.toSet());
        return new RunUse.Extent(run.replay(), _ -> reread, deleting, _ -> mayHaveRejected(event));
    }

    /** Of an earlier run, not even the number of rejected rows is known. */
    private static boolean mayHaveRejected(Event event) {
        return event.report().rejected() > 0 || !event.until().equals(event.report().until());
    }

    private static boolean wrote(DatasetWrite write, Event event) {
        return write.rewrite() != Rewrite.NONE
                || event.group().changed().containsKey(write.node())
                || !event.report().equals(event.group().completed());
    }

    private void apply(DatasetWrite write, Event event) {
        if (event.outcome() == Outcome.PARTIAL) {
            editor.begin(write, event.from());
        } else {
            editor.complete(write, event.from(), event.until(), Instant.MAX);
            if (event.report().outputs().containsKey(write.node())) {
                editor.replaceInOtherHerds(write);
            }
        }
        if (event.outcome() == Outcome.REREAD) {
            RunDefinition run = event.group().definition();
            editor.reread(
                    write,
                    event.from(),
                    event.until(),
                    event.report().run(),
                    DatasetChange.owner(run.scenario(), run.bindings()));
        }
        // An unfinished run has no group, and logs its change when it ends.
        boolean last =
                event.group().runs().findAny().isPresent()
                        && event.until().equals(event.report().until());
        if (last && (write.rewrite() == Rewrite.ALL || changed(write, event))) {
            DatasetChange.Cause cause =
                    event.group().definition().replay()
                            ? DatasetChange.Cause.REPLAY
                            : DatasetChange.Cause.RUN;
            editor.change(
                    write,
                    new DatasetChange(
                            cause,
                            write.periods(),
                            event.from(),
                            event.until(),
                            event.report().run()));
        }
    }

    /** Only the changes of sinks are counted. */
    private static boolean changed(DatasetWrite write, Event event) {
        return !event.report().outputs().containsKey(write.node())
                || event.until().equals(event.group().changed().get(write.node()));
    }

    private void addUnknown(Event event) {
        RunDefinition run = event.group().definition();
        String key = run.partition();
        outputs(event)
                .forEach((sink, reported) -> {
                    // A report names a local file without its format.
                    String uri =
                            reported.startsWith("file:")
                                    ? "file://" + URI.create(reported).getPath()
                                    : reported;
                    // Later runs of the partition must find the layer, so that they can remove it.
                    boolean named = !key.isEmpty() && uri.contains(key);
                    String all = named ? uri.replace(key, key.replaceAll("[0-9]", "?")) : uri;
                    Dataset.of(run.herd(), all, context.plugins().schemes())
                            .map(it ->
                                    DatasetWrite.unknown(
                                            it, Periods.of(named ? key : ""), run.scenario(), sink))
                            .ifPresent(it -> apply(it, event));
                });
    }

    /** The outline of a plain run has no URIs. */
    private Map<String, String> outputs(Event event) {
        EndedRun known = event.report();
        return known.outputs().containsValue("")
                ? new StoredRuns(context)
                        .find(known.run())
                        .flatMap(run ->
                                Optional.ofNullable(run.report()).map(it -> EndedRun.of(run, it)))
                        .map(EndedRun::outputs)
                        .orElse(Map.of())
                : known.outputs();
    }
}
