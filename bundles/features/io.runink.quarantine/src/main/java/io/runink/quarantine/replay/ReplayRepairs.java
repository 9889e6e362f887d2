package io.runink.quarantine.replay;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.origin.RowPosition;
import io.runink.api.run.RunStatus;
import io.runink.api.slice.RepairedColumn;
import io.runink.api.slice.RepairedSources;
import io.runink.api.slice.Repairs;
import io.runink.api.slice.RowLookup;
import io.runink.quarantine.queue.QuarantineError;
import io.runink.quarantine.queue.RejectingRun;
import io.runink.quarantine.queue.RereadRows;
import io.runink.service.quarantine.DeadLetter;
import io.runink.service.quarantine.QuarantineService.RepairRequest;
import io.runink.support.run.PersonalDirectories;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Determines what a replay reads and changes in each source, and what appending sinks write. */
final class ReplayRepairs {

    private final RejectingRun run;
    private final RowFlow before;
    private final RowFlow now;
    private final Dag dag;
    private final ReplayRoute route;
    private final SelectedRows rows;
    private final SelectedRows resolved;
    private final SortedMap<String, String> assignments;
    private final boolean unchanged;
    private final RepairedSources earlier;
    private final Map<String, ExternalSource> external = new TreeMap<>();

    /**
     * Identifies the rows of external sources.
     *
     * @param rows the rows that the user selected
     * @param resolved the rows that the replay resolves: all open rows if it rebuilds datasets
     */
    ReplayRepairs(
            RejectingRun run,
            RowFlow before,
            RowFlow now,
            ReplayRoute route,
            SelectedRows rows,
            SelectedRows resolved,
            RepairRequest request) {
        this.run = run;
        this.before = before;
        this.now = now;
        this.dag = now.dag();
        this.route = route;
        this.rows = rows;
        this.resolved = resolved;
        this.assignments = Assignments.parse(request.set());
        this.unchanged = request.unchanged();
        this.earlier = new RepairsFile(run).of(run.run());
        requireEarlierCorrections();
        Set<String> sources = new TreeSet<>(rows.steps().keySet());
        // Positions in files and in external systems have different meanings.
        Map<String, Boolean> kinds = kinds(before);
        kinds(now)
                .forEach((name, remote) -> {
                    if (remote.equals(kinds.get(name))) {
                        sources.remove(name);
                    }
                });
        if (!sources.isEmpty()) {
            throw QuarantineError.OTHER_PIPELINE.exception(
                    "the rejected rows are from source '"
                            + sources.iterator().next()
                            + "', which the pipeline does not have",
                    "use --dag to specify a version of the pipeline that has this source");
        }
        for (Node.Source source : dag.nodes(Node.Source.class).filter(this::repaired).toList()) {
            ExternalSource.connector(source, now.plugins())
                    .map(it -> new ExternalSource(run, source, it, before, now, route, unchanged))
                    .ifPresent(it -> external.put(it.name(), identify(it)));
        }
    }

    /** A new correction refers to the values in the queue, which the run may have corrected. */
    private void requireEarlierCorrections() {
        String id = run.run().run();
        // If the list of those corrections is lost, the report still shows that there were some.
        boolean reported =
                Optional.ofNullable(run.run().report()).stream()
                        .flatMap(it -> it.warnings().stream())
                        .anyMatch(it -> it.code().equals(QuarantineError.CORRECTED.code()));
        int applied =
                Math.max(
                        reported ? 1 : 0,
                        RereadRows.of(run.context().kernel(), id).correctedRows());
        if (applied > 0
                && correctedRows() > 0
                && KeyedQueue.appliedBy(run, KeyedSource.all(now)).size() < applied) {
            throw QuarantineError.SOURCE_CHANGED.exception(
                    "run '" + id + "' applied corrections that have since ended",
                    "read the rows again with a new run, and correct those that it rejects");
        }
    }

    /** Returns whether each source is external. */
    private static Map<String, Boolean> kinds(RowFlow flow) {
        return flow.dag()
                .nodes(Node.Source.class)
                .collect(
                        Collectors.toMap(
                                Node::name,
                                it -> ExternalSource.connector(it, flow.plugins()).isPresent()));
    }

    private Repairs earlier(String node) {
        return earlier.bySource().getOrDefault(node, Repairs.NONE);
    }

    private boolean repaired(Node.Source source) {
        Repairs past = earlier(source.name());
        boolean changed = !past.changes().isEmpty() || !past.without().lines().isEmpty();
        SelectedRows sought = route.appended().isEmpty() ? rows : resolved;
        return sought.steps().containsKey(source.name()) || (route.anew() && changed);
    }

