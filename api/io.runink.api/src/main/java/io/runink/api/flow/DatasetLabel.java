package io.runink.api.flow;

import static io.runink.api.flow.ColumnLabels.fold;
import static java.util.stream.Collectors.groupingBy;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.TaskNode;
import io.runink.api.evolution.Exposure;
import io.runink.api.lineage.DatasetOverlap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The protection of a column of a dataset. It binds every reader, whichever contract it uses.
 *
 * @param uri the absolute URI of the dataset
 * @param part the sheet, table or other part of a file; empty if none is specified
 * @param column the column's name in the dataset, in lowercase and without separators
 * @param contract the ID of the contract that declares the protection
 * @param field the column of that contract
 */
public record DatasetLabel(
        String uri, String part, String column, String contract, Field field, ColumnLayout layout) {

    /** The options that select one of several datasets at the same URI. */
    private static final List<String> PARTS = List.of("sheet", "table", "rows", "stream");

    /**
     * Returns the labels of the columns that a pipeline reads as personal, or writes unmasked.
     *
     * @param uris the absolute URIs of the sources and sinks, by node
     */
    public static List<DatasetLabel> declaredBy(ColumnLabels labels, Map<String, String> uris) {
        List<DatasetLabel> all = new ArrayList<>();
        for (Node node : labels.flow().nodes()) {
            String uri = uris.get(node.name());
            if (uri == null || !identified(node, uri)) {
                continue;
            }
            for (Field column : labels.flow().output(node).fields()) {
                String name = node instanceof Node.Source ? sourceName(column) : column.name();
                labels.origins(node, column.name()).stream()
                        .filter(it -> it.exposed() && it.field().sensitive())
                        .filter(it -> it.basis() != ColumnOrigin.Basis.MARKED)
                        .map(it ->
                                new DatasetLabel(
                                        DatasetOverlap.extent(node, uri),
                                        part(node),
                                        fold(name),
                                        labels.contract(it).id(),
                                        it.field(),
                                        ColumnLayout.of(node, labels.flow().output(node), column)))
                        .distinct()
                        .forEach(all::add);
            }
        }
        return all;
    }

    /** The URI of a query, task or program does not identify the data that it returns. */
    public static boolean identified(Node node, String uri) {
        boolean stored =
                DatasetUri.parse(uri).filter(it -> it.discards() || it.program()).isEmpty();
        return switch (node) {
            case Node.Source it ->
                    stored && !it.options().containsKey("query") && TaskNode.of(it).isEmpty();
            case Node.Sink _ -> stored;
            case Node.Step _, Node.Dlq _ -> false;
        };
    }

    /** Returns the columns of a source's contract, by the {@link #column} that each can read. */
    public static Map<String, List<Field>> readers(Contract contract) {
        Map<String, List<Field>> all = new HashMap<>();
        // A source falls back to a column's own name, unless another column reads that name.
        all.putAll(contract.fields().stream().collect(groupingBy(it -> fold(it.name()))));
        all.putAll(contract.fields().stream().collect(groupingBy(it -> fold(sourceName(it)))));
        return all;
    }

    /**
     * Returns whether it binds a source, if their URIs overlap. A contract is not bound by its own
     * labels, because its versions are compared.
     */
    public boolean binds(Node.Source source, Contract reader) {
        return !contract.equals(reader.id()) && readsPart(source, part);
    }

    /** Returns whether a source may read a {@link #part} of its file. */
    public static boolean readsPart(Node source, String part) {
        String one = part.toLowerCase(Locale.ROOT);
        String other = part(source).toLowerCase(Locale.ROOT);
        return mayInclude(one, other) || mayInclude(other, one);
    }

    /** A JSON path includes the paths below it. */
    private static boolean mayInclude(String whole, String part) {
        return whole.isEmpty() || whole.equals(".") || (part + ".").startsWith(whole + ".");
    }

    /** Returns the {@link #column} that a source reads into a column of its contract. */
    static String column(Field read) {
        return fold(sourceName(read));
    }

    /** Returns a column that has both its own protection and this one. */
    public Field applyTo(Field read) {
        Field required = protect(read, field);
        boolean weaker =
                !read.sensitive()
                        || (field.masking() != null
                                && !Exposure.of(required, protect(read, read)).isEmpty());
        return weaker ? required : read;
    }

    private static Field protect(Field column, Field like) {
        return new Field(
                column.name(),
                column.component(),
                column.type(),
                true,
                like.masking(),
                column.jsonOf(),
                like.reveal(),
                column.missing(),
                like.maskKey(),
                column.sourceName(),
                like.maskTo(),
                column.was());
    }

    private static String sourceName(Field field) {
        return Objects.requireNonNullElse(field.sourceName(), field.name());
    }

    /** Returns the {@link #part} of a file that a node specifies. */
    public static String part(Node node) {
        Map<String, List<String>> options =
                node instanceof Node.Source source ? source.options() : Map.of();
        Optional<String> first =
                PARTS.stream()
                        .flatMap(it -> options.getOrDefault(it, List.of()).stream())
                        .findFirst();
        return first.orElse("");
    }
}
