package io.runink.api.deploy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The last observed files of a {@link Trigger.Arrival}.
 *
 * @param text the file count with a digest of names, sizes and times; empty if there are no files
 * @param before the texts of earlier listings that were supersets of this one
 * @param unchanged how long the files have been unchanged
 * @param files the digest of each file whose path has a partition key, by that path. The empty path
 *     has the sum of the others' digests, if there are any
 * @param modified the latest modification time of each of those entries
 */
public record Listing(
        String text,
        List<String> before,
        Duration unchanged,
        Map<String, Long> files,
        Map<String, Instant> modified) {

    /** Creates a listing that does not identify its files. */
    public Listing(String text, List<String> before, Duration unchanged) {
        this(text, before, unchanged, Map.of(), Map.of());
    }

    public Listing {
        Objects.requireNonNull(text, "text is null");
        before = List.copyOf(before);
        files = Map.copyOf(files);
        modified = Map.copyOf(modified);
        Objects.requireNonNull(unchanged, "unchanged is null");
    }
}
