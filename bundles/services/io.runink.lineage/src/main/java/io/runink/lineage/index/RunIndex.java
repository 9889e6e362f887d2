package io.runink.lineage.index;

import io.runink.api.lineage.DataFlow;
import io.runink.api.lineage.DatasetName;
import io.runink.json.Json;
import io.runink.lineage.file.EventFiles;
import io.runink.support.home.IndexFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An index of the lineage of all runs. It reads only the last event of each run, once. Each query
 * adds the runs that finished since the previous query, so runs do no indexing work.
 */
public final class RunIndex implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RunIndex.class);

    /** The usual limit for the time between an event and its write. */
    private static final Duration WRITING = Duration.ofMillis(500);

    /** The index is saved when a hundredth of its runs has changed. */
    private static final int SAVED_PER_UNSAVED = 100;

    /** The indexes of earlier versions, which nothing would update or expire. */
    private static final List<String> FORMER =
            List.of("runs.jsonl", "pipelines.json", "run-groups.json");

    /** The start of the parent facet, as opposed to that of a column with this name. */
    private static final String PARENT = "\"parent\":{\"_producer\"";

    private final EventFiles files;
    private final IndexFile file;
    private IndexedRuns all = new IndexedRuns();
    private @Nullable ChangedFiles changes;
    private long unsaved;

    /** Creates an index over the event files in a directory. */
    public RunIndex(Path folder) {
        this.files = new EventFiles(folder);
        // Use a subdirectory, because retention deletes old files next to the events.
        this.file = new IndexFile(folder.resolve(IndexFile.DIRECTORY).resolve("flows-1.jsonl"));
    }

    /** Returns the inputs of each dataset; see {@code LineageIndex}. */
    public synchronized List<DataFlow> flows(Predicate<String> herds, @Nullable Instant at) {
        update(true);
        Map<String, Boolean> visible = new HashMap<>();
        List<IndexedRuns.Run> runs =
                all.firstAndLast(at == null ? Instant.MAX : at).stream()
                        .filter(it -> visible.computeIfAbsent(it.work().herd(), herds::test))
                        .sorted(
                                Comparator.comparing(IndexedRuns.Run::at)
                                        .thenComparing(IndexedRuns.Run::id))
                        .toList();
        Map<DatasetName, Map<List<Object>, DataFlow>> made = new LinkedHashMap<>();
        for (IndexedRuns.Run run : runs) {
            for (LineageTemplate.Output output : run.work().template().outputs()) {
                add(run, output, made);
            }
        }
        return made.values().stream().flatMap(it -> it.values().stream()).toList();
    }

    private static void add(
            IndexedRuns.Run run,
            LineageTemplate.Output output,
            Map<DatasetName, Map<List<Object>, DataFlow>> made) {
        List<DatasetName> from = output.from().stream().map(run.work().datasets()::get).toList();
        DatasetName to = run.work().datasets().get(output.to());
        // An index that an earlier release has stored includes the rejected rows of audits.
        if (DatasetName.standIn(to.name())) {
            return;
        }
        Map<List<Object>, DataFlow> before =
                made.computeIfAbsent(to, dataset -> new LinkedHashMap<>());
        if (Boolean.TRUE.equals(output.replaces())) {
            before.clear();
        }
        // If two runs appended from the same inputs, report only the later one.
        boolean adds = Boolean.FALSE.equals(output.replaces());
        List<Object> key = new ArrayList<>(List.of(run.work().herd(), run.work().pipeline()));
        key.addAll(adds ? from : List.of());
        before.put(
                key,
                new DataFlow(
                        run.work().herd(),
                        run.work().pipeline(),
                        run.id(),
                        run.at(),
                        to,
                        from,
                        output.columns()));
    }

    private void update(boolean again) {
        try {
            Optional.ofNullable(changes)
                    .flatMap(ChangedFiles::take)
                    .ifPresentOrElse(this::readChanged, this::reload);
        } catch (RuntimeException e) {
            // The changes that were not applied would otherwise be forgotten.
            close();
            throw e;
        }
        if (unsaved > all.size() / SAVED_PER_UNSAVED) {
            save();
            // An erasure that masked a file just before may already have passed the index.
            if (changes != null && again) {
                update(false);
            }
        }
    }

    private void readChanged(Set<String> names) {
        names.stream()
                .flatMap(it -> EventFiles.run(it).stream())
                .collect(Collectors.groupingBy(IndexedRuns::day))
                .forEach((day, ids) -> read(day, all.get(day), ids));
    }

    /**
     * Compares the stored index with the directory. The index in memory is discarded, because an
     * erasure may have changed files unnoticed, which invalidates only the stored one.
     */
    private void reload() {
        close();
        changes = ChangedFiles.watch(file.path().resolveSibling("")).orElse(null);
        FORMER.forEach(it -> file.path().resolveSibling(it).toFile().delete());
        all =
                file.read()
                        .map(it -> IndexedRuns.of(Json.read(it, IndexedRuns.Stored.class)))
                        .orElseGet(IndexedRuns::new);
        unsaved = 0;
        // One text for each day takes a fraction of the memory of a million strings.
        Map<String, StringBuilder> present = new HashMap<>();
        all.days().forEach(it -> present.put(it, new StringBuilder()));
        files.names(name ->
                EventFiles.run(name)
                        .ifPresent(id ->
                                present.computeIfAbsent(
                                                IndexedRuns.day(id), _ -> new StringBuilder())
                                        .append(id)
                                        .append('\n')));
        present.forEach((day, text) -> {
            Map<String, IndexedRuns.Run> runs = all.get(day);
            Set<String> ids = text.toString().lines().collect(Collectors.toSet());
            read(
                    day,
                    runs,
                    Stream.concat(
                                    ids.stream().filter(it -> mayHaveNews(it, runs.get(it))),
                                    runs.keySet().stream().filter(it -> !ids.contains(it)))
                            .toList());
        });
    }

    /** A run that did not complete may have restarted on another node after its end event. */
    private boolean mayHaveNews(String run, IndexedRuns.@Nullable Run known) {
        return known == null
                || ((known.work().datasets().isEmpty() || known.work().template().partial() != null)
                        && files.file(run).toFile().lastModified()
                                > known.at().plus(WRITING).toEpochMilli());
    }

    private void read(String day, Map<String, IndexedRuns.Run> runs, List<String> ids) {
        long before = unsaved;
        for (String id : ids) {
            IndexedRuns.Run now = ended(id).orElse(null);
            IndexedRuns.Run known = now == null ? runs.remove(id) : runs.put(id, now);
            if (!Objects.equals(known, now)) {
                // A reload would not notice a changed file, so such a change is saved at once.
                unsaved += known == null || now == null ? 1 : all.size();
            }
        }
        if (unsaved > before) {
            all.put(day, runs.values());
        }
    }

    private Optional<IndexedRuns.Run> ended(String run) {
        try {
            // Steps have terminal events too. The run's own event is last and has no parent.
            return Optional.of(files.lastLine(run))
                    .filter(it -> !it.isEmpty() && !it.contains(PARENT))
                    .map(FinalEvent::read)
                    .filter(FinalEvent::ended)
                    .map(it ->
                            new IndexedRuns.Run(
                                    run, it.eventTime(), all.shared(IndexedRuns.Work.of(it))));
        } catch (IllegalArgumentException e) {
            LOG.warn("cannot parse the lineage of run '{}': {}", run, e.getMessage());
            return Optional.empty();
        }
    }

    private void save() {
        IndexedRuns.Stored stored = all.stored();
        all = IndexedRuns.of(stored);
        unsaved = 0;
        try {
            file.write(Json.bytes(stored));
        } catch (IOException e) {
            LOG.warn(
                    "cannot save the lineage index; it will be rebuilt next time: {}",
                    e.toString());
        }
    }

    /** Stops watching the directory until the next query. */
    @Override
    public synchronized void close() {
        Optional.ofNullable(changes).ifPresent(ChangedFiles::close);
        changes = null;
    }

    /** Returns the flows that an event describes for a pipeline that has not run. */
    public static List<DataFlow> planned(String herd, String pipeline, String event) {
        return FinalEvent.read(event).all().stream()
                .map(it -> new DataFlow(herd, pipeline, "", null, it.to(), it.from(), it.columns()))
                .toList();
    }
}
