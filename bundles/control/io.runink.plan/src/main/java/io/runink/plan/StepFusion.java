package io.runink.plan;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.dag.Program;
import io.runink.api.herd.Herd;
import io.runink.api.plan.SlicePlan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Fuses steps into slices. A step that requires a dedicated slice separates its upstream steps from
 * its downstream steps: if they shared a slice, the two slices would deadlock waiting for each
 * other's rows. Steps with the same secrets are fused if neither reads from the other.
 */
final class StepFusion {

    /**
     * The steps of one slice.
     *
     * @param name the suggested slice name
     * @param reason a human-readable reason for the slice boundary
     */
    record Group(String name, List<Node.Step> steps, String reason) {

        private Group and(Group equal) {
            return new Group(
                    name, Stream.concat(steps.stream(), equal.steps.stream()).toList(), reason);
        }
    }

    private final Dag dag;
    private final Herd herd;
    private final PluginResolver needs;

    /** The number of steps with a dedicated slice on the longest path to each node. */
    private final Map<String, Integer> depths = new HashMap<>();

    StepFusion(Dag dag, Herd herd, PluginResolver needs) {
        this.dag = dag;
        this.herd = herd;
        this.needs = needs;
    }

    /** Returns the command that a node runs, if any. */
    static Optional<SlicePlan.Command> command(Node node) {
        return Program.of(node).map(StepFusion::command);
    }

    /**
     * A plan treats every argument with a slash as a file, so it omits the others, such as URLs.
     */
    private static SlicePlan.Command command(Program program) {
        List<String> argv = new ArrayList<>(List.of(program.name()));
        program.argv().stream()
                .skip(1)
                .forEach(it ->
                        argv.add(it.contains("/") && !program.files().contains(it) ? "…" : it));
        List<String> extra = new ArrayList<>(program.files());
        extra.removeAll(new SlicePlan.Command(argv).files());
        return new SlicePlan.Command(argv, extra);
    }

    /** Returns the groups in topological order. */
    List<Group> groups() {
        Map<String, List<Edge>> into = new HashMap<>();
        for (Edge edge : dag.edges()) {
            into.computeIfAbsent(edge.to(), to -> new ArrayList<>()).add(edge);
        }
        SortedMap<Integer, List<Node.Step>> shared = new TreeMap<>();
        SortedMap<Integer, SequencedMap<String, Group>> separate = new TreeMap<>();
        for (Node.Step step : dag.nodes(Node.Step.class).toList()) {
            int depth = 0;
            for (Edge edge : into.getOrDefault(step.name(), List.of())) {
                depth = Math.max(depth, depths.getOrDefault(edge.from(), 0));
            }
            String reason = reasonAgainstFusion(step);
            depths.put(step.name(), reason.isEmpty() ? depth : depth + 1);
            if (reason.isEmpty()) {
                shared.computeIfAbsent(depth, it -> new ArrayList<>()).add(step);
            } else {
                separate.computeIfAbsent(depth, it -> new LinkedHashMap<>())
                        .merge(
                                sharesSecrets(step) ? reason : step.name(),
                                new Group(step.name(), List.of(step), reason),
                                Group::and);
            }
        }
        List<Group> groups = new ArrayList<>();
        int last = Math.max(last(shared), last(separate));
        for (int depth = 0; depth <= last; depth++) {
            List<Node.Step> together = shared.getOrDefault(depth, List.of());
            if (!together.isEmpty()) {
                groups.add(new Group("steps", together, reason(together)));
            }
            groups.addAll(separate.getOrDefault(depth, new LinkedHashMap<>()).values());
        }
        return groups;
    }

    private static int last(SortedMap<Integer, ?> byDepth) {
        return byDepth.isEmpty() ? -1 : byDepth.lastKey();
    }

    private static String reason(List<Node.Step> together) {
        return together.size() == 1
                ? "it runs the contract's code and has no file access"
                : "these steps run the same contract's code and have no file access";
    }

    private List<String> secrets(Node.Step step) {
        return dag.authority(step.name()).secrets();
    }

    /** Returns whether a step may be fused with others that have the same secrets. */
    private boolean sharesSecrets(Node.Step step) {
        return !secrets(step).isEmpty()
                && !herd.slicePerStep()
                && command(step).isEmpty()
                && !needs.wantsMemory(step);
    }

    /** Returns why a step requires a dedicated slice, or an empty string if it does not. */
    private String reasonAgainstFusion(Node.Step step) {
        if (command(step).isPresent()) {
            return "only this slice starts a program"
                    + AuthorityPlanner.given(dag.authority(step.name()));
        }
        if (herd.slicePerStep()) {
            return "herd '" + herd.name() + "' requires one slice per step";
        }
        if (needs.wantsMemory(step)) {
            return "only this slice needs more than the default memory";
        }
        List<String> secrets = secrets(step);
        return secrets.isEmpty()
                ? ""
                : "only this slice receives the secret"
                        + (secrets.size() > 1 ? "s " : " ")
                        + String.join(", ", secrets);
    }
}
