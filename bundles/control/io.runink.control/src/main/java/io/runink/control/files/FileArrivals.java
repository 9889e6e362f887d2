package io.runink.control.files;

import io.runink.api.dag.DatasetFiles;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Listing;
import io.runink.support.Sha256;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Tracks the files that match a pattern across scans. One thread scans; any thread may read the
 * result. Times are nanoseconds of a monotonic clock, because wall clocks can be adjusted and
 * differ between machines.
 */
final class FileArrivals {

    /** Each tracked file costs 8 bytes. With more files, a removal counts as a change. */
    private static final int REMEMBERED_MAX = 100_000;

    /** The removals tracked between two evaluations of a deployment, which follow each change. */
    private static final int BEFORE_MAX = 20;

    private final Path path;
    private volatile Seen seen = new Seen("", List.of(), 0, new long[0], Map.of(), Map.of());

    /** The result of a scan, the time since it is unchanged, and the sorted file hashes. */
    private record Seen(
            String text,
            List<String> before,
            long since,
            long[] files,
            Map<String, Long> named,
            Map<String, Instant> modified) {}

    FileArrivals(Path path) {
        this.path = path;
    }

    /** Returns the result of the last scan. */
    Listing listing(long now) {
        Seen last = seen;
        return new Listing(
                last.text,
                last.before,
                Duration.ofNanos(now - last.since),
                last.named,
                last.modified);
    }

    /** Scans the files and returns whether anything has changed. */
    boolean look(long now) throws IOException {
        Hashes hashes = new Hashes();
        DatasetFiles.visit(path, hashes::add);
        String text = hashes.text();
        Seen last = seen;
        if (text.equals(last.text)) {
            return false;
        }
        long[] files = hashes.sorted();
        boolean fewer = files.length > 0 && containsAll(last.files, files);
        List<String> before =
                fewer
                        ? Stream.concat(Stream.of(last.text), last.before.stream())
                                .limit(BEFORE_MAX)
                                .toList()
                        : List.of();
        seen = new Seen(text, before, now, files, hashes.named(), hashes.modified());
        return true;
    }

    private static boolean containsAll(long[] all, long[] some) {
        return Arrays.stream(some).allMatch(it -> Arrays.binarySearch(all, it) >= 0);
    }

    /** Hashes the names, sizes and times of files. The sum is independent of their order. */
    private static final class Hashes {

        private final MessageDigest digest;
        private long[] files = new long[16];
        private final Map<String, Long> named = new HashMap<>();
        private final Map<String, Instant> modified = new HashMap<>();
        private long count;
        private long sum;

        Hashes() {
            digest = Sha256.create();
        }

        void add(Path file, BasicFileAttributes attributes) {
            digest.update(file.toString().getBytes(StandardCharsets.UTF_8));
            digest.update(
                    ByteBuffer.allocate(2 * Long.BYTES)
                            .putLong(attributes.size())
                            .putLong(attributes.lastModifiedTime().to(TimeUnit.NANOSECONDS))
                            .flip());
            long hash = ByteBuffer.wrap(digest.digest()).getLong();
            sum += hash;
            String name = file.toString();
            boolean keyed = named.size() < REMEMBERED_MAX && !PartitionKey.within(name).isEmpty();
            named.merge(keyed ? name : "", hash, Long::sum);
            modified.merge(
                    keyed ? name : "",
                    attributes.lastModifiedTime().toInstant(),
                    BinaryOperator.maxBy(Comparator.naturalOrder()));
            if (count < REMEMBERED_MAX) {
                if (count == files.length) {
                    files = Arrays.copyOf(files, files.length * 2);
                }
                files[(int) count] = hash;
            }
            count++;
        }

        String text() {
            return count == 0
                    ? ""
                    : count + (count == 1 ? " file, " : " files, ") + "%016x".formatted(sum);
        }

        /** An incomplete selection would depend on the order of the scan. */
        Map<String, Long> named() {
            return named.size() < REMEMBERED_MAX ? Map.copyOf(named) : Map.of("", sum);
        }

        Map<String, Instant> modified() {
            return named.size() < REMEMBERED_MAX
                    ? Map.copyOf(modified)
                    : Map.of("", Collections.max(modified.values()));
        }

        long[] sorted() {
            if (count > REMEMBERED_MAX) {
                return new long[0];
            }
            long[] sorted = Arrays.copyOf(files, (int) count);
            Arrays.sort(sorted);
            return sorted;
        }
    }
}
