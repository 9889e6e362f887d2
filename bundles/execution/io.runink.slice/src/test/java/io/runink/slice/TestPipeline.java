package io.runink.slice;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Contract;
import io.runink.api.dag.Authority;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.dag.RunPolicy;
import io.runink.api.error.Problem;
import io.runink.api.plan.Resources;
import io.runink.api.plan.SlicePlan;
import io.runink.api.run.RowBalance;
import io.runink.api.slice.SliceMessage.Commit;
import io.runink.api.slice.SliceMessage.Failed;
import io.runink.api.slice.SliceMessage.Figures;
import io.runink.api.slice.SliceMessage.Prepared;
import io.runink.api.table.Tables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A pipeline that a test puts together and runs, each node in a slice of its own. */
final class TestPipeline {

    private final Path folder;
    private final List<Contract> contracts = new ArrayList<>();
    private final List<Node> nodes = new ArrayList<>();
    private final List<Edge> edges = new ArrayList<>();
    private final Map<String, List<String>> slices = new LinkedHashMap<>();
    private final Map<String, Path> files = new LinkedHashMap<>();
    private final Map<String, Prepared> prepared = new LinkedHashMap<>();
    private final SortedMap<String, Authority> authorities = new TreeMap<>();
    private byte[] code = new byte[0];
    private @Nullable Dag dag;
    private UnaryOperator<TestAgent> settings = agent -> agent;

    TestPipeline(Path folder) {
        this.folder = folder;
    }

    TestPipeline contract(Contract contract) {
        contracts.add(contract);
        return this;
    }

    TestPipeline code(String source) throws IOException {
        code = Fixture.jar(source);
        return this;
    }

    TestPipeline with(UnaryOperator<TestAgent> more) {
        settings = more;
        return this;
    }

    /** A source of JSON lines. */
    TestPipeline source(String name, String contract, boolean enforced, String... lines)
            throws IOException {
        Path file = folder.resolve(name + ".in");
        Files.writeString(file, lines.length == 0 ? "" : String.join("\n", lines) + "\n");
        files.put(name, file);
        return node(new Node.Source(name, "json://" + name, contract, enforced));
    }

    /** Adds a source for an existing file. */
    TestPipeline file(String name, String uri, String contract) {
        return file(name, uri, contract, Map.of());
    }

    TestPipeline file(String name, String uri, String contract, Map<String, List<String>> options) {
        files.put(name, folder.resolve(name + ".in"));
        return node(new Node.Source(name, uri, contract, true, new TreeMap<>(options)));
    }

    /** Adds a source in an external system. */
    TestPipeline remote(String name, String uri, String contract, Map<String, String> options) {
        SortedMap<String, List<String>> all = new TreeMap<>();
        options.forEach((key, value) -> all.put(key, List.of(value)));
        return node(new Node.Source(name, uri, contract, true, all));
    }

    /** Names secrets for a node. */
    TestPipeline secrets(String node, String... names) {
        authorities.put(node, new Authority(List.of(names), List.of()));
        return this;
    }

    TestPipeline hosts(String node, String... hosts) {
        authorities.put(node, new Authority(List.of(), List.of(hosts)));
        return this;
    }

    TestPipeline node(Node node) {
        nodes.add(node);
        slices.put(node.name(), List.of(node.name()));
        return this;
    }

    TestPipeline step(String name, Node.Work work, String input, String output, boolean enforced) {
        return node(new Node.Step(name, work, input, output, enforced));
    }

    TestPipeline sink(String name, String contract) {
        files.put(name, folder.resolve(name + ".out"));
        return node(new Node.Sink(name, "json://" + name, contract));
    }

    /** Adds a sink in an external system, which may reject rows. */
    TestPipeline remoteSink(String name, String uri, String contract) {
        return node(new Node.Sink(name, uri, contract));
    }

    TestPipeline edge(String from, String to, String contract) {
        return edge(from, to, contract, "");
    }

