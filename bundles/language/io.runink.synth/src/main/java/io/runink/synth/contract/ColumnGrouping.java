package io.runink.synth.contract;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Rule;
import io.runink.api.error.Problem;
import io.runink.cel.CelException;
import io.runink.synth.constraint.ConstraintReader;
import io.runink.synth.error.SynthError;
import io.runink.synth.generator.ListGenerator;
import io.runink.synth.random.Seed;
import io.runink.synth.reference.ReferencedKeys;
import io.runink.synth.row.Column;
import io.runink.synth.row.ColumnGroup;
import io.runink.synth.row.RowGenerator;
import io.runink.synth.row.Tuples;
import io.runink.synth.solver.RowConstraint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Groups the columns whose values must be chosen together: unique keys and foreign keys. */
final class ColumnGrouping {

    private final Contract contract;
    private final List<Column> columns;
    private final ConstraintReader reader;
    private final ReferencedKeys keys;
    private final long rows;
    private final Seed seed;
    private final @Nullable ColumnGroup[] groups;
    private final List<RowConstraint> conditions = new ArrayList<>();

    /** Single-column foreign keys, which may also be part of a unique key. */
    private final Map<Integer, Tuples> lookups = new HashMap<>();

    ColumnGrouping(
            Contract contract,
            List<Column> columns,
            ConstraintReader reader,
            ReferencedKeys keys,
            long rows,
            Seed seed) {
        this.contract = contract;
        this.columns = new ArrayList<>(columns);
        this.reader = reader;
        this.keys = keys;
        this.rows = rows;
        this.seed = seed;
        this.groups = new @Nullable ColumnGroup[columns.size()];
    }

    /** Returns the row generator, which is usable only if no problem was added. */
    RowGenerator rows(List<Problem> problems) {
        for (Rule rule : contract.rules()) {
            switch (rule.kind()) {
                case "references" -> reference(rule, problems);
                case "cel" -> condition(rule, problems);
                default -> {}
            }
        }
        for (Rule rule : contract.rules()) {
            if (rule.kind().equals("unique") && rule.columns().size() == 1) {
                key(rule, indexes(rule), problems);
            }
        }
        for (Rule rule : contract.rules()) {
            if (rule.kind().equals("unique") && rule.columns().size() > 1) {
                composite(rule, problems);
            }
        }
        List<ColumnGroup> all = new ArrayList<>();
        for (int i = 0; i < groups.length; i++) {
            ColumnGroup group = groups[i];
            ColumnGroup own = group == null ? alone(i) : group;
            if (!all.contains(own)) {
                all.add(own);
            }
        }
        return new RowGenerator(contract, columns, all, conditions, true, seed);
    }

    private ColumnGroup alone(int index) {
        Column column = columns.get(index);
        Tuples lookup = lookups.get(index);
        return lookup == null
                ? ColumnGroup.of(index, column)
                : ColumnGroup.reference(List.of(index), List.of(column), lookup, column.seed());
    }

    private List<Integer> indexes(Rule rule) {
        List<String> names = columns.stream().map(Column::name).toList();
        return rule.columns().stream().map(names::indexOf).toList();
    }

    private void condition(Rule rule, List<Problem> problems) {
        try {
            conditions.add(RowConstraint.cel(contract, rule));
        } catch (CelException e) {
            problems.add(
                    SynthError.PARAMETER.at(
                            reader.location(contract, rule.id()),
                            "rule '" + rule.id() + "': " + e.getMessage(),
                            "change the rule in the contract"));
        }
    }

