package io.runink.agent.slice;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The slices that were started in advance and have served no claim, and the demand for them. Not
 * thread-safe. Methods that remove slices return them, and the caller terminates them.
 */
final class SpareSlices {

    /** Slices still unclaimed after this time are surplus, because their request was rejected. */
    private static final Duration PREPARED_MAX = Duration.ofMinutes(1);

    private final Map<Kind, Deque<PooledSlice>> waiting = new HashMap<>();
    private final Map<Kind, PoolPolicy.Demand> demand = new HashMap<>();
    private long sliceBytes = PoolPolicy.SLICE_BYTES;

    void add(Kind kind, PooledSlice slice) {
        waiting.computeIfAbsent(kind, _ -> new ArrayDeque<>()).add(slice.startedAhead());
    }

    /** Removes the oldest living slice that is reserved for a herd, or else for any herd. */
    Optional<PooledSlice> take(Kind kind) {
        for (Kind it : List.of(kind, new Kind("", kind.shape()))) {
            Optional<PooledSlice> found = first(it, slice -> !slice.ended());
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private Optional<PooledSlice> first(Kind kind, Predicate<PooledSlice> which) {
        Deque<PooledSlice> queue = waiting.getOrDefault(kind, new ArrayDeque<>());
        Optional<PooledSlice> found = queue.stream().filter(which).findFirst();
        found.ifPresent(queue::remove);
        return found;
    }

    /**
     * Records the slices that a run used, so that they are replaced.
     *
     * @param missed the kinds of which too few were warm
     */
    void used(Map<Kind, Integer> taken, Set<Kind> missed, long now) {
        // Slices with a build that an update replaced would never be claimed.
        demand.keySet().removeIf(old -> taken.keySet().stream().anyMatch(it -> it.follows(old)));
        taken.forEach((kind, count) ->
                demand.merge(
                        kind,
                        new PoolPolicy.Demand(count, now),
                        (old, it) ->
                                old.and(it.wanted(), kind.quick() && missed.contains(kind), now)));
    }

    /** Removes a herd's slices and its demand. */
    List<PooledSlice> forget(String herd) {
        demand.keySet().removeIf(it -> it.herd().equals(herd));
        return remove(it -> it.herd().equals(herd));
    }

    /**
     * Removes a slice that exited or hung before its claim, and lowers the demand by one. The
     * cause, such as a removed plugin, could end each replacement too. The next run renews the
     * demand.
     */
    List<PooledSlice> failed(PooledSlice slice) {
        List<PooledSlice> removed = remove(slice::equals);
        if (!removed.isEmpty()) {
            demand.computeIfPresent(new Kind(slice.herd(), slice.shape()), (_, it) -> it.lowered());
        }
        return removed;
    }

    /** Removes the slices that match. */
    List<PooledSlice> remove(Predicate<PooledSlice> which) {
        List<PooledSlice> removed = new ArrayList<>();
        waiting.values().forEach(queue -> queue.removeIf(it -> which.test(it) && removed.add(it)));
        waiting.values().removeIf(Deque::isEmpty);
        return removed;
    }

    /** Removes surplus slices, except recently prepared ones. */
    List<PooledSlice> surplus(PoolPolicy.State<Kind> state, Instant now) {
        Instant prepared = now.minus(PREPARED_MAX);
        List<PooledSlice> surplus = new ArrayList<>();
        for (Kind kind : PoolPolicy.surplus(state, System.nanoTime())) {
            first(kind, it -> !kind.herd().isEmpty() || it.since().isBefore(prepared))
                    .ifPresent(surplus::add);
        }
        return surplus;
    }

    /** Returns the oldest of the herds' slices that can begin a warm-up. */
    Optional<PooledSlice> nextWarmUp() {
        return waiting.values().stream()
                .flatMap(Deque::stream)
                .filter(it -> !it.herd().isEmpty() && it.awaitsWarmUp())
                .min(Comparator.comparing(PooledSlice::since));
    }

    PoolPolicy.State<Kind> state(long budgetBytes, PressureStall pressure) {
        Map<Kind, Integer> parked = new HashMap<>();
        waiting.forEach((kind, queue) -> parked.put(kind, queue.size()));
        return new PoolPolicy.State<>(demand, parked, sliceBytes, budgetBytes, pressure);
    }

    /** Records the memory usage of a warm slice, as the estimate for all. */
    void measured(long bytes) {
        sliceBytes = bytes;
    }

    /** Returns the estimated memory usage of all slices. */
    long bytes() {
        return waiting.values().stream().mapToLong(Deque::size).sum() * sliceBytes;
    }
}