    /** Adds the rows that a replay must find in a source. */
    private ExternalSource identify(ExternalSource source) {
        String name = source.name();
        Repairs.Rows selected = rows.places(name);
        Repairs.Rows open = route.appended().isEmpty() ? selected : resolved.places(name);
        Repairs.Rows discarded = route.anew() ? rows.discarded(name) : Repairs.Rows.NONE;
        Set<Long> edited = new HashSet<>();
        rows.corrected(name).forEach(it -> edited.add(it.line()));
        Consumer<Map<RepairedColumn, @Nullable String>> uncorrect = uncorrect(name);
        Map<Long, LongConsumer> carried = new HashMap<>();
        for (RowLookup.Group group :
                Optional.ofNullable(earlier(name).lookup())
                        .map(RowLookup::groups)
                        .orElse(List.of())) {
            group.rows().stream()
                    .filter(RowLookup.Row::exact)
                    .forEach(it ->
                            carried.put(it.line(), n -> source.carryOver(group.match(), it, n)));
        }
        run.queue()
                .read(
                        0,
                        row -> {
                            long line = row.letter().line();
                            boolean wanted =
                                    open.has("", line) && resolved.numbers().contains(row.row());
                            if (!row.letter().source().equals(name)
                                    || !(wanted || discarded.has("", line))) {
                                return true;
                            }
                            LongConsumer known = carried.get(line);
                            if (known != null) {
                                known.accept(wanted ? row.row() : 0);
                            } else {
                                boolean set = !assignments.isEmpty() && selected.has("", line);
                                source.add(
                                        row,
                                        wanted,
                                        !wanted || set || edited.contains(line),
                                        uncorrect);
                            }
                            return true;
                        });
        if (route.anew()) {
            carried.values().forEach(it -> it.accept(0));
        }
        return source;
    }

    /** The source still has the values that the run corrected before it rejected a row. */
    private Consumer<Map<RepairedColumn, @Nullable String>> uncorrect(String name) {
        KeyedSource source = KeyedSource.all(before).get(name);
        if (source == null) {
            return _ -> {};
        }
        Map<String, List<KeyedQueue.Row>> applied =
                KeyedQueue.appliedBy(run, Map.of(name, source)).stream()
                        .collect(Collectors.groupingBy(KeyedQueue.Row::key));
        return (Map<RepairedColumn, @Nullable String> values) -> {
            for (KeyedQueue.Row row : source.key(values).map(applied::get).orElse(List.of())) {
                row.values().forEach(values::replace);
            }
        };
    }

    /** Returns the number of rows that this replay corrects. */
    int correctedRows() {
        return assignments.isEmpty()
                ? rows.steps().keySet().stream().mapToInt(it -> rows.corrected(it).size()).sum()
                : rows.numbers().size();
    }

    /** Returns how many of its corrections later runs apply too. */
    int lasting() {
        Map<String, Repairs.Change> changes = new HashMap<>();
        for (String name : rows.steps().keySet()) {
            change((Node.Source) dag.node(name), rows.places(name))
                    .ifPresent(it -> changes.put(name, it));
        }
        return (int)
                new KeyedQueue(run, KeyedSource.all(before), KeyedSource.all(now))
                        .correctedBy(changes).stream()
                                .filter(it -> rows.numbers().contains(it.number()))
                                .count();
    }

    boolean isExternal(String node) {
        return external.containsKey(node);
    }

    /** Returns the external sources whose rejected rows the replay sends to a sink. */
    List<ExternalSource> external(String sink) {
        return external.values().stream()
                .filter(it -> now.suppliers(sink).contains(it.name()))
                .toList();
    }

    /** Returns the addresses of the columns that this replay or an earlier one changes. */
    Set<String> corrected() {
        Set<String> columns = new HashSet<>();
        for (ExternalSource source : external.values()) {
            for (Repairs.Change change : changes((Node.Source) dag.node(source.name()))) {
                columns.addAll(change.set().keySet());
                change.corrections()
                        .forEach(it -> it.values().forEach(v -> columns.add(v.column())));
            }
        }
        return columns;
    }

    /**
     * Returns the repairs of all nodes.
     *
     * @throws io.runink.api.error.RuninkException if a file has changed
     */
    RepairedSources all(Path workspace) {
        SortedMap<String, Repairs> all = new TreeMap<>();
        for (Node.Source source : dag.nodes(Node.Source.class).toList()) {
            if (feedsOnlyMutedSinks(source)) {
                all.put(source.name(), Repairs.NOTHING);
            } else if (repaired(source)) {
                all.put(source.name(), repairs(source, workspace));
            } else if (!route.anew() && !route.whole().contains(source.name())) {
                all.put(source.name(), Repairs.NOTHING);
            }
        }
        List<String> appending =
                dag.nodes(Node.Sink.class).map(Node::name).filter(now::appends).toList();
        if (route.anew() || appending.stream().anyMatch(it -> earlier(it).only() != null)) {
            RepairedSources sources = new RepairedSources(all);
            appending.forEach(it -> all.put(it, missing(it, sources)));
        }
        return new RepairedSources(all);
    }

    /**
     * A rebuild would reject the rows of such a source again, although they may have been resolved.
     * That of an unpublished run must check all rules, so it reads all sources.
     */
    private boolean feedsOnlyMutedSinks(Node.Source source) {
        Set<String> sinks = now.sinks(List.of(source.name()), _ -> true);
        return route.anew()
                && run.run().status() == RunStatus.COMPLETED
                && !rows.steps().containsKey(source.name())
                && !sinks.isEmpty()
                && route.muted().containsAll(sinks);
    }

