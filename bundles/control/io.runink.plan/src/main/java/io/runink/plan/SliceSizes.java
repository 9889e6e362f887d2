package io.runink.plan;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.dag.Placement;
import io.runink.api.herd.Herd;
import io.runink.api.plan.ClusterImage.AgentCapacity;
import io.runink.api.plan.Resources;
import io.runink.api.plan.Sizing;
import io.runink.api.plan.SlicePlan;
import io.runink.api.plan.Usage;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Adapts the default limits of slices to the work: larger for large inputs and wide rows, smaller
 * if the plan would otherwise be rejected. Limits from {@code @requires} never change. Sizes come
 * from a short list, because a warm slice can serve only a claim with exactly its limits.
 */
final class SliceSizes {

    private static final long MIB = 1L << 20;
    private static final long STANDARD_BYTES = Resources.STANDARD.memoryBytes();

    /** About 250,000 rows, the most groups or join rows that a default slice keeps in memory. */
    private static final long LARGE_INPUT_BYTES = 16 * MIB;

    /** Up to this input size, a slice uses little more than an idle JVM: 80 to 100 MiB. */
    private static final long SMALL_INPUT_BYTES = 4 * MIB;

    private static final long SMALL_SLICE_BYTES = 160 * MIB;

    /** The sizes to which a slice may grow, largest first. */
    private static final List<Long> GROWN_BYTES =
            List.of(4096 * MIB, 2048 * MIB, 1024 * MIB, 512 * MIB);

    /** The sizes to which a slice may shrink, largest first. */
    private static final List<Long> SHRUNK_BYTES =
            List.of(512 * MIB, 384 * MIB, STANDARD_BYTES, SMALL_SLICE_BYTES);

    /** The CPU limits to which a slice may shrink, largest first. */
    private static final List<Integer> SHRUNK_CPU_MILLIS =
            List.of(1000, 750, 500, 250, Placement.Amount.CPU_MILLIS_MIN);

    /** Buffers grow with the columns. Reading 2,000 of them from CSV peaks at 145 MiB. */
    private static final int STANDARD_COLUMNS = 1_000;

    /** Each table of a group adds its contract and a ring; 200 sinks can exceed 256 MiB. */
    private static final int STANDARD_TABLES = 100;

    /** A sort may hold its input, its sorted runs and a merge pass on disk at once. */
    private static final long SCRATCH_PER_INPUT_BYTE = 3;

    private final Dag dag;
    private final Herd herd;
    private final PluginResolver needs;
    private final Sizing sizing;

    SliceSizes(Dag dag, Herd herd, PluginResolver needs, Sizing sizing) {
        this.dag = dag;
        this.herd = herd;
        this.needs = needs;
        this.sizing = sizing;
    }

    /** Returns the slices with limits that fit, or with the smallest limits if none do. */
    List<SlicePlan> apply(List<SlicePlan> slices) {
        return shrunk(grown(each(slices, this::widened)));
    }

    private SlicePlan widened(SlicePlan slice) {
        Set<String> nodes = Set.copyOf(slice.nodes());
        int columns =
                dag.edges().stream()
                        .filter(it -> it.kind() != Edge.Kind.REJECTIONS)
                        .filter(it -> nodes.contains(it.from()) || nodes.contains(it.to()))
                        .mapToInt(it -> dag.contract(it.contract()).fields().size())
                        .max()
                        .orElse(0);
        long tables =
                dag.nodes(Node.Source.class).filter(it -> needs.group(it).isPresent()).count();
        long bytes = STANDARD_BYTES * (columns <= STANDARD_COLUMNS ? 1 : 2);
        if (slice.nodes().size() > STANDARD_TABLES && tables > STANDARD_TABLES) {
            bytes = STANDARD_BYTES * (tables > 2 * STANDARD_TABLES ? 4 : 2);
        }
        return bytes == STANDARD_BYTES ? slice : atLeast(slice, bytes);
    }

