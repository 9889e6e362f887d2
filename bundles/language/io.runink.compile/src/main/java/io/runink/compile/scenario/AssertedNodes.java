package io.runink.compile.scenario;

import io.runink.api.error.EditDistance;
import io.runink.api.scenario.Scenario;
import io.runink.api.scenario.Tag;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.Problems;
import io.runink.compile.diagnostic.SourcePositions;
import io.runink.compile.diagnostic.SourceText;
import io.runink.compile.graph.FlowGraph;
import io.runink.compile.graph.Vertex;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks that every node that an assertion refers to with {@code rows["node"]} exists. */
public final class AssertedNodes {

    /** Matches {@code rows} indexed by a literal, or a member access that is not a call. */
    private static final Pattern NODE =
            Pattern.compile(
                    "\\brows\\s*(?:\\[\\s*(?:\"([^\"\\\\]*)\"|'([^'\\\\]*)')\\s*\\]"
                            + "|\\.\\s*([A-Za-z_][A-Za-z0-9_]*+)(?!\\s*\\())");

    private AssertedNodes() {}

    /** Reports each referenced node that does not exist. */
    public static void check(
            Scenario scenario, List<Vertex> graph, SourcePositions places, Problems problems) {
        Set<String> nodes = new TreeSet<>(graph.stream().map(Vertex::name).toList());
        nodes.add(FlowGraph.DLQ);
        for (Tag tag : scenario.tags("assert").toList()) {
            for (Tag.Argument argument : tag.arguments()) {
                if (argument.value() instanceof Tag.Value.Text text) {
                    check(SourceText.of(argument, text.text()), nodes, places, problems);
                }
            }
        }
    }

    private static void check(
            SourceText written, Set<String> nodes, SourcePositions places, Problems problems) {
        Matcher matcher = NODE.matcher(written.text());
        while (matcher.find()) {
            int group = matcher.group(1) != null ? 1 : matcher.group(2) != null ? 2 : 3;
            String node = Objects.requireNonNull(matcher.group(group));
            if (!nodes.contains(node)) {
                problems.add(
                        CompileError.ASSERTION,
                        written.place(places, matcher.start(group)),
                        "'" + written.text() + "': the scenario has no node '" + node + "'",
                        EditDistance.nearest(node, nodes)
                                .map(near -> "did you mean '" + near + "'?")
                                .orElseGet(() -> "use one of " + String.join(", ", nodes)));
            }
        }
    }
}
