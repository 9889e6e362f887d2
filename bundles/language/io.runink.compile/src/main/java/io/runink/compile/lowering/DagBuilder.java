package io.runink.compile.lowering;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.contract.Rule;
import io.runink.api.dag.Authority;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.dag.Placeholders;
import io.runink.api.dag.Placement;
import io.runink.api.dag.Program;
import io.runink.api.dag.QueryThreads;
import io.runink.api.dag.RemoteUri;
import io.runink.api.dag.Requirement;
import io.runink.api.dag.RunPolicy;
import io.runink.api.dag.TaskNode;
import io.runink.api.deploy.Partition;
import io.runink.api.deploy.Settings;
import io.runink.api.deploy.Trigger;
import io.runink.api.flow.AppliedMask;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.Plugins;
import io.runink.api.scenario.Scenario;
import io.runink.api.scenario.Tag;
import io.runink.api.scheme.DatasetTraits;
import io.runink.api.scheme.ReleasedSchemes;
import io.runink.api.scheme.Schemes;
import io.runink.api.table.Tables;
import io.runink.compile.binding.FormatOptions;
import io.runink.compile.contract.Contracts;
import io.runink.compile.graph.FlowGraph;
import io.runink.compile.scenario.TriggerTags;
import io.runink.support.partition.DeploymentDatasets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Builds a DAG from topologically ordered nodes. */
public final class DagBuilder {

    private final Scenario scenario;
    private final Contracts all;
    private final Plugins plugins;
    private final List<LoweredNode> placed;
    private final Map<String, List<String>> open;

    /**
     * Creates a builder.
     *
     * @param open the personal columns that each node receives unmasked without permission
     */
    public DagBuilder(
            Scenario scenario,
            Contracts contracts,
            List<LoweredNode> placed,
            Map<String, List<String>> open,
            Plugins plugins) {
        this.plugins = plugins;
        this.scenario = scenario;
        this.all = contracts;
        this.placed = placed;
        this.open = open;
    }

    /**
     * Builds the DAG.
     *
     * @param environments whether the workspace has environments. Without them, {@code
     *     csv://{x}/a.csv} is a file, unless the scenario also connects to an external system.
     */
    public Dag build(
            String herd,
            SortedMap<String, String> sources,
            RunPolicy policy,
            SortedMap<String, Authority> authorities,
            Settings proposed,
            @Nullable Placement placement,
            boolean environments) {
        List<Contract> contracts = contracts();
        return new Dag(
                newerFormat(policy, contracts, environments && connects(proposed), authorities)
                        .orElseGet(() -> format(proposed, placement, authorities)),
                scenario.name(),
                herd,
                labels(contracts),
                contracts,
                nodes(),
                edges(authorities),
                requirements(contracts),
                sources,
                policy,
                authorities,
                proposed.proposal(),
                placement);
    }

    /** Returns whether a dataset or trigger refers to a connection. */
    private boolean connects(Settings proposed) {
        List<String> uris = new ArrayList<>(nodes().stream().map(Placeholders::uri).toList());
        Trigger trigger = proposed.trigger();
        if (trigger != null) {
            uris.addAll(trigger.datasets());
            trigger.arrivals().forEach(it -> uris.add(it.uri()));
        }
        return uris.stream().anyMatch(it -> DatasetUri.connection(it).isPresent());
    }

    /** Older nodes would read each source of a group in a separate snapshot. */
    private static boolean grouped(Node node) {
        return node instanceof Node.Source source
                && source.options().containsKey(ConnectorDescriptor.GROUP);
    }

    private boolean readsStored(Node.Source source) {
        Contract contract = all.get(source.contract());
        return contract.referenced() || !AppliedMask.Stored.claimedBy(contract).isEmpty();
    }

