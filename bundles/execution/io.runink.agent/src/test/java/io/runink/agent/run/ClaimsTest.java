package io.runink.agent.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.deploy.RunCause;
import io.runink.api.plan.Assignment;
import io.runink.barn.state.testing.Samples;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class ClaimsTest {
    private final Assignment manual = Samples.assignment("r");
    private final Assignment continuous =
            manual.rereading(new TreeMap<>(Map.of(RunCause.LINEAGE, "")));

    @Test
    void sourcesWaitOnlyInContinuousRunsAndOnlyIfTheyShareAStream() {
        assertThat(Claims.waits(manual, dag(""))).isEmpty();
        assertThat(Claims.waits(continuous, dag("")).values()).containsExactly("60000");
        assertThat(Claims.waits(continuous, dag("a", "a")).values())
                .containsExactly("60000", "60000");
        assertThat(Claims.waits(continuous, dag("a", "b")).values()).containsExactly("0", "0");
        assertThat(Claims.waits(continuous, dag("", "")).values()).containsExactly("0", "0");
    }

    private static Dag dag(String... groups) {
        List<Node> nodes = new ArrayList<>();
        for (String group : groups) {
            nodes.add(
                    new Node.Source(
                            "s" + nodes.size(),
                            "store://db/t",
                            "Row",
                            true,
                            new TreeMap<>(
                                    group.isEmpty() ? Map.of() : Map.of("group", List.of(group)))));
        }
        return new Dag(
                Dag.FORMAT,
                "S",
                "farm",
                new TreeMap<>(),
                List.of(),
                nodes,
                List.of(),
                List.of(),
                new TreeMap<>());
    }
}