    private void reference(Rule rule, List<Problem> problems) {
        Optional<ReferencedKeys.Found> found = keys.of(contract, rule, reader, problems);
        if (found.isEmpty()) {
            return;
        }
        List<Integer> indexes = indexes(rule);
        List<List<String>> kept =
                found.get().tuples().rows().stream().filter(it -> accepted(indexes, it)).toList();
        boolean taken =
                indexes.stream().anyMatch(it -> groups[it] != null || lookups.containsKey(it));
        if (kept.isEmpty() || taken) {
            problems.add(
                    SynthError.CONTRADICTION.at(
                            reader.location(contract, rule.id()),
                            "rule '"
                                    + rule.id()
                                    + "' looks up "
                                    + (taken
                                            ? "a column that another rule also looks up"
                                            : found.get().tuples().rows().size()
                                                    + " keys, but none of them satisfies the"
                                                    + " other rules on its columns"),
                            "regenerate the referenced rows, or relax the rules"));
            return;
        }
        Tuples tuples = new Tuples(kept);
        conditions.add(
                RowConstraint.key(
                        rule, indexes, found.get().tuples().rows(), found.get().complete()));
        if (indexes.size() == 1) {
            int index = indexes.getFirst();
            List<String> values = kept.stream().map(List::getFirst).toList();
            columns.set(index, columns.get(index).with(new ListGenerator(values)));
            lookups.put(index, tuples);
        } else {
            put(ColumnGroup.reference(indexes, chosen(indexes), tuples, seed.derive(rule.id())));
        }
    }

    private boolean accepted(List<Integer> indexes, List<String> tuple) {
        for (int i = 0; i < tuple.size(); i++) {
            if (!columns.get(indexes.get(i)).accepts(tuple.get(i))) {
                return false;
            }
        }
        return true;
    }

    private List<Column> chosen(List<Integer> indexes) {
        return indexes.stream().map(columns::get).toList();
    }

    private void put(ColumnGroup group) {
        group.indexes().forEach(it -> groups[it] = group);
    }

    /** Handles a composite key, which is already unique if a subset of its columns is. */
    private void composite(Rule rule, List<Problem> problems) {
        List<Integer> indexes = indexes(rule);
        for (int index : indexes) {
            ColumnGroup group = groups[index];
            if (group != null && group.unique() && indexes.containsAll(group.indexes())) {
                return;
            }
        }
        List<Integer> open =
                indexes.stream()
                        .filter(it -> groups[it] == null && columns.get(it).inner().isEmpty())
                        .toList();
        if (open.size() == indexes.size()) {
            key(rule, indexes, problems);
            return;
        }
        // If other rules determine some columns, the remaining ones must make the key unique.
        key(rule, open, problems);
    }

    private void key(Rule rule, List<Integer> indexes, List<Problem> problems) {
        Set<Integer> distinct = new HashSet<>(indexes);
        List<Column> chosen = chosen(List.copyOf(indexes));
        boolean inner = chosen.stream().anyMatch(it -> it.inner().isPresent());
        if (inner && indexes.size() == 1) {
            tooFew(rule, distinct(chosen.getFirst()), problems);
            return;
        }
        if (indexes.stream().anyMatch(it -> groups[it] != null && distinct.contains(it))) {
            tooFew(rule, 0, problems);
            return;
        }
        Seed own = chosen.size() == 1 ? chosen.getFirst().seed() : seed.derive("key/" + rule.id());
        ColumnGroup group = indexes.isEmpty() ? null : ColumnGroup.key(indexes, chosen, rows, own);
        boolean valued = chosen.stream().allMatch(it -> it.generator().isPresent());
        if (valued) {
            tooFew(rule, group == null ? 0 : group.size(), problems);
        }
        if (group != null) {
            put(group);
        }
    }

    /** Returns a lower bound on a nested contract's distinct values: its largest key space. */
    private static long distinct(Column column) {
        return column.inner().stream()
                .flatMap(it -> it.groups().stream())
                .filter(ColumnGroup::unique)
                .filter(it -> it.columns().stream().noneMatch(Column::optional))
                .mapToLong(ColumnGroup::size)
                .max()
                .orElse(1);
    }

    private void tooFew(Rule rule, long values, List<Problem> problems) {
        if (values < rows) {
            problems.add(
                    SynthError.TOO_FEW_VALUES.at(
                            reader.location(contract, rule.id()),
                            "rule '"
                                    + rule.id()
                                    + "' requires a unique value for each of "
                                    + rows
                                    + " rows, but the columns allow only "
                                    + values
                                    + (values == 1 ? " value" : " values"),
                            "request fewer rows, or relax the other rules on the columns"));
        }
    }
}
