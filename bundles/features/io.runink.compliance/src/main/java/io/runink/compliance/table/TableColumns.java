package io.runink.compliance.table;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.ColumnOrigin;
import io.runink.api.flow.ColumnOrigin.Basis;
import io.runink.api.flow.SubjectScope;
import io.runink.api.plan.ErasureWork;
import io.runink.api.plugin.Plugins;
import io.runink.api.table.SinkColumns;
import io.runink.compliance.pipeline.KeyColumns;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.compliance.pipeline.SubjectKey;
import io.runink.spi.change.ChangeConnector;
import io.runink.spi.connector.ColumnNames;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The columns that a search reads from a table, besides the key.
 *
 * @param versions null if the key finds all versions of a row, or nothing relates them
 * @param values the columns with unmasked personal values or subject keys, which logs may quote
 * @param gap why versions cannot be found, and the remedy; empty if they can
 */
public record TableColumns(
        ErasureWork.@Nullable Versions versions, List<Field> values, String gap) {

    public static final TableColumns NONE = new TableColumns(null, List.of(), "");

    private static final String VALID_FROM = "valid_from";
    private static final String VALID_TO = "valid_to";

    /** Equal text does not imply equal values of these types. */
    private static final Set<DataType.Kind> INEXACT =
            EnumSet.of(
                    DataType.Kind.FLOAT32,
                    DataType.Kind.FLOAT64,
                    DataType.Kind.BYTES,
                    DataType.Kind.LIST,
                    DataType.Kind.MAP,
                    DataType.Kind.STRUCT);

    /** Describes the table of a source or sink that is searched by some keys. */
    public static TableColumns of(
            Plugins plugins,
            SubjectKey key,
            PipelineRun by,
            Node node,
            List<ErasureWork.Key> keys) {
        SubjectScope all = new SubjectScope("", Set.of(), key.scope().caseless());
        Contract contract =
                node instanceof Node.Sink sink
                        ? new SinkColumns(by.dag()).contract(sink)
                        : by.contract(node);
        return new Analysis(
                        by,
                        node,
                        by.columns(plugins),
                        contract,
                        columns(keys),
                        columns(
                                KeyColumns.of(plugins, new SubjectKey(key.value(), all), by, node)
                                        .keys()))
                .result();
    }

    private static List<Field> columns(List<ErasureWork.Key> keys) {
        return keys.stream().map(ErasureWork.Key::column).toList();
    }

    /** Adds what another pipeline knows about the same table. */
    public TableColumns plus(TableColumns other) {
        Map<String, Field> all = new LinkedHashMap<>();
        Stream.concat(values.stream(), other.values.stream())
                .forEach(it -> all.putIfAbsent(ColumnNames.fold(ColumnNames.sourceName(it)), it));
        return new TableColumns(
                versions == null ? other.versions : versions, List.copyOf(all.values()), gap);
    }

    private record Analysis(
            PipelineRun by,
            Node node,
            ColumnLabels labels,
            Contract contract,
            List<Field> searched,
            List<Field> subject) {

        TableColumns result() {
            List<Field> values =
                    fields(column ->
                            origins(column)
                                    .anyMatch(it ->
                                            it.unmasked()
                                                    && (it.exposed() || subject.contains(column))));
            List<Field> period = period();
            boolean appended = node instanceof Node.Sink && node.appends();
            boolean several = appended || !period.isEmpty();
            boolean lasting = searched.stream().allMatch(this::stable);
            List<Field> key = rowKey(period);
            List<Field> personal =
                    fields(it ->
                            !searched.contains(it)
                                    && !subject.contains(it)
                                    && !key.contains(it)
                                    && distinguishes(it));
            // A table with one row for each key may still have earlier versions in snapshots.
            boolean needed =
                    lasting ? several && !personal.isEmpty() : several || node instanceof Node.Sink;
            if (!needed || key.containsAll(searched)) {
                return new TableColumns(null, values, "");
            }
            if (key.isEmpty() || key.stream().anyMatch(it -> INEXACT.contains(it.type().kind()))) {
                boolean missed =
                        !lasting
                                && (!period.isEmpty()
                                        || sources().anyMatch(it -> it.changes().equals("all")));
                return new TableColumns(
                        null,
                        values,
                        missed
                                ? "no key relates the versions of its rows, so those with a"
                                        + " former value are not found; make the source's"
                                        + " primary key a subject key, and search by that"
                                : "");
            }
            Field change =
                    fields(column ->
                                    origins(column)
                                            .anyMatch(it ->
                                                    ChangeConnector.KIND.equals(
                                                            it.field().sourceName())))
                            .stream()
                            .findFirst()
                            .orElse(null);
            boolean stable = subject.stream().allMatch(this::stable);
            return new TableColumns(
                    new ErasureWork.Versions(key, subject, stable, personal, period, change),
                    values,
                    "");
        }

        /** Appended changes have no primary key, so their subject keys must relate them. */
        private List<Field> rowKey(List<Field> period) {
            List<String> names =
                    node instanceof Node.Sink sink
                            ? new SinkColumns(by.dag()).key(sink)
                            : contract.key();
            List<Field> key = fields(it -> names.contains(it.name()) && !period.contains(it));
            boolean versions =
                    !period.isEmpty()
                            || sources()
                                    .anyMatch(it ->
                                            it.changes().equals("all")
                                                    || it
                                                            .options()
                                                            .getOrDefault("since", List.of())
                                                            .stream()
                                                            .anyMatch(column ->
                                                                    !column.equals("modified")));
            return key.isEmpty() && versions ? subject.stream().filter(this::stable).toList() : key;
        }

        /** A source with {@code ref} reads the period of a history, and can copy it. */
        private List<Field> period() {
            if (node instanceof Node.Sink sink
                    && sink.options().getOrDefault("mode", List.of()).contains("history")) {
                DataType time = DataType.of(DataType.Kind.TIMESTAMP);
                return Stream.of(VALID_FROM, VALID_TO)
                        .map(it -> new Field(it, it, time, false, null, null))
                        .toList();
            }
            List<Field> copied =
                    Stream.of(VALID_FROM, VALID_TO)
                            .flatMap(it -> contract.field(it).stream())
                            .filter(column ->
                                    origins(column)
                                            .anyMatch(it -> labels.contract(it).referenced()))
                            .toList();
            return copied.size() == 2 ? copied : List.of();
        }

        /** Returns whether a column is a subject key that a person keeps, unlike an address. */
        private boolean stable(Field column) {
            return subject.contains(column)
                    && (column.type().kind() != DataType.Kind.STRING
                            || origins(column).noneMatch(ColumnOrigin::personal));
        }

        /** Masks without a key give several persons the same value. */
        private boolean distinguishes(Field column) {
            return origins(column).anyMatch(ColumnOrigin::personal)
                    && origins(column)
                            .flatMap(it -> it.masks().stream())
                            .allMatch(it -> it.method().keyed());
        }

        private Stream<Node.Source> sources() {
            return by.upstream(node).stream()
                    .filter(Node.Source.class::isInstance)
                    .map(Node.Source.class::cast);
        }

        private Stream<ColumnOrigin> origins(Field column) {
            return labels.origins(node, column.name()).stream()
                    .filter(it -> it.likely() && it.basis() != Basis.EQUATED);
        }

        private List<Field> fields(Predicate<Field> wanted) {
            return contract.fields().stream().filter(wanted).toList();
        }
    }
}
