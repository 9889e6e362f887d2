package io.runink.retention;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Retention limits for one kind of file.
 *
 * @param days the days to retain a file after its last modification; 0 for no limit
 * @param mebibytes the maximum total size; 0 for no limit
 */
record RetentionLimits(int days, int mebibytes) {

    /** Files modified this recently may be in use even if the Barn does not refer to them yet. */
    static final Duration RECENT = Duration.ofHours(1);

    /**
     * A stored file.
     *
     * @param name the path, relative to the directory of its kind
     * @param changed the time of its last modification
     */
    record Stored(String name, long bytes, Instant changed) {
        boolean isRecent(Instant now) {
            return !changed.isBefore(now.minus(RECENT));
        }

        static long bytes(Stream<Stored> files) {
            return files.mapToLong(Stored::bytes).sum();
        }
    }

    boolean none() {
        return days == 0 && mebibytes == 0;
    }

    long bytes() {
        return mebibytes == 0 ? Long.MAX_VALUE : (long) mebibytes << 20;
    }

    boolean expired(Stored file, Instant now) {
        return days > 0 && file.changed().isBefore(now.minus(Duration.ofDays(days)));
    }

    /**
     * Returns the files to delete: the expired ones, and then the oldest of those owners that
     * exceed their fair share of the size limit.
     *
     * @param owned the files of each owner
     * @param needed the test for files that must be retained regardless of the limits
     */
    List<Stored> exceeding(Collection<List<Stored>> owned, Predicate<Stored> needed, Instant now) {
        Predicate<Stored> free = it -> !it.isRecent(now) && !needed.test(it);
        Predicate<Stored> expired = it -> expired(it, now) && free.test(it);
        long share =
                fairShare(
                        owned.stream()
                                .mapToLong(
                                        it -> Stored.bytes(it.stream().filter(expired.negate()))));
        List<Stored> candidates = new ArrayList<>();
        for (List<Stored> files : owned) {
            long bytes = Stored.bytes(files.stream());
            for (Stored file :
                    files.stream().sorted(Comparator.comparing(Stored::changed)).toList()) {
                if ((bytes > share || expired(file, now)) && free.test(file)) {
                    candidates.add(file);
                    bytes -= file.bytes();
                }
            }
        }
        // Deleting all candidates would free too much if their files are large.
        candidates.sort(Comparator.comparing(Stored::changed));
        long total = Stored.bytes(owned.stream().flatMap(List::stream));
        int count = 0;
        while (count < candidates.size()
                && (total > bytes() || expired(candidates.get(count), now))) {
            total -= candidates.get(count++).bytes();
        }
        return candidates.subList(0, count);
    }

    /**
     * Returns the bytes that each owner may retain. Owners share the limit equally, and what a
     * small one does not use is divided among the others (max-min fairness).
     */
    long fairShare(LongStream sizes) {
        long[] ascending = sizes.sorted().toArray();
        long left = bytes();
        for (int i = 0; i < ascending.length; i++) {
            long share = left / (ascending.length - i);
            if (ascending[i] > share) {
                return share;
            }
            left -= ascending[i];
        }
        return Long.MAX_VALUE;
    }
}
