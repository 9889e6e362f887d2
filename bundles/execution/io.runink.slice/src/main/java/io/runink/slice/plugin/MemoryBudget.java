package io.runink.slice.plugin;

import io.runink.api.contract.Rule;
import io.runink.api.contract.RuleClass;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.dag.Node.Work.Plug;
import io.runink.api.plan.MemoryLayout;
import io.runink.api.plan.Resources;
import io.runink.api.slice.Claim;
import io.runink.spi.contract.CheckResources;
import io.runink.spi.spill.Spill;
import java.util.List;
import java.util.Set;

/**
 * Divides a slice's memory. Of 256 MiB, the heap gets 96 (set on the command line), batches 48,
 * outgoing edges 16 (set by the agent), and stateful operators 64; the JVM uses the rest. Stateful
 * operators are keyed rules and steps that spill. Each may take its share from the heap, from the
 * batch allocator, or from neither. SQL steps and rules share the native part of the {@link
 * MemoryLayout} instead.
 */
public final class MemoryBudget {

    /** The memory limit of a single-row check. */
    public static final long RECORD_CHECK_BYTES = 1 << 20;

    /** The memory of a step with little state. It is not taken from the stateful operators. */
    private static final long LIGHT_STEP_BYTES = 4 << 20;

    /** The name of the step, and the kind of the rule, that run in DuckDB. */
    private static final String SQL = "sql";

    /** The steps whose state is outside the heap and the allocator, and so may exceed both. */
    private static final Set<String> OFF_HEAP = Set.of("sort", "join", "aggregate", "deduplicate");

    private final SlicePlugins plugins;
    private final Spill spill;
    private final MemoryLayout layout;
    private final int stateful;
    private final int queries;

    public MemoryBudget(Claim claim, SlicePlugins plugins, Spill spill) {
        this.plugins = plugins;
        this.spill = spill;
        this.layout = MemoryLayout.of(claim.slice());
        boolean inTurn =
                claim.slice().nodes().stream()
                        .allMatch(it -> claim.dag().node(it) instanceof Node.Source);
        int operators = 0;
        int sql = 0;
        for (String name : claim.slice().nodes()) {
            Node node = claim.dag().node(name);
            int ownOperators = 0;
            int ownSql = 0;
            for (Rule rule : enforced(claim.dag(), node)) {
                ownOperators += rule.category() == RuleClass.KEYED_SET ? 1 : 0;
                ownSql += rule.kind().equals(SQL) ? 1 : 0;
            }
            if (node instanceof Node.Step step && step.work() instanceof Plug plug) {
                ownOperators += spills(plug.step()) ? 1 : 0;
                ownSql += plug.step().equals(SQL) ? 1 : 0;
            }
            // Each source of a group releases its state before the next is read.
            operators = inTurn ? Math.max(operators, ownOperators) : operators + ownOperators;
            sql = inTurn ? Math.max(sql, ownSql) : sql + ownSql;
        }
        stateful = operators;
        queries = sql;
    }

    private static List<Rule> enforced(Dag dag, Node node) {
        return switch (node) {
            case Node.Source source when source.enforced() ->
                    dag.contract(source.contract()).rules();
            case Node.Step step when step.enforced() -> dag.contract(step.output()).rules();
            default -> List.of();
        };
    }

    private boolean spills(String step) {
        return !SlicePlugins.PROGRAMS.contains(step) && !step.equals(SQL) && plugins.spills(step);
    }

    /** Returns the slice's scratch space. */
    public Spill spill() {
        return spill;
    }

    /** Returns the number of equal shares of the scratch space: one per query, one for the rest. */
    public int scratchShares() {
        return Math.max(1, queries + Math.min(1, stateful));
    }

    /** Returns the resources of a keyed rule. */
    public CheckResources keyed() {
        return new CheckResources(stateBytes(layout, stateful), spill);
    }

    private long queryBytes() {
        return layout.nativeBytes() / Math.max(1, queries);
    }

    /** Returns the memory limit of a step. */
    public long stepBytes(String step) {
        if (step.equals(SQL)) {
            return queryBytes();
        }
        if (OFF_HEAP.contains(step)) {
            // With the usual eighth, half of the memory beyond a default slice.
            long extra = Math.max(0, layout.jvmBytes() - Resources.STANDARD.memoryBytes());
            return stepBytes(layout, stateful) + extra / 8 * 3 / Math.max(1, stateful);
        }
        return plugins.spills(step) ? stepBytes(layout, stateful) : LIGHT_STEP_BYTES;
    }

    /** Returns the allocator's limit, which covers batches and the state of plugin steps. */
    public static long allocatorBytes(Claim claim) {
        MemoryLayout layout = MemoryLayout.of(claim.slice());
        boolean plugged =
                claim.slice().nodes().stream()
                        .map(claim.dag()::node)
                        .anyMatch(it -> it instanceof Node.Step s && s.work() instanceof Plug);
        return batchBytes(layout) + (plugged ? stepBytes(layout, 1) : 0);
    }

    /** Returns the memory for batches: about twenty times what typical rows need at once. */
    private static long batchBytes(MemoryLayout layout) {
        return layout.jvmBytes() / 16 * 3;
    }

    /**
     * Returns each stateful operator's share of a quarter of the slice's memory. In a 256 MiB
     * slice, the whole quarter holds 3.7 million keys.
     */
    private static long stateBytes(MemoryLayout layout, int operators) {
        return layout.jvmBytes() / 4 / Math.max(1, operators);
    }

    /**
     * Returns a spilling step's share of the same quarter, capped at an eighth of the slice's
     * memory. That is a third of the heap, which leaves the rest for rows in transit.
     */
    private static long stepBytes(MemoryLayout layout, int operators) {
        return Math.min(layout.jvmBytes() / 8, stateBytes(layout, operators));
    }
}
