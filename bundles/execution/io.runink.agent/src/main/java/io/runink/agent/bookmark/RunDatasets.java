package io.runink.agent.bookmark;

import io.runink.api.barn.BarnImage;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.dag.ParameterBinding;
import io.runink.api.dag.Program;
import io.runink.api.dag.RemoteUri;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.plan.Assignment;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.Plugins;
import io.runink.api.run.Bindings;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.scheme.Schemes;
import io.runink.json.Json;
import io.runink.support.Sha256;
import io.runink.support.run.RunAttributes;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The datasets that the sources of one run read, and the sinks that their rows reach. */
final class RunDatasets {

    /**
     * Options that select different rows under the same URI. Their digest is stored, so adding a
     * name here invalidates the bookmarks of all sources that have that option.
     */
    private static final Set<String> SELECTING = Set.of("query", "table", "sheet", "warehouse");

    /** The corresponding options of programs. */
    private static final Set<String> PROGRAM_SELECTING =
            Set.of("config", "catalog", "replication-key", "run", "env");

    private final Assignment assignment;

    /** The DAG with its connections and parameters, but without its partition. */
    private final Dag compiled;

    private final Dag filled;

    /** The values of the parameters. Rows that other values excluded have yet to be read. */
    private final String parameters;

    private final Plugins plugins;
    private final String deployment;
    private final boolean internal;
    private @Nullable Boolean trial;

    RunDatasets(
            BarnImage image, RunRecord run, Assignment assignment, Dag compiled, Plugins plugins) {
        this.assignment = assignment;
        Bindings bindings = Bindings.of(assignment);
        this.compiled = bindings.partitioned("").declared(compiled);
        this.filled = bindings.declared(compiled);
        this.parameters = ParameterBinding.used(compiled, bindings.parameters());
        this.plugins = plugins;
        RunOrigin origin = run.origin();
        this.internal = RunAttributes.of(origin).internal();
        boolean dryRun =
                compiled.nodes(Node.Sink.class)
                        .allMatch(it -> Destination.actual(it, assignment).discards());
        this.deployment = dryRun ? "" : deployment(image, run, assignment);
    }

    /**
     * Returns the deployment that started the run or has the same inputs and outputs, or an empty
     * string.
     */
    private static String deployment(BarnImage image, RunRecord run, Assignment assignment) {
        RunOrigin origin = run.origin();
        if (origin == null || !origin.deployment().isEmpty()) {
            return origin == null ? "" : origin.deployment();
        }
        return image.automation().deployments().values().stream()
                .map(Deployed::deployment)
                .filter(it -> it.herd().equals(run.herd()) && it.scenario().equals(run.scenario()))
                .filter(it -> it.workspace().equals(assignment.workspace()))
                .filter(it -> it.inputs().equals(origin.inputs()))
                .filter(it -> it.outputs().equals(origin.outputs()))
                .map(Deployment::name)
                .findFirst()
                .orElse("");
    }

    /** Returns the sources that can have a bookmark; the others read all rows. */
    List<Node.Source> sources() {
        return filled.nodes(Node.Source.class)
                .filter(it -> !it.options().containsKey("look"))
                .filter(it -> incremental(it) || it.uri().equals(uri(it)))
                .filter(it -> !overridden(it) || (!deployment.isEmpty() && keepRows(sinks(it))))
                .toList();
    }

    boolean hasSource(String name) {
        return compiled.nodes(Node.Source.class).anyMatch(it -> it.name().equals(name));
    }

    /** Returns whether the source is declared to read only new rows. */
    boolean incremental(Node.Source source) {
        if (RemoteUri.parse(uri(source)).isEmpty() && !DatasetUri.program(uri(source))) {
            return source.readsNewFiles();
        }
        return descriptor(uri(source), "source")
                .map(it -> it.incremental(source.options().keySet()))
                // The plugin may be a build that is not installed on this node.
                .orElse(source.options().containsKey(ConnectorDescriptor.SINCE));
    }

    /** Returns whether {@code --input} replaced the source's dataset. */
    boolean overridden(Node.Source source) {
        return !absolute(source.uri(), assignment).equals(uri(source));
    }

    /** Returns whether the source's URI or options depend on the partition. */
    boolean partitioned(Node.Source source) {
        return !source.equals(compiled.node(source.name()));
    }

    /** Returns whether this is a test run: one with a redirected sink, which moves no bookmark. */
    boolean trial() {
        if (trial == null) {
            trial =
                    deployment.isEmpty()
                            && compiled.nodes(Node.Sink.class).anyMatch(this::redirected);
        }
        return trial;
    }

