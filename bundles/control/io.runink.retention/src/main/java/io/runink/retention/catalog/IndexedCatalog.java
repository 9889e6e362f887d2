package io.runink.retention.catalog;

import io.runink.api.command.KernelInfo;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.run.RunRecord;
import io.runink.service.run.RunAggregate;
import io.runink.service.run.RunCatalog;
import io.runink.service.run.RunKind;
import io.runink.support.home.FileKind;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Serves queries from an index of the history files. The files remain the only source of truth:
 * their writers do not know about the index, and each query first indexes what has changed.
 */
@Component(service = {RunCatalog.class, IndexedCatalog.class})
public final class IndexedCatalog implements RunCatalog {

    private final HistoryFiles history;
    private final IndexDirectory directory;
    private final Months months;
    private final Map<String, Aggregation<?, ?>> aggregations = new ConcurrentHashMap<>();

    @Activate
    public IndexedCatalog(@Reference KernelInfo kernel) {
        history = new HistoryFiles(FileKind.HISTORY.in(kernel.home()));
        directory = new IndexDirectory(history.folder());
        months = new Months(history, directory);
    }

    @Override
    public Snapshot snapshot(Collection<RunRecord> recent) {
        // After a restore, the history can have the end of a run that is open again.
        List<RunRecord> open = recent.stream().filter(it -> !it.status().ended()).toList();
        Set<String> days = open.stream().map(HistoryFiles::day).collect(Collectors.toSet());
        Set<Long> ids = open.stream().map(it -> Block.hash(it.run())).collect(Collectors.toSet());
        List<Month> all =
                months.current(_ -> true).stream()
                        .map(it -> it.without(days::contains, ids))
                        .toList();
        return new IndexSnapshot(history, all, unrecorded(all, recent), this::read);
    }

    private static List<RunRecord> unrecorded(List<Month> all, Collection<RunRecord> recent) {
        Map<Long, RunRecord> runs = new HashMap<>();
        recent.forEach(it -> runs.put(Block.hash(it.run()), it));
        Set<String> days = recent.stream().map(HistoryFiles::day).collect(Collectors.toSet());
        all.forEach(month ->
                month.find(days::contains, runs.keySet()).forEach(it -> runs.remove(it.id())));
        return List.copyOf(runs.values());
    }

    @Override
    public Stream<RunRecord> recorded(Collection<String> ids) {
        Set<Long> hashes = ids.stream().map(Block::hash).collect(Collectors.toSet());
        Set<String> days =
                ids.stream()
                        .filter(HistoryFiles::isDated)
                        .map(HistoryFiles::day)
                        .collect(Collectors.toSet());
        return days.isEmpty() ? Stream.empty() : find(days, hashes).flatMap(this::read);
    }

    private Stream<Block.Entry> find(Set<String> days, Set<Long> ids) {
        Set<String> names = days.stream().map(HistoryFiles::month).collect(Collectors.toSet());
        List<Month> selected = months.current(names::contains);
        List<Problem> damage = damage(selected, ids::contains);
        if (!damage.isEmpty()) {
            throw new RuninkException(damage);
        }
        return selected.stream().flatMap(it -> it.find(days::contains, ids));
    }

    private Stream<RunRecord> read(Block.Entry entry) {
        return withRepetitions(entry).findFirst().stream();
    }

    private Stream<RunRecord> withRepetitions(Block.Entry entry) {
        return history.read(entry).orElseGet(() -> moved(entry));
    }

    /** A record moves if retention rewrites its file, or a new cluster imports it. */
    private Stream<RunRecord> moved(Block.Entry entry) {
        Supplier<RuninkException> damaged =
                () -> new RuninkException(history.damaged(entry.file()));
        return find(Set.of(HistoryFiles.day(entry.file())), Set.of(entry.id()))
                .flatMap(it -> history.read(it).orElseThrow(damaged));
    }

    @Override
    public Stream<RunRecord> withPrefix(String prefix) {
        return history.list(it -> it.startsWith(HistoryFiles.day(prefix))).keySet().stream()
                .flatMap(it -> withPrefix(prefix, it));
    }