    TestPipeline edge(String from, String to, String contract, String when) {
        edges.add(new Edge(from, to, Edge.Kind.ROWS, contract, when));
        return this;
    }

    TestPipeline lexical(String from, String to, String contract) {
        edges.add(new Edge(from, to, Edge.Kind.LEXICAL, contract));
        return this;
    }

    /** Puts nodes into one slice. */
    TestPipeline together(String slice, String... held) {
        for (String node : held) {
            slices.remove(node);
        }
        slices.put(slice, List.of(held));
        return this;
    }

    TestAgent start() throws IOException {
        files.put("dlq", folder.resolve("dlq.out"));
        List<String> rejecting =
                nodes.stream()
                        .filter(it -> !files.containsKey(it.name()) || it instanceof Node.Source)
                        .map(Node::name)
                        .toList();
        boolean placed = slices.values().stream().anyMatch(it -> it.contains("dlq"));
        node(new Node.Dlq("dlq", "json://dlq"));
        if (placed) {
            slices.remove("dlq");
        }
        rejecting.forEach(it -> edges.add(new Edge(it, "dlq", Edge.Kind.REJECTIONS, "")));
        Dag whole =
                new Dag(
                        Dag.FORMAT,
                        "test",
                        "",
                        new TreeMap<>(),
                        contracts,
                        nodes,
                        edges,
                        List.of(),
                        new TreeMap<>(),
                        RunPolicy.NONE,
                        authorities);
        dag = whole;
        List<SlicePlan> plans =
                slices.values().stream()
                        .map(it -> new SlicePlan("test", it, Resources.STANDARD, List.of(), ""))
                        .toList();
        Dag claimed = Tables.withKeyEdges(whole, Tables.keyEdges(whole, plans));
        return settings.apply(new TestAgent(folder, claimed, code, slices, files)).start();
    }

    /** Runs the pipeline to completion. */
    TestPipeline run() throws Exception {
        TestAgent agent = start();
        for (String slice : slices.keySet()) {
            prepared.put(slice, agent.await(slice, Prepared.class));
        }
        for (String slice : slices.keySet()) {
            agent.say(slice, new Commit(1));
            assertThat(agent.exit(slice)).isZero();
        }
        return this;
    }

    /** Runs the pipeline until a slice fails, and returns its problem. */
    Problem failure(String slice) throws Exception {
        return failed(slice).problems().getFirst();
    }

    /** Runs the pipeline until a slice fails, and returns its full failure message. */
    Failed failed(String slice) throws Exception {
        TestAgent agent = start();
        Failed failed = agent.await(slice, Failed.class);
        assertThat(agent.exit(slice)).isEqualTo(1);
        return failed;
    }

    /** Returns the places where rows were lost or duplicated. */
    List<RowBalance.Fault> faults() {
        Dag ran = Objects.requireNonNull(dag, "it did not run");
        return balance().faults(ran);
    }

    RowBalance balance() {
        return RowBalance.of(
                Objects.requireNonNull(dag, "it did not run"),
                prepared.values().stream().map(Prepared::totals).toList());
    }

    /** Returns the final report of a slice. */
    Prepared prepared(String slice) {
        return Objects.requireNonNull(prepared.get(slice), slice);
    }

    /** Returns a node's counts of input, output, rejected and filtered rows. */
    List<Long> figures(String node) {
        Figures figures =
                prepared.values().stream()
                        .flatMap(it -> it.nodes().stream())
                        .filter(it -> it.node().equals(node))
                        .findFirst()
                        .orElseThrow();
        return List.of(figures.rowsIn(), figures.rowsOut(), figures.rejected(), figures.filtered());
    }

    /** The lines that a sink, or {@code dlq}, wrote. */
    List<String> lines(String sink) throws IOException {
        return Files.readAllLines(Objects.requireNonNull(files.get(sink), sink));
    }
}
