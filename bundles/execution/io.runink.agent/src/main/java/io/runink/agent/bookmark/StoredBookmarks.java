package io.runink.agent.bookmark;

import io.runink.api.barn.BarnImage;
import io.runink.api.barn.Bookmark;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.json.Json;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The bookmarks and completed runs that the Barn stores for one scenario (ADR 31). */
final class StoredBookmarks {

    /** Appended to the name of a bookmark for the entry that holds its {@link BookmarkOwner}. */
    static final String OWNER = "@owner";

    private static final String SHARED = "@shared-";

    private final SortedMap<String, String> values = new TreeMap<>();
    private final List<RunRecord> completed;

    /** A bookmark that has an owner. */
    record Entry(String name, BookmarkOwner owner, String position) {}

    /** A bookmark that several consumers shared until it was assigned an owner. */
    record Shared(String position, Instant until) {}

    StoredBookmarks(BarnImage image, RunRecord run) {
        String prefix = BarnImage.bookmarkKey(run.herd(), run.scenario(), "");
        image.bookmarks().tailMap(prefix).entrySet().stream()
                .takeWhile(it -> it.getKey().startsWith(prefix))
                // Skip scenarios whose name extends this one with a slash.
                .filter(it -> it.getKey().indexOf('/', prefix.length()) < 0)
                .forEach(it -> values.put(it.getKey().substring(prefix.length()), it.getValue()));
        this.completed =
                image.runs().values().stream()
                        .filter(it -> it.status() == RunStatus.COMPLETED)
                        .filter(it -> it.herd().equals(run.herd()))
                        .filter(it -> it.scenario().equals(run.scenario()))
                        .filter(it -> !it.publications().isEmpty())
                        .toList();
    }

    /** Returns the scenario's runs that published output. The Barn retains only recent runs. */
    List<RunRecord> completed() {
        return completed;
    }

    List<Entry> entries() {
        return values.keySet().stream()
                .filter(it -> it.endsWith(OWNER))
                .map(it -> it.substring(0, it.length() - OWNER.length()))
                .map(it -> new Entry(it, owner(it), value(it)))
                .toList();
    }

    private BookmarkOwner owner(String name) {
        return Json.read(value(name + OWNER).getBytes(StandardCharsets.UTF_8), BookmarkOwner.class);
    }

    /** Returns the bookmark that an earlier version stored; empty once it has an owner. */
    String unowned(String source) {
        return values.containsKey(source + OWNER) ? "" : value(source);
    }

    Optional<Shared> shared(String source) {
        String prefix = source + SHARED;
        return values.entrySet().stream()
                .filter(it -> it.getKey().startsWith(prefix))
                .map(it -> {
                    long millis = Long.parseLong(it.getKey().substring(prefix.length()));
                    return new Shared(it.getValue(), Instant.ofEpochMilli(millis));
                })
                .findFirst();
    }

    /** Returns the entry that preserves a source's unowned bookmark for its other consumers. */
    Map<String, String> share(String source, Instant now) {
        return Map.of(source + SHARED + now.toEpochMilli(), unowned(source));
    }

    /**
     * Returns an unused name for a new bookmark.
     *
     * @param plain whether to prefer the name of the source, which earlier versions look up
     */
    String unusedName(BookmarkOwner owner, boolean plain) {
        String name = owner.source();
        for (int i = 0; values.containsKey(name) || (i == 0 && !plain); i++) {
            name = owner.source() + "@" + RunDatasets.digest(List.of(owner, i));
        }
        return name;
    }

    /** Returns a change that the Barn accepts only if the entry still has its current value. */
    Bookmark change(String name, String to) {
        return new Bookmark(value(name), to);
    }

    private String value(String name) {
        return values.getOrDefault(name, "");
    }
}
