package io.runink.synth.contract;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import java.util.HashSet;
import java.util.Set;

/**
 * The contracts that the pipeline enforces on an unmodified generated row. This covers the source
 * and every decoding or validating step, up to the first step that changes values. A location is a
 * path of columns: empty for the row itself, or {@code payload} for the content of that column.
 *
 * @param enforced the locations whose contract's rules are enforced
 * @param decoded the columns whose content a step decodes
 */
public record Enforcement(Set<String> enforced, Set<String> decoded) {

    public Enforcement {
        enforced = Set.copyOf(enforced);
        decoded = Set.copyOf(decoded);
    }

    public static Enforcement of(Dag dag, Node.Source source) {
        Set<String> enforced = new HashSet<>();
        Set<String> decoded = new HashSet<>();
        if (source.enforced()) {
            enforced.add("");
        }
        follow(dag, source.name(), source.contract(), "", enforced, decoded);
        return new Enforcement(enforced, decoded);
    }

    private static void follow(
            Dag dag,
            String node,
            String contract,
            String place,
            Set<String> enforced,
            Set<String> decoded) {
        for (Edge edge : dag.edges()) {
            if (!edge.from().equals(node) || edge.kind() == Edge.Kind.REJECTIONS) {
                continue;
            }
            if (!(dag.node(edge.to()) instanceof Node.Step step)
                    || !step.input().equals(contract)) {
                continue;
            }
            String next;
            if (step.work() instanceof Node.Work.Decode decode) {
                next = inside(place, decode.column());
                decoded.add(next);
            } else if (checks(step) && step.output().equals(contract)) {
                next = place;
            } else {
                continue;
            }
            if (step.enforced()) {
                enforced.add(next);
            }
            follow(dag, step.name(), step.output(), next, enforced, decoded);
        }
    }

    /** Whether a step only passes or rejects rows, without changing them. */
    private static boolean checks(Node.Step step) {
        return step.work() instanceof Node.Work.Validate
                || (step.work() instanceof Node.Work.Plug plug && plug.step().equals("references"));
    }

    /** Returns the location of a column's content. */
    static String inside(String place, String column) {
        return place.isEmpty() ? column : place + "/" + column;
    }
}
