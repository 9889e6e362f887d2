package io.runink.quarantine.replay;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.contract.Rule;
import io.runink.api.contract.RuleClass;
import io.runink.api.dag.Node;
import io.runink.api.error.RuninkException;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.ColumnMarks;
import io.runink.api.flow.SubjectScope;
import io.runink.api.slice.RepairedColumn;
import io.runink.api.slice.RowLookup;
import io.runink.api.table.SinkColumns;
import io.runink.dataset.WriteEffect;
import io.runink.quarantine.queue.RejectedRow;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides which rejected rows of a source a pipeline can follow by their keys. Has no side effects.
 */
final class KeyedSource {
    private final RowFlow flow;
    private final Node.Source source;
    private final Contract contract;
    private final ColumnTrace trace;
    private final List<RepairedColumn> key;
    private final Set<String> uniqueness;

    /** The addresses of the columns whose corrections can last; determined on first use. */
    private @Nullable Set<String> correctable;

    KeyedSource(RowFlow flow, Node.Source source) {
        this.flow = flow;
        this.source = source;
        this.contract = flow.dag().contract(source.contract());
        this.uniqueness =
                flow.dag().contracts().stream()
                        .flatMap(it ->
                                it.rules().stream()
                                        .filter(rule ->
                                                rule.category() == RuleClass.KEYED_SET
                                                        && rule.columns().equals(it.key())))
                        .map(Rule::id)
                        .collect(Collectors.toSet());
        this.trace = new ColumnTrace(flow, source);
        this.key =
                contract.fields().stream()
                        .filter(it -> contract.key().contains(it.name()))
                        .map(it -> new RepairedColumn(it.name(), "", it.type()))
                        .toList();
    }

    /** Returns the sources that have a primary key, by name. */
    static Map<String, KeyedSource> all(RowFlow flow) {
        return flow.dag()
                .nodes(Node.Source.class)
                .filter(it -> !flow.dag().contract(it.contract()).key().isEmpty())
                .collect(Collectors.toMap(Node::name, it -> new KeyedSource(flow, it)));
    }

    Node.Source node() {
        return source;
    }

    List<RepairedColumn> key() {
        return key;
    }

    /** Returns the fingerprint of a row's key; empty if a part of it is missing or masked. */
    Optional<String> key(Map<RepairedColumn, @Nullable String> values) {
        Map<String, String> known = new HashMap<>();
        values.forEach((column, text) -> {
            if (text != null && !text.isEmpty()) {
                known.put(column.address(), text);
            }
        });
        return known.keySet().containsAll(contract.key())
                ? Optional.of(RowLookup.fingerprint(key, it -> known.get(it.address())))
                : Optional.empty();
    }

    /** Returns a reader of the rows that another version of this source has supplied. */
    SourceValues values(KeyedSource earlier) {
        return new SourceValues(earlier.flow, earlier.source, contract);
    }

    boolean hasKeyOf(KeyedSource earlier) {
        return Set.copyOf(contract.key()).equals(Set.copyOf(earlier.contract.key()));
    }

    List<Node.Sink> sinks() {
        return flow.sinks(List.of(source.name()), _ -> true).stream()
                .map(it -> (Node.Sink) flow.dag().node(it))
                .toList();
    }

    /**
     * Returns whether a row takes the place of an earlier one with its key in every output.
     *
     * @param samePartition whether both rows are of one partition
     */
    boolean overwrites(boolean samePartition) {
        return sinks().stream()
                .allMatch(sink ->
                        switch (WriteEffect.of(sink, flow.plugins())) {
                            case REPLACE -> true;
                            case REPLACE_PART -> samePartition;
                            case UPSERT -> sharesKey(sink) && (table() || !keepsVersions(sink));
                            case APPEND, UNKNOWN -> false;
                        });
    }

    /** Returns whether an output loses a row that it has if the row is rejected again. */
    boolean replacesRows() {
        return sinks().stream()
                .map(it -> WriteEffect.of(it, flow.plugins()))
                .anyMatch(it -> it == WriteEffect.REPLACE || it == WriteEffect.REPLACE_PART);
    }

    private static boolean keepsVersions(Node.Sink sink) {
        return sink.options().getOrDefault("mode", List.of()).contains("history");
    }

    /** Unlike files and topics, a table no longer has the earlier version of a row. */
    private boolean table() {
        return ExternalSource.connector(source, flow.plugins()).stream()
                .flatMap(it -> it.options("source").stream())
                .anyMatch(it -> it.name().equals("query"));
    }

    /** Returns whether a row was rejected because another row has its key. */
    boolean duplicate(RejectedRow row) {
        return !Collections.disjoint(uniqueness, row.letter().rules());
    }

    private boolean sharesKey(Node.Sink sink) {
        Map<String, RepairedColumn> columns = new HashMap<>(trace.input(sink.name()));
        columns.values().retainAll(key);
        List<String> declared = new SinkColumns(flow.dag()).key(sink);
        // The key of a table is unknown unless it is declared, and may have more columns.
        return columns.values().containsAll(key)
                && !declared.isEmpty()
                && columns.keySet().containsAll(declared);
    }

    /**
     * Returns whether a correction can apply to later runs. The queue must show the columns that it
     * changes, or it could overwrite a newer value unnoticed.
     *
     * @param changed the addresses of those columns
     */
    boolean lasts(Set<String> changed, Set<RepairedColumn> visible) {
        if (correctable == null) {
            correctable = correctable();
        }
        return !changed.isEmpty()
                && correctable.containsAll(changed)
                && visible.stream().map(RepairedColumn::address).toList().containsAll(changed);
    }

    /** Searches and erasures find a person by the source's values, so only replays change those. */
    private Set<String> correctable() {
        Set<RepairedColumn> columns =
                new HashSet<>(RepairedColumn.of(flow.dag(), contract).values());
        key.forEach(columns::remove);
        ColumnLabels labels = ColumnLabels.of(flow.dag());
        for (String name : flow.reached(List.of(source.name()), _ -> true)) {
            Contract rows = labels.marked(name, labels.flow().output(flow.dag().node(name)));
            List<Field> subjects = SubjectScope.declared(rows);
            rows.fields().stream()
                    .filter(it ->
                            ColumnMarks.personal(it)
                                    || subjects.contains(it)
                                    || rows.labels()
                                            .containsKey(SubjectScope.UNDECLARED + it.name()))
                    .forEach(it -> columns.remove(trace.output(name).get(it.name())));
        }
        return columns.stream().map(RepairedColumn::address).collect(Collectors.toSet());
    }

    /** Returns whether expressions read a column that has become personal since their replay. */
    boolean reveals(Map<String, String> set) {
        try {
            set.forEach((column, expression) ->
                    new Assignments(flow.dag())
                            .requireMasked(column, expression, contract.fields()));
            return false;
        } catch (RuninkException e) {
            return true;
        }
    }
}
