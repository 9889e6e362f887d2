package io.runink.retention;

import io.runink.api.run.RunRecord;
import io.runink.retention.Owners.Owner;
import io.runink.retention.RetentionLimits.Stored;
import io.runink.retention.catalog.HistoryFiles;
import io.runink.retention.catalog.IndexedCatalog;
import io.runink.service.run.RunKind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Removes the oldest days of the owners that still exceed their share of the history after
 * thinning. The lines of one owner in one file are treated like a file of another directory.
 */
record HistoryEviction(IndexedCatalog catalog, HistoryThinning editor, Consumer<Stored> delete) {

    /**
     * Rewrites the files that lose some of their runs, and deletes those that lose all.
     *
     * @param free the test for files that may be changed
     */
    void apply(RetentionLimits limits, List<Stored> files, Predicate<Stored> free, Instant now) {
        Map<String, IndexedCatalog.Day> days = catalog.days();
        Function<RunKind, Owner> owner = new Owners(catalog).ofRuns();
        Map<Owner, List<Stored>> owned = new HashMap<>();
        // The parts of two owners can be equal.
        IdentityHashMap<Stored, Owner> owners = new IdentityHashMap<>();
        for (Stored file : files) {
            for (var size : sizes(file, lines(days, file), owner).entrySet()) {
                Stored part = new Stored(file.name(), size.getValue(), file.changed());
                owned.computeIfAbsent(size.getKey(), _ -> new ArrayList<>()).add(part);
                owners.put(part, size.getKey());
            }
        }
        Map<String, Set<Owner>> evicted = new HashMap<>();
        for (Stored part : limits.exceeding(owned.values(), free.negate(), now)) {
            evicted.computeIfAbsent(part.name(), _ -> new HashSet<>()).add(owners.get(part));
        }

        // A run must not outlast a later one of its owner, even if this is interrupted.
        for (Stored file : files.stream().sorted(Comparator.comparing(Stored::changed)).toList()) {
            Set<Owner> losers = evicted.get(file.name());
            if (losers == null) {
                continue;
            }
            Predicate<IndexedCatalog.Line> lost = it -> losers.contains(owner.apply(it.kind()));
            if (lines(days, file).allMatch(lost)) {
                delete.accept(file);
            } else {
                editor.remove(
                        file.name(),
                        lines(days, file)
                                .filter(lost)
                                .flatMap(it -> it.run().get().limit(1))
                                .map(RunRecord::run)
                                .collect(Collectors.toSet()));
            }
        }
    }

    private static Stream<IndexedCatalog.Line> lines(
            Map<String, IndexedCatalog.Day> days, Stored file) {
        IndexedCatalog.Day day = days.get(HistoryFiles.day(file.name()));
        return day == null
                ? Stream.empty()
                : day.lines().filter(it -> it.file().equals(file.name()));
    }

    /** Divides the whole size of a file, including any lines that the catalog omits. */
    private static Map<Owner, Long> sizes(
            Stored file, Stream<IndexedCatalog.Line> lines, Function<RunKind, Owner> owner) {
        Map<Owner, Long> sizes = new HashMap<>();
        lines.forEach(it -> sizes.merge(owner.apply(it.kind()), (long) it.bytes(), Long::sum));
        double indexed = sizes.values().stream().mapToLong(it -> it).sum();
        sizes.replaceAll((_, bytes) -> Math.round(bytes / indexed * file.bytes()));
        return sizes.isEmpty() ? Map.of(Owner.NONE, file.bytes()) : sizes;
    }
}
