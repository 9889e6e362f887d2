package io.runink.service.history;

import io.runink.service.history.RunGroup.Period;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An immutable set of periods, ordered by their beginning. It takes 16 bytes for each, so that the
 * spans of all runs in the history fit in memory. Adding one copies only its chunk.
 *
 * @param chunks pairs of nanoseconds since the epoch; no chunk is empty
 */
public record Timeline(List<long[]> chunks) {

    public static final Timeline EMPTY = new Timeline(List.of());

    /** For a year with one run per minute, a chunk and the list of chunks have similar sizes. */
    private static final int CHUNK_PERIODS = 512;

    private static final Comparator<Period> ORDER =
            Comparator.comparing(Period::from).thenComparing(Period::until);

    /** Returns a timeline that also contains a period. */
    public Timeline with(Period period) {
        long[] added = {nanos(period.from()), nanos(period.until())};
        if (chunks.isEmpty()) {
            return new Timeline(List.of(added));
        }
        int index = chunkOf(period);
        long[] old = chunks.get(index);
        int place = placeOf(period, old);
        if (2 * place < old.length && period(old, place).equals(period)) {
            return this;
        }
        long[] grown = Arrays.copyOf(old, old.length + 2);
        System.arraycopy(added, 0, grown, 2 * place, 2);
        System.arraycopy(old, 2 * place, grown, 2 * place + 2, old.length - 2 * place);
        List<long[]> all = new ArrayList<>(chunks);
        if (grown.length > 2 * CHUNK_PERIODS) {
            all.set(index, Arrays.copyOf(grown, CHUNK_PERIODS));
            all.add(index + 1, Arrays.copyOfRange(grown, CHUNK_PERIODS, grown.length));
        } else {
            all.set(index, grown);
        }
        return new Timeline(Collections.unmodifiableList(all));
    }

    /** Returns a timeline that also contains the periods of another. */
    public Timeline plus(Timeline other) {
        if (chunks.isEmpty() || other.chunks.isEmpty()) {
            return chunks.isEmpty() ? other : this;
        }
        long[] last = chunks.getLast();
        if (other.size() > 1
                && ORDER.compare(
                                period(last, last.length / 2 - 1),
                                period(other.chunks.getFirst(), 0))
                        < 0) {
            return new Timeline(Stream.concat(chunks.stream(), other.chunks.stream()).toList());
        }
        return other.from(Instant.MIN).reduce(this, Timeline::with, Timeline::plus);
    }

    /** Returns the periods that begin at or after a time, in order. */
    public Stream<Period> from(Instant time) {
        Period key = new Period(time, Instant.MIN);
        return chunks.subList(chunkOf(key), chunks.size()).stream()
                .flatMap(chunk ->
                        IntStream.range(placeOf(key, chunk), chunk.length / 2)
                                .mapToObj(it -> period(chunk, it)));
    }

    /** Returns the last period that begins before a time. */
    public Optional<Period> before(Instant time) {
        Period key = new Period(time, Instant.MIN);
        long[] chunk = chunks.isEmpty() ? new long[0] : chunks.get(chunkOf(key));
        int place = placeOf(key, chunk);
        return place == 0 ? Optional.empty() : Optional.of(period(chunk, place - 1));
    }

    public boolean contains(Period period) {
        long[] chunk = chunks.isEmpty() ? new long[0] : chunks.get(chunkOf(period));
        int place = placeOf(period, chunk);
        return 2 * place < chunk.length && period(chunk, place).equals(period);
    }

    private int size() {
        return chunks.stream().mapToInt(it -> it.length / 2).sum();
    }

    private int chunkOf(Period key) {
        return Math.max(
                0,
                leading(chunks.size(), it -> ORDER.compare(period(chunks.get(it), 0), key) <= 0)
                        - 1);
    }

    private static int placeOf(Period key, long[] chunk) {
        return leading(chunk.length / 2, it -> ORDER.compare(period(chunk, it), key) < 0);
    }

    /** Counts the indexes that pass a test, by binary search. They must precede all others. */
    private static int leading(int size, IntPredicate test) {
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (test.test(middle)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private static Period period(long[] chunk, int place) {
        return new Period(
                Instant.EPOCH.plusNanos(chunk[2 * place]),
                Instant.EPOCH.plusNanos(chunk[2 * place + 1]));
    }

    private static long nanos(Instant time) {
        return TimeUnit.NANOSECONDS.convert(Duration.between(Instant.EPOCH, time));
    }
}
