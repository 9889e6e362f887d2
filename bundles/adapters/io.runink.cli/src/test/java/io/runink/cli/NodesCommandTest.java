package io.runink.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.BarnCluster;
import io.runink.api.barn.BarnCommand;
import io.runink.api.node.NodeState.Status;
import io.runink.api.plan.ClusterImage.AgentCapacity;
import io.runink.barn.state.testing.Samples;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NodesCommandTest {

    @TempDir Path root;
    private CliFixture bench;

    /** Creates two workers, one of which has a run, and a third node that only hosts the Barn. */
    @BeforeEach
    void bench() throws Exception {
        bench = new CliFixture(root);
        BarnCluster.Status status =
                new BarnCluster.Status(
                        "n1",
                        "ready",
                        null,
                        "n1",
                        1,
                        1,
                        -1,
                        List.of(
                                new BarnCluster.Member("n1", "10.0.0.1:7411", "leader", 9),
                                new BarnCluster.Member("n3", "10.0.0.3:7411", "follower", 9)));
        bench.services.add(
                BarnCluster.class,
                this,
                () ->
                        (BarnCluster)
                                Proxy.newProxyInstance(
                                        getClass().getClassLoader(),
                                        new Class<?>[] {BarnCluster.class},
                                        (proxy, method, arguments) -> status));
        bench.barn.submit(Samples.herd("farm"));
        for (String node : List.of("n1", "n2")) {
            bench.barn.submit(
                    new BarnCommand.JoinNode(Samples.offer(node, "00 /shared"), 1, Samples.START));
        }
        bench.barn.submit(Samples.enqueue("r1", false, "00 /shared"));
        bench.barn.submit(
                new BarnCommand.PlaceRun("r1", new AgentCapacity("n2", 1L << 40, 100_000)));
    }

    private Status status(String node) {
        return Objects.requireNonNull(bench.barn.image().nodes().get(node)).status();
    }

    @Test
    void listsWhoTakesRunsAndWhoKeepsTheBarn() {
        assertThat(bench.run("nodes", "list").out().lines())
                .hasSize(4)
                .anyMatch(it -> it.matches("n1 +ready +0 +0 % +0 B of 512 MiB +leader"))
                .anyMatch(it -> it.matches("n2 +ready +1 +50 % +256 MiB of 512 MiB +-"))
                .anyMatch(it -> it.matches("n3 +- +0 +- +- +follower"));
        assertThat(bench.run("nodes", "show", "n2").out())
                .contains("Node n2 is ready since 2026-01-01T00:00:00Z.")
                .contains("paths:     /shared")
                .contains("runs:      r1");
        assertThat(bench.run("nodes", "show", "n9").err())
                .contains("RNK-CLI-043", "node 'n9' is not a member of the cluster");
    }

    @Test
    void drainsAndResumesANode() {
        assertThat(bench.run("nodes", "drain", "n2", "--within", "5m").out())
                .contains("Node n2 no longer accepts runs.")
                .contains("1 run may continue there until");
        assertThat(status("n2")).isEqualTo(Status.DRAINING);

        bench.run("nodes", "resume", "n2");

        assertThat(status("n2")).isEqualTo(Status.READY);
    }

    /** If the node is allowed to accept runs again, or dies, it may never become empty. */
    @Test
    void waitsForANodeOnlyWhileItDrains() throws Exception {
        Thread other =
                Thread.startVirtualThread(() -> {
                    while (status("n2") != Status.DRAINING) {
                        Thread.onSpinWait();
                    }
                    bench.barn.submit(new BarnCommand.ResumeNode("n2", Instant.now()));
                });

        CliFixture.Result drained = bench.run("nodes", "drain", "n2", "--wait");

        other.join();
        assertThat(drained.status()).isEqualTo(1);
        assertThat(drained.out()).isEqualTo("Node n2 is now ready and has 1 run.\n");
    }

    @Test
    void forgetsOnlyANodeThatIsLost() {
        assertThat(bench.run("nodes", "forget", "n2").err()).contains("RNK-BARN-050");
        bench.barn.submit(new BarnCommand.LoseNode("n2", 1, Instant.EPOCH));

        assertThat(bench.run("nodes", "forget", "n2").out())
                .contains("Declared node n2 permanently lost");

        assertThat(bench.barn.image().nodes()).containsOnlyKeys("n1");
    }
}
