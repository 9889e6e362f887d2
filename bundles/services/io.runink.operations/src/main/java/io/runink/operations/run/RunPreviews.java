package io.runink.operations.run;

import io.runink.api.access.Action;
import io.runink.api.access.Policy;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.Placeholders;
import io.runink.api.dag.TaskNode;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.Herd;
import io.runink.api.parameter.Parameter;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.run.RunRequest;
import io.runink.api.run.Runs;
import io.runink.api.scenario.WorkflowStep;
import io.runink.api.table.Tables;
import io.runink.service.ProblemDetail;
import io.runink.service.launch.RunPreview;
import io.runink.service.launch.RunPreview.DatasetEffect;
import io.runink.service.launch.RunPreview.RunDataset;
import io.runink.service.launch.RunPreview.RunParameter;
import io.runink.service.launch.RunPreview.ScenarioPreview;
import io.runink.servicekit.context.ServiceContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes what requests would read and write, as the run planner resolves them. */
public record RunPreviews(ServiceContext context) {

    /** Previews one request, or those of a workflow in order. */
    public RunPreview of(List<RunRequest> requests) {
        String name = context.herd(requests.getFirst().archive().dag().herd());
        // Planning reveals which files exist.
        context.require(Action.RUN_START, name.isEmpty() ? Policy.ALL : name);
        Herd herd = context.platformBarn().image().herds().get(name);
        boolean workflow = requests.size() > 1;
        Map<String, RunParameter> parameters = new LinkedHashMap<>();
        List<ScenarioPreview> scenarios = new ArrayList<>();
        Set<Problem> problems = new LinkedHashSet<>();
        for (RunRequest request : requests) {
            Dag dag = request.archive().dag();
            WorkflowStep step = workflow ? dag.policy().step() : null;
            Map<String, String> values = new TreeMap<>(request.parameters());
            List<String> notes = new ArrayList<>();
            for (Parameter it : dag.parameters()) {
                if (step != null && step.items().contains(it.name())) {
                    values.putIfAbsent(it.name(), it.sample().text());
                    notes.add(
                            "'%s' comes from each row of '%s'; the example uses '%s'"
                                    .formatted(it.name(), step.each(), values.get(it.name())));
                } else {
                    parameters.putIfAbsent(it.name(), parameter(it, values, herd));
                }
            }
            try {
                Runs.Resolved resolved =
                        context.runs().resolve(request.toBuilder().parameters(values).build());
                if (!workflow) {
                    problems.addAll(resolved.missing());
                } else if (!resolved.missing().isEmpty()) {
                    notes.add("an input file is missing now, and must exist when it starts");
                }
                scenarios.add(
                        new ScenarioPreview(dag.scenario(), datasets(resolved, request), notes));
            } catch (RuninkException e) {
                problems.addAll(e.problems());
            }
        }
        return new RunPreview(
                List.copyOf(parameters.values()),
                requests.stream()
                        .flatMap(it -> Placeholders.of(it.archive().dag()).stream())
                        .distinct()
                        .toList(),
                scenarios,
                ProblemDetail.of(List.copyOf(problems)));
    }

    private static RunParameter parameter(
            Parameter declared, Map<String, String> given, @Nullable Herd herd) {
        Map<String, String> values = new HashMap<>(herd == null ? Map.of() : herd.parameters());
        values.putAll(given);
        String value = values.get(declared.name());
        return new RunParameter(
                declared.name(),
                declared.type(),
                declared.description(),
                declared.values(),
                value == null ? declared.fallback() : value);
    }

    private List<RunDataset> datasets(Runs.Resolved resolved, RunRequest request) {
        String workspace = "://" + request.workspace().toAbsolutePath() + "/";
        return resolved.dag().nodes().stream()
                .flatMap(it -> uses(it, resolved, request))
                .map(it ->
                        new RunDataset(
                                it.node(),
                                it.effect(),
                                it.uri().replace(workspace, "://"),
                                it.detail()))
                .toList();
    }

    private Stream<RunDataset> uses(Node node, Runs.Resolved resolved, RunRequest request) {
        String uri = resolved.uris().get(node.name());
        if (uri == null || DatasetUri.parse(uri).filter(DatasetUri::discards).isPresent()) {
            return Stream.empty();
        }
        return switch (node) {
            case Node.Source source ->
                    TaskNode.executed(resolved.dag(), resolved.uris())
                            .map(it -> task(it, uri))
                            .orElseGet(() -> Stream.of(read(source, uri, request)));
            case Node.Sink sink -> Stream.of(write(sink, uri));
            case Node.Dlq _ ->
                    Stream.of(
                            use(
                                    node,
                                    effect(uri, node.appends() ? List.of("append") : List.of()),
                                    uri,
                                    "rejected rows"));
            case Node.Step _ -> Stream.empty();
        };
    }

    private RunDataset read(Node.Source source, String uri, RunRequest request) {
        boolean incremental =
                connector(uri, "source")
                        .filter(it -> it.incremental(source.options().keySet()))
                        .isPresent();
        // An overridden source is read in full if the run replaces a sink.
        String detail =
                request.inputs().containsKey(source.name())
                        ? "incremental, unless an output is replaced"
                        : "incremental";
        return use(source, DatasetEffect.READ, uri, incremental ? detail : "");
    }

    private RunDataset write(Node.Sink sink, String uri) {
        DatasetEffect effect = effect(uri, sink.options().getOrDefault("mode", List.of()));
        String part = Tables.replacedPart(sink);
        return use(
                sink,
                effect,
                uri,
                part.isEmpty() || DatasetUri.file(uri).isPresent() ? "" : "only where " + part);
    }

    private static Stream<RunDataset> task(TaskNode task, String uri) {
        Node node = task.source();
        if (task.builtIn()) {
            return Stream.of(
                    task.option(TaskNode.FILE)
                            .map(it ->
                                    use(node, DatasetEffect.READ, it, "only waits until it exists"))
                            .orElseGet(
                                    () -> use(node, DatasetEffect.EXECUTE, uri, task.describe())));
        }
        String declared = "declared by the task";
        return Stream.of(
                        Stream.of(use(node, DatasetEffect.EXECUTE, uri, task.name() + " task")),
                        task.values(TaskNode.READS).stream()
                                .map(it -> use(node, DatasetEffect.READ, it, declared)),
                        task.values(TaskNode.WRITES).stream()
                                .map(it -> use(node, DatasetEffect.WRITE, it, declared)))
                .flatMap(it -> it);
    }

    private DatasetEffect effect(String uri, List<String> mode) {
        if (DatasetUri.parse(uri).filter(DatasetUri::program).isPresent()) {
            return DatasetEffect.WRITE;
        }
        if (connector(uri, "sink").filter(it -> it.replaces(uri, mode)).isPresent()) {
            return DatasetEffect.REPLACE;
        }
        return switch (mode.isEmpty() ? "append" : mode.getFirst()) {
            case "append" -> DatasetEffect.APPEND;
            case "upsert" -> DatasetEffect.UPSERT;
            case "merge" -> DatasetEffect.MERGE;
            case "history" -> DatasetEffect.HISTORY;
            default -> DatasetEffect.WRITE;
        };
    }

    private Optional<ConnectorDescriptor> connector(String uri, String direction) {
        return DatasetUri.parse(uri)
                .flatMap(it -> context.plugins().descriptor(it.scheme(), direction));
    }

    private static RunDataset use(Node node, DatasetEffect effect, String uri, String detail) {
        return new RunDataset(node.name(), effect.text(), uri, detail);
    }
}