    /**
     * Returns the rows that an appending sink lacks. A rebuild with a stricter pipeline also
     * rejects rows that the sink already has, so only those that it lacked then can be missing now.
     */
    private Repairs missing(String sink, RepairedSources sources) {
        Repairs.Rows lacked = earlier(sink).only();
        Map<String, SortedSet<Long>> positions = new TreeMap<>();
        Map<String, Boolean> reaches = new HashMap<>();
        if (route.appended().contains(sink)) {
            run.queue()
                    .read(
                            0,
                            row -> {
                                DeadLetter it = row.letter();
                                if (resolved.numbers().contains(row.row())
                                        && reaches.computeIfAbsent(
                                                it.step(),
                                                step ->
                                                        before.sinks(List.of(step), _ -> true)
                                                                .contains(sink))
                                        && (lacked == null
                                                || lacked.has(
                                                        it.source(), position(earlier, it)))) {
                                    positions
                                            .computeIfAbsent(it.source(), _ -> new TreeSet<>())
                                            .add(position(sources, it));
                                }
                                return true;
                            });
        }
        return new Repairs(List.of(), SelectedRows.rows(positions), Repairs.Rows.NONE, List.of());
    }

    private static long position(RepairedSources sources, DeadLetter row) {
        List<Repairs.File> files =
                sources.bySource().getOrDefault(row.source(), Repairs.NONE).files();
        int file =
                IntStream.range(0, files.size())
                        .filter(it -> files.get(it).name().equals(row.file()))
                        .findFirst()
                        .orElse(0);
        return RowPosition.of(file, row.line());
    }

    private Repairs repairs(Node.Source source, Path workspace) {
        String name = source.name();
        Repairs.Rows without =
                Repairs.Rows.union(
                        earlier(name).without(),
                        route.anew() ? rows.discarded(name) : Repairs.Rows.NONE);
        ExternalSource remote = external.get(name);
        if (remote != null) {
            return new Repairs(List.of(), null, without, changes(source), remote.lookup());
        }
        if (DatasetUri.program(source.uri())) {
            throw QuarantineError.SOURCE_CHANGED.exception(
                    "source '" + name + "' is a program, whose rows cannot be read again by line",
                    "correct the program or the contract, and run the scenario with --again");
        }
        Repairs.Rows places = (route.appended().isEmpty() ? rows : resolved).places(name);
        Set<String> named = new TreeSet<>(places.lines().keySet());
        named.addAll(without.lines().keySet());
        SourceFiles files =
                SourceFiles.of(
                        name,
                        DatasetUri.parse(source.uri()).orElseThrow(),
                        workspace,
                        named,
                        PersonalDirectories.of(before.dag(), run.context().barn().id()));
        files.unambiguous(named, run.inputs(name));
        SourceFiles read = route.anew() ? files : files.only(places.lines().keySet());
        if (!unchanged) {
            read.unchanged(run.run().started(), run.inputs(name));
        }
        return new Repairs(read.files(), route.anew() ? null : places, without, changes(source));
    }

    private List<Repairs.Change> changes(Node.Source source) {
        List<Repairs.Change> changes = new ArrayList<>(earlier(source.name()).changes());
        if (rows.steps().containsKey(source.name())) {
            change(source, rows.places(source.name())).ifPresent(changes::add);
        }
        return changes;
    }

    private Optional<Repairs.Change> change(Node.Source source, Repairs.Rows places) {
        List<SelectedRows.Corrected> edited = rows.corrected(source.name());
        if (edited.isEmpty() && assignments.isEmpty()) {
            return Optional.empty();
        }
        Map<String, RepairedColumn> columns =
                RepairedColumn.of(dag, dag.contract(source.contract()));
        SortedMap<String, String> set = new TreeMap<>();
        assignments.forEach((column, expression) -> {
            set.put(address(column, source, columns), expression);
            new Assignments(dag)
                    .requireMasked(column, expression, dag.contract(source.contract()).fields());
        });
        List<Repairs.Correction> corrections =
                edited.stream()
                        .map(it -> {
                            List<Repairs.Value> values = new ArrayList<>();
                            it.values()
                                    .forEach((column, value) ->
                                            values.add(
                                                    new Repairs.Value(
                                                            address(column, source, columns),
                                                            value)));
                            return new Repairs.Correction(it.file(), it.line(), values);
                        })
                        .toList();
        return Optional.of(
                new Repairs.Change(corrections, set.isEmpty() ? Repairs.Rows.NONE : places, set));
    }

    private static String address(
            String column, Node.Source source, Map<String, RepairedColumn> columns) {
        RepairedColumn found = columns.get(column);
        if (found == null) {
            throw QuarantineError.NO_COLUMN.exception(
                    "source '"
                            + source.name()
                            + "' has no column '"
                            + column
                            + "', expected one of "
                            + String.join(", ", columns.keySet()),
                    "correct a column of the source; to correct a column that a step computes,"
                            + " change the step and specify --dag or --scenario");
        }
        return found.address();
    }
}
