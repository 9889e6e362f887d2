package io.runink.slice.repair;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.error.RuninkException;
import io.runink.api.slice.RepairedColumn;
import io.runink.api.slice.RowLookup;
import io.runink.api.slice.SliceMessage;
import io.runink.slice.source.RowInspector;
import io.runink.slice.source.SourceRows;
import io.runink.support.run.KnownRows;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the keys of rows that earlier runs have rejected, and applies their corrections again.
 * Thread-safe.
 */
public final class RecognizedRows implements RowInspector {
    private final String source;
    private final Contract contract;
    private final KnownRows known;
    private final List<String> names;
    private final Map<String, List<Integer>> byKey = new HashMap<>();
    private final Map<Integer, RowChange> changes = new HashMap<>();
    private final BitSet read = new BitSet();
    private final BitSet corrected = new BitSet();

    public RecognizedRows(Dag dag, Node.Source source, KnownRows known) {
        this.source = source.name();
        this.contract = dag.contract(source.contract());
        this.known = known;
        this.names = contract.fields().stream().map(Field::name).toList();
        Map<String, RepairedColumn> columns = RepairedColumn.of(dag, contract);
        for (int i = 0; i < known.corrections().size(); i++) {
            try {
                RowChange change =
                        new RowChange(known.corrections().get(i).change(), contract, columns);
                change.file("");
                changes.put(i, change);
            } catch (RuninkException e) {
                // The expression no longer fits the contract, so its rows are rejected again.
            }
        }
        for (int i = 0; i < known.rows().size(); i++) {
            KnownRows.Row row = known.rows().get(i);
            if (row.correction() == null || changes.containsKey(row.correction())) {
                byKey.computeIfAbsent(row.key(), _ -> new ArrayList<>()).add(i);
            }
        }
    }

    @Override
    public boolean inspect(IntFunction<@Nullable String> values) {
        boolean correctable = false;
        for (int index : candidates(values)) {
            synchronized (this) {
                read.set(index);
            }
            correctable |= known.rows().get(index).correction() != null;
        }
        return correctable;
    }

    /**
     * A corrected row that was rejected again can have a further correction, so the search repeats.
     */
    @Override
    public synchronized void correct(SourceRows rows) {
        List<Integer> left = new ArrayList<>(candidates(rows::text));
        int next = 0;
        while (next < left.size()) {
            if (apply(left.get(next), rows)) {
                corrected.set(left.remove(/* index */ next));
                next = 0;
            } else {
                next++;
            }
        }
    }

    private boolean apply(int index, SourceRows rows) {
        KnownRows.Row row = known.rows().get(index);
        Integer number = row.correction();
        RowChange change = changes.get(number);
        if (number == null
                || change == null
                || !row.values()
                        .equals(
                                fingerprint(
                                        known.corrections().get(number).compared(), rows::text))) {
            return false;
        }
        change.apply(index, rows);
        return true;
    }

    private List<Integer> candidates(IntFunction<@Nullable String> values) {
        return byKey.getOrDefault(fingerprint(known.key(), values), List.of());
    }

    private String fingerprint(List<RepairedColumn> columns, IntFunction<@Nullable String> values) {
        return RowLookup.fingerprint(columns, it -> text(it, values));
    }

    private @Nullable String text(RepairedColumn column, IntFunction<@Nullable String> values) {
        int index = names.indexOf(column.column());
        String text = values.apply(index);
        if (!column.member().isEmpty()) {
            return JsonMembers.get(text, column.member());
        }
        return text == null || contract.fields().get(index).missing().contains(text) ? null : text;
    }

    /** Returns what has been found so far. */
    public synchronized SliceMessage.Recognized result() {
        return new SliceMessage.Recognized(source, read.toByteArray(), corrected.toByteArray());
    }
}
