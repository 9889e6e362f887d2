package io.runink.agent.grant;

import io.runink.api.dag.Edge;
import io.runink.api.plan.MemoryLayout;
import io.runink.api.plan.SlicePlan;
import java.util.List;
import java.util.Set;

/**
 * Divides memory among the ring buffers of a slice's outgoing edges, which have four slots each.
 * Each page is charged to that slice when it is first written. The rings share a sixteenth of the
 * slice's limit, such as 16 of 256 MiB. A single edge then has 4 MiB slots, which fit a typical
 * batch of 2 MiB of text plus offsets; a larger batch is sent in parts.
 */
final class EdgeMemory {

    private static final int SLOTS = 4;

    private static final long PAGE_BYTES = 4096;

    /** With smaller slots, transferring a batch would cost more than processing its rows. */
    private static final long SLOT_BYTES_MIN = 64 * 1024;

    /** Rejections are few and mostly small. */
    private static final long REJECTIONS_BYTES = 128 * 1024;

    private EdgeMemory() {}

    /**
     * Returns the slot size of an edge.
     *
     * @param lines the plan's lines, which contain one edge for all rejections of a slice
     */
    static long slotBytes(SlicePlan slice, List<Edge> lines, Edge edge) {
        Set<String> nodes = Set.copyOf(slice.nodes());
        List<Edge> out = lines.stream().filter(it -> nodes.contains(it.from())).toList();
        long rejections = out.stream().filter(EdgeMemory::hasRejections).count();
        return slotBytes(
                MemoryLayout.of(slice).jvmBytes(), out.size() - rejections, rejections, edge);
    }

    private static boolean hasRejections(Edge edge) {
        return edge.kind() == Edge.Kind.REJECTIONS;
    }

    /**
     * Returns the slot size of an edge, given the number of rings that share the memory.
     *
     * @param memoryBytes the memory limit of the slice
     * @param rows the number of outgoing rings for valid rows
     * @param rejections the number of outgoing rings for rejected rows
     */
    static long slotBytes(long memoryBytes, long rows, long rejections, Edge edge) {
        long budget = memoryBytes / 16;
        long forRejections = Math.min(budget / 4, rejections * SLOTS * REJECTIONS_BYTES);
        long bytes =
                hasRejections(edge)
                        ? forRejections / rejections / SLOTS
                        : (budget - forRejections) / rows / SLOTS;
        return Math.max(SLOT_BYTES_MIN, bytes / PAGE_BYTES * PAGE_BYTES);
    }
}
