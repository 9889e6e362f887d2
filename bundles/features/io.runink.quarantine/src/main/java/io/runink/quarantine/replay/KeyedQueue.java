package io.runink.quarantine.replay;

import io.runink.api.dag.Dag;
import io.runink.api.plugin.Plugins;
import io.runink.api.run.Bindings;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.api.slice.RepairedColumn;
import io.runink.api.slice.Repairs;
import io.runink.quarantine.queue.DeadLetterQueue;
import io.runink.quarantine.queue.QueueIndex;
import io.runink.quarantine.queue.QueueStorage;
import io.runink.quarantine.queue.RejectedRow;
import io.runink.quarantine.queue.RejectingRun;
import io.runink.quarantine.queue.RereadRows;
import io.runink.quarantine.queue.RowResolutions;
import io.runink.quarantine.queue.RowSelection;
import io.runink.service.quarantine.DeadLetter;
import io.runink.service.quarantine.QuarantineService.RowFilter;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.context.StoredRuns;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rows of a queue that later runs can follow by their keys. A correction is derived from
 * its rejected row and its replay, so erasing either ends it.
 */
public final class KeyedQueue {
    /** The rows to follow in a queue, and in a run. A slice keeps their keys in memory. */
    static final int ROWS_MAX = 100_000;

    private final RejectingRun run;
    private final Map<String, KeyedSource> now = new HashMap<>();
    private final Map<String, SourceValues> values = new HashMap<>();
    private LongPredicate among = _ -> true;

    /** A rejected row with a key. An open row has neither expressions nor edits. */
    record Row(
            String run,
            long number,
            String source,
            String key,
            Map<RepairedColumn, @Nullable String> values,
            SortedMap<String, String> set,
            List<Repairs.Value> edits,
            Instant replayed) {
        Row replayedAt(Instant time) {
            return new Row(run, number, source, key, values, set, edits, time);
        }

        /** Returns the addresses of the columns that its correction changes. */
        Set<String> changed() {
            return Stream.concat(set.keySet().stream(), edits.stream().map(Repairs.Value::column))
                    .collect(Collectors.toSet());
        }
    }

    /**
     * Creates the reader.
     *
     * @param before the sources of the rejecting run
     * @param sources the sources that read the rows again
     */
    KeyedQueue(
            RejectingRun run, Map<String, KeyedSource> before, Map<String, KeyedSource> sources) {
        this.run = run;
        sources.forEach((name, source) -> {
            KeyedSource earlier = before.get(name);
            if (earlier != null && source.hasKeyOf(earlier)) {
                now.put(name, source);
                values.put(name, source.values(earlier));
            }
        });
    }

    /** Limits this reader to some rows, which saves parsing the others, and returns it. */
    KeyedQueue among(LongPredicate numbers) {
        among = numbers;
        return this;
    }

    /** Returns the keyed sources of a run, given its DAG as it was compiled. */
    static Map<String, KeyedSource> sources(Plugins plugins, RunRecord run, Optional<Dag> dag) {
        return dag.map(Bindings.of(run)::effective)
                .map(it -> KeyedSource.all(RowFlow.of(it, plugins, it, run.report())))
                .orElse(Map.of());
    }

    /** Returns the selected rows whose corrections later runs of the same pipeline apply. */
    public static SortedSet<Long> lasting(RejectingRun run, QueueIndex index, RowFilter filter) {
        QueueIndex.Queue queue = index.queue(run.run().run()).orElse(null);
        if (queue == null || run.seen().isEmpty()) {
            return new TreeSet<>();
        }
        Map<String, KeyedSource> sources = sources(run.context().plugins(), run.run(), run.dag());
        Predicate<RejectedRow> chosen = new RowSelection(filter).chosen();
        return new KeyedQueue(run, sources, sources)
                .corrected(chosen.and(it -> inForce(run, queue, it.row()))).stream()
                        .map(Row::number)
                        .collect(Collectors.toCollection(TreeSet::new));
    }

    static boolean inForce(RejectingRun run, QueueIndex.Queue queue, long row) {
        return !queue.changed(row) && !run.resolutions().withdrawn(row);
    }

    /** Returns the rows that are neither replayed nor discarded. */
    List<Row> open() {
        return run.resolutions().complete()
                ? List.of()
                : read(it ->
                        run.resolutions().of(it).isEmpty()
                                ? row(it, Collections.emptySortedMap(), List.of())
                                : Optional.empty());
    }

    /** Returns whether a replayed row is in an output that the next run replaces. */
    boolean replacesReplayedRows() {
        return read(it ->
                        run.resolutions()
                                .of(it)
                                .filter(resolution -> !resolution.run().isEmpty())
                                .flatMap(_ -> row(it, Collections.emptySortedMap(), List.of())))
                .stream()
                .map(Row::source)
                .distinct()
                .anyMatch(it -> Objects.requireNonNull(now.get(it)).replacesRows());
    }

