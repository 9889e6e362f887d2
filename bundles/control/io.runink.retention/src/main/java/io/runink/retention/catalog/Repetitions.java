package io.runink.retention.catalog;

import io.runink.api.run.RunRecord;
import io.runink.json.Json;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Gatherers;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The spans of the removed runs that did the same work as a retained one. They are the first member
 * of its line, as pairs of nanoseconds since the epoch. Other readers ignore that member.
 */
public final class Repetitions {
    private static final String PREFIX = "{\"repetitions\":";
    private static final byte[] PREFIX_BYTES = PREFIX.getBytes(StandardCharsets.US_ASCII);

    record Stored(long[] repetitions) {}

    private Repetitions() {}

    private static boolean occurIn(byte[] line) {
        return Arrays.mismatch(line, PREFIX_BYTES) == PREFIX_BYTES.length;
    }

    static List<RunRecord.Span> of(byte[] line) {
        if (!occurIn(line)) {
            return List.of();
        }
        return LongStream.of(Json.read(line, Stored.class).repetitions())
                .mapToObj(Instant.EPOCH::plusNanos)
                .gather(Gatherers.windowFixed(2))
                .map(it -> new RunRecord.Span(it.getFirst(), it.getLast()))
                .toList();
    }

    /** Returns a line that also has these spans. */
    public static byte[] add(byte[] line, List<RunRecord.Span> spans) {
        String text = new String(line, StandardCharsets.UTF_8);
        String members = text.substring(occurIn(line) ? text.indexOf("],") + 2 : 1);
        long[] times =
                Stream.concat(of(line).stream(), spans.stream())
                        .distinct()
                        .flatMap(it -> Stream.of(it.from(), Objects.requireNonNull(it.until())))
                        .mapToLong(Block::nanos)
                        .toArray();
        return (PREFIX + Json.text(times) + "," + members).getBytes(StandardCharsets.UTF_8);
    }
}
