package io.runink.quarantine.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.Plugin;
import io.runink.api.plugin.Plugins;
import io.runink.api.plugin.StepDescriptor;
import io.runink.api.plugin.StepShape;
import io.runink.api.plugin.StepTrait;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

final class ReplayRouteTest {

    private final List<Node> nodes = new ArrayList<>();
    private final List<Edge> edges = new ArrayList<>();

    /**
     * Builds a flow. A step's name starts with its kind; {@code a?b} is a conditional {@code a>b}.
     */
    private ReplayRouteTest flow(String... all) {
        for (String edge : all) {
            String[] ends = edge.split("[>?]", -1);
            for (String end : ends) {
                if (nodes.stream().noneMatch(it -> it.name().equals(end))) {
                    nodes.add(node(end));
                }
            }
            edges.add(
                    new Edge(
                            ends[0],
                            ends[1],
                            Edge.Kind.ROWS,
                            "Row",
                            edge.contains("?") ? "id > 1" : ""));
        }
        return this;
    }

    private static Node node(String name) {
        if (name.startsWith("in")) {
            return new Node.Source(name, "csv://" + name + ".csv", "Row", true);
        }
        if (name.startsWith("add")) {
            return new Node.Sink(
                    name,
                    "csv://" + name + "/",
                    "Row",
                    new TreeMap<>(Map.of("mode", List.of("append"))));
        }
        if (name.startsWith("upsert")) {
            return new Node.Sink(
                    name,
                    "table://host/" + name,
                    "Row",
                    new TreeMap<>(Map.of("mode", List.of("upsert"))));
        }
        return name.startsWith("set")
                ? new Node.Sink(name, "csv://" + name + ".csv", "Row")
                : new Node.Step(
                        name,
                        new Node.Work.Plug(name.replaceAll("[0-9]", ""), new TreeMap<>()),
                        "Row",
                        "Row",
                        true);
    }

    private ReplayRoute route(boolean changed, String... rejecting) {
        Map<String, SortedSet<String>> steps = new TreeMap<>();
        for (String each : rejecting) {
            String[] parts = each.split(":", -1);
            steps.computeIfAbsent(parts[0], _ -> new TreeSet<>()).add(parts[1]);
        }
        Contract row =
                new Contract(
                        "Row",
                        "row",
                        "1.0.0",
                        "",
                        "",
                        List.of(
                                new Field(
                                        "id",
                                        "id",
                                        DataType.of(DataType.Kind.INT64),
                                        false,
                                        null,
                                        null)),
                        List.of(),
                        null,
                        null,
                        null);
        Dag dag =
                new Dag(
                        Dag.FORMAT,
                        "s",
                        "",
                        new TreeMap<>(),
                        List.of(row),
                        nodes,
                        edges,
                        List.of(),
                        new TreeMap<>());
        RowFlow flow = new RowFlow(dag, new Installed(), Set.of());
        return ReplayRoute.of(flow, flow, steps, it -> it.equals("setOld"), changed);
    }

    @Test
    void onlyRejectedRowsAreSentToAppendingOutputs() {
        ReplayRoute route = flow("in>filter", "filter>add").route(true, "in:filter");

        assertThat(route.anew()).isFalse();
        assertThat(route.sinks()).containsExactly("add");
        assertThat(route.muted()).isEmpty();
    }

    @Test
    void aReplacedOutputIsRebuiltRegardlessOfItsSteps() {
        assertThat(flow("in>sort", "sort>set").route(true, "in:in").anew()).isTrue();
    }

    @Test
    void anOutputThatHasTheRowsIsMuted() {
        ReplayRoute route = flow("in>add1", "in>filter", "filter>add2").route(false, "in:filter");

        assertThat(route.sinks()).containsExactly("add2");
        assertThat(route.muted()).containsExactly("add1");
    }

    @Test
    void aLookupSourceIsReadCompletely() {
        ReplayRoute route = flow("in1>join", "in2>join", "join>add").route(true, "in1:in1");

        assertThat(route.whole()).containsExactly("in2");
    }

    @Test
    void aStepThatNeedsAllRowsPreventsAReplay() {
        assertThatThrownBy(() -> flow("in>sort", "sort>add").route(true, "in:in"))
                .hasMessageStartingWith("RNK-QUARANTINE-008")
                .hasMessageContaining("sort");
    }

    @Test
    void rowsOfALookupSourceCannotBeReplayed() {
        assertThatThrownBy(() -> flow("in1>join", "in2>join", "join>add").route(true, "in2:in2"))
                .hasMessageStartingWith("RNK-QUARANTINE-008");
    }

