package io.runink.api.dag;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Fills {@link PartitionKey} placeholders in a pipeline: in dataset URIs and options, and in step
 * arguments such as conditions. External programs and their arguments are left unchanged, because
 * <code>jq '{day}'</code> has another meaning.
 */
public final class Placeholders {

    /** The label that records the partition of a filled pipeline. */
    public static final String LABEL = "partition";

    /** The parameters of a step that runs an external program. */
    private static final List<String> PROGRAM =
            List.of("run", "files", Program.ARGV, Program.FILES, Program.LINKED, Program.BOUND);

    private Placeholders() {}

    /** Returns a copy of a pipeline with its placeholders filled for one partition. */
    public static Dag fill(Dag dag, PartitionKey partition) {
        return fill(dag, partition, ZoneOffset.UTC);
    }

    /** Like {@link #fill(Dag, PartitionKey)}, for a partition of a time zone. */
    public static Dag fill(Dag dag, PartitionKey partition, ZoneId zone) {
        UnaryOperator<String> text = it -> partition.fill(it, zone);
        SortedMap<String, String> labels = new TreeMap<>(dag.labels());
        labels.put(LABEL, partition.text());
        return dag.with(
                labels,
                dag.nodes().stream().map(node -> mapped(node, text)).toList(),
                dag.edges().stream().map(edge -> filled(edge, text)).toList());
    }

    private static Edge filled(Edge edge, UnaryOperator<String> text) {
        return new Edge(
                edge.from(), edge.to(), edge.kind(), edge.contract(), text.apply(edge.when()));
    }

    /**
     * Describes an unfilled placeholder and its node; empty if there is none.
     *
     * @param replaced the replacement dataset URIs, by node
     * @param workspace the base directory for relative paths
     */
    public static Optional<String> open(Dag dag, Map<String, String> replaced, Path workspace) {
        return dag.nodes().stream()
                .flatMap(node -> {
                    String uri = replaced.getOrDefault(node.name(), uri(node));
                    List<String> texts = new ArrayList<>(besideUri(node));
                    // Searching for files is slow, and matters only if there is a placeholder.
                    if (!PartitionKey.placeholders(uri).isEmpty() && !named(node, uri, workspace)) {
                        texts.add(uri);
                    }
                    dag.edges().stream()
                            .filter(edge -> edge.to().equals(node.name()))
                            .forEach(edge -> texts.add(edge.when()));
                    return texts.stream()
                            .flatMap(it -> PartitionKey.placeholders(it).stream())
                            .map(it -> "'" + it + "' in '" + node.name() + "'");
                })
                .findFirst();
    }

    /** Returns the distinct placeholders of a pipeline, as written. */
    public static List<String> of(Dag dag) {
        return Stream.concat(
                        dag.nodes().stream()
                                .flatMap(it ->
                                        Stream.concat(Stream.of(uri(it)), besideUri(it).stream())),
                        dag.edges().stream().map(Edge::when))
                .flatMap(it -> PartitionKey.placeholders(it).stream())
                .distinct()
                .toList();
    }

    /** Returns whether a URI matches existing files, whose names may contain literal braces. */
    private static boolean named(Node node, String uri, Path workspace) {
        return DatasetUri.parse(uri)
                .map(it -> it.resolve(workspace).path())
                .filter(path ->
                        Files.exists(path)
                                || (node instanceof Node.Source
                                        && !DatasetFiles.of(path).isEmpty()))
                .isPresent();
    }

    /** Returns a node's strings that may contain placeholders, except its URI. */
    public static List<String> besideUri(Node node) {
        List<String> found = new ArrayList<>();
        Node _ =
                mapped(
                        node,
                        text -> {
                            if (!text.equals(uri(node))) {
                                found.add(text);
                            }
                            return text;
                        });
        return found;
    }

    /** Returns the URI of a node's dataset; empty if it has none. */
    public static String uri(Node node) {
        return switch (node) {
            case Node.Source it -> it.uri();
            case Node.Sink it -> it.uri();
            case Node.Dlq it -> it.uri() == null ? "" : it.uri();
            case Node.Step _ -> "";
        };
    }

    private static Node mapped(Node node, UnaryOperator<String> text) {
        return switch (node) {
            case Node.Source it ->
                    new Node.Source(
                            it.name(),
                            text.apply(it.uri()),
                            it.contract(),
                            it.enforced(),
                            mapped(
                                    it.options(),
                                    Program.described(it) ? PROGRAM : List.of(),
                                    text));
            case Node.Step it when it.work() instanceof Node.Work.Plug plug ->
                    new Node.Step(
                            it.name(),
                            new Node.Work.Plug(
                                    plug.step(), mapped(plug.parameters(), PROGRAM, text)),
                            it.input(),
                            it.output(),
                            it.enforced());
            case Node.Step it -> it;
            case Node.Sink it ->
                    new Node.Sink(
                            it.name(),
                            text.apply(it.uri()),
                            it.contract(),
                            mapped(it.options(), List.of(), text));
            case Node.Dlq it ->
                    it.uri() == null
                            ? it
                            : new Node.Dlq(
                                    it.name(),
                                    text.apply(it.uri()),
                                    mapped(it.options(), List.of(), text));
        };
    }

    private static SortedMap<String, List<String>> mapped(
            SortedMap<String, List<String>> values,
            Collection<String> but,
            UnaryOperator<String> text) {
        SortedMap<String, List<String>> mapped = new TreeMap<>(values);
        mapped.replaceAll(
                (name, all) -> but.contains(name) ? all : all.stream().map(text).toList());
        return mapped;
    }
}
