package io.runink.operations.node;

import io.runink.api.barn.BarnCluster.Member;
import io.runink.api.barn.BarnImage;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.node.NodeState;
import io.runink.api.plan.Occupancy;
import io.runink.api.plan.Usage;
import io.runink.service.cluster.NodeService.NodeSummary;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Combines the members of the Raft group with the nodes that offer capacity for runs. */
public final class NodeSummaries {

    private NodeSummaries() {}

    /**
     * Returns all nodes, sorted by name.
     *
     * @param image unfiltered, because a node's usage does not depend on the caller
     * @param visible the runs that the caller may see
     * @param administrator whether the caller may change nodes
     */
    public static List<NodeSummary> all(
            List<Member> members, BarnImage image, Set<String> visible, boolean administrator) {
        Map<String, Member> byName = new TreeMap<>();
        image.nodes().keySet().forEach(it -> byName.put(it, new Member(it, "", "", -1)));
        members.forEach(it -> byName.put(it.name(), it));
        Occupancy used = Occupancy.of(image.running());
        return byName.values().stream()
                .map(it ->
                        summary(
                                it,
                                image.nodes().get(it.name()),
                                NodeRuns.of(NodeRuns.active(it.name(), image), visible),
                                used.agents().getOrDefault(it.name(), Usage.NONE),
                                administrator))
                .toList();
    }

    private static NodeSummary summary(
            Member member,
            @Nullable NodeState node,
            NodeRuns runs,
            Usage used,
            boolean administrator) {
        return new NodeSummary(
                member.name(),
                member.address(),
                member.role(),
                member.committed(),
                node == null ? "" : node.status().text(),
                node == null ? null : node.since(),
                node == null ? null : node.until(),
                runs.visible(),
                runs.others(),
                node == null ? 0 : node.offer().memoryBytes(),
                used.memoryBytes(),
                node == null ? 0 : node.offer().cpuMillis(),
                used.cpuMillis(),
                node == null ? Map.of() : node.offer().labels(),
                node == null
                        ? List.of()
                        : node.offer().isolation().stream().map(IsolationLevel::text).toList(),
                node == null || !administrator ? List.of() : folders(node));
    }

    private static List<String> folders(NodeState node) {
        return node.offer().storages().stream()
                .filter(it -> it.contains(" /"))
                .map(it -> it.substring(it.indexOf(' ') + 1))
                .toList();
    }
}
