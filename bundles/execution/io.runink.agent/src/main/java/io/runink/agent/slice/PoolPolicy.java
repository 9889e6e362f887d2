package io.runink.agent.slice;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;

/**
 * Decides which slices to keep warm. A recently active herd gets as many as its runs used, and no
 * other herd can use them. The most recent herd has priority within the memory budget.
 */
public final class PoolPolicy {

    /** A herd that has been idle for this long gets no warm slices. */
    static final Duration LATELY = Duration.ofMinutes(15);

    /** Runs that arrive within this interval may outpace the warm-up of slices. */
    static final Duration SOON = Duration.ofSeconds(10);

    /** Parked slices may use an eighth of the memory available at startup, up to this limit. */
    public static final long BUDGET_BYTES_MAX = 1L << 30;

    /**
     * Percent of time in which some process stalled for memory, over 10 s (PSI). Above it, warm
     * slices cost more than they save.
     */
    static final double PRESSURE_MAX = 10;

    /**
     * Percent of time in which some process waited for a CPU, over 10 s. Above it, a slice that
     * warms up at low priority consumes CPU for minutes and is rarely ready in time.
     */
    static final double PROCESSORS_MAX = 90;

    /** The assumed memory use of a slice until one is measured; 28 to 45 MiB were observed. */
    static final long SLICE_BYTES = 40L << 20;

    private PoolPolicy() {}

    /**
     * A herd's demand for slices.
     *
     * @param wanted the most slices that a recent run used at once, plus one while runs arrive
     *     faster than slices warm up
     * @param nanos the time of the last use
     * @param next the maximum in the current window, which becomes wanted when the window expires
     * @param since the start of the current window
     */
    record Demand(int wanted, long nanos, int next, long since) {

        /** Creates the demand after the first run. */
        Demand(int wanted, long nanos) {
            this(wanted, nanos, wanted, nanos);
        }

        /** Returns the demand for one slice less, until the next run. */
        Demand lowered() {
            return new Demand(Math.max(0, wanted - 1), nanos, next, since);
        }

        /**
         * Returns the demand after another run.
         *
         * @param missed whether the run found too few warm slices
         */
        Demand and(int taken, boolean missed, long now) {
            int wish = missed && now - nanos < SOON.toNanos() ? taken + 1 : taken;
            return now - since < LATELY.toNanos()
                    ? new Demand(Math.max(wanted, wish), now, Math.max(next, wish), since)
                    : new Demand(Math.max(next, wish), now, wish, now);
        }
    }

    /**
     * The state of the pool.
     *
     * @param demand the demand by kind
     * @param parked the number of parked or starting slices, by kind
     * @param sliceBytes the memory use of one slice
     * @param budgetBytes the memory budget for all slices
     * @param pressure the current resource pressure
     */
    record State<K>(
            Map<K, Demand> demand,
            Map<K, Integer> parked,
            long sliceBytes,
            long budgetBytes,
            PressureStall pressure) {}

    /** Returns whether the machine is too busy for new slices and warm-ups. */
    static boolean pressed(State<?> state) {
        return state.pressure().memory() >= PRESSURE_MAX
                || state.pressure().processors() >= PROCESSORS_MAX;
    }

    /** Returns the kind of slice to start next, if any, among those that may start now. */
    static <K> Optional<K> next(State<K> state, long now, Predicate<K> permitted) {
        int all = state.parked().values().stream().mapToInt(Integer::intValue).sum();
        if (pressed(state) || (all + 1) * state.sliceBytes() > state.budgetBytes()) {
            return Optional.empty();
        }
        return allotted(state, now).entrySet().stream()
                .filter(it -> parked(state, it.getKey()) < it.getValue())
                .map(Map.Entry::getKey)
                .filter(permitted)
                .findFirst();
    }

    /** Returns the kind of each surplus slice, least recently used first. */
    static <K> List<K> surplus(State<K> state, long now) {
        List<K> surplus = new ArrayList<>();
        SequencedMap<K, Integer> allotted = allotted(state, now);
        state.parked()
                .forEach((kind, count) -> {
                    int kept = allotted.getOrDefault(kind, 0);
                    for (int i = kept; i < count; i++) {
                        surplus.add(kind);
                    }
                });
        // Only memory pressure matters, because warm slices use no CPU.
        if (state.pressure().memory() < PRESSURE_MAX) {
            return surplus;
        }
        List<K> all = new ArrayList<>(surplus);
        allotted.reversed()
                .forEach((kind, count) -> {
                    for (int i = 0; i < Math.min(parked(state, kind), count); i++) {
                        all.add(kind);
                    }
                });
        return all;
    }

    /** Divides the budget among the kinds, most recently used first. */
    private static <K> SequencedMap<K, Integer> allotted(State<K> state, long now) {
        SequencedMap<K, Integer> allotted = new LinkedHashMap<>();
        long left = state.budgetBytes() / Math.max(1, state.sliceBytes());
        for (K kind : lately(state, now)) {
            int count = (int) Math.min(left, wanted(state, kind));
            allotted.put(kind, count);
            left -= count;
        }
        return allotted;
    }

    private static <K> List<K> lately(State<K> state, long now) {
        return state.demand().entrySet().stream()
                .filter(it -> now - it.getValue().nanos() < LATELY.toNanos())
                .sorted(Comparator.comparingLong(it -> now - it.getValue().nanos()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static <K> int parked(State<K> state, K kind) {
        return state.parked().getOrDefault(kind, 0);
    }

    private static <K> int wanted(State<K> state, K kind) {
        Demand demand = state.demand().get(kind);
        return demand == null ? 0 : demand.wanted();
    }
}