    /** Enlarges slices that spill, but leaves half of the quota and of each node to other runs. */
    private List<SlicePlan> grown(List<SlicePlan> slices) {
        if (sizing.inputBytes() < LARGE_INPUT_BYTES) {
            return slices;
        }
        long room = Math.min(herd.quota().memoryBytes(), sizing.nodeMemoryBytes()) / 2;
        long guaranteed = Usage.guaranteed(herd).memoryBytes();
        if (total(slices).memoryBytes() <= guaranteed) {
            // Beyond the guarantee, the run could be preempted.
            room = Math.min(room, guaranteed);
        }
        long wanted = Math.max(1024 * MIB, 2 * sizing.inputBytes());
        List<SlicePlan> spacious = each(slices, it -> spills(it) ? withScratchForInput(it) : it);
        for (long bytes : GROWN_BYTES) {
            List<SlicePlan> larger = each(spacious, it -> spills(it) ? atLeast(it, bytes) : it);
            if (bytes <= wanted && total(larger).memoryBytes() <= room) {
                return larger;
            }
        }
        return spacious;
    }

    private SlicePlan withScratchForInput(SlicePlan slice) {
        Resources resources = slice.resources();
        long bytes =
                Math.max(resources.scratchBytes(), SCRATCH_PER_INPUT_BYTE * sizing.inputBytes());
        return slice.with(resources.withScratch(bytes));
    }

    private List<SlicePlan> shrunk(List<SlicePlan> slices) {
        long cpuMillis = herd.quota().cpuMillis();
        long memoryBytes = herd.quota().memoryBytes();
        AgentCapacity node = sizing.node();
        if (node != null) {
            cpuMillis = Math.min(cpuMillis, node.cpuMillis());
            memoryBytes = Math.min(memoryBytes, node.memoryBytes());
        }
        List<SlicePlan> smaller = slices;
        for (int millis : SHRUNK_CPU_MILLIS) {
            if (total(smaller).cpuMillis() > cpuMillis) {
                smaller = each(smaller, it -> withCpuAtMost(it, millis));
            }
        }
        for (long bytes : SHRUNK_BYTES) {
            if (total(smaller).memoryBytes() > memoryBytes) {
                smaller = each(smaller, it -> atMost(it, bytes));
            }
        }
        return smaller;
    }

    private SlicePlan withCpuAtMost(SlicePlan slice, int millis) {
        return needs.stated(nodes(slice)).cpuMillis() > 0
                ? slice
                : slice.with(slice.resources().withCpu(millis));
    }

    private SlicePlan atLeast(SlicePlan slice, long bytes) {
        return withMemory(slice, Math.max(slice.resources().memoryBytes(), bytes));
    }

    private SlicePlan atMost(SlicePlan slice, long bytes) {
        List<Node> nodes = nodes(slice);
        if (nodes.stream().anyMatch(it -> needs.wantsMemory(it) && !needs.spills(it))) {
            // The step declared its memory, and cannot use the disk instead.
            return slice;
        }
        boolean small =
                sizing.inputBytes() >= 0
                        && sizing.inputBytes() <= SMALL_INPUT_BYTES
                        && slice.command() == null
                        && nodes.stream()
                                .noneMatch(it -> needs.wantsMemory(it) || needs.hasSqlRule(it));
        long least = small ? SMALL_SLICE_BYTES : STANDARD_BYTES;
        return withMemory(slice, Math.min(slice.resources().memoryBytes(), Math.max(least, bytes)));
    }

    private SlicePlan withMemory(SlicePlan slice, long bytes) {
        return needs.stated(nodes(slice)).memoryBytes() > 0
                ? slice
                : slice.with(slice.resources().withMemory(bytes));
    }

    private boolean spills(SlicePlan slice) {
        return slice.command() == null && nodes(slice).stream().anyMatch(needs::spills);
    }

    private List<Node> nodes(SlicePlan slice) {
        return slice.nodes().stream().map(dag::node).toList();
    }

    /** Changes each slice except an engine's, whose limits apply to tasks on other machines. */
    private static List<SlicePlan> each(List<SlicePlan> slices, UnaryOperator<SlicePlan> change) {
        return slices.stream().map(it -> it.engine() == null ? change.apply(it) : it).toList();
    }

    static Usage total(List<SlicePlan> slices) {
        return slices.stream().map(Usage::of).reduce(Usage.NONE, Usage::plus);
    }
}
