package io.runink.slice.warmup;

import io.runink.api.Masking;
import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.contract.FieldPath;
import io.runink.api.contract.Rule;
import io.runink.api.contract.RuleClass;
import io.runink.api.contract.StepFunction;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.plan.Resources;
import io.runink.api.plan.SlicePlan;
import io.runink.slice.plugin.SlicePlugins;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The built-in warm-up pipeline. Synthetic JSON rows are decoded, validated, passed to a function,
 * masked and written, as in the pipelines that the slice may be claimed for.
 *
 * @param slices the slices, split by privilege as in a real plan
 */
record WarmUpDag(Dag dag, List<SlicePlan> slices) {

    /** The name of the sink whose output is captured. */
    static final String READ = "sink";

    /** The path that disables syncing to disk. */
    private static final String PATH = ":///dev/null";

    /** One row that violates a rule, and one that is malformed. */
    private static final List<String> BAD_ROWS =
            List.of("{\"amount\":\"none\",\"parts\":[{\"of\":1},{\"of\":\"x\"}]}", "no row");

    /**
     * Enough rows to get the row loops compiled. With these and the rules below, a run of 1,000
     * rows on a server took 305 ms instead of 400. Using 400 rows did not help further.
     */
    private static final int GOOD_ROWS = 100;

    /** The most common rules other than type rules. */
    private static final List<Rule> COMMON =
            List.of(
                    rule("id", "required", "required", RuleClass.RECORD, ""),
                    rule("id", "unique", "unique", RuleClass.KEYED_SET, ""),
                    rule("id", "pattern", "pattern", RuleClass.RECORD, "[a-z]+[0-9]*"),
                    rule("kind", "one-of", "enum", RuleClass.RECORD, "new"),
                    rule("amount", "greater-than", "range", RuleClass.RECORD, "0"));

    /** The most commonly used step. */
    static final String FILTER = "filter";

    private static final String LINES = "Lines";
    private static final String VALUES = "Values";

    /** The record type of the warm-up function. */
    record Row(
            @Nullable String id,
            @Nullable String kind,
            @Nullable BigDecimal amount,
            @Nullable Instant at,
            @Nullable List<Part> parts) {}

    /** A nested element of a row. */
    record Part(@Nullable Integer of) {}

    /**
     * Returns the input rows.
     *
     * @param typed whether to include invalid rows, which only type rules would reject
     */
    static List<String> rows(boolean typed) {
        List<String> rows = new ArrayList<>(typed ? BAD_ROWS : List.of());
        for (int i = 0; i < GOOD_ROWS; i++) {
            rows.add(
                    "{\"id\":\"a"
                            + i
                            + "\",\"kind\":\"new\",\"amount\":1.50,"
                            + "\"at\":\"2026-01-01T00:00:00Z\"}");
        }
        return rows;
    }

    /** The function of the step {@code call}. */
    static Row call(Row row) {
        return row;
    }

    /**
     * Builds the pipeline that exercises all stages.
     *
     * @param sink the scheme of the output
     * @param when the condition that selects rows, or empty for all; applied by a filter step if
     *     the slice has one, otherwise by an edge
     * @param plugins the slice's plugins; rules whose checks are missing are omitted
     */
    static WarmUpDag written(String sink, String when, SlicePlugins plugins) {
        Node.Work.Call call =
                new Node.Work.Call(WarmUpDag.class.getName(), "call", StepFunction.Cardinality.ONE);
        boolean filtered = !when.isEmpty() && plugins.does(FILTER);
        List<Node> steps = new ArrayList<>();
        steps.add(step("decode", new Node.Work.Decode("text"), LINES, false));
        steps.add(step("validate", new Node.Work.Validate(), VALUES, true));
        steps.add(step("call", call, VALUES, true));
        if (filtered) {
            TreeMap<String, List<String>> kept = new TreeMap<>(Map.of("when", List.of(when)));
            steps.add(step("filter", new Node.Work.Plug(FILTER, kept), VALUES, false));
        }
        steps.add(step("mask", new Node.Work.Mask(List.of("id")), VALUES, false));

        List<Edge> edges = new ArrayList<>();
        edges.add(new Edge("source", "decode", Edge.Kind.ROWS, LINES));
        edges.add(new Edge("decode", "validate", Edge.Kind.LEXICAL, VALUES));
        for (int i = 2; i < steps.size(); i++) {
            String from = steps.get(i - 1).name();
            edges.add(new Edge(from, steps.get(i).name(), Edge.Kind.ROWS, VALUES));
        }
        edges.add(new Edge("mask", READ, Edge.Kind.ROWS, VALUES, filtered ? "" : when));
        edges.add(rejections("source"));
        steps.forEach(step -> edges.add(rejections(step.name())));

        List<Node> nodes = new ArrayList<>(steps);
        nodes.addFirst(new Node.Source("source", StubConnector.SCHEME + PATH, LINES, true));
        nodes.add(new Node.Sink(READ, sink + PATH, VALUES));
        nodes.add(new Node.Dlq("dlq", sink + PATH));
        return of(
                nodes,
                edges,
                plugins,
                List.of(
                        List.of("source"),
                        steps.stream().map(Node::name).toList(),
                        List.of(READ, "dlq")));
    }

