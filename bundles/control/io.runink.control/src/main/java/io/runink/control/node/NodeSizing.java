package io.runink.control.node;

import io.runink.api.dag.Dag;
import io.runink.api.error.Outcome;
import io.runink.api.plan.ClusterImage.AgentCapacity;
import io.runink.api.plan.Gang;
import io.runink.api.plan.Plan;
import io.runink.api.plan.Sizing;
import io.runink.api.plan.Usage;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/** Plans a run for the nodes that exist. The result does not depend on their current load. */
public final class NodeSizing {

    private NodeSizing() {}

    /**
     * Returns the plan with full-size slices if one node or a gang can hold it, and otherwise the
     * plan that is reduced for the largest node.
     *
     * @param nodes the capacities of the nodes, at least one
     */
    public static Outcome<Plan> plan(
            Dag dag,
            long inputBytes,
            List<AgentCapacity> nodes,
            Function<Sizing, Outcome<Plan>> planner) {
        long smallest = nodes.stream().mapToLong(AgentCapacity::memoryBytes).min().orElseThrow();
        Outcome<Plan> full = planner.apply(new Sizing(inputBytes, smallest, null));
        if (!(full instanceof Outcome.Done<Plan> done) || fits(done.value(), dag, nodes)) {
            return full;
        }
        AgentCapacity largest =
                nodes.stream()
                        .max(
                                Comparator.comparingLong(AgentCapacity::memoryBytes)
                                        .thenComparingInt(AgentCapacity::cpuMillis))
                        .orElseThrow();
        return planner.apply(new Sizing(inputBytes, smallest, largest));
    }

    private static boolean fits(Plan plan, Dag dag, List<AgentCapacity> nodes) {
        Usage need = Usage.of(plan);
        if (nodes.stream().anyMatch(it -> need.fitsIn(Usage.capacity(it)))) {
            return true;
        }
        List<Gang.Room> rooms =
                nodes.stream()
                        .map(it -> new Gang.Room(it.name(), Usage.capacity(it), true))
                        .toList();
        return Gang.of(plan, PortableSlices.of(plan, dag, _ -> true)).layOut(rooms).isPresent();
    }
}
