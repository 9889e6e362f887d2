package io.runink.compile.lowering;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.compile.binding.Binding;
import io.runink.compile.binding.FormatOptions;
import io.runink.compile.contract.Contracts;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.Problems;
import io.runink.compile.graph.Condition;
import io.runink.compile.graph.TopologicalOrder;
import io.runink.compile.graph.Vertex;
import io.runink.compile.masking.MaskPlan;
import io.runink.compile.typing.TypedVertex;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Lowers a type-checked flow to nodes and edges. One vertex can become several nodes: a plugin
 * step, a cast to its contract, foreign key checks, and masking for a sink's role.
 */
public final class Lowering {

    /** Name suffix of the step that casts or selects columns to match the required contract. */
    private static final String CONFORMS = ".contract";

    /** Maximum length of a generated name, the same as for names in a scenario. */
    private static final int NAME_MAX = 63;

    /** Name suffix of the step that masks columns for a sink's role. */
    private static final String MASKS = ".mask";

    /**
     * An incoming edge that has not been resolved yet.
     *
     * @param from the upstream node, or a vertex that stands for its output node
     */
    private record PendingEdge(
            String from, boolean vertex, Edge.Kind kind, String contract, String when) {}

    private record PendingNode(Node node, Vertex vertex, List<PendingEdge> edges) {}

    private final List<TypedVertex> flow;
    private final Contracts contracts;
    private final Problems problems;
    private final MaskPlan masks;
    private final ForeignKeys foreignKeys;
    private final Map<String, TypedVertex> byName = new HashMap<>();
    private final Map<String, List<TypedVertex>> takers = new HashMap<>();
    private final Set<String> lexical = new HashSet<>();

    /** The output node of each vertex. */
    private final Map<String, String> outlets = new HashMap<>();

    private final Map<String, PendingNode> placed = new LinkedHashMap<>();

    public Lowering(
            List<TypedVertex> flow, Contracts contracts, MaskPlan masks, Problems problems) {
        this.flow = flow;
        this.contracts = contracts;
        this.problems = problems;
        this.masks = masks;
        flow.forEach(node -> byName.put(node.vertex().name(), node));
        for (TypedVertex node : flow) {
            node.vertex().upstream().stream()
                    .distinct()
                    .forEach(it -> takers.computeIfAbsent(it, k -> new ArrayList<>()).add(node));
        }
        flow.stream().filter(this::isLexical).forEach(it -> lexical.add(it.vertex().name()));
        this.foreignKeys = new ForeignKeys(flow, this::enforces, contracts, problems);
    }

    /** Returns the nodes in topological order. */
    public List<LoweredNode> nodes() {
        for (TypedVertex node : flow) {
            switch (node.vertex().kind()) {
                case SOURCE -> source(node);
                case STEP -> step(node);
                case SINK -> sink(node);
            }
        }
        return ordered();
    }

    /**
     * Returns whether a vertex emits unparsed text because its only consumer validates the same
     * contract. This applies only to sources and decoders.
     */
    private boolean isLexical(TypedVertex node) {
        List<TypedVertex> next = takers(node);
        return reads(node)
                && next.size() == 1
                && validates(next.getFirst(), node.output())
                && next.getFirst().vertex().inflows().stream()
                        .allMatch(it ->
                                it.conditions().isEmpty() && couldBeLexical(typed(it.from())));
    }

    /**
     * Returns whether a vertex enforces its output contract. Masking steps do not, because a
     * pattern would reject every masked value.
     */
    private boolean enforces(TypedVertex node) {
        return node.enforced()
                && !node.does(Node.Work.Mask.class)
                && !lexical.contains(node.vertex().name());
    }

    private static boolean reads(TypedVertex node) {
        return node.vertex().kind() == Vertex.Kind.SOURCE || node.does(Node.Work.Decode.class);
    }

    /** All inputs of a step must be in the same form, so each must be able to emit text. */
    private boolean couldBeLexical(TypedVertex node) {
        return reads(node) && takers(node).size() == 1;
    }

    private static boolean validates(TypedVertex node, String contract) {
        return node.does(Node.Work.Validate.class) && node.output().equals(contract);
    }

    private List<TypedVertex> takers(TypedVertex node) {
        return takers.getOrDefault(node.vertex().name(), List.of());
    }

    private TypedVertex typed(String vertex) {
        return Objects.requireNonNull(byName.get(vertex), "the flow graph is missing a vertex");
    }

    private void source(TypedVertex node) {
        String name = node.vertex().name();
        put(
                node,
                new Node.Source(
                        name,
                        node.vertex().text(),
                        node.output(),
                        enforces(node),
                        FormatOptions.of(node.vertex().tag())),
                List.of());
        leave(node, name);
    }

    private void step(TypedVertex node) {
        String name = node.vertex().name();
        switch (node.binding().orElseThrow()) {
            case Binding.ContractStep declared -> {
                put(
                        node,
                        new Node.Step(
                                name,
                                left(name, declared.work()),
                                node.input(),
                                node.output(),
                                enforces(node)),
                        inflows(node));
                leave(node, name);
            }
            case Binding.PluginStep step -> {
                boolean conforms = !node.made().equals(node.output());
                put(
                        node,
                        plug(
                                name,
                                step.step().name(),
                                left(name, step.arguments().parameters()),
                                node.input(),
                                node.made(),
                                node.enforced() && !conforms),
                        inflows(node));
                leave(node, conforms ? conform(node) : name);
            }
        }
    }

