package io.runink.api.dag;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a pipeline needs of the node that it runs on, and its slices.
 *
 * @param amounts by node of the DAG, what the slice needs that it works in; by {@link #STEPS} what
 *     each slice with steps needs
 * @param labels that the machine must have: {@code zone=eu}, or {@code gpu} whatever its value is
 * @param apart names: runs of a herd that share one work on different machines
 * @param near steps that others want to be near to: with any, all slices work on one machine
 */
public record Placement(
        SortedMap<String, Amount> amounts,
        List<String> labels,
        List<String> apart,
        List<String> near) {

    /** No node of a DAG is called so. */
    public static final String STEPS = "";

    /**
     * What a slice needs.
     *
     * @param cpuMillis thousandths of a core; 0 for the standard
     * @param memoryBytes likewise
     */
    public record Amount(int cpuMillis, long memoryBytes) {

        /** More than any machine has: 10,000 cores. */
        public static final int CPU_MILLIS_MAX = 10_000_000;

        /** What each slice has at least: 256 MiB. */
        public static final long MEMORY_MIN = 256L << 20;

        /** More than any machine has: 1 PiB. */
        public static final long MEMORY_MAX = 1L << 50;

        /** Less would not start a slice in any useful time: a tenth of a core. */
        public static final int CPU_MILLIS_MIN = 100;

        public Amount {
            boolean cpu =
                    cpuMillis == 0 || (cpuMillis >= CPU_MILLIS_MIN && cpuMillis <= CPU_MILLIS_MAX);
            boolean memory =
                    memoryBytes == 0 || (memoryBytes >= MEMORY_MIN && memoryBytes <= MEMORY_MAX);
            if (!cpu || !memory) {
                throw new IllegalArgumentException("cpu " + cpuMillis + ", memory " + memoryBytes);
            }
        }
    }

    public Placement {
        amounts = Collections.unmodifiableSortedMap(new TreeMap<>(amounts));
        labels = List.copyOf(labels);
        apart = List.copyOf(apart);
        near = near == null ? List.of() : List.copyOf(near);
    }

    /** Of a pipeline whose slices need not be near to each other. */
    public Placement(SortedMap<String, Amount> amounts, List<String> labels, List<String> apart) {
        this(amounts, labels, apart, List.of());
    }
}
