package io.runink.compliance.pipeline;

import io.runink.api.command.KernelInfo;
import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagCompiler;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.dag.ParameterBinding;
import io.runink.api.dag.PartitionKey;
import io.runink.api.dag.Placeholders;
import io.runink.api.dag.TaskNode;
import io.runink.api.error.RuninkException;
import io.runink.api.flow.ColumnFlow;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.ColumnMarks;
import io.runink.api.flow.ColumnOrigin.Change;
import io.runink.api.flow.DatasetKey;
import io.runink.api.flow.SubjectScope;
import io.runink.api.lineage.DataFlow;
import io.runink.api.lineage.DatasetName;
import io.runink.api.plugin.Plugins;
import io.runink.api.run.Bindings;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.scheme.Schemes;
import io.runink.service.Workspace;
import io.runink.servicekit.context.BoundDatasets;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.DatasetUris;
import io.runink.servicekit.context.InheritedKeys;
import io.runink.servicekit.context.ServiceContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A run that published output, with its DAG and lineage. */
public record PipelineRun(RunRecord run, Dag dag, List<DataFlow> flows) {

    private static final Pattern CAPITAL = Pattern.compile("[A-Z]");

    /** Returns the DAG of a run, bound except for its partition; null if it cannot be read. */
    public static @Nullable Dag storedDag(KernelInfo kernel, DagCompiler compiler, RunRecord run) {
        Path jar = new DagStore(kernel.home()).jar(run.dagDigest());
        try {
            return Files.isRegularFile(jar)
                    ? Bindings.of(run)
                            .partitioned("")
                            .declared(compiler.open(jar.toString(), jar).orThrow().dag())
                    : null;
        } catch (RuninkException e) {
            return null;
        }
    }

    public boolean samePipeline(PipelineRun other) {
        return run.herd().equals(other.run.herd()) && run.scenario().equals(other.run.scenario());
    }

    /** Returns whether another pipeline reads an output of this one. */
    public boolean feeds(PipelineRun other) {
        return flows.stream()
                .anyMatch(
                        it -> other.flows.stream().anyMatch(read -> read.from().contains(it.to())));
    }

    /** Returns the contracts that are not inferred, and those of sources with {@code ref}. */
    public List<Contract> declared() {
        return dag.contracts().stream().filter(it -> !it.inferred() || it.referenced()).toList();
    }

