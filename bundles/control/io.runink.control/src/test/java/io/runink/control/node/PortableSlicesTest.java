package io.runink.control.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.Authority;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.dag.RunPolicy;
import io.runink.api.error.Outcome;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.node.NodeOffer;
import io.runink.api.node.NodeState;
import io.runink.api.plan.Plan;
import io.runink.api.plan.Resources;
import io.runink.api.plan.Sizing;
import io.runink.api.plan.SlicePlan;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests which slices of a run may execute on other nodes, and when this is evaluated. */
final class PortableSlicesTest {

    private static final String FILES = "4f6a /files";

    private static final Dag DAG =
            new Dag(
                    Dag.FORMAT,
                    "s",
                    "h",
                    new TreeMap<>(),
                    List.of(),
                    List.of(
                            new Node.Source("in", "csv://in.csv", "C", true),
                            step("plain"),
                            step("calls"),
                            step("secret"),
                            new Node.Sink("out", "csv://out.csv", "C")),
                    List.of(),
                    List.of(),
                    new TreeMap<>(),
                    RunPolicy.NONE,
                    new TreeMap<>(
                            Map.of(
                                    "calls",
                                    new Authority(List.of(), List.of("api.example.org:443")))));

    private static final Plan PLAN =
            new Plan(
                    "sha256:00",
                    "h",
                    IsolationLevel.FULL,
                    DAG.nodes().stream()
                            .map(it ->
                                    new SlicePlan(
                                            it.name(),
                                            List.of(it.name()),
                                            Resources.STANDARD,
                                            List.of(),
                                            ""))
                            .toList(),
                    List.of());

    private static Node step(String name) {
        return new Node.Step(name, new Node.Work.Validate(), "C", "C", true);
    }

    private static NodeState node(String name, int slices, String... storages) {
        return new NodeState(
                new NodeOffer(
                        name,
                        slices * Resources.STANDARD.memoryBytes(),
                        slices * Resources.STANDARD.cpuMillis(),
                        new TreeMap<>(),
                        new TreeSet<>(),
                        new TreeSet<>(),
                        new TreeSet<>(List.of(storages))),
                1,
                NodeState.Status.READY,
                Instant.EPOCH);
    }

    private static boolean wanted(NodeState... nodes) {
        return PortableSlices.wanted(PLAN, List.of(FILES), List.of(nodes), "asked");
    }

    /** Returns the last sizing that the planner is asked for. */
    private static Sizing sizing(NodeState... nodes) {
        List<Sizing> asked = new ArrayList<>();
        NodeSizing.plan(
                        DAG,
                        7,
                        Stream.of(nodes).map(it -> NodeCapacity.of(it.offer())).toList(),
                        sizing -> {
                            asked.add(sizing);
                            return Outcome.done(PLAN);
                        })
                .orThrow();
        return asked.getLast();
    }

    @Test
    void slicesShrinkOnlyIfNeitherOneNodeNorAGangCanHoldThem() {
        long slice = Resources.STANDARD.memoryBytes();

        assertThat(sizing(node("a", 5), node("b", 1))).isEqualTo(new Sizing(7, slice, null));
        assertThat(sizing(node("a", 3), node("b", 2)).node()).isNull();
        assertThat(sizing(node("a", 1), node("b", 2)))
                .isEqualTo(new Sizing(7, slice, NodeCapacity.of(node("b", 2).offer())));
    }

    @Test
    void onlyStepsLeaveThatReachNoHostAndNeedNothingThatStays() {
        assertThat(PortableSlices.of(PLAN, DAG, it -> !it.name().equals("secret")))
                .containsExactly("plain");
    }

    @Test
    void aRunStaysTogetherIfANodeThatSeesItsFilesCouldHoldIt() {
        assertThat(wanted(node("asked", 5), node("small", 2))).isFalse();
        assertThat(wanted(node("asked", 2), node("large", 5, FILES))).isFalse();
        assertThat(wanted(node("asked", 2), node("large", 5))).isTrue();
    }
}
