package io.runink.control.node;

import io.runink.api.node.NodeOffer;
import io.runink.api.plan.ClusterImage.AgentCapacity;
import java.lang.management.ManagementFactory;

/** Determines the capacity of a node. */
public final class NodeCapacity {

    /** Slices are mostly idle, so CPU is overcommitted: n cores accept limits that total 8n. */
    private static final int CPU_MILLIS_OF_CORE = 8_000;

    private NodeCapacity() {}

    /** Returns the capacity in a node's offer. */
    public static AgentCapacity of(NodeOffer offer) {
        return new AgentCapacity(offer.name(), offer.memoryBytes(), offer.cpuMillis());
    }

    /**
     * Returns the capacity of this node.
     *
     * @param node the name of this node
     */
    public static AgentCapacity of(String node) {
        Runtime runtime = Runtime.getRuntime();
        long memory =
                ManagementFactory.getOperatingSystemMXBean()
                                instanceof com.sun.management.OperatingSystemMXBean system
                        ? system.getTotalMemorySize()
                        : runtime.maxMemory();
        return new AgentCapacity(node, memory, runtime.availableProcessors() * CPU_MILLIS_OF_CORE);
    }
}
