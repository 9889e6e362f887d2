package io.runink.compile.sql;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The input columns on which a column of a query depends.
 *
 * @param same whether each of its values is an unchanged value of an input column
 */
public record ColumnFlow(Map<InputColumn, Use> uses, boolean same) {

    private static final int GENERATED = -1;

    static final ColumnFlow CONSTANT = new ColumnFlow(Map.of(), false);

    /**
     * A column of an input.
     *
     * @param input the zero-based index of the input
     */
    public record InputColumn(int input, String name) {}

    /** A kind of dependency, from weakest to strongest. */
    public enum Use {
        /** The input column is counted, or partitions or orders a window. */
        INDIRECT,
        /** A condition equates the two columns, so either one reveals the other. */
        MATCHED,
        /** The column is computed from the input column. */
        VALUE
    }

    public ColumnFlow {
        uses = Map.copyOf(uses);
    }

    /** Returns a column whose values are computed from the given ones. */
    static ColumnFlow computed(Collection<ColumnFlow> from) {
        return merged(from, false);
    }

    /** Returns a column whose values come from any of the given ones, as in a union. */
    static ColumnFlow either(Collection<ColumnFlow> from) {
        return merged(from, from.stream().allMatch(ColumnFlow::same));
    }

    private static ColumnFlow merged(Collection<ColumnFlow> from, boolean same) {
        Map<InputColumn, Use> uses = new HashMap<>();
        for (ColumnFlow flow : from) {
            flow.uses()
                    .forEach((column, use) ->
                            uses.merge(
                                    column,
                                    use,
                                    (one, other) -> one.compareTo(other) > 0 ? one : other));
        }
        return new ColumnFlow(uses, same);
    }

    /** Returns a copy in which no dependency is stronger than a limit. */
    ColumnFlow atMost(Use limit) {
        Map<InputColumn, Use> limited = new HashMap<>(uses);
        limited.replaceAll((_, use) -> use.compareTo(limit) > 0 ? limit : use);
        return new ColumnFlow(limited, same);
    }

    /** Returns this column after a condition has equated it with another. */
    ColumnFlow matched(ColumnFlow other) {
        return merged(List.of(this, other.atMost(Use.MATCHED)), same);
    }

    /** Returns whether both columns are computed from, or equated with, a common column. */
    boolean overlaps(ColumnFlow other) {
        return uses.keySet().stream().anyMatch(it -> reveals(it) && other.reveals(it));
    }

    private boolean reveals(InputColumn column) {
        return uses.getOrDefault(column, Use.INDIRECT) != Use.INDIRECT;
    }

    /** Assigns a separate source, outside the inputs, to a column that has no source. */
    ColumnFlow generated(String name) {
        if (uses.containsValue(Use.VALUE)) {
            return this;
        }
        Map<InputColumn, Use> all = new HashMap<>(uses);
        all.put(new InputColumn(GENERATED, name), Use.VALUE);
        return new ColumnFlow(all, same);
    }

    /** Returns a copy without the sources that {@link #generated} added. */
    ColumnFlow ofInputs() {
        Map<InputColumn, Use> real = new HashMap<>(uses);
        real.keySet().removeIf(it -> it.input() == GENERATED);
        return new ColumnFlow(real, same);
    }
}
