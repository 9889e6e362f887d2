package io.runink.schedule;

import io.runink.api.node.NodeState;
import io.runink.api.plan.Resources;
import io.runink.api.plan.Usage;
import io.runink.api.run.NodeFit;
import io.runink.api.run.QueuedRun;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of a cluster, sorted by name, and their free capacity. A search intersects the nodes
 * eligible for a run with those that have enough capacity left, fullest first.
 */
final class NodeTable {

    /** The node number that means no node. */
    static final int NOWHERE = -1;

    /** Free capacity is bucketed exactly up to this many standard slices, then by powers of 2. */
    private static final int EXACT = 64;

    private static final int LEVELS = EXACT + Integer.SIZE - Integer.numberOfTrailingZeros(EXACT);

    /**
     * The size of the log of changed nodes. A search that found no capacity rechecks only those.
     */
    private static final int CHANGES_MAX = 1024;

    /** More kinds of runs than a cluster has at one time. Beyond it, the table is rebuilt. */
    private static final int TERMS_MAX = 1024;

    private final NodeState[] states;
    private final Map<String, Integer> numbers = new HashMap<>();
    private final long[] memory;
    private final long[] cpu;
    private final int[] levels;
    private final List<List<ActiveRun>> working = new ArrayList<>();
    private final NodeSet[] atLevel = new NodeSet[LEVELS];
    private final int[] countAtLevel = new int[LEVELS];
    private final Map<RunClass.Terms, Suited> suited = new HashMap<>();
    private final Map<CapacitySearch.Key, CapacitySearch> searches = new HashMap<>();
    private final int[] changed = new int[CHANGES_MAX];
    private long changes;

    /** Incremented whenever the free capacity of a node changes. */
    private long steps;

    private int offers;
    private double totalMemory;
    private double totalCpu;

    /** The nodes eligible for a kind of run, and a sample run. */
    private record Suited(QueuedRun run, NodeSet nodes) {}

    /** Creates a table of the nodes, which must be sorted by name. */
    NodeTable(List<NodeState> nodes) {
        this.states = nodes.toArray(NodeState[]::new);
        this.memory = new long[states.length];
        this.cpu = new long[states.length];
        this.levels = new int[states.length];
        for (int i = 0; i < LEVELS; i++) {
            atLevel[i] = new NodeSet(states.length);
        }
        for (int i = 0; i < states.length; i++) {
            numbers.put(states[i].name(), i);
            working.add(new ArrayList<>());
            memory[i] = states[i].offer().memoryBytes();
            cpu[i] = states[i].offer().cpuMillis();
            levels[i] = level(memory[i], cpu[i]);
            atLevel[levels[i]].put(i, true);
            countAtLevel[levels[i]]++;
        }
        total();
    }

    /** Returns whether the table has exactly these nodes and its cache is within its limit. */
    boolean isOf(List<NodeState> nodes) {
        if (nodes.size() != states.length || suited.size() > TERMS_MAX) {
            return false;
        }
        for (int i = 0; i < states.length; i++) {
            if (!states[i].name().equals(nodes.get(i).name())) {
                return false;
            }
        }
        return true;
    }

    int size() {
        return states.length;
    }

    int number(String name) {
        return numbers.getOrDefault(name, NOWHERE);
    }

    NodeState state(int node) {
        return states[node];
    }

    /** Updates the offer or status of a node. */
    void put(int node, NodeState now) {
        NodeState before = states[node];
        if (before.equals(now)) {
            return;
        }
        states[node] = now;
        offers++;
        suited.forEach((terms, it) ->
                it.nodes().put(node, NodeFit.lacks(it.run(), terms.lock(), now).isEmpty()));
        free(
                node,
                now.offer().memoryBytes() - before.offer().memoryBytes(),
                now.offer().cpuMillis() - before.offer().cpuMillis());
        note(node);
        total();
    }

    private void total() {
        totalMemory = 1;
        totalCpu = 1;
        for (NodeState state : states) {
            if (state.status() != NodeState.Status.LOST) {
                totalMemory += state.offer().memoryBytes();
                totalCpu += state.offer().cpuMillis();
            }
        }
    }

    double totalMemory() {
        return totalMemory;
    }

    double totalCpu() {
        return totalCpu;
    }

    /** Returns the cached search state for runs with these needs. */
    CapacitySearch search(QueuedRun run, RunClass.Needs needs) {
        if (searches.size() > TERMS_MAX) {
            // Existing classes retain their state; new classes share new entries.
            searches.clear();
        }
        return searches.computeIfAbsent(
                CapacitySearch.Key.of(needs), _ -> new CapacitySearch(suiting(run, needs.terms())));
    }

    /** Returns the nodes that are eligible for the run, ignoring their current load. */
    NodeSet suiting(QueuedRun run, RunClass.Terms terms) {
        return suited.computeIfAbsent(
                        terms,
                        _ -> {
                            NodeSet nodes = new NodeSet(states.length);
                            for (int i = 0; i < states.length; i++) {
                                nodes.put(i, NodeFit.lacks(run, terms.lock(), states[i]).isEmpty());
                            }
                            return new Suited(run, nodes);
                        })
                .nodes();
    }

    void start(ActiveRun run) {
        if (run.node() != NOWHERE) {
            working.get(run.node()).add(run);
            free(run.node(), -run.need().memoryBytes(), -run.need().cpuMillis());
        }
    }

