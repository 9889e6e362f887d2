package io.runink.support.partition;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetFiles;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.PartitionKey;
import io.runink.api.dag.Placeholders;
import io.runink.api.dag.RemoteUri;
import io.runink.api.dag.TaskNode;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.News.Backlog;
import io.runink.api.deploy.Partition.TimeWindow;
import io.runink.api.deploy.Trigger;
import io.runink.api.herd.Herd;
import io.runink.api.lineage.DatasetOverlap;
import io.runink.api.parameter.Parameter;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.Plugins;
import io.runink.api.run.Bindings;
import io.runink.api.scenario.WorkflowStep;
import io.runink.api.scheme.Schemes;
import io.runink.api.table.Tables;
import io.runink.support.run.DatasetTriggers;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The datasets that the partitions of a deployment read and write. The URIs are absolute, and have
 * unfilled placeholders.
 *
 * @param complete the awaited datasets whose producers must have completed a partition's window
 */
public record DeploymentDatasets(
        Deployment deployment,
        List<Input> inputs,
        List<Output> outputs,
        List<String> complete,
        Schemes schemes) {

    /** The label of a DAG that has the positions of its trigger's {@link #complete} datasets. */
    public static final String COMPLETE = "awaits-complete";

    /** Stands for a placeholder while a connector parses a URI. */
    private static final String TOKEN = "runinkpartition";

    /** A dataset that a source reads, or that a task declares. */
    public record Input(Node.Source source, String uri, Window window) {

        /** Returns a URI for the dataset of all partitions. */
        public String pattern() {
            return PartitionKey.pattern(uri);
        }

        public boolean local() {
            return DatasetUri.file(uri).isPresent();
        }
    }

    /**
     * A dataset that a sink writes, or that a task declares.
     *
     * @param keyed whether the names of a run's files can show their partitions
     * @param appends whether a second run of a partition adds its rows again
     */
    public record Output(String uri, Window window, boolean keyed, boolean appends) {

        /** Creates an output that does not append. */
        public Output(String uri, Window window, boolean keyed) {
            this(uri, window, keyed, false);
        }

        /** Returns a URI for the dataset of all partitions. */
        public String pattern() {
            return PartitionKey.pattern(uri);
        }
    }

    /**
     * Resolves the datasets of a deployment.
     *
     * @param dags opens a DAG by its digest
     * @throws io.runink.api.error.RuninkException if a DAG cannot be opened or bound
     */
    public static DeploymentDatasets of(
            Deployment deployment, Function<String, Dag> dags, Herd herd, Plugins plugins) {
        List<Input> inputs = new ArrayList<>();
        List<Output> outputs = new ArrayList<>();
        Path workspace = Path.of(deployment.workspace());
        for (Deployment member : deployment.members()) {
            Dag dag = bound(member, dags.apply(member.dagDigest()), herd);
            TaskNode task =
                    TaskNode.of(dag)
                            .filter(it -> !member.inputs().containsKey(it.node()))
                            .orElse(null);
            for (Node.Source source : dag.nodes(Node.Source.class).toList()) {
                for (String uri :
                        task == null ? List.of(source.uri()) : task.values(TaskNode.READS)) {
                    Map<String, List<String>> options = task == null ? source.options() : Map.of();
                    inputs.add(
                            new Input(
                                    source,
                                    absolute(uri, options, workspace, plugins),
                                    Window.read(dag, source, uri)));
                }
            }
            for (String uri : task == null ? List.<String>of() : task.values(TaskNode.WRITES)) {
                outputs.add(
                        new Output(
                                absolute(uri, Map.of(), workspace, plugins),
                                Window.written(dag, Objects.requireNonNull(task).source(), uri),
                                keyed(uri),
                                !task.builtIn() && !task.idempotent()));
            }
            for (Node.Sink sink : dag.nodes(Node.Sink.class).toList()) {
                if (DatasetUri.parse(sink.uri()).filter(DatasetUri::discards).isEmpty()) {
                    String uri = absolute(sink.uri(), sink.options(), workspace, plugins);
                    outputs.add(
                            new Output(
                                    DatasetOverlap.extent(sink, uri, plugins.schemes()),
                                    Window.written(dag, sink, sink.uri()),
                                    keyed(uri)
                                            || (sink.appends()
                                                    && sink.options().containsKey("partition")
                                                    && DatasetUri.file(uri).isPresent()),
                                    !Tables.keyed(sink)
                                            && DatasetTriggers.onlyAdds(sink, plugins)));
                }
            }
        }
        return new DeploymentDatasets(
                deployment,
                List.copyOf(inputs),
                List.copyOf(outputs),
                complete(deployment, dags.apply(deployment.dagDigest())),
                plugins.schemes());
    }

    /** Returns the view of a deployment whose DAG cannot be opened or bound. */
    public static DeploymentDatasets unknown(Deployment deployment, Schemes schemes) {
        return new DeploymentDatasets(deployment, List.of(), List.of(), List.of(), schemes);
    }

    private static boolean keyed(String uri) {
        return uri.contains("*") || !Window.keysIn(uri).isEmpty();
    }

    /** The parameters of {@code @each} have any value, so they become wildcards in URIs. */
    private static Dag bound(Deployment member, Dag dag, Herd herd) {
        WorkflowStep step = dag.policy().step();
        Map<String, String> values = new TreeMap<>(member.parameters());
        Map<String, String> uris = new TreeMap<>();
        for (Parameter it : dag.parameters()) {
            if (step != null && step.items().contains(it.name())) {
                values.putIfAbsent(it.name(), it.sample().text());
                String name = "{" + it.name() + "}";
                dag.nodes().stream()
                        .filter(node -> Placeholders.uri(node).contains(name))
                        .forEach(node ->
                                uris.put(
                                        node.name(),
                                        uris.getOrDefault(node.name(), Placeholders.uri(node))
                                                .replace(name, "*")));
            }
        }
        return Bindings.of(herd, dag, values, member.inputs(), member.outputs())
                .effective(dag.at(uris));
    }

    private static String absolute(
            String uri, Map<String, List<String>> options, Path workspace, Plugins plugins) {
        DatasetUri parsed = DatasetUri.parse(uri).orElse(null);
        if (parsed == null) {
            return uri;
        }
        Optional<ConnectorDescriptor> remote =
                plugins.descriptor(parsed.scheme(), "source")
                        .or(() -> plugins.descriptor(parsed.scheme(), "sink"))
                        .filter(ConnectorDescriptor::remote);
        if (remote.isEmpty()) {
            return parsed.resolve(workspace).toString();
        }
        List<String> placeholders = PartitionKey.placeholders(uri);
        String text = uri;
        for (int i = 0; i < placeholders.size(); i++) {
            text = text.replace(placeholders.get(i), TOKEN + i + "x");
        }
        text = remote.get().remote(text, options).map(RemoteUri::toString).orElse(text);
        for (int i = 0; i < placeholders.size(); i++) {
            text = text.replace(TOKEN + i + "x", placeholders.get(i));
        }
        return text;
    }

    /** A trigger that a user has specified replaces that of the scenario, with all its options. */
    private static List<String> complete(Deployment deployment, Dag dag) {
        List<String> datasets = deployment.trigger().datasets();
        List<String> positions = List.of(dag.labels().getOrDefault(COMPLETE, "").split(",", -1));
        return IntStream.range(0, deployment.given().trigger() == null ? datasets.size() : 0)
                .filter(it -> positions.contains(Integer.toString(it)))
                .mapToObj(datasets::get)
                .toList();
    }

    public ZoneId zone() {
        return ZoneId.of(deployment.trigger().zone());
    }

    /** Returns whether an input may read a dataset, in any partition. */
    public boolean reads(Input input, String uri) {
        boolean query =
                input.source().options().containsKey("query")
                        && TaskNode.of(input.source()).isEmpty();
        return (query && !input.local())
                ? DatasetOverlap.queries(input.source(), input.pattern(), uri, "", schemes)
                : DatasetOverlap.exists(input.pattern(), uri, schemes);
    }

    /** Returns the inputs that an awaited dataset contains, or that read it. */
    public List<Input> inputsOf(String awaited) {
        return inputs.stream()
                .filter(it ->
                        DatasetTriggers.fires(it.pattern(), awaited, schemes)
                                || reads(it, PartitionKey.pattern(awaited)))
                .toList();
    }

    /** Returns the inputs that may read awaited files. */
    public List<Input> inputsOf(Trigger.Arrival arrival) {
        return inputs.stream()
                .filter(it -> it.local() && reads(it, PartitionKey.pattern(arrival.uri())))
                .toList();
    }

    /** Returns whether any of the outputs fires a trigger. */
    public boolean fires(String awaited) {
        return outputs.stream()
                .anyMatch(it -> DatasetTriggers.fires(it.pattern(), awaited, schemes));
    }

    /** See {@link io.runink.api.deploy.Triggers.TriggerInputs#mapping}. */
    public String mapping() {
        List<String> rules = new ArrayList<>(List.of(deployment.rules().partition().text()));
        rules.add(deployment.trigger().zone());
        inputs.forEach(it -> rules.add(it.uri() + it.window().placeholders()));
        return inputs.isEmpty() ? "" : Integer.toHexString(rules.hashCode());
    }

    /**
     * See {@link io.runink.api.deploy.Triggers.TriggerInputs#partitions(Backlog.Change, Instant)}.
     */
    public Optional<List<PartitionKey>> partitions(Backlog.Change change, Instant now) {
        List<Input> direct =
                inputs.stream()
                        .filter(it -> !change.uri().isEmpty() && reads(it, change.uri()))
                        .toList();
        List<Input> readers = direct.isEmpty() ? inputsOf(change.dataset()) : direct;
        TimeWindow partition = change.partition();
        TimeWindow hours = change.hours();
        if (readers.isEmpty()) {
            // A dataset that no source reads only signals that its run has completed.
            return Optional.ofNullable(partition).map(it -> partitions(Window.OWN, it));
        }
        List<PartitionKey> found = new ArrayList<>();
        for (Input input : readers) {
            List<PartitionKey> named = naming(input, change);
            if (!named.isEmpty()) {
                found.addAll(named);
            } else if (partition == null || hours == null) {
                return Optional.empty();
            } else {
                found.addAll(
                        partitions(input.window(), input.window().selects() ? hours : partition));
            }
        }
        Optional<TimeWindow> written =
                Optional.ofNullable(hours)
                        .or(() -> finest(change.uri()).map(it -> TimeWindow.of(it, zone())));
        return Optional.of(
                found.stream()
                        .distinct()
                        .filter(key ->
                                !key.start(zone()).isAfter(now)
                                        || written.isEmpty()
                                        || readers.stream()
                                                .map(Input::window)
                                                .filter(Window::selects)
                                                .allMatch(it -> reached(it, key, written.get())))
                        .toList());
    }

    /** Returns the partitions in which an input reads a change by its name. */
    private List<PartitionKey> naming(Input input, Backlog.Change change) {
        String uri = change.uri();
        if (input.local() && input.window().named() && uri.contains("/**/" + change.run())) {
            // The sink has divided its rows by their values, and its files have the run's name.
            return DatasetFiles.of(path(uri)).stream()
                    .flatMap(it -> partitions(input, it).stream())
                    .distinct()
                    .toList();
        }
        List<PartitionKey> named =
                naming(input, uri, it -> DatasetOverlap.exists(it, uri, schemes));
        // A run may have added only one day to the directory of a month.
        TimeWindow hours = change.hours();
        List<PartitionKey> written =
                named.stream()
                        .filter(it -> hours != null && input.window().includes(it, zone(), hours))
                        .toList();
        return written.isEmpty() ? named : written;
    }

    /**
     * Returns the partitions that read an arrived file by its name. A marker, which no source
     * reads, stands for the files with the key in its path.
     */
    public List<PartitionKey> partitions(Trigger.Arrival arrival, String file) {
        List<Input> local = inputs.stream().filter(Input::local).toList();
        List<PartitionKey> read =
                local.stream()
                        .flatMap(it -> partitions(it, Path.of(file)).stream())
                        .distinct()
                        .toList();
        if (!read.isEmpty()
                || local.stream()
                        .anyMatch(it -> DatasetFiles.means(path(it.pattern()), Path.of(file)))) {
            return read;
        }
        Path base = DatasetFiles.start(path(PartitionKey.pattern(arrival.uri())));
        Optional<TimeWindow> hours =
                finest(base.relativize(Path.of(file)).toString())
                        .map(it -> TimeWindow.of(it, zone()));
        return inputs.stream()
                .filter(it -> it.window().named() && hours.isPresent())
                .flatMap(it -> partitions(it.window(), hours.orElseThrow()).stream())
                .distinct()
                .toList();
    }

    /** Returns the partitions in which a local input reads a file by its name. */
    List<PartitionKey> partitions(Input input, Path file) {
        return naming(
                input,
                file.toString(),
                it -> it.endsWith("://" + file) || DatasetFiles.means(path(it), file));
    }

    /** Returns the last key of the shortest unit in a name. */
    private static Optional<PartitionKey> finest(String name) {
        return Window.keysIn(name).stream()
                .reduce((one, next) -> next.unit().compareTo(one.unit()) > 0 ? one : next);
    }

    private static Path path(String uri) {
        return DatasetUri.parse(uri).orElseThrow().path();
    }

    /** Returns the partitions whose URI for an input passes a test, among those that a name has. */
    private List<PartitionKey> naming(Input input, String name, Predicate<String> matches) {
        int length = Window.keyLength(PartitionKey.placeholders(input.uri()));
        return Window.keysIn(input.window().named() ? name : "").stream()
                .filter(it -> it.text().length() >= length)
                .flatMap(it -> partitions(input.window(), TimeWindow.of(it, zone())).stream())
                .distinct()
                .filter(it -> matches.test(it.fill(input.uri(), zone())))
                .toList();
    }

    /** Returns the partitions whose window overlaps the given hours. */
    public List<PartitionKey> partitions(Window window, TimeWindow hours) {
        return window.partitions(
                matched(window, hours), deployment.rules().partition().unit(), zone());
    }

    /** Returns whether a write reaches the last period that a partition reads. */
    boolean reached(Window window, PartitionKey partition, TimeWindow hours) {
        return window.reachedBy(partition, zone(), matched(window, hours));
    }

    private TimeWindow matched(Window window, TimeWindow hours) {
        return byInstants(window, hours.first().equals(hours.last()))
                ? hours
                : new TimeWindow(hours.first(), hours.last(), zone().getId());
    }

    /**
     * Returns whether a window matches a write of another zone by its instants, and not by its key.
     * A day of another zone would run two days, so that requires a selection and a chosen zone.
     *
     * @param hourly whether the write is that of one hour
     */
    public boolean byInstants(Window window, boolean hourly) {
        return !window.named() && (window.selects() ? Window.zoned(deployment.trigger()) : hourly);
    }
}
