package io.runink.trigger;

import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Listing;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Compares the files of each partition with those that were consumed before. Where digests cannot
 * distinguish an arrival from a removal, modification times decide.
 *
 * @param digests the file count and digest of each partition. Old partitions share that of their
 *     month, and the empty key stands for the files without a partition
 * @param all the partitions that have files
 * @param changed those that have new or changed files
 * @param undetermined whether files without a partition are new or have changed
 */
record ArrivedPartitions(
        SortedMap<String, String> digests,
        List<PartitionKey> all,
        List<PartitionKey> changed,
        boolean undetermined) {

    /** Each uses about 35 bytes whenever the deployment's state is written to the log. */
    static final int DIGESTS_MIN = 1_000;

    private static final int MONTH_CHARS = "2026-01".length();

    /** The entries in addition to the digests, for the components of {@link Known}. */
    private static final String MAPPING = "mapping";

    private static final String UNTIL = "until";

    /**
     * The files that have been consumed.
     *
     * @param digests empty if there are none for this mapping of files to partitions
     * @param until the latest modification time
     */
    record Known(Map<String, String> digests, String mapping, Instant until) {

        /**
         * Reads the stored digests.
         *
         * @param otherwise the time to assume if there are none
         */
        static Known of(Map<String, String> stored, String mapping, Instant otherwise) {
            String until = stored.get(UNTIL);
            return new Known(
                    mapping.equals(stored.get(MAPPING)) ? stored : Map.of(),
                    mapping,
                    until == null ? otherwise : Instant.parse(until));
        }

        boolean comparable() {
            return !digests.isEmpty();
        }

        private boolean precedes(Sum sum) {
            return sum.modified().isAfter(until);
        }

        /** Returns whether files differ from their digest, other than by removals. */
        private boolean differ(String key, Sum sum) {
            String known = digests.get(key);
            return known == null
                    ? comparable() || precedes(sum)
                    : !sum.text().equals(known)
                            && (precedes(sum)
                                    || sum.files() >= Long.parseLong(known.split(":", -1)[0]));
        }
    }

    private record Sum(long files, long digest, Instant modified) {

        Sum plus(Sum other) {
            return new Sum(
                    files + other.files,
                    digest + other.digest,
                    modified.isAfter(other.modified) ? modified : other.modified);
        }

        String text() {
            return files + ":" + Long.toUnsignedString(digest, Character.MAX_RADIX);
        }
    }

    /**
     * Evaluates a listing.
     *
     * @param partitions returns those that read a file
     */
    static ArrivedPartitions of(
            Listing listing,
            Function<String, List<PartitionKey>> partitions,
            Known known,
            Instant now) {
        NavigableMap<String, Sum> sums = new TreeMap<>();
        listing.files()
                .forEach((file, digest) -> {
                    List<PartitionKey> keys = file.isEmpty() ? List.of() : partitions.apply(file);
                    Sum sum = new Sum(1, digest, listing.modified().getOrDefault(file, now));
                    (keys.isEmpty() ? Stream.of("") : keys.stream().map(PartitionKey::text))
                            .forEach(it -> sums.merge(it, sum, Sum::plus));
                });
        Instant until = sums.values().stream().reduce(Sum::plus).orElseThrow().modified();
        Sum others = sums.remove("");
        NavigableMap<String, Sum> months = new TreeMap<>();
        sums.forEach((key, sum) -> months.merge(month(key), sum, Sum::plus));
        List<PartitionKey> changed =
                sums.entrySet().stream()
                        .filter(it -> changed(it.getKey(), it.getValue(), months, known))
                        .map(it -> new PartitionKey(it.getKey()))
                        .toList();
        SortedMap<String, String> digests = digests(sums, months);
        if (others != null) {
            digests.put("", others.text());
        }
        digests.put(MAPPING, known.mapping());
        digests.put(UNTIL, (until.isAfter(now) ? now : until).toString());
        // Without digests, only the others can explain an arrival that no partition has.
        return new ArrivedPartitions(
                digests,
                sums.keySet().stream().map(PartitionKey::new).toList(),
                changed,
                others != null
                        && (known.differ("", others)
                                || (!known.comparable() && changed.isEmpty())));
    }

    private static SortedMap<String, String> digests(
            NavigableMap<String, Sum> sums, NavigableMap<String, Sum> months) {
        SortedMap<String, String> digests = new TreeMap<>();
        months.descendingMap()
                .forEach((month, total) -> {
                    if (digests.size() < DIGESTS_MIN) {
                        sums.subMap(month, month + Character.MAX_VALUE)
                                .forEach((key, sum) -> digests.put(key, sum.text()));
                    } else {
                        digests.put(month, total.text());
                    }
                });
        return digests;
    }

    private static boolean changed(String key, Sum sum, Map<String, Sum> months, Known known) {
        if (key.length() == MONTH_CHARS || !known.digests().containsKey(month(key))) {
            return known.differ(key, sum);
        }
        // The whole month runs only if no time shows which of its files has changed.
        Sum month = Objects.requireNonNull(months.get(month(key)));
        return known.differ(month(key), month) && (known.precedes(sum) || !known.precedes(month));
    }

    private static String month(String key) {
        return key.substring(0, MONTH_CHARS);
    }
}