    private OptionalInt newerFormat(
            RunPolicy policy,
            List<Contract> contracts,
            boolean connects,
            Map<String, Authority> authorities) {
        if (nodes().stream()
                .anyMatch(it -> it instanceof Node.Source source && readsStored(source))) {
            return OptionalInt.of(Dag.REFERENCES);
        }
        if (nodes().stream()
                .anyMatch(it -> it instanceof Node.Source source && !source.changes().isEmpty())) {
            return OptionalInt.of(Dag.CHANGES);
        }
        if (policy.step() != null
                || Tables.used(nodes(), contracts)
                || nodes().stream()
                        .anyMatch(it ->
                                Program.described(it)
                                        || TaskNode.of(it).isPresent()
                                        || grouped(it))) {
            return OptionalInt.of(Dag.PROGRAMS);
        }
        return connects || authorities.values().stream().anyMatch(Authority::unbound)
                ? OptionalInt.of(Dag.BOUND)
                : OptionalInt.empty();
    }

    private int format(
            Settings proposed, @Nullable Placement placement, Map<String, Authority> authorities) {
        if (placed.stream()
                .anyMatch(it ->
                        it.node() instanceof Node.Source source
                                && source.readsNewFiles()
                                && RemoteUri.parse(source.uri()).isEmpty())) {
            return Dag.NEW_FILES;
        }
        if (placement != null) {
            boolean threads =
                    nodes().stream()
                            .anyMatch(it ->
                                    it instanceof Node.Step step
                                            && QueryThreads.required(placement, step) > 1);
            return threads ? Dag.THREADED : Dag.PLACED;
        }
        if (placed.stream()
                .anyMatch(
                        it -> it.node() instanceof Node.Sink sink && refuses(sink, authorities))) {
            return Dag.REFUSING;
        }
        Partition partition = proposed.partition();
        if (partition != null && partition != Partition.NONE) {
            return Dag.PARTITIONED;
        }
        return scenario.tags().stream().anyMatch(FormatOptions::addsFile)
                ? Dag.APPENDING
                : Dag.FORMAT;
    }

    private List<Node> nodes() {
        List<Node> nodes = new ArrayList<>(placed.stream().map(LoweredNode::node).toList());
        nodes.add(
                scenario.tags("dlq")
                        .findFirst()
                        .map(it ->
                                new Node.Dlq(
                                        FlowGraph.DLQ,
                                        it.text().orElse(null),
                                        FormatOptions.of(it)))
                        .orElseGet(() -> new Node.Dlq(FlowGraph.DLQ, null)));
        return nodes;
    }

    private List<Edge> edges(Map<String, Authority> authorities) {
        List<Edge> edges = new ArrayList<>();
        placed.forEach(it -> edges.addAll(it.inflows()));
        for (LoweredNode from : placed) {
            if (!(from.node() instanceof Node.Sink sink) || refuses(sink, authorities)) {
                edges.add(new Edge(from.node().name(), FlowGraph.DLQ, Edge.Kind.REJECTIONS, ""));
            }
        }
        return edges;
    }

    /**
     * Returns whether a sink can reject rows, which external systems do because their types differ.
     */
    private static boolean refuses(Node.Sink sink, Map<String, Authority> authorities) {
        return RemoteUri.parse(sink.uri()).isPresent()
                || authorities.getOrDefault(sink.name(), Authority.NONE).unbound();
    }

    /** Returns the contracts that nodes use, including those embedded as JSON, in source order. */
    private List<Contract> contracts() {
        Set<String> mentioned = new HashSet<>();
        List<String> open = new ArrayList<>();
        for (LoweredNode node : placed) {
            switch (node.node()) {
                case Node.Source source -> open.add(source.contract());
                case Node.Step step -> open.addAll(List.of(step.input(), step.output()));
                case Node.Sink sink -> open.add(sink.contract());
                case Node.Dlq _ -> {
                    // Rejected rows do not conform to any contract.
                }
            }
            node.inflows().forEach(edge -> open.add(edge.contract()));
        }
        while (!open.isEmpty()) {
            String name = open.removeLast();
            if (mentioned.add(name)) {
                all.get(name).fields().stream()
                        .map(Field::jsonOf)
                        .filter(it -> it != null)
                        .forEach(open::add);
            }
        }
        return all.all().stream().filter(it -> mentioned.contains(it.name())).toList();
    }

