package io.runink.api.dag;

import io.runink.api.error.Problem;
import io.runink.api.error.TaskError;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * A source that stands for a {@code @task}. Its rows are the task's result. A DAG with a task has
 * no other source. If its URI is replaced with a file, it is an ordinary source.
 */
public record TaskNode(Node.Source source) {

    /** The option that contains the task's name. No tag can specify a key that starts with '@'. */
    public static final String NAME = "@task";

    /** The option that contains the key by which the tag specified the URI, such as {@code on}. */
    public static final String TARGET = "@target";

    /** The option by which a scenario declares that repeating the task is safe. */
    public static final String IDEMPOTENT = "idempotent";

    /** The option that declares the datasets that the task reads. */
    public static final String READS = "reads";

    /** The option that declares the datasets that the task writes. */
    public static final String WRITES = "writes";

    /** The URI of the built-in {@code wait} task, which needs no slice. */
    public static final String WAIT = "wait://wait";

    /** The name of the slice that executes a task. */
    public static final String SLICE = "task";

    /** The option of the built-in task that specifies the files to wait for. */
    public static final String FILE = "file";

    /** Returns the task that a node stands for. */
    public static Optional<TaskNode> of(Node node) {
        return node instanceof Node.Source source && source.options().containsKey(NAME)
                ? Optional.of(new TaskNode(source))
                : Optional.empty();
    }

    /** Returns the task of a DAG. */
    public static Optional<TaskNode> of(Dag dag) {
        return dag.nodes().stream().flatMap(it -> of(it).stream()).findFirst();
    }

    /** Returns the task that a run executes, given the resolved URI of each node. */
    public static Optional<TaskNode> executed(Dag dag, Map<String, String> uris) {
        return of(dag).filter(it -> DatasetUri.file(uris.getOrDefault(it.node(), "")).isEmpty());
    }

    /** Returns the name of its node in the DAG. */
    public String node() {
        return source.name();
    }

    /** Returns the kind of task, such as {@code sql}. */
    public String name() {
        return option(NAME).orElseThrow();
    }

    /** Returns the value of a single-valued option. */
    public Optional<String> option(String key) {
        return values(key).stream().findFirst();
    }

    /** Returns the values of an option. */
    public List<String> values(String key) {
        return source.options().getOrDefault(key, List.of());
    }

    /** Returns whether the scenario declares that repeating the task is safe. */
    public boolean idempotent() {
        return values(IDEMPOTENT).contains("true");
    }

    /** Returns whether the agent executes the task itself. */
    public boolean builtIn() {
        return source.uri().equals(WAIT);
    }

    /** Returns the error for a run that reaches the task without permission to execute it. */
    public Problem denied() {
        return TaskError.NOT_EXECUTED.problem(
                "task '%s' is not executed by tests, audits, previews, replays or repetitions"
                        .formatted(node()),
                "execute it with 'runi run', or replace it with a file: --input %s=URI"
                        .formatted(node()));
    }

    /** Parses the time that the built-in task waits for. */
    public static Optional<Instant> time(String text) {
        try {
            return Optional.of(OffsetDateTime.parse(text).toInstant());
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /** Returns the options whose values are dataset URIs, which a run binds like other URIs. */
    public List<String> datasetOptions() {
        return builtIn() ? List.of(READS, WRITES, FILE) : List.of(READS, WRITES);
    }

    /**
     * Returns a DAG whose task, if it has one, has absolute paths in its {@link #datasetOptions}.
     */
    public static Dag resolve(Dag dag, Path workspace) {
        UnaryOperator<String> absolute =
                uri ->
                        RemoteUri.parse(uri).isPresent()
                                ? uri
                                : DatasetUri.parse(uri)
                                        .map(it -> it.resolve(workspace).toString())
                                        .orElse(uri);
        List<Node> nodes =
                dag.nodes().stream()
                        .map(node ->
                                of(node).<Node>map(it -> it.withDatasets(absolute)).orElse(node))
                        .toList();
        return of(dag).isEmpty() ? dag : dag.with(dag.labels(), nodes, dag.edges());
    }

    /** Describes where the task runs, and whether it is repeated. */
    public String guarantee() {
        return "task '"
                + node()
                + "' "
                + (builtIn()
                        ? "waits in the queue, without a slice"
                        : "runs on one node, outside the commit; "
                                + (idempotent()
                                        ? "it may be repeated with the same key"
                                        : "it is repeated only if its connector makes that safe"));
    }

    /** Describes what the task does, without the options that may be long. */
    public String describe() {
        if (builtIn()) {
            return option("for")
                    .map(it -> "waits " + it.substring(2).toLowerCase(Locale.ROOT))
                    .or(() -> option("until").map(it -> "waits until " + it))
                    .or(() ->
                            option(FILE)
                                    .map(it -> "waits for " + it.substring(it.indexOf("://") + 3)))
                    .orElse("waits for approval");
        }
        return "executes " + name() + (option(TARGET).isPresent() ? " on " + source.uri() : "");
    }

    /** Returns the node with each URI in its {@link #datasetOptions} replaced. */
    public Node.Source withDatasets(UnaryOperator<String> replacement) {
        SortedMap<String, List<String>> options = new TreeMap<>(source.options());
        for (String key : datasetOptions()) {
            options.computeIfPresent(key, (_, uris) -> uris.stream().map(replacement).toList());
        }
        return new Node.Source(
                source.name(), source.uri(), source.contract(), source.enforced(), options);
    }
}
