package io.runink.compile.graph;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.PriorityQueue;

/**
 * A stable topological sort (Kahn's algorithm). Each item follows its predecessors, and ties retain
 * the input order. Runs in O(E + V log V).
 */
public final class TopologicalOrder {

    private final List<? extends Collection<Integer>> before;
    private final List<Integer> order = new ArrayList<>();
    private final int[] waiting;

    /**
     * Sorts the items.
     *
     * @param before the distinct predecessor indexes of each item
     */
    public TopologicalOrder(List<? extends Collection<Integer>> before) {
        this.before = before;
        this.waiting = new int[before.size()];
        List<List<Integer>> after = new ArrayList<>();
        before.forEach(it -> after.add(new ArrayList<>()));
        PriorityQueue<Integer> free = new PriorityQueue<>();
        for (int thing = 0; thing < waiting.length; thing++) {
            waiting[thing] = before.get(thing).size();
            for (int other : before.get(thing)) {
                after.get(other).add(thing);
            }
            if (waiting[thing] == 0) {
                free.add(thing);
            }
        }
        while (!free.isEmpty()) {
            int thing = free.poll();
            order.add(thing);
            for (int next : after.get(thing)) {
                waiting[next]--;
                if (waiting[next] == 0) {
                    free.add(next);
                }
            }
        }
    }

    /** Returns the sorted indexes, omitting items on or downstream of a cycle. */
    public List<Integer> order() {
        return order;
    }

    /**
     * Returns a cycle, or an empty list if there is none. Each item is followed by a predecessor,
     * and the first item is repeated at the end.
     */
    public List<Integer> cycle() {
        int at = 0;
        while (at < waiting.length && waiting[at] == 0) {
            at++;
        }
        if (at == waiting.length) {
            return List.of();
        }
        int[] seen = new int[waiting.length];
        Arrays.fill(seen, -1);
        List<Integer> walked = new ArrayList<>();
        while (seen[at] < 0) {
            seen[at] = walked.size();
            walked.add(at);
            // Every unsorted item has an unsorted predecessor.
            at = before.get(at).stream().filter(it -> waiting[it] > 0).findFirst().orElseThrow();
        }
        List<Integer> cycle = new ArrayList<>(walked.subList(seen[at], walked.size()));
        cycle.add(at);
        return List.copyOf(cycle);
    }
}