    /** Returns the distinct values of a label in the declared contracts, sorted. */
    public List<String> labels(String name) {
        return declared().stream()
                .map(it -> label(it, name))
                .filter(it -> !it.isEmpty())
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * Returns a label of a contract; empty if it is absent. Java contracts write {@code
     * lawful-basis} where other formats write {@code lawfulBasis}.
     */
    public static String label(Contract contract, String name) {
        String kebab =
                CAPITAL.matcher(name)
                        .replaceAll(it -> "-" + Character.toLowerCase(it.group().charAt(0)));
        return contract.labels().getOrDefault(name, contract.labels().getOrDefault(kebab, ""));
    }

    /** Returns the traits of connectors. The DAG supplies those of one that has been removed. */
    public Schemes schemes(ServiceContext context) {
        return context.plugins().schemes().or(dag.schemes());
    }

    /** Returns the origins and the protection of the run's columns. */
    public ColumnLabels columns(Plugins plugins) {
        return new ColumnLabels(ColumnFlow.of(dag, it -> ColumnFlow.installed(plugins).apply(it)));
    }

    /** Returns the contract whose label, such as a retention period, applies to a node's rows. */
    public Optional<Contract> governing(Node node, String label) {
        return ColumnLabels.of(dag).governing(node).stream()
                .filter(it -> !label(it, label).isEmpty())
                .findFirst();
    }

    /** The personal columns of a contract. */
    public static List<Field> personal(Contract contract) {
        return contract.fields().stream().filter(ColumnMarks::personal).toList();
    }

    /** Returns the columns of a source or sink that have an unmasked subject key. */
    public List<String> keyColumns(Node end) {
        if (dag.contracts().stream().allMatch(it -> SubjectScope.declared(it).isEmpty())) {
            return List.of();
        }
        ColumnLabels labels = ColumnLabels.of(dag);
        return contract(end).fields().stream()
                .map(Field::name)
                .filter(name ->
                        labels.origins(end, name).stream()
                                .anyMatch(it ->
                                        it.unmasked()
                                                && !it.has(Change.COMPUTED)
                                                && labels.subjectKey(it)))
                .toList();
    }

    /** Returns the contract of the rows that a node reads or writes. */
    public Contract contract(Node node) {
        return switch (node) {
            case Node.Source it -> dag.contract(it.contract());
            case Node.Sink it -> dag.contract(it.contract());
            case Node.Step it -> dag.contract(it.output());
            case Node.Dlq it -> throw new IllegalArgumentException(it.name() + " has no contract");
        };
    }

    /** The sinks whose datasets may still have rows of this version. */
    public List<Node.Sink> remainingSinks(ServiceContext context) {
        Set<DatasetName> written = flows.stream().map(DataFlow::to).collect(Collectors.toSet());
        return dag.nodes(Node.Sink.class)
                .filter(it -> written.contains(dataset(context, it)))
                .toList();
    }

    /** The sources and sinks that have a dataset. */
    public Stream<Node> ends() {
        return Stream.concat(sources(), sinks());
    }

    /** The sources that have a dataset. */
    public Stream<Node.Source> sources() {
        return dag.nodes(Node.Source.class).filter(this::hasDataset);
    }

    /** The sinks that have a dataset. A replay discards the rows of those that it does not need. */
    public Stream<Node.Sink> sinks() {
        return dag.nodes(Node.Sink.class).filter(this::hasDataset);
    }

    private boolean hasDataset(Node node) {
        return !DatasetName.standIn(template(node));
    }

    /** Returns the URI of a source or sink in this run. */
    public String uri(Node node) {
        return Bindings.of(run).fill(template(node));
    }

    /** Returns the URI for all partitions: a pattern if each has its own file. */
    public String uris(Node node) {
        return PartitionKey.pattern(template(node));
    }

    /** Returns the URI for all partitions and all values of parameters. */
    public String everyUri(ServiceContext context, Node node) {
        Bindings bindings = Bindings.of(run);
        if (bindings.parameters().isEmpty()) {
            return uris(node);
        }
        return everyUri(context, node, bindings.replaced());
    }

    /** Returns {@link #everyAbsolute} for the URI in the scenario, even if the run replaced it. */
    String everyDeclared(ServiceContext context, Node node) {
        boolean replaced = Bindings.of(run).replaced().containsKey(node.name());
        return absolute(
                context,
                node,
                replaced ? everyUri(context, node, new TreeMap<>()) : everyUri(context, node));
    }

    private String everyUri(ServiceContext context, Node node, SortedMap<String, String> replaced) {
        Dag compiled = DagStore.known(context, run.dagDigest()).dag();
        Dag open =
                new Bindings("", Bindings.of(run).connections(), new TreeMap<>(), replaced)
                        .effective(compiled);
        return PartitionKey.pattern(
                ParameterBinding.every(compiled, Placeholders.uri(open.node(node.name()))));
    }

    /** Returns whether a node has the same URI for all partitions and values of parameters. */
    public boolean hasOneDataset(ServiceContext context, Node node) {
        return everyUri(context, node).equals(uri(node));
    }

    private String template(Node node) {
        return Bindings.of(run).replacements().getOrDefault(node.name(), Placeholders.uri(node));
    }

    /** Returns the base of the run's relative paths. */
    public Path workspace(Workspace workspace) {
        RunOrigin origin = run.origin();
        return origin == null ? workspace.root() : Path.of(origin.workspace());
    }

    /** Returns the lineage name of the dataset of a source or sink. */
    public DatasetName dataset(ServiceContext context, Node node) {
        return DatasetName.of(absolute(context, node)).orElse(new DatasetName("", uri(node)));
    }

    /** The absolute URI of a source or sink. */
    public String absolute(ServiceContext context, Node node) {
        return absolute(context, node, uri(node));
    }

    /**
     * Returns the subject keys that the run's contracts declare for all partitions of its datasets.
     */
    public List<DatasetKey> keys(ServiceContext context) {
        Set<String> declaring =
                dag.contracts().stream()
                        .filter(it ->
                                !SubjectScope.declared(it).isEmpty()
                                        && !it.labels().containsKey(InheritedKeys.LABEL))
                        .map(it -> it.id() + "@" + it.version())
                        .collect(Collectors.toSet());
        if (declaring.isEmpty()) {
            return List.of();
        }
        Map<String, String> all =
                ends().collect(Collectors.toMap(Node::name, it -> allPartitions(context, it)));
        return DatasetKey.declaredBy(columns(context.plugins()), all, schemes(context)).stream()
                .filter(it -> declaring.contains(it.contract()))
                .toList();
    }

    /** Returns {@link #everyUri} as an absolute URI. */
    public String everyAbsolute(ServiceContext context, Node node) {
        return absolute(context, node, everyUri(context, node));
    }

    /** Returns {@link #uris} as an absolute URI. */
    public String allPartitions(ServiceContext context, Node node) {
        return absolute(context, node, uris(node));
    }

    private String absolute(ServiceContext context, Node node, String uri) {
        Map<String, List<String>> options =
                switch (node) {
                    case Node.Source it -> it.options();
                    case Node.Sink it -> it.options();
                    case Node.Step _, Node.Dlq _ -> Map.of();
                };
        return new DatasetUris(located(context)).absolute(uri, options);
    }

    /** Returns the absolute URIs of the run's datasets. */
    public BoundDatasets datasets(ServiceContext context) {
        Map<String, String> uris =
                ends().collect(Collectors.toMap(Node::name, it -> absolute(context, it)));
        Map<String, String> patterns =
                ends().collect(Collectors.toMap(Node::name, it -> allPartitions(context, it)));
        return new BoundDatasets(uris, patterns, Set.of(), Map.of());
    }

    /** Returns the absolute URIs in an option of the run's task, for all partitions. */
    public List<String> taskDatasets(ServiceContext context, String option) {
        return TaskNode.of(dag).stream()
                .flatMap(task ->
                        task.values(option).stream()
                                .map(it ->
                                        absolute(context, task.source(), PartitionKey.pattern(it))))
                .toList();
    }

    private ServiceContext located(ServiceContext context) {
        return run.origin() == null ? context : context.at(workspace(context.workspace()));
    }

    /** The nodes that pass rows directly to a node. */
    public List<Node> inputs(Node node) {
        return dag.edges().stream()
                .filter(it -> it.to().equals(node.name()) && it.kind() != Edge.Kind.REJECTIONS)
                .map(it -> dag.node(it.from()))
                .toList();
    }

    /** All nodes whose rows reach a node. */
    public Set<Node> upstream(Node node) {
        Set<Node> found = new LinkedHashSet<>();
        Deque<Node> open = new ArrayDeque<>(List.of(node));
        while (!open.isEmpty()) {
            inputs(open.pop()).stream().filter(found::add).forEach(open::add);
        }
        return found;
    }

    /**
     * Returns whether a sink may contain values that tracing rows from their sources would miss: a
     * replay corrects values, steps compute them, and the row index covers only one side of a join.
     */
    public boolean changesValues(Node.Sink sink) {
        RunOrigin origin = run.origin();
        Set<Node> upstream = upstream(sink);
        return (origin != null && origin.replay() != null)
                || upstream.stream().filter(Node.Source.class::isInstance).count() > 1
                || upstream.stream()
                        .anyMatch(it ->
                                it instanceof Node.Step step
                                        && !(step.work() instanceof Node.Work.Validate
                                                || step.work() instanceof Node.Work.Mask));
    }

    /** Returns whether no later run is known to have replaced this run's output to a sink. */
    public boolean remains(ServiceContext context, Node sink) {
        DatasetName dataset = dataset(context, sink);
        return sink.appends()
                || flows.stream()
                        .anyMatch(it -> it.run().equals(run.run()) && it.to().equals(dataset));
    }

    /** Returns whether a run replaces the dataset of a sink, rather than adding to its rows. */
    public boolean replaces(ServiceContext context, Node.Sink sink) {
        if (dataset(context, sink).local()) {
            return !sink.appends();
        }
        List<String> mode = sink.options().getOrDefault("mode", List.of());
        return context.plugins()
                .descriptor(scheme(sink), "sink")
                .filter(it -> it.replaces(uri(sink), mode))
                .isPresent();
    }

    /** Returns the URI scheme of a source or sink; empty if it has none. */
    public String scheme(Node node) {
        String uri = uri(node);
        return uri.substring(0, Math.max(0, uri.indexOf(':')));
    }
}