    /** The index has only the hashes of IDs, so the file is searched. */
    private Stream<RunRecord> withPrefix(String prefix, String file) {
        Set<String> ids = new HashSet<>();
        history.lines(file, it -> ids.add(HistoryFiles.id(new String(it, StandardCharsets.UTF_8))));
        Set<Long> hashes =
                ids.stream()
                        .filter(it -> it.startsWith(prefix))
                        .map(Block::hash)
                        .collect(Collectors.toSet());
        return hashes.isEmpty()
                ? Stream.empty()
                : find(Set.of(HistoryFiles.day(file)), hashes)
                        .filter(it -> it.file().equals(file))
                        .flatMap(this::read);
    }

    @Override
    public <K, V> Summary<K, V> summarize(
            RunAggregate<K, V> aggregate, Collection<RunRecord> recent) {
        Aggregation<K, V> aggregation = aggregation(aggregate);
        synchronized (aggregation) {
            List<Month> all = months.current(_ -> true);
            Map<K, V> values = aggregation.of(all);
            unrecorded(all, recent).forEach(it -> aggregate.add(it, values));
            return new Summary<>(values, damage(all, _ -> true));
        }
    }

    @SuppressWarnings("unchecked") // Equal aggregates have the same key and value types.
    private <K, V> Aggregation<K, V> aggregation(RunAggregate<K, V> aggregate) {
        return (Aggregation<K, V>)
                aggregations.compute(
                        aggregate.name(),
                        (_, known) ->
                                known != null && known.aggregate().equals(aggregate)
                                        ? known
                                        : new Aggregation<>(
                                                aggregate,
                                                directory,
                                                months,
                                                aggregate.repetitions()
                                                        ? this::withRepetitions
                                                        : this::read));
    }

    private List<Problem> damage(List<Month> selected, Predicate<Long> ids) {
        return selected.stream().flatMap(it -> it.damaged(ids)).map(history::damaged).toList();
    }

    /** Updates the index and the summaries in use, so that the next query need not. */
    public void refresh() {
        var _ = months.current(_ -> true);
        aggregations.values().forEach(it -> summarize(it.aggregate(), List.of()));
    }

    /** Returns the index by day, oldest first. */
    public SortedMap<String, Day> days() {
        SortedMap<String, Day> days = new TreeMap<>();
        for (Month month : months.current(_ -> true)) {
            month.files()
                    .keySet()
                    .forEach(it ->
                            days.computeIfAbsent(HistoryFiles.day(it), day -> new Day(month, day)));
        }
        return days;
    }

    /**
     * The space that a run takes in the history.
     *
     * @param run reads its record, if that still exists, and then its {@link Repetitions}
     */
    public record Line(RunKind kind, String file, int bytes, Supplier<Stream<RunRecord>> run) {}

    /** The runs that were created on one day. */
    public final class Day {
        private final Month month;
        private final String name;

        private Day(Month month, String name) {
            this.month = month;
            this.name = name;
        }

        public Stream<Line> lines() {
            return entries()
                    .map(it ->
                            new Line(
                                    month.kinds().get(it.kind()),
                                    it.file(),
                                    it.length(),
                                    () -> withRepetitions(it)));
        }

        /** Returns the names of the files that have runs, but none with these IDs. */
        public Set<String> filesWithout(Collection<String> ids) {
            Set<Long> hashes = ids.stream().map(Block::hash).collect(Collectors.toSet());
            Set<String> names =
                    entries().map(Block.Entry::file).collect(Collectors.toCollection(HashSet::new));
            entries().filter(it -> hashes.contains(it.id())).forEach(it -> names.remove(it.file()));
            return names;
        }

        /** Returns a lookup of the kinds of runs by their IDs. */
        public Function<String, Optional<RunKind>> kinds() {
            Map<Long, RunKind> kinds = new HashMap<>();
            entries().forEach(it -> kinds.put(it.id(), month.kinds().get(it.kind())));
            return id -> Optional.ofNullable(kinds.get(Block.hash(id)));
        }

        private Stream<Block.Entry> entries() {
            return month.blocks(name::equals).flatMap(Block::entries);
        }
    }
}