    /**
     * Builds the pipeline that reads the written rows back.
     *
     * @param source the scheme of the input
     * @param plugins the slice's plugins
     */
    static WarmUpDag read(String source, SlicePlugins plugins) {
        List<Node> nodes =
                List.of(
                        new Node.Source("source", source + PATH, VALUES, true),
                        new Node.Sink(READ, StubConnector.SCHEME + PATH, VALUES),
                        new Node.Dlq("dlq", StubConnector.SCHEME + PATH));
        List<Edge> edges =
                List.of(new Edge("source", READ, Edge.Kind.ROWS, VALUES), rejections("source"));
        return of(nodes, edges, plugins, List.of(List.of("source"), List.of(READ, "dlq")));
    }

    private static WarmUpDag of(
            List<Node> nodes, List<Edge> edges, SlicePlugins plugins, List<List<String>> slices) {
        Contract lines =
                contract(LINES, plugins, new Field("text", "text", text(), false, null, VALUES));
        Contract values =
                contract(
                        VALUES,
                        plugins,
                        new Field("id", "id", text(), true, Masking.PARTIAL, null),
                        new Field("kind", "kind", text(), false, null, null),
                        new Field("amount", "amount", DataType.decimal(9, 2), false, null, null),
                        new Field("at", "at", instant(), false, null, null),
                        new Field("parts", "parts", parts(), false, null, null));
        return of(nodes, edges, List.of(lines, values), slices);
    }

    private static WarmUpDag of(
            List<Node> nodes,
            List<Edge> edges,
            List<Contract> contracts,
            List<List<String>> slices) {
        Dag dag =
                new Dag(
                        Dag.FORMAT,
                        "rehearsal",
                        "rehearsal",
                        new TreeMap<>(),
                        contracts,
                        nodes,
                        edges,
                        List.of(),
                        new TreeMap<>());
        return new WarmUpDag(dag, slices.stream().map(WarmUpDag::slice).toList());
    }

    private static SlicePlan slice(List<String> nodes) {
        return new SlicePlan("rehearsal", nodes, Resources.STANDARD, List.of(), "");
    }

    private static Node step(String name, Node.Work work, String input, boolean enforced) {
        return new Node.Step(name, work, input, VALUES, enforced);
    }

    private static Edge rejections(String from) {
        return new Edge(from, "dlq", Edge.Kind.REJECTIONS, "");
    }

    private static DataType text() {
        return DataType.of(DataType.Kind.STRING);
    }

    private static DataType instant() {
        return DataType.of(DataType.Kind.TIMESTAMP);
    }

    private static DataType parts() {
        DataType number = DataType.of(DataType.Kind.INT32);
        return DataType.list(
                DataType.struct(List.of(new Field("of", "of", number, false, null, null))));
    }

    private static Rule rule(
            String column, String name, String kind, RuleClass category, String value) {
        return new Rule(
                column + "." + name,
                name,
                kind,
                category,
                List.of(column),
                new TreeMap<>(value.isEmpty() ? Map.of() : Map.of("value", List.of(value))));
    }

    private static Contract contract(String name, SlicePlugins plugins, Field... fields) {
        List<Rule> rules = new ArrayList<>();
        if (plugins.checks("type")) {
            for (Field field : fields) {
                types(FieldPath.of(field.name()), field.type(), rules);
            }
        }
        if (name.equals(VALUES)) {
            COMMON.stream().filter(it -> plugins.checks(it.kind())).forEach(rules::add);
        }
        return new Contract(
                name,
                name,
                "1.0.0",
                "",
                Row.class.getName(),
                List.of(fields),
                rules,
                null,
                null,
                null);
    }

    /** Adds the type rules for a path and everything nested in it. */
    private static void types(FieldPath path, DataType type, List<Rule> into) {
        into.add(
                new Rule(
                        path + ".type",
                        "type",
                        "type",
                        RuleClass.RECORD,
                        List.of(path.toString()),
                        new TreeMap<>(Map.of("type", List.of(type.toString())))));
        type.fields().forEach(it -> types(path.member(it.name()), it.type(), into));
        DataType element = type.element();
        if (element != null) {
            types(path.elements(), element, into);
        }
    }
}
