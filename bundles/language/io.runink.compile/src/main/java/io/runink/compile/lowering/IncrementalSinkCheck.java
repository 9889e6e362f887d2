package io.runink.compile.lowering;

import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.IncrementalFlow;
import io.runink.api.plugin.Plugins;
import io.runink.api.scenario.Tag;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.Problems;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that outputs fed by an incremental source retain the rows of earlier runs. Overwriting is
 * an error for a sink, but only a warning for the dead-letter queue.
 */
public final class IncrementalSinkCheck {

    private final Plugins plugins;
    private final Problems problems;

    public IncrementalSinkCheck(Plugins plugins, Problems problems) {
        this.plugins = plugins;
        this.problems = problems;
    }

    /** Checks a scenario's topologically ordered nodes and its dead-letter queue. */
    public void check(List<LoweredNode> lowered, Optional<Tag> dlq) {
        List<Node> nodes = lowered.stream().map(LoweredNode::node).toList();
        List<Edge> edges = lowered.stream().flatMap(it -> it.inflows().stream()).toList();
        Map<String, String> reached = IncrementalFlow.of(nodes, edges, plugins);
        for (LoweredNode it : lowered) {
            String source = reached.get(it.node().name());
            Tag tag = it.vertex().tag();
            if (source != null && it.node() instanceof Node.Sink && replaces(tag)) {
                problems.add(
                        CompileError.ROWS_LOST,
                        tag.place(),
                        "each run replaces '"
                                + tag.text().orElse("")
                                + "', but source '"
                                + source
                                + "' reads only the rows added since the last run, so earlier"
                                + " rows would be lost",
                        remedy(tag));
            }
        }
        Optional<String> source = reached.values().stream().findFirst();
        dlq.filter(it -> source.isPresent() && replaces(it))
                .ifPresent(it ->
                        problems.warn(
                                CompileError.ROWS_LOST,
                                it.place(),
                                "each run replaces the dead-letter queue, and source '"
                                        + source.orElseThrow()
                                        + "' does not reread rejected rows",
                                "retain them with @dlq(\"json://"
                                        + directory(it)
                                        + "rejected/\", mode=\"append\")"));
    }

    /** Returns the path's leading {@code {name}/}, which separates environments, or "out/". */
    private static String directory(Tag tag) {
        String named =
                tag.text().orElse("").replaceFirst("(?s)^(?:[^:]+://(\\{[\\w-]+}/))?.*", "$1");
        return named.isEmpty() ? "out/" : named;
    }

    private Optional<ConnectorDescriptor> connector(Tag tag) {
        return tag.text()
                .flatMap(DatasetUri::parse)
                .flatMap(it -> plugins.descriptor(it.scheme(), "sink"));
    }

    private boolean replaces(Tag tag) {
        return connector(tag)
                .filter(it -> it.replaces(tag.text().orElse(""), tag.texts("mode")))
                .isPresent();
    }

    private String remedy(Tag tag) {
        return connector(tag).filter(ConnectorDescriptor::remote).isPresent()
                ? "specify mode=\"append\" or \"upsert\""
                : "add a file on each run, as in @sink(\"csv://out/all/\", mode=\"append\")";
    }
}