    @Test
    void aRebuildAppendsOnlyTheMissingRows() {
        ReplayRoute route = flow("in>add", "in>upsert", "in>sort", "sort>set").route(true, "in:in");

        assertThat(route.anew()).isTrue();
        assertThat(route.sinks()).containsExactly("add", "set", "upsert");
        assertThat(route.appended()).containsExactly("add");
    }

    @Test
    void aFileThatALaterRunReplacedIsLeftAsItIs() {
        ReplayRoute route = flow("in>add", "in>sort", "sort>setOld").route(true, "in:in");

        assertThat(route.anew()).isFalse();
        assertThat(route.muted()).containsExactly("setOld");
    }

    @Test
    void aRebuildDoesNotAppendTheResultsOfAStepThatNeedsAllRows() {
        assertThatThrownBy(() -> flow("in>set", "in>sort", "sort>add").route(true, "in:in"))
                .hasMessageStartingWith("RNK-QUARANTINE-008");
    }

    @Test
    void aRebuildDoesNotRouteChangedRowsToAnOutputThatWouldSkipThem() {
        flow("in?filter1", "in?filter2", "filter1>add", "filter2>set");

        assertThatThrownBy(() -> route(true, "in:filter1", "in:filter2"))
                .hasMessageStartingWith("RNK-QUARANTINE-009");
    }

    @Test
    void anUpsertGetsAllRowsAgainIfAFileIsRebuilt() {
        ReplayRoute route = flow("in>upsert", "in>set").route(true, "in:in");

        assertThat(route.anew()).isTrue();
        assertThat(route.sinks()).containsExactly("set", "upsert");
        assertThat(route.muted()).isEmpty();
    }

    @Test
    void rowsWithSiblingsInTheOutputCannotBeReplayed() {
        assertThatThrownBy(() -> flow("in>flatten", "flatten>add").route(false, "in:flatten"))
                .hasMessageStartingWith("RNK-QUARANTINE-010");
        assertThatThrownBy(() ->
                        flow("in1>join", "in2>join", "join>filter", "filter>add9")
                                .route(false, "in1:filter"))
                .hasMessageStartingWith("RNK-QUARANTINE-010");
    }

    @Test
    void rowsThatBypassedTheStepCannotBeReplayed() {
        assertThatThrownBy(() ->
                        flow("in>filter", "filter>union", "in>union", "union>add")
                                .route(false, "in:filter"))
                .hasMessageStartingWith("RNK-QUARANTINE-010");
    }

    @Test
    void changedRowsThatMayTakeAnotherRouteCannotBeReplayed() {
        flow("in?filter1", "in?filter2", "filter1>add1", "filter2>add2");

        assertThat(route(false, "in:filter1").muted()).containsExactly("add2");
        assertThatThrownBy(() -> route(true, "in:filter1"))
                .hasMessageStartingWith("RNK-QUARANTINE-010");
    }

    @Test
    void rowsThatAreMissingInDifferentOutputsAreReplayedInTurn() {
        assertThatThrownBy(() ->
                        flow("in>filter", "in>add1", "filter>add2")
                                .route(false, "in:in", "in:filter"))
                .hasMessageStartingWith("RNK-QUARANTINE-010")
                .hasMessageContaining("one step at a time");
    }

    /** A file connector and a few steps. */
    private static final class Installed implements Plugins {

        private static StepDescriptor step(
                String name, StepShape shape, Set<StepTrait> traits, boolean spills) {
            return new StepDescriptor(
                    name, "", shape, traits, 1, 0, List.of(), "", List.of(), spills, 0, "steps");
        }

        @Override
        public List<Plugin> installed() {
            return List.of(
                    new Plugin(
                            "files",
                            "1",
                            "00",
                            Path.of("/files.jar"),
                            List.of(
                                    new ConnectorDescriptor(
                                            "csv", List.of("source", "sink"), "files", List.of())),
                            List.of(),
                            List.of(
                                    step(
                                            "filter",
                                            StepShape.SAME,
                                            Set.of(StepTrait.PASSES_ROWS),
                                            false),
                                    step("union", StepShape.SAME, Set.of(), false),
                                    step("sort", StepShape.SAME, Set.of(StepTrait.SORTS), true),
                                    step("flatten", StepShape.FLATTEN, Set.of(), false),
                                    step("join", StepShape.JOIN, Set.of(), true))));
        }

        @Override
        public List<Plugin> catalogue() {
            return installed();
        }

        @Override
        public Plugin install(String nameOrFile) {
            throw new UnsupportedOperationException(nameOrFile);
        }

        @Override
        public Plugin remove(String name) {
            throw new UnsupportedOperationException(name);
        }

        @Override
        public Map<String, String> configuration(String plugin) {
            return Map.of();
        }

        @Override
        public void configure(String plugin, String key, String value) {}
    }
}