    private List<Requirement> requirements(List<Contract> contracts) {
        Set<Requirement> needed = new HashSet<>();
        for (Tag tag : scenario.tags()) {
            String direction =
                    switch (tag.name()) {
                        case "source" -> "source";
                        case "sink", "dlq" -> "sink";
                        default -> "";
                    };
            if (!direction.isEmpty()) {
                tag.text()
                        .filter(it -> !it.equals(TaskNode.WAIT))
                        .flatMap(DatasetUri::parse)
                        .ifPresent(
                                uri -> needed.add(Requirement.connector(uri.scheme(), direction)));
            }
        }
        for (Contract contract : contracts) {
            for (Rule rule : contract.rules()) {
                needed.add(Requirement.check(rule.kind()));
            }
        }
        for (LoweredNode node : placed) {
            if (node.node() instanceof Node.Step step
                    && step.work() instanceof Node.Work.Plug plug) {
                needed.add(Requirement.step(plug.step()));
            }
        }
        return needed.stream()
                .sorted(
                        Comparator.comparing(Requirement::namespace)
                                .thenComparing(Requirement::name)
                                .thenComparing(Requirement::direction))
                .toList();
    }

    private SortedMap<String, String> labels(List<Contract> contracts) {
        SortedMap<String, String> labels = new TreeMap<>();
        scenario.tags("module")
                .flatMap(tag -> tag.arguments().stream())
                .forEach(argument -> {
                    String value = text(argument.value());
                    if (!argument.key().isEmpty()) {
                        labels.put(argument.key(), value);
                    } else if (!value.isEmpty()) {
                        labels.put("module", value);
                    }
                });
        List<String> emitted = scenario.tags("emits").flatMap(it -> it.text().stream()).toList();
        if (!emitted.isEmpty()) {
            labels.put("emits", String.join(",", emitted));
        }
        // Only the compiler may set these labels, so ignore any values from the scenario.
        labels.keySet().removeIf(it -> it.startsWith(Schemes.LABEL));
        labels.put(DeploymentDatasets.COMPLETE, TriggerTags.complete(scenario));
        labels.remove(DeploymentDatasets.COMPLETE, "");
        labels.remove(Dag.PERSONAL_IN_CLEAR);
        if (contracts.stream().flatMap(it -> it.fields().stream()).anyMatch(Field::sensitive)) {
            labels.put(
                    Dag.PERSONAL_IN_CLEAR,
                    open.isEmpty()
                            ? Dag.NO_PERSONAL_IN_CLEAR
                            : open.entrySet().stream()
                                    .map(it ->
                                            it.getKey() + ": " + String.join(", ", it.getValue()))
                                    .collect(Collectors.joining("; ")));
        }
        labels.putAll(traits());
        return labels;
    }

    /**
     * Records the traits of connectors, because a DAG's datasets outlive its plugins. Those of
     * released schemes and of connectors that declare none are omitted, so digests stay the same.
     */
    private Map<String, String> traits() {
        Map<String, String> labels = new TreeMap<>();
        for (Node node : nodes()) {
            List<String> uris = new ArrayList<>(List.of(Placeholders.uri(node)));
            TaskNode.of(node)
                    .ifPresent(it -> {
                        uris.addAll(it.values(TaskNode.READS));
                        uris.addAll(it.values(TaskNode.WRITES));
                    });
            for (String scheme : uris.stream().map(Schemes::scheme).toList()) {
                plugins.descriptor(scheme, node instanceof Node.Source ? "source" : "sink")
                        .filter(it -> !ReleasedSchemes.all().contains(scheme))
                        .filter(it -> !it.datasets().equals(DatasetTraits.UNDECLARED))
                        .ifPresent(it ->
                                labels.put(
                                        Schemes.LABEL + scheme,
                                        plugins.schemes().of(scheme).text()));
            }
        }
        return labels;
    }

    private static String text(Tag.Value value) {
        return switch (value) {
            case Tag.Value.Text text -> text.text();
            case Tag.Value.Numeral number -> number.digits();
            case Tag.Value.Bool bool -> Boolean.toString(bool.value());
            case Tag.Value.Span span -> span.duration().toString();
            case Tag.Value.Flag _ -> "true";
            case Tag.Value.Items items ->
                    String.join(",", items.values().stream().map(DagBuilder::text).toList());
            case Tag.Value.Nested _ -> "";
        };
    }
}
