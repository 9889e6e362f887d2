package io.runink.servicekit.testing;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.dag.RunPolicy;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.Plan;
import io.runink.api.plan.Resources;
import io.runink.api.plan.SlicePlan;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A DAG with a window, conditions and an inferred contract. */
public final class SampleGraphs {

    public static final Node.Work.Plug WINDOW =
            new Node.Work.Plug(
                    "aggregate",
                    new TreeMap<>(
                            Map.of(
                                    "by", List.of("station"),
                                    "mean", List.of("avg(heat)"),
                                    "window.kind", List.of("sliding"),
                                    "window.size", List.of("300000"),
                                    "window.slide", List.of("90000"),
                                    "window.time", List.of("at"))));

    private SampleGraphs() {}

    private static Contract contract(String name, String javaClass) {
        DataType text = DataType.of(DataType.Kind.STRING);
        return new Contract(
                name,
                name,
                "1.0.0",
                "",
                javaClass,
                List.of(new Field("station", "station", text, true, null, null)),
                List.of(),
                null,
                null,
                null);
    }

    public static Dag dag(List<Node> nodes, List<Edge> edges) {
        return new Dag(
                Dag.FORMAT,
                "Heat <&> \u0007 cold",
                "farm",
                new TreeMap<>(),
                List.of(contract("Reading", "R"), contract("means.rows", "")),
                nodes,
                edges,
                List.of(),
                new TreeMap<>(),
                new RunPolicy(
                        300_000,
                        2,
                        1500,
                        List.of(new RunPolicy.Assertion("records > 1", "records > 1", null))));
    }

    public static Dag small() {
        return dag(
                List.of(
                        new Node.Source("in", "csv://in.csv", "Reading", true),
                        new Node.Step("means", WINDOW, "Reading", "means.rows", false),
                        new Node.Sink("hot", "json://hot.json", "means.rows"),
                        new Node.Sink("all", "json://all.json", "Reading"),
                        new Node.Dlq("dlq", null)),
                List.of(
                        new Edge("in", "means", Edge.Kind.ROWS, "Reading"),
                        new Edge("means", "hot", Edge.Kind.ROWS, "means.rows", "mean > 30 &&\n x"),
                        new Edge("in", "all", Edge.Kind.ROWS, "Reading", "station < \"m\""),
                        new Edge("in", "all", Edge.Kind.ROWS, "Reading", "station > \"x\""),
                        new Edge("in", "dlq", Edge.Kind.REJECTIONS, "")));
    }

    public static Plan plan(Dag dag) {
        List<String> names = dag.nodes().stream().map(Node::name).toList();
        return new Plan(
                "d",
                "farm",
                IsolationLevel.FULL,
                List.of(
                        new SlicePlan(
                                "one",
                                names,
                                Resources.STANDARD.withScratch(1L << 32),
                                List.of(),
                                "why",
                                new SlicePlan.Command(List.of("python3", "a.py")))),
                dag.edges());
    }
}
