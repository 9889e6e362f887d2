package io.runink.agent.slice;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The frozen slices that wait for another claim, least recently used first. Not thread-safe.
 * Methods that remove slices return them, and the caller terminates them.
 *
 * @param <S> the type of a slice
 */
final class IdleSlices<S> {

    /** These three limits bound how long rows and derived keys remain in a slice's memory. */
    static final int CLAIMS_MAX = 1_000;

    static final Duration IDLE_MAX = Duration.ofHours(2);
    static final Duration AGE_MAX = Duration.ofDays(1);

    /**
     * An idle slice.
     *
     * @param bytes the memory that it retains
     * @param claims the number of claims that it has served
     * @param started when its process started
     * @param released when its last claim ended
     */
    record Entry<S>(
            S slice, ReuseKey key, long bytes, int claims, Instant started, Instant released) {

        /** Returns whether the slice must be retired. */
        boolean expired(Instant now) {
            Duration idle = key.retention() == null ? IDLE_MAX : Retention.IDLE_MAX;
            return claims >= CLAIMS_MAX
                    || !now.isBefore(released.plus(idle))
                    || !now.isBefore(started.plus(AGE_MAX))
                    // The rest of the limit must remain for the batches and state of the next
                    // claim.
                    || bytes > key.shape().resources().memoryBytes() / 8 * 5;
        }
    }

    private final List<Entry<S>> entries = new ArrayList<>();

    void add(Entry<S> entry) {
        entries.add(entry);
    }

    /** Removes the most recently used slice that can serve a claim. */
    Optional<S> take(ReuseKey key, Instant now) {
        for (ReuseKey wanted : List.of(key, key.forLargeInput())) {
            for (int i = entries.size() - 1; i >= 0; i--) {
                if (entries.get(i).key().equals(wanted) && !entries.get(i).expired(now)) {
                    return Optional.of(entries.remove(i).slice());
                }
            }
        }
        return Optional.empty();
    }

    /** Removes the slices that match. */
    List<S> remove(Predicate<Entry<S>> which) {
        List<S> removed = new ArrayList<>();
        entries.removeIf(it -> which.test(it) && removed.add(it.slice()));
        return removed;
    }

    /** Removes the least recently used slices until the others fit into a budget. */
    List<S> evict(long budgetBytes) {
        List<S> removed = new ArrayList<>();
        long bytes = bytes();
        while (!entries.isEmpty() && bytes > budgetBytes) {
            bytes -= entries.getFirst().bytes();
            removed.add(entries.removeFirst().slice());
        }
        return removed;
    }

    /** Returns the memory that all of them retain. */
    long bytes() {
        return entries.stream().mapToLong(Entry::bytes).sum();
    }
}