    /** Removes the columns that are already masked from a masking step. */
    private Node.Work left(String name, Node.Work work) {
        List<String> columns = masks.left().get(name);
        return columns == null ? work : new Node.Work.Mask(columns);
    }

    private SortedMap<String, List<String>> left(
            String name, SortedMap<String, List<String>> parameters) {
        List<String> columns = masks.left().get(name);
        if (columns != null) {
            parameters.put("columns", columns);
        }
        return parameters;
    }

    private static Node.Step plug(
            String name,
            String step,
            SortedMap<String, List<String>> parameters,
            String input,
            String output,
            boolean enforced) {
        return new Node.Step(name, new Node.Work.Plug(step, parameters), input, output, enforced);
    }

    /** Adds the step that casts or selects columns to match the output contract. */
    private String conform(TypedVertex node) {
        String name = node.vertex().name() + CONFORMS;
        Contract made = contracts.get(node.made());
        Contract output = contracts.get(node.output());
        SortedMap<String, List<String>> types = new TreeMap<>();
        for (Field field : output.fields()) {
            if (made.field(field.name())
                    .filter(it -> !it.type().equals(field.type()))
                    .isPresent()) {
                types.put(field.name(), List.of(field.type().toString()));
            }
        }
        SortedMap<String, List<String>> columns = new TreeMap<>();
        columns.put("columns", output.fields().stream().map(Field::name).toList());
        put(
                node,
                plug(
                        name,
                        types.isEmpty() ? "select" : "cast",
                        types.isEmpty() ? columns : types,
                        made.name(),
                        output.name(),
                        true),
                List.of(node(node.vertex().name(), made.name())));
        return name;
    }

    private void sink(TypedVertex node) {
        String name = node.vertex().name();
        List<String> hidden = masks.forRoles().getOrDefault(name, List.of());
        Node.Sink sink =
                new Node.Sink(
                        name,
                        node.vertex().text(),
                        node.input(),
                        FormatOptions.of(node.vertex().tag()));
        if (hidden.isEmpty()) {
            put(node, sink, inflows(node));
            return;
        }
        String mask = name + MASKS;
        put(
                node,
                new Node.Step(mask, new Node.Work.Mask(hidden), node.input(), node.input(), false),
                inflows(node));
        put(node, sink, List.of(node(mask, node.input())));
    }

    private void put(TypedVertex node, Node made, List<PendingEdge> edges) {
        boolean taken =
                byName.containsKey(made.name()) && !made.name().equals(node.vertex().name());
        if (made.name().length() > NAME_MAX || taken) {
            problems.add(
                    CompileError.NODE_NAME,
                    node.vertex().tag().place(),
                    "'"
                            + node.vertex().name()
                            + "' requires an additional step '"
                            + made.name()
                            + "', "
                            + (taken
                                    ? "but that name is already used"
                                    : "but that name is longer than " + NAME_MAX + " characters"),
                    "set a different name with name=\"…\"");
        }
        placed.put(made.name(), new PendingNode(made, node.vertex(), edges));
    }

    private static PendingEdge node(String from, String contract) {
        return new PendingEdge(from, false, Edge.Kind.ROWS, contract, "");
    }

    private List<PendingEdge> inflows(TypedVertex node) {
        List<PendingEdge> edges = new ArrayList<>();
        for (Vertex.Inflow inflow : node.vertex().inflows()) {
            edges.add(
                    new PendingEdge(
                            inflow.from(),
                            true,
                            lexical.contains(inflow.from()) ? Edge.Kind.LEXICAL : Edge.Kind.ROWS,
                            typed(inflow.from()).output(),
                            Condition.all(inflow.conditions())));
        }
        return edges;
    }

    /** Connects a vertex's output, inserting one step per foreign key check. */
    private void leave(TypedVertex node, String by) {
        String outlet = by;
        for (ForeignKeys.Reference reference : foreignKeys.of(node, enforces(node))) {
            boolean itself = reference.keySide().equals(node.vertex().name());
            PendingEdge keys =
                    itself
                            ? node(by, node.output())
                            : new PendingEdge(
                                    reference.keySide(),
                                    true,
                                    Edge.Kind.ROWS,
                                    typed(reference.keySide()).output(),
                                    "");
            put(
                    node,
                    plug(
                            reference.name(),
                            ForeignKeys.STEP,
                            reference.parameters(),
                            node.output(),
                            node.output(),
                            false),
                    List.of(node(outlet, node.output()), keys));
            outlet = reference.name();
        }
        outlets.put(node.vertex().name(), outlet);
    }

    private List<LoweredNode> ordered() {
        List<LoweredNode> all = new ArrayList<>();
        Map<String, Integer> index = new HashMap<>();
        for (PendingNode node : placed.values()) {
            index.put(node.node().name(), all.size());
            all.add(
                    new LoweredNode(
                            node.node(),
                            node.vertex(),
                            node.edges().stream()
                                    .map(it -> edge(it, node.node().name()))
                                    .toList()));
        }
        List<List<Integer>> before = new ArrayList<>();
        for (LoweredNode node : all) {
            before.add(
                    node.inflows().stream()
                            .map(it -> Objects.requireNonNull(index.get(it.from())))
                            .distinct()
                            .toList());
        }
        TopologicalOrder order = new TopologicalOrder(before);
        foreignKeys.cycle(order.cycle().stream().map(all::get).toList());
        return order.order().stream().map(all::get).toList();
    }

    private Edge edge(PendingEdge edge, String to) {
        String from =
                edge.vertex() ? Objects.requireNonNull(outlets.get(edge.from())) : edge.from();
        return new Edge(from, to, edge.kind(), edge.contract(), edge.when());
    }
}
