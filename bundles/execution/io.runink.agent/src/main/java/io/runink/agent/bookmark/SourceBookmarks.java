package io.runink.agent.bookmark;

import io.runink.api.barn.BarnImage;
import io.runink.api.barn.Bookmark;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.RowReplay;
import io.runink.api.plugin.Plugins;
import io.runink.api.run.BookmarkMode;
import io.runink.api.run.RunRecord;
import io.runink.api.table.Tables;
import io.runink.spi.change.LogBookmark;
import io.runink.support.run.ChangeConsumers;
import io.runink.support.run.RunAttributes;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The positions at which the sources of a run start, and the bookmarks that the run commits. */
public final class SourceBookmarks {

    /** The instance for slices that contain no source. */
    public static final SourceBookmarks NONE = new SourceBookmarks(Map.of(), false, Map.of());

    private final Map<String, ResumePoint> sources;
    private final boolean moving;
    private final LogPositions logs = new LogPositions();

    /** The change sources that this run reads as plain tables. */
    private final Set<String> unmoved = new HashSet<>();

    /** The entry of the dead-letter queue whose rows a replay resolves, and its guards. */
    private final Map<String, Bookmark> replayed;

    private SourceBookmarks(
            Map<String, ResumePoint> sources, boolean moving, Map<String, Bookmark> replayed) {
        this.sources = sources;
        this.moving = moving;
        this.replayed = replayed;
    }

    /**
     * Returns the bookmarks that a run starts from. A replay rereads rows of earlier runs and does
     * not advance any source.
     *
     * @param compiled the pipeline with its placeholders unresolved
     * @param barn the ID of the Barn, from which the consumers of change logs are named
     */
    public static SourceBookmarks of(
            BarnImage image,
            RunRecord run,
            Assignment assignment,
            Dag compiled,
            Plugins plugins,
            String barn) {
        StoredBookmarks stored = new StoredBookmarks(image, run);
        RowReplay replay = assignment.replay();
        if (replay != null) {
            Map<String, Bookmark> entries = guards(assignment, compiled, stored);
            entries.put(
                    RowReplay.queue(replay.run()),
                    new Bookmark(replay.before(), replay.settledBy(run.run())));
            return new SourceBookmarks(Map.of(), false, entries);
        }
        RunDatasets datasets = new RunDatasets(image, run, assignment, compiled, plugins);
        BookmarkMode mode = RunAttributes.of(assignment).bookmarkMode();
        Map<String, ResumePoint> sources = new TreeMap<>();
        datasets.sources()
                .forEach(it ->
                        sources.put(it.name(), new ResumePoint(it, run, datasets, stored, mode)));
        SourceBookmarks all = new SourceBookmarks(sources, !datasets.trial(), Map.of());
        if (Tables.capturesChanges(compiled)) {
            all.addLogs(image, run, datasets, barn);
        }
        if (!all.logs.bySource().isEmpty()) {
            all.logs.requireOwnTables(assignment, compiled);
        }
        return all;
    }

    private void addLogs(BarnImage image, RunRecord run, RunDatasets datasets, String barn) {
        Map<String, Map<String, ResumePoint>> groups = new LinkedHashMap<>();
        String variant = datasets.consumerVariant();
        for (Node.Source source : datasets.sources()) {
            if (datasets.captures(source)) {
                String fresh =
                        ChangeConsumers.name(
                                barn,
                                run.herd(),
                                run.scenario(),
                                ChangeConsumers.group(source),
                                variant);
                groups.computeIfAbsent(fresh, _ -> new LinkedHashMap<>())
                        .put(source.name(), Objects.requireNonNull(sources.get(source.name())));
            } else if (!source.changes().isEmpty()) {
                unmoved.add(source.name());
            }
        }
        groups.forEach((fresh, group) -> {
            logs.add(group, fresh, groups.keySet());
            logs.requireSettled(image, run, group.values());
        });
    }

    /** Returns the positions of the sources whose changes this run captures. */
    public Map<String, LogBookmark> logs() {
        return logs.bySource();
    }

    /**
     * Returns the bookmarks of a replay's upsert sinks, unchanged. Its commit then fails if a run
     * has meanwhile written rows that may be newer than those that the replay read.
     */
    private static Map<String, Bookmark> guards(
            Assignment assignment, Dag compiled, StoredBookmarks stored) {
        List<String> upserted =
                compiled.nodes(Node.Sink.class)
                        .map(it -> Destination.actual(it, assignment))
                        .filter(it -> Tables.keyed(it.sink()))
                        .map(it -> it.address(compiled.schemes()))
                        .toList();
        Map<String, Bookmark> guards = new TreeMap<>();
        stored.entries().stream()
                .filter(it -> !Collections.disjoint(it.owner().sinks(), upserted))
                .forEach(it -> guards.put(it.name(), stored.change(it.name(), it.position())));
        return guards;
    }

    /**
     * Checks that the run can continue without skipping or duplicating rows.
     *
     * @return warnings
     * @throws RuninkException listing every source that fails the check
     */
    public List<Problem> check() {
        List<Problem> problems =
                Stream.concat(
                                sources.values().stream().flatMap(it -> it.problems().stream()),
                                logs.problems().stream())
                        .toList();
        if (!problems.isEmpty()) {
            throw new RuninkException(problems);
        }
        return sources.values().stream().flatMap(it -> it.warnings().stream()).toList();
    }

    /** Returns the start position of each bookmarked source; an empty one means all rows. */
    public Map<String, String> from() {
        Map<String, String> from = new TreeMap<>();
        sources.forEach((name, start) -> from.put(name, start.from()));
        from.keySet().removeAll(unmoved);
        logs().forEach((name, start) -> from.put(name, start.text()));
        return from;
    }

    /** Returns whether a source reads all of its rows. */
    public boolean fromStart(String source) {
        LogBookmark log = logs().get(source);
        return (log == null ? from().getOrDefault(source, "") : log.position()).isEmpty();
    }

    /**
     * Returns the entries to commit with the run.
     *
     * @param reached the reported position of each source
     */
    public SortedMap<String, Bookmark> moved(Map<String, String> reached) {
        SortedMap<String, Bookmark> moved = new TreeMap<>(replayed);
        if (moving) {
            sources.forEach((name, start) -> {
                if (!unmoved.contains(name)) {
                    moved.putAll(start.changes(reached.getOrDefault(name, "")));
                }
            });
        }
        return moved;
    }
}
