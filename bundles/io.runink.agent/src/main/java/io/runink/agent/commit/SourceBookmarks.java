package io.runink.agent.commit;

import io.runink.agent.slice.SliceStatus;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.Bookmark;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.RemoteUri;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.RowReplay;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.slice.SliceMessage;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Where the sources of a run read on. One whose dataset the request replaced by another, or that is
 * only looked at ({@code runi head}), reads all of it and moves no bookmark.
 *
 * @param from by source, empty for one that reads all
 * @param moving whether the next run reads on where this one ends
 * @param replayed the bookmark of the dead-letter queue whose rows a replay settles, by its name; a
 *     replay moves no other, and reads what earlier runs have read
 */
public record SourceBookmarks(
        Map<String, String> from, boolean moving, SortedMap<String, Bookmark> replayed) {

    /** The bookmarks that a run starts from. */
    public static SourceBookmarks of(
            BarnImage image, RunRecord run, Assignment assignment, Dag dag) {
        RowReplay replay = assignment.replay();
        if (replay != null) {
            Bookmark settled = new Bookmark(replay.before(), replay.settledBy(run.run()));
            return new SourceBookmarks(
                    Map.of(), false, new TreeMap<>(Map.of(RowReplay.queue(replay.run()), settled)));
        }
        Map<String, String> from = new HashMap<>();
        dag.nodes(Node.Source.class)
                .filter(it -> it.uri().equals(assignment.uris().get(it.name())))
                .filter(it -> !it.options().containsKey("look"))
                .forEach(it ->
                        from.put(it.name(), image.bookmark(run.herd(), run.scenario(), it.name())));
        return new SourceBookmarks(
                from, deployed(run) || !elsewhere(dag, assignment), new TreeMap<>());
    }

    /** A deployment writes where it was told to in each of its runs. */
    private static boolean deployed(RunRecord run) {
        RunOrigin origin = run.origin();
        return origin != null && !origin.deployment().isEmpty();
    }

    /**
     * Whether a run writes elsewhere than its scenario says. Somebody tries something, and the
     * scenario's own outputs still lack the rows: they stay new.
     */
    private static boolean elsewhere(Dag dag, Assignment assignment) {
        return dag.nodes(Node.Sink.class)
                .anyMatch(it -> !said(it, assignment).equals(assignment.uris().get(it.name())));
    }

    /** Where a sink writes unless the request says otherwise. */
    private static String said(Node.Sink sink, Assignment assignment) {
        if (RemoteUri.parse(sink.uri()).isPresent()) {
            return sink.uri();
        }
        return DatasetUri.parse(sink.uri())
                .map(it -> it.resolve(Path.of(assignment.workspace())))
                .map(it ->
                        sink.appends() && DatasetUri.folder(sink.uri())
                                ? it.added(assignment.run())
                                : it)
                .map(DatasetUri::toString)
                .orElse(sink.uri());
    }

    /** What is committed with the run: those that its sources moved. */
    public SortedMap<String, Bookmark> moved(List<SliceStatus> slices) {
        SortedMap<String, Bookmark> moved = new TreeMap<>(replayed);
        if (!moving) {
            return moved;
        }
        for (SliceStatus slice : slices) {
            slice.prepared()
                    .map(SliceMessage.Prepared::bookmarks)
                    .ifPresent(it ->
                            it.forEach((node, to) -> {
                                String before = from.get(node);
                                if (before != null && !before.equals(to)) {
                                    moved.put(node, new Bookmark(before, to));
                                }
                            }));
        }
        return moved;
    }
}
