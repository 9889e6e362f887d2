package io.runink.operations.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.BarnCommand;
import io.runink.api.node.NodeOffer;
import io.runink.api.plan.ClusterImage.AgentCapacity;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import io.runink.service.cluster.NodeService;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class NodeSummariesTest {

    private final InMemoryBarn barn = new InMemoryBarn();

    /** A node has two runs, of which some callers see one. */
    @BeforeEach
    void placeRuns() {
        barn.submit(Samples.herd("farm"));
        barn.submit(new BarnCommand.JoinNode(Samples.offer("n1", "00 /shared"), 1, Samples.START));
        for (String run : List.of("r1", "r2")) {
            barn.submit(Samples.enqueue(run, false, "00 /shared"));
            barn.submit(new BarnCommand.PlaceRun(run, new AgentCapacity("n1", 1L << 40, 100_000)));
        }
    }

    private NodeService.NodeSummary summary(Set<String> runs, boolean administrator) {
        return NodeSummaries.all(List.of(), barn.image(), runs, administrator).getFirst();
    }

    @Test
    void usageIncludesRunsThatTheCallerMayNotSee() {
        NodeService.NodeSummary some = summary(Set.of("r1"), false);

        assertThat(some.runs()).containsExactly("r1");
        assertThat(some.others()).isEqualTo(1);
        assertThat(some.memoryUsed()).isEqualTo(some.memoryBytes());
        assertThat(some.cpuUsed()).isEqualTo(summary(Set.of("r1", "r2"), true).cpuUsed());
    }

    @Test
    void onlyAdministratorsSeeFolders() {
        assertThat(summary(Set.of(), false).folders()).isEmpty();
        assertThat(summary(Set.of(), true).folders()).containsExactly("/shared");
    }

    @Test
    void runsThatNeedTheFilesOfANodeDependOnIt() {
        barn.submit(Samples.enqueue("r3", false, NodeOffer.own("n1")));
        barn.submit(Samples.enqueue("r4", false, NodeOffer.own("n2")));

        assertThat(NodeRuns.dependent("n1", barn.image())).containsExactly("r1", "r2", "r3");
        assertThat(NodeRuns.active("n1", barn.image())).containsExactly("r1", "r2");
    }
}
