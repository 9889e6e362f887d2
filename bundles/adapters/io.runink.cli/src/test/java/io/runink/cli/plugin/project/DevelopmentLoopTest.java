package io.runink.cli.plugin.project;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.dag.Program;
import io.runink.api.dag.TaskNode;
import io.runink.servicekit.testing.Samples;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class DevelopmentLoopTest {

    @Test
    void aSampleIsRefusedOnlyIfItHasATask() {
        Dag sample = Samples.compiled("demo").dag();
        DevelopmentLoop.refuseTask(sample);

        Map<String, List<String>> task = Map.of(TaskNode.NAME, List.of("sql"));
        List<Node> nodes =
                sample.nodes().stream()
                        .map(it -> it instanceof Node.Source ? Program.with(it, task) : it)
                        .toList();
        Dag dag = sample.with(sample.labels(), nodes, sample.authorities());
        assertThatThrownBy(() -> DevelopmentLoop.refuseTask(dag))
                .hasMessageStartingWith("RNK-TASK-002")
                .hasMessageContaining("not executed on save");
    }
}
