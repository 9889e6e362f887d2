package io.runink.retention.catalog;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Holds the index of each month, and compares it with the files before each use. Thread-safe. */
final class Months {

    /** The number changes with the format of {@link Month} or the meaning of its kinds. */
    private static final String NAME = "runs-1";

    /** Parsing this many records again costs about as much as saving a small index. */
    private static final int UNSAVED_MIN = 200;

    /** A large index is saved when it has grown by a hundredth. */
    private static final int SAVED_PER_UNSAVED = 100;

    private final HistoryFiles history;
    private final IndexDirectory directory;
    private final Map<String, Slot> slots = new ConcurrentHashMap<>();

    Months(HistoryFiles history, IndexDirectory directory) {
        this.history = history;
        this.directory = directory;
    }

    /** Returns the selected months, oldest first. */
    List<Month> current(Predicate<String> selected) {
        SortedMap<String, SortedMap<String, HistoryFiles.Stamp>> present = new TreeMap<>();
        history.list(it -> selected.test(HistoryFiles.month(it)))
                .forEach((file, stamp) ->
                        present.computeIfAbsent(HistoryFiles.month(file), _ -> new TreeMap<>())
                                .put(file, stamp));
        Predicate<String> deleted = selected.and(it -> !present.containsKey(it));
        slots.keySet().removeIf(deleted);
        directory.delete(deleted);
        return present.entrySet().stream()
                .map(it -> slots.computeIfAbsent(it.getKey(), Slot::new).current(it.getValue()))
                .toList();
    }

    /** Each month has its own lock, so that indexing an old one does not delay current runs. */
    private final class Slot {
        private final String name;
        private @Nullable Month known;

        Slot(String name) {
            this.name = name;
        }

        synchronized Month current(Map<String, HistoryFiles.Stamp> present) {
            Month month = known;
            if (month == null) {
                month = directory.read(name, NAME, Month.class).orElseGet(() -> Month.empty(name));
            }
            known = month.isCurrent(present) ? month : update(month);
            return known;
        }

        private Month update(Month before) {
            // The caller's listing may be older than the one that another thread has just indexed.
            Month month =
                    MonthUpdate.of(
                            history,
                            before,
                            history.list(it -> HistoryFiles.month(it).equals(name)));
            if (before.files().isEmpty() || !month.generation().equals(before.generation())) {
                directory.delete(name::equals);
            }
            boolean due =
                    month.size() - month.saved()
                            >= Math.max(UNSAVED_MIN, month.size() / SAVED_PER_UNSAVED);
            if (due && directory.write(name, NAME, month.asSaved())) {
                return month.asSaved();
            }
            return month;
        }
    }
}
