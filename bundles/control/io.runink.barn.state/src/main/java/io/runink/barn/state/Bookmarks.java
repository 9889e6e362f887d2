package io.runink.barn.state;

import io.runink.api.barn.BarnCommand.DiscardRows;
import io.runink.api.barn.BarnCommand.ResetBookmarks;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.BarnRecord.BookmarksReset;
import io.runink.api.barn.BarnRecord.RowsDiscarded;
import io.runink.api.barn.BarnRecord.SourcesRead;
import io.runink.api.barn.Bookmark;
import io.runink.api.plan.RowReplay;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.barn.state.decision.BarnError;
import io.runink.barn.state.decision.Decision;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * Decides and replays changes to bookmarks by compare-and-swap: a run advances a bookmark only if
 * it still has the value that the run started from. All methods are pure.
 */
final class Bookmarks {

    /** Maximum size of a bookmark in UTF-8 bytes, as the SPI promises to sources. */
    static final int BYTES_MAX = 64 * 1024;

    private Bookmarks() {}

    /** Returns a rejection if a run with these bookmarks cannot be committed or held. */
    static Optional<Decision> refused(
            String run, SortedMap<String, Bookmark> bookmarks, BarnImage image) {
        for (Map.Entry<String, Bookmark> each : bookmarks.entrySet()) {
            Optional<Decision> tooLarge = tooLarge(each.getKey(), each.getValue().to());
            if (tooLarge.isPresent()) {
                return tooLarge;
            }
        }
        RunRecord record =
                Objects.requireNonNull(image.runs().get(run), "the run must be fenced first");
        return moved(record, bookmarks, image)
                .map(source -> changed(source, run, "nothing was committed; start the run again"));
    }

    private static Optional<Decision> tooLarge(String source, String bookmark) {
        int bytes = bookmark.getBytes(StandardCharsets.UTF_8).length;
        return bytes <= BYTES_MAX
                ? Optional.empty()
                : Optional.of(
                        Decision.refuse(
                                BarnError.TOO_LARGE.problem(
                                        ("source '%s' has a bookmark of '%d' bytes, expected at"
                                                        + " most '%d'")
                                                .formatted(source, bytes, BYTES_MAX),
                                        "nothing was committed; "
                                                + (RowReplay.isQueue(source)
                                                        ? "select the rows by rule, or select all"
                                                                + " rows"
                                                        : "report it to the connector's author"))));
    }

    /** Returns a rejection if a held run cannot be published because a bookmark has moved. */
    static Optional<Decision> overtaken(RunRecord run, BarnImage image) {
        return moved(run, image.progress().getOrDefault(run.run(), TreePMap.empty()), image)
                .map(source ->
                        changed(
                                source,
                                run.run(),
                                "discard this run with 'runi runs discard "
                                        + run.run()
                                        + "', then start it again"));
    }

