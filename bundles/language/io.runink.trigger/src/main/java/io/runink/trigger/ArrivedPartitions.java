package io.runink.trigger;

import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Listing;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Compares the files of each partition with those that were consumed before.
 *
 * @param digests the file count and digest of each partition. Old partitions share that of their
 *     month, and the empty key stands for the files without a partition
 * @param changed the partitions that have new or changed files
 * @param undetermined whether files without a partition are new or have changed
 */
record ArrivedPartitions(
        SortedMap<String, String> digests, List<PartitionKey> changed, boolean undetermined) {

    /** Each uses about 35 bytes whenever the deployment's state is written to the log. */
    static final int DIGESTS_MAX = 1_000;

    private static final int MONTH_CHARS = "2026-01".length();

    private record Sum(long files, long digest) {

        Sum plus(Sum other) {
            return new Sum(files + other.files, digest + other.digest);
        }

        String text() {
            return files + ":" + Long.toUnsignedString(digest, Character.MAX_RADIX);
        }
    }

    /**
     * Evaluates a listing.
     *
     * @param partitions returns those that read a file
     * @param known the digests of the last consumed listing
     */
    static ArrivedPartitions of(
            Listing listing,
            Function<String, List<PartitionKey>> partitions,
            Map<String, String> known) {
        NavigableMap<String, Sum> sums = new TreeMap<>();
        listing.files()
                .forEach((file, digest) -> {
                    List<PartitionKey> keys = file.isEmpty() ? List.of() : partitions.apply(file);
                    (keys.isEmpty() ? Stream.of("") : keys.stream().map(PartitionKey::text))
                            .forEach(it -> sums.merge(it, new Sum(1, digest), Sum::plus));
                });
        Sum others = sums.remove("");
        Map<String, Sum> months = new TreeMap<>();
        sums.forEach((key, sum) -> months.merge(month(key), sum, Sum::plus));
        List<PartitionKey> changed =
                sums.keySet().stream()
                        .filter(it -> changed(it, sums, months, known))
                        .map(PartitionKey::new)
                        .toList();
        SortedMap<String, String> digests = new TreeMap<>();
        sums.forEach((key, sum) -> digests.put(key, sum.text()));
        months.forEach((month, sum) -> {
            if (digests.size() > DIGESTS_MAX) {
                digests.subMap(month, month + Character.MAX_VALUE).clear();
                digests.put(month, sum.text());
            }
        });
        if (others != null) {
            digests.put("", others.text());
        }
        return new ArrivedPartitions(
                digests, changed, others != null && !others.text().equals(known.get("")));
    }

    private static boolean changed(
            String key, Map<String, Sum> sums, Map<String, Sum> months, Map<String, String> known) {
        String shared = known.get(month(key));
        if (shared == null || key.length() == MONTH_CHARS) {
            return !Objects.requireNonNull(sums.get(key)).text().equals(known.get(key));
        }
        // Archiving the oldest files must not repeat the rest of their month.
        Sum month = Objects.requireNonNull(months.get(month(key)));
        return !month.text().equals(shared)
                && month.files() >= Long.parseLong(shared.substring(0, shared.indexOf(':')));
    }

    private static String month(String key) {
        return key.substring(0, MONTH_CHARS);
    }
}
