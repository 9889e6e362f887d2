package io.runink.quarantine.replay;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.ColumnMarks;
import io.runink.api.slice.RepairedColumn;
import io.runink.quarantine.queue.RejectedRow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Recovers the values of a source's columns from rejected rows. */
final class SourceValues {
    /** How a dead-letter queue ends a value that it truncated. */
    private static final Pattern TRUNCATED = Pattern.compile("\\.\\.\\. \\([0-9]+ bytes\\)$");

    private final RowFlow before;
    private final Contract original;
    private final Contract contract;
    private final ColumnTrace trace;

    /** The visible columns of dead letters, by the step and the violated rules. */
    private final Map<List<Object>, Map<String, RepairedColumn>> visible = new HashMap<>();

    /**
     * Creates the reader.
     *
     * @param before the pipeline that rejected the rows
     * @param contract the contract with which the source is read now
     */
    SourceValues(RowFlow before, Node.Source source, Contract contract) {
        this.before = before;
        this.original = before.dag().contract(source.contract());
        this.contract = contract;
        this.trace = new ColumnTrace(before, source);
    }

    static Map<?, ?> record(RejectedRow row) {
        return row.letter().record().value() instanceof Map<?, ?> it ? it : Map.of();
    }

    static boolean parsed(RejectedRow row) {
        return !record(row).containsKey("raw") || !(record(row).get("bytes") instanceof Number);
    }

    /** Returns the values that are neither masked, changed nor truncated. */
    Map<RepairedColumn, @Nullable String> of(RejectedRow row) {
        Map<RepairedColumn, @Nullable String> values = new LinkedHashMap<>();
        if (parsed(row)) {
            visible.computeIfAbsent(
                            List.of(row.letter().step(), row.letter().rules()), _ -> visible(row))
                    .forEach((name, column) -> add(column, record(row).get(name), values));
        }
        return values;
    }

    private void add(
            RepairedColumn column,
            @Nullable Object value,
            Map<RepairedColumn, @Nullable String> values) {
        String text = value == null ? null : value.toString();
        contract.field(column.column())
                .filter(_ -> text == null || !TRUNCATED.matcher(text).find())
                .ifPresent(it ->
                        values.put(
                                column, text == null || it.missing().contains(text) ? null : text));
    }

    /** Returns the source's columns that a dead letter has unmasked and unchanged. */
    private Map<String, RepairedColumn> visible(RejectedRow row) {
        String node = row.letter().step();
        Map<String, RepairedColumn> columns = new TreeMap<>(trace.output(node));
        List<Contract> contracts = new ArrayList<>(List.of(original));
        if (before.dag().node(node) instanceof Node.Step step) {
            Contract output = before.dag().contract(step.output());
            contracts = List.of(before.dag().contract(step.input()), output);
            // A step rejects its input, unless its contract or a condition rejects its output.
            if (output.rules().stream().noneMatch(it -> row.letter().rules().contains(it.id()))) {
                boolean routes = before.outOf(node).stream().anyMatch(it -> !it.when().isEmpty());
                columns =
                        routes
                                ? ColumnTrace.common(trace.input(node), columns)
                                : new TreeMap<>(trace.input(node));
            }
        } else if (before.dag().node(node) instanceof Node.Sink sink) {
            contracts = List.of(before.dag().contract(sink.contract()));
        }
        contracts.stream()
                .flatMap(it -> ColumnLabels.of(before.dag()).marked(node, it).fields().stream())
                .filter(it -> !ColumnMarks.plain(it))
                .map(Field::name)
                .forEach(columns::remove);
        return columns;
    }
}