    /** Finds a source whose bookmark has changed since the run started reading. */
    private static Optional<String> moved(
            RunRecord run, SortedMap<String, Bookmark> bookmarks, BarnImage image) {
        return bookmarks.entrySet().stream()
                .filter(it ->
                        !image.bookmark(run.herd(), run.scenario(), it.getKey())
                                .equals(it.getValue().from()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private static Decision changed(String source, String run, String remedy) {
        if (RowReplay.isQueue(source)) {
            return settled(source, "run '" + run + "'", remedy);
        }
        return Decision.refuse(
                BarnError.BOOKMARK_MOVED.problem(
                        ("the bookmark of source '%s' changed while run '%s' was reading: another"
                                        + " run has read the same rows, or the bookmark was reset")
                                // The entries of a source are named SOURCE or SOURCE@SUFFIX.
                                .formatted(source.replaceFirst("@.*", ""), run),
                        remedy));
    }

    /** Returns the rejection for rejected rows that were resolved concurrently. */
    private static Decision settled(String queue, String by, String remedy) {
        return Decision.refuse(
                BarnError.ROWS_SETTLED.problem(
                        ("rows of '%s' were replayed or discarded after %s started, possibly the"
                                        + " same rows")
                                .formatted(queue, by),
                        remedy));
    }

    static Decision decide(DiscardRows discard, BarnImage image) {
        if (!image.herds().containsKey(discard.herd())) {
            return Decider.unknownHerd(discard.herd());
        }
        String now = image.settled(discard.herd(), discard.run());
        String queue = RowReplay.queue(discard.run());
        if (now.equals(discard.settled())) {
            return Decision.nothing();
        }
        if (!now.equals(discard.seen())) {
            return settled(
                    queue,
                    "this command",
                    "run 'runi quarantine "
                            + discard.run()
                            + "', then discard the unresolved rows");
        }
        return tooLarge(queue, discard.settled())
                .orElseGet(() ->
                        Decision.change(
                                new RowsDiscarded(
                                        discard.herd(), discard.run(), discard.settled())));
    }

    static BarnImage discarded(BarnImage image, long index, RowsDiscarded rows) {
        return with(
                image,
                index,
                put(
                        Replay.persistent(image.bookmarks()),
                        BarnImage.bookmarkKey(rows.herd(), "", RowReplay.queue(rows.run())),
                        rows.settled()),
                image.progress());
    }

    /** Returns the records that precede the commit or hold of a run. */
    static List<BarnRecord> read(String run, SortedMap<String, Bookmark> bookmarks) {
        return bookmarks.isEmpty() ? List.of() : List.of(new SourcesRead(run, bookmarks));
    }

    static Decision decide(ResetBookmarks reset, BarnImage image) {
        if (!image.herds().containsKey(reset.herd())) {
            return Decider.unknownHerd(reset.herd());
        }
        return image.bookmarkKeys(reset.herd(), reset.scenario()).isEmpty()
                ? Decision.nothing()
                : Decision.change(new BookmarksReset(reset.herd(), reset.scenario()));
    }

    static BarnImage reset(BarnImage image, long index, BookmarksReset reset) {
        return with(
                image,
                index,
                Replay.persistent(image.bookmarks())
                        .minusAll(image.bookmarkKeys(reset.herd(), reset.scenario())),
                image.progress());
    }

    static BarnImage renamed(BarnImage image, long index, BarnRecord.BookmarksMoved moved) {
        PSortedMap<String, String> bookmarks = Replay.persistent(image.bookmarks());
        for (String key : image.bookmarkKeys(moved.herd(), moved.from())) {
            String source = key.substring(key.lastIndexOf('/') + 1);
            bookmarks =
                    put(
                            bookmarks.minus(key),
                            BarnImage.bookmarkKey(moved.herd(), moved.to(), source),
                            image.bookmark(moved.herd(), moved.from(), source));
        }
        return with(image, index, bookmarks, image.progress());
    }

    static BarnImage read(BarnImage image, long index, SourcesRead read) {
        return with(
                image,
                index,
                image.bookmarks(),
                Replay.persistent(image.progress()).plus(read.run(), read.bookmarks()));
    }

    /** Advances the bookmarks, so that the next run resumes where this one stopped. */
    static BarnImage committed(BarnImage image, long index, String run) {
        PSortedMap<String, String> bookmarks = Replay.persistent(image.bookmarks());
        for (Map.Entry<String, Bookmark> each : progress(image, run).entrySet()) {
            bookmarks = put(bookmarks, key(image, run, each.getKey()), each.getValue().to());
        }
        return with(image, index, bookmarks, image.progress());
    }

    /**
     * Discards a run's read progress. If the run was committing, its bookmarks are reverted so that
     * the rows are read again, unless a later run has already advanced them.
     */
    static BarnImage discarded(BarnImage image, long index, String run) {
        PSortedMap<String, String> bookmarks = Replay.persistent(image.bookmarks());
        RunRecord record = image.runs().get(run);
        if (record != null && record.status() == RunStatus.COMMITTING) {
            for (Map.Entry<String, Bookmark> each : progress(image, run).entrySet()) {
                String key = key(image, run, each.getKey());
                if (bookmarks.getOrDefault(key, "").equals(each.getValue().to())) {
                    bookmarks = put(bookmarks, key, each.getValue().from());
                }
            }
        }
        return settled(with(image, index, bookmarks, image.progress()), index, run);
    }

    /** Removes the read progress of a finished run, which can no longer change bookmarks. */
    static BarnImage settled(BarnImage image, long index, String run) {
        return with(
                image, index, image.bookmarks(), Replay.persistent(image.progress()).minus(run));
    }

    private static SortedMap<String, Bookmark> progress(BarnImage image, String run) {
        return image.progress().getOrDefault(run, TreePMap.empty());
    }

    private static String key(BarnImage image, String run, String source) {
        RunRecord record = image.runs().get(run);
        if (record == null) {
            throw new IllegalStateException(
                    "run '" + run + "', which read '" + source + "', does not exist");
        }
        return BarnImage.bookmarkKey(record.herd(), record.scenario(), source);
    }

    /** Stores a bookmark, or removes it if it is empty. */
    private static PSortedMap<String, String> put(
            PSortedMap<String, String> bookmarks, String key, String bookmark) {
        return bookmark.isEmpty() ? bookmarks.minus(key) : bookmarks.plus(key, bookmark);
    }

    private static BarnImage with(
            BarnImage image,
            long index,
            SortedMap<String, String> bookmarks,
            SortedMap<String, SortedMap<String, Bookmark>> progress) {
        return new BarnImage(
                index,
                image.herds(),
                image.contracts(),
                image.dags(),
                image.runs(),
                image.assignments(),
                image.recorded(),
                image.governance(),
                bookmarks,
                progress,
                image.automation(),
                image.nodes());
    }
}
