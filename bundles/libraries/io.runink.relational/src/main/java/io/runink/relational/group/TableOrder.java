package io.runink.relational.group;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Orders tables by their foreign keys, with Tarjan's algorithm for strongly connected components.
 */
public final class TableOrder<T> {
    private final Function<T, ? extends Collection<T>> parents;
    private final Map<T, Integer> numbers = new HashMap<>();
    private final List<T> open = new ArrayList<>();
    private final Set<T> placed = new HashSet<>();
    private final List<List<T>> order = new ArrayList<>();

    private TableOrder(Function<T, ? extends Collection<T>> parents) {
        this.parents = parents;
    }

    /**
     * Returns the tables with parents first. Tables that form a cycle share a list; every other
     * table has its own.
     *
     * @param parents the function that returns those of the tables to which a table refers
     */
    public static <T> List<List<T>> of(
            List<T> tables, Function<T, ? extends Collection<T>> parents) {
        TableOrder<T> search = new TableOrder<>(parents);
        tables.forEach(search::visit);
        return search.order;
    }

    /** Returns the lowest number of an unplaced table that this one reaches. */
    private int visit(T table) {
        Integer known = numbers.get(table);
        if (known != null) {
            return placed.contains(table) ? Integer.MAX_VALUE : known;
        }
        int number = numbers.size();
        int first = open.size();
        numbers.put(table, number);
        open.add(table);
        int lowest = number;
        for (T parent : parents.apply(table)) {
            lowest = Math.min(lowest, visit(parent));
        }
        if (lowest == number) {
            List<T> cycle = open.subList(first, open.size());
            order.add(List.copyOf(cycle));
            placed.addAll(cycle);
            cycle.clear();
        }
        return lowest;
    }
}