    void end(ActiveRun run) {
        if (run.node() != NOWHERE) {
            working.get(run.node()).remove(run);
            free(run.node(), run.need().memoryBytes(), run.need().cpuMillis());
            note(run.node());
        }
    }

    /** Returns the runs that are running on a node. */
    List<ActiveRun> working(int node) {
        return working.get(node);
    }

    long memory(int node) {
        return memory[node];
    }

    long cpu(int node) {
        return cpu[node];
    }

    private void free(int node, long moreMemory, long moreCpu) {
        steps++;
        memory[node] += moreMemory;
        cpu[node] += moreCpu;
        int level = level(memory[node], cpu[node]);
        if (level != levels[node]) {
            atLevel[levels[node]].put(node, false);
            countAtLevel[levels[node]]--;
            levels[node] = level;
            atLevel[level].put(node, true);
            countAtLevel[level]++;
        }
    }

    private void note(int node) {
        changed[(int) (changes % CHANGES_MAX)] = node;
        changes++;
    }

    /** Returns the capacity bucket, which grows with the number of standard slices that fit. */
    static int level(long memoryBytes, long cpuMillis) {
        long slices =
                Math.clamp(
                        Math.min(
                                memoryBytes / Resources.STANDARD.memoryBytes(),
                                cpuMillis / Resources.STANDARD.cpuMillis()),
                        0,
                        Integer.MAX_VALUE);
        return slices < EXACT
                ? (int) slices
                : EXACT
                        + Long.numberOfTrailingZeros(Long.highestOneBit(slices))
                        - Integer.numberOfTrailingZeros(EXACT);
    }

    /** Returns whether a run of the class fits on a node now. */
    boolean fits(RunClass run, int node) {
        return run.nodes().has(node)
                && memory[node] >= run.room().memoryBytes()
                && cpu[node] >= run.room().cpuMillis()
                && (run.needs().apart().isEmpty() || !meets(run, node));
    }

    /** Returns whether a node has a run that must not share a node with runs of the class. */
    boolean meets(RunClass run, int node) {
        for (ActiveRun other : working.get(node)) {
            if (other.herd().equals(run.herd())) {
                for (String name : other.assignment().plan().demanded().apart()) {
                    if (run.needs().apart().contains(name)) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    /** Returns whether a run of the class would fit on a node if it were idle. */
    boolean everFits(RunClass run, int node) {
        Usage room = run.room();
        return run.nodes().has(node)
                && states[node].offer().memoryBytes() >= room.memoryBytes()
                && states[node].offer().cpuMillis() >= room.cpuMillis();
    }

    /** Returns whether a run of the class would fit on any idle node. */
    boolean everFits(RunClass run) {
        CapacitySearch known = run.search();
        if (known.everSince != offers) {
            known.everSince = offers;
            known.ever = false;
            for (int i = 0; i < states.length && !known.ever; i++) {
                known.ever = everFits(run, i);
            }
        }
        return known.ever;
    }

    /** Returns whether a run of the class fits on any node now. */
    boolean fits(RunClass run) {
        CapacitySearch known = run.search();
        if (known.foundAt != steps) {
            if (known.hint == NOWHERE || !fits(run, known.hint)) {
                known.hint = fullest(run, null);
            }
            known.found = known.hint != NOWHERE;
            known.foundAt = steps;
        }
        return known.found;
    }

    /**
     * Returns the node with the least free capacity on which a run of the class fits now.
     *
     * @param closed the excluded nodes; null for none
     */
    int fullest(RunClass run, @Nullable NodeSet closed) {
        CapacitySearch known = run.search();
        if (known.fullSince >= 0 && changes - known.fullSince <= CHANGES_MAX) {
            return fullestOfChanged(run, closed);
        }
        known.fullSince = -1;
        int least = level(run.room().memoryBytes(), run.room().cpuMillis());
        for (int level = least; level < LEVELS; level++) {
            int found = countAtLevel[level] == 0 ? NOWHERE : first(run, atLevel[level], closed);
            if (found != NOWHERE) {
                return found;
            }
        }
        if (closed == null) {
            known.fullSince = changes;
        }
        return NOWHERE;
    }

    private int first(RunClass run, NodeSet among, @Nullable NodeSet closed) {
        NodeSet suits = run.nodes();
        for (int i = 0; i < suits.length(); i++) {
            long left = among.word(i) & suits.word(i);
            if (closed != null) {
                left &= ~closed.word(i);
            }
            while (left != 0) {
                int node = i * Long.SIZE + Long.numberOfTrailingZeros(left);
                if (fits(run, node)) {
                    return node;
                }
                left &= left - 1;
            }
        }
        return NOWHERE;
    }

    private int fullestOfChanged(RunClass run, @Nullable NodeSet closed) {
        CapacitySearch known = run.search();
        int best = NOWHERE;
        boolean full = true;
        for (long i = known.fullSince; i < changes; i++) {
            int node = changed[(int) (i % CHANGES_MAX)];
            if (fits(run, node)) {
                full = false;
                if ((closed == null || !closed.has(node)) && fuller(node, best)) {
                    best = node;
                }
            }
        }
        if (full) {
            known.fullSince = changes;
        }
        return best;
    }

    private boolean fuller(int node, int other) {
        return other == NOWHERE
                || levels[node] < levels[other]
                || (levels[node] == levels[other] && node < other);
    }
}