    /** Returns whether the run consumes a source's change log. Internal runs only read tables. */
    boolean captures(Node.Source source) {
        return !source.changes().isEmpty()
                && !trial()
                && !internal
                && !source.options().containsKey("take")
                && descriptor(uri(source), "source")
                        .map(ConnectorDescriptor::capturesChanges)
                        .orElse(true)
                && !sinks(source).isEmpty();
    }

    /** Returns what distinguishes this run's consumer of a log from others of the scenario. */
    String consumerVariant() {
        boolean replaced =
                filled.nodes(Node.Source.class).anyMatch(this::overridden)
                        || compiled.nodes(Node.Sink.class).anyMatch(this::redirected);
        return ((replaced ? deployment : "") + " " + parameters).strip();
    }

    boolean redirected(Node.Sink sink) {
        Node.Sink declared = (Node.Sink) filled.node(sink.name());
        return !Destination.declared(declared, assignment)
                .equals(Destination.actual(declared, assignment));
    }

    /** Returns the sinks that a source feeds; in a test run, as the scenario declares them. */
    List<Destination> sinks(Node.Source source) {
        Set<String> reached = new HashSet<>(Set.of(source.name()));
        for (Node node : compiled.nodes()) {
            if (reached.contains(node.name())) {
                compiled.edges().stream()
                        .filter(it -> it.from().equals(node.name()))
                        .map(Edge::to)
                        .forEach(reached::add);
            }
        }
        return compiled.nodes(Node.Sink.class)
                .filter(it -> reached.contains(it.name()))
                .map(it ->
                        redirected(it) && !trial()
                                ? Destination.actual(it, assignment)
                                : Destination.declared(it, assignment))
                .filter(it -> !it.discards())
                .toList();
    }

    BookmarkOwner owner(Node.Source source) {
        String cursor =
                descriptor(uri(source), "source")
                        .map(ConnectorDescriptor::incremental)
                        .orElse(ConnectorDescriptor.SINCE);
        SortedMap<String, List<String>> options = new TreeMap<>(source.options());
        Set<String> selecting =
                new HashSet<>(DatasetUri.program(uri(source)) ? PROGRAM_SELECTING : SELECTING);
        selecting.addAll(schemes().newCatalogOptions(uri(source)));
        options.keySet().removeIf(it -> !selecting.contains(it) && !it.equals(cursor));
        if (!source.changes().isEmpty()) {
            options.put(ConnectorDescriptor.CHANGES, List.of(source.changes()));
        }
        // The addresses of a program's connections identify its dataset, but the logins do not.
        source.options().getOrDefault(Program.BOUND, List.of()).stream()
                .filter(it -> it.matches("[^=]+\\.url=.*"))
                .forEach(it -> options.put(it, List.of()));
        String variant = partitioned(source) ? "partition " + assignment.partition() : "";
        variant = overridden(source) ? "deployment " + deployment : variant;
        if (!parameters.isEmpty()) {
            options.put("parameters", List.of(parameters));
            variant = (variant + " parameters " + digest(parameters)).strip();
        }
        return new BookmarkOwner(
                source.name(),
                variant,
                uri(source),
                digest(options),
                sinks(source).stream().map(it -> it.address(schemes())).sorted().toList());
    }

    /** Only the DAG is the same on every node and until the pipeline is compiled again. */
    Schemes schemes() {
        return compiled.schemes();
    }

    /** Returns false if any sink is replaced by each run and therefore always needs all rows. */
    private boolean keepRows(List<Destination> sinks) {
        return sinks.stream()
                .noneMatch(sink ->
                        descriptor(sink.uri(), "sink")
                                .filter(it -> it.replaces(sink.uri(), sink.mode()))
                                .isPresent());
    }

    private Optional<ConnectorDescriptor> descriptor(String uri, String direction) {
        return DatasetUri.parse(uri).flatMap(it -> plugins.descriptor(it.scheme(), direction));
    }

    private String uri(Node.Source source) {
        return assignment.uris().getOrDefault(source.name(), "");
    }

    static String absolute(String uri, Assignment assignment) {
        return RemoteUri.parse(uri).isPresent()
                ? uri
                : DatasetUri.parse(uri)
                        .map(it -> it.resolve(Path.of(assignment.workspace())).toString())
                        .orElse(uri);
    }

    /** Returns the first 64 bits of the SHA-256 of a value's JSON. */
    static String digest(Object value) {
        return Sha256.hex(Json.bytes(value)).substring(0, 2 * Long.BYTES);
    }
}
