package io.runink.registry.dag;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.error.EditDistance;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.plugin.Plugins;
import io.runink.service.ServiceError;
import io.runink.service.Workspace;
import io.runink.service.registry.DagRegistry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Resolves the {@code NAME=URI} arguments that redirect the datasets of a DAG. */
public final class Overrides {

    private final Workspace workspace;
    private final Plugins plugins;
    private final Dag dag;
    private final List<Problem> problems = new ArrayList<>();

    private Overrides(Workspace workspace, Plugins plugins, Dag dag) {
        this.workspace = workspace;
        this.plugins = plugins;
        this.dag = dag;
    }

    /** Returns the URIs by node, or throws the problems of all arguments. */
    public static DagRegistry.ResolvedDatasets resolve(
            Workspace workspace, Plugins plugins, DagRegistry.DatasetOverrides request) {
        Overrides overrides = new Overrides(workspace, plugins, request.dag());
        Map<String, String> inputs =
                overrides.datasets("--input", request.inputs(), Node.Source.class::isInstance);
        Map<String, String> outputs =
                overrides.datasets(
                        "--output",
                        request.outputs(),
                        it -> it instanceof Node.Sink || it instanceof Node.Dlq);
        if (!overrides.problems.isEmpty()) {
            throw new RuninkException(overrides.problems);
        }
        return new DagRegistry.ResolvedDatasets(inputs, outputs);
    }

    private Map<String, String> datasets(String option, List<String> values, Predicate<Node> kind) {
        List<String> names = dag.nodes().stream().filter(kind).map(Node::name).toList();
        Map<String, String> datasets = new LinkedHashMap<>();
        for (String value : values) {
            int equals = value.indexOf('=');
            String name = equals < 0 ? "" : value.substring(0, equals);
            String uri = value.substring(equals + 1);
            Optional<DatasetUri> address = DatasetUri.parse(uri);
            if (equals < 1 || address.isEmpty()) {
                problems.add(
                        ServiceError.WRONG_USAGE.problem(
                                "option '" + option + "' is '" + value + "', expected NAME=URI",
                                "use the form " + option + " orders=json://data/file.json"));
            } else if (!names.contains(name)) {
                problems.add(
                        ServiceError.DATASET_UNKNOWN.problem(
                                "option '"
                                        + option
                                        + "' specifies '"
                                        + name
                                        + "', expected one of "
                                        + String.join(", ", names),
                                EditDistance.nearest(name, names)
                                        .map(near -> "did you mean '" + near + "'?")
                                        .orElse("specify one of them")));
            } else {
                datasets.put(
                        name,
                        remote(address.get().scheme()) || DatasetUri.connection(uri).isPresent()
                                ? uri
                                : address.get().resolve(workspace.directory())
                                        + (DatasetUri.folder(uri) ? "/" : ""));
            }
        }
        return datasets;
    }

    /** Returns whether URIs of a scheme start with a host instead of a path. */
    private boolean remote(String scheme) {
        return plugins.installed().stream()
                .flatMap(it -> it.connectors().stream())
                .anyMatch(it -> it.scheme().equals(scheme) && it.remote());
    }
}
