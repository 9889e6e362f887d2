package io.runink.plan;

import io.runink.api.dag.Authority;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.herd.Herd;

/**
 * Decides whether a whole pipeline may run in one slice. Each slice is a JVM that loads and
 * compiles the same code, and isolating built-in code from itself protects only the files that it
 * is granted.
 */
final class SharedSlice {

    private SharedSlice() {}

    static boolean protectsNothing(Dag dag, Herd herd, PluginResolver needs) {
        return herd.sharesSlice()
                // Multiple sources are read sequentially, by slices that start in turn.
                && dag.nodes(Node.Source.class).count() == 1
                && dag.nodes().stream().allMatch(it -> plain(dag, it) && needs.builtIn(it));
    }

    private static boolean plain(Dag dag, Node node) {
        Authority authority = dag.authority(node.name());
        return authority.secrets().isEmpty()
                && authority.hosts().isEmpty()
                && StepFusion.command(node).isEmpty()
                && !(node instanceof Node.Step step && step.work() instanceof Node.Work.Call);
    }
}