    /** Returns the selected rows that have lasting corrections from completed replays. */
    List<Row> corrected(Predicate<RejectedRow> chosen) {
        Map<String, Function<RejectedRow, Optional<Row>>> replays = new HashMap<>();
        for (RowResolutions.Resolution it : run.resolutions().entries()) {
            if (!now.isEmpty() && !it.run().isEmpty()) {
                new StoredRuns(run.context())
                        .find(it.run())
                        .filter(replay -> replay.status() == RunStatus.COMPLETED)
                        .ifPresent(replay -> add(replay, replays));
            }
        }
        return replays.isEmpty()
                ? List.of()
                : read(row ->
                        run.resolutions()
                                .of(row)
                                .filter(_ -> chosen.test(row))
                                .map(it -> replays.get(it.run()))
                                .flatMap(it -> it.apply(row)));
    }

    private void add(RunRecord replay, Map<String, Function<RejectedRow, Optional<Row>>> replays) {
        Map<String, Repairs.Change> changes = new RepairsFile(run).added(run.run(), replay);
        if (!changes.isEmpty()) {
            replays.put(
                    replay.run(),
                    corrector(changes)
                            .andThen(row -> row.map(it -> it.replayedAt(replay.started()))));
        }
    }

    /** Returns the rows for which the changes of a planned replay would last. */
    List<Row> correctedBy(Map<String, Repairs.Change> changes) {
        return changes.isEmpty() ? List.of() : read(corrector(changes));
    }

    private Function<RejectedRow, Optional<Row>> corrector(Map<String, Repairs.Change> changes) {
        Map<List<Object>, List<Repairs.Value>> edits = new HashMap<>();
        Map<String, Repairs.Change> usable = new HashMap<>();
        now.forEach((name, source) -> {
            Repairs.Change change = changes.get(name);
            if (change != null && !source.reveals(change.set())) {
                usable.put(name, change);
                change.corrections()
                        .forEach(it -> edits.put(List.of(name, it.file(), it.line()), it.values()));
            }
        });
        return rejected -> {
            DeadLetter at = rejected.letter();
            Repairs.Change change = usable.get(at.source());
            KeyedSource source = now.get(at.source());
            if (change == null || source == null) {
                return Optional.empty();
            }
            return row(
                            rejected,
                            change.rows().has(at.file(), at.line())
                                    ? change.set()
                                    : Collections.emptySortedMap(),
                            edits.getOrDefault(
                                    List.<Object>of(at.source(), at.file(), at.line()), List.of()))
                    .filter(it -> source.lasts(it.changed(), it.values().keySet()));
        };
    }

    private Optional<Row> row(
            RejectedRow row, SortedMap<String, String> set, List<Repairs.Value> edits) {
        String name = row.letter().source();
        KeyedSource source = now.get(name);
        SourceValues reader = values.get(name);
        if (source == null || reader == null || source.duplicate(row)) {
            return Optional.empty();
        }
        Map<RepairedColumn, @Nullable String> visible = reader.of(row);
        return source.key(visible)
                .map(it ->
                        new Row(
                                run.run().run(),
                                row.row(),
                                name,
                                it,
                                set.isEmpty() && edits.isEmpty() ? Map.of() : visible,
                                set,
                                edits,
                                Instant.EPOCH));
    }

    private List<Row> read(Function<RejectedRow, Optional<Row>> select) {
        List<Row> rows = new ArrayList<>();
        String id = run.run().run();
        Path file = DeadLetterQueue.stored(run.context().kernel(), id);
        if (!now.isEmpty() && Files.exists(file)) {
            new DeadLetterQueue(id, file)
                    .read(
                            among,
                            ROWS_MAX,
                            row -> {
                                select.apply(row).ifPresent(rows::add);
                                return true;
                            });
        }
        return rows;
    }

    /**
     * Returns the corrections that a run applied, newest first, as far as they are still stored.
     */
    static List<Row> appliedBy(
            ServiceContext context,
            QueueStorage storage,
            String run,
            Map<String, KeyedSource> sources,
            boolean evenWithdrawn) {
        List<Row> rows = new ArrayList<>();
        new TreeMap<>(RereadRows.of(context.kernel(), run).corrected())
                .descendingMap()
                .forEach((id, numbers) -> {
                    RunRecord record = new StoredRuns(context).find(id).orElse(null);
                    if (record != null) {
                        RejectingRun earlier = RejectingRun.of(context, storage, record);
                        KeyedQueue queue =
                                new KeyedQueue(
                                        earlier,
                                        sources(context.plugins(), record, earlier.dag()),
                                        sources);
                        rows.addAll(
                                queue.corrected(it ->
                                        numbers.contains(it.row())
                                                && (evenWithdrawn
                                                        || !earlier.resolutions()
                                                                .withdrawn(it.row()))));
                    }
                });
        return rows;
    }

    static List<Row> appliedBy(RejectingRun run, Map<String, KeyedSource> sources) {
        return appliedBy(run.context(), run.storage(), run.run().run(), sources, false);
    }
}
