package io.runink.compile.lowering;

import io.runink.api.dag.Node;
import io.runink.api.flow.ColumnFlow;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.Disclosure;
import io.runink.api.plugin.Plugins;
import io.runink.api.scenario.Tag;
import io.runink.compile.contract.Contracts;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.Problems;
import java.util.List;

/** Keeps personal values out of directory names, which permanent records repeat. */
public final class PartitionNameCheck {

    private PartitionNameCheck() {}

    /** Checks a scenario's topologically ordered nodes. */
    public static void check(
            List<LoweredNode> lowered, Contracts contracts, Plugins plugins, Problems problems) {
        if (!problems.none()) {
            return;
        }
        ColumnLabels labels =
                new ColumnLabels(
                        new ColumnFlow(
                                lowered.stream().map(LoweredNode::node).toList(),
                                lowered.stream().flatMap(it -> it.inflows().stream()).toList(),
                                contracts.all(),
                                ColumnFlow.installed(plugins)));
        for (LoweredNode node : lowered) {
            if (node.node() instanceof Node.Sink sink && sink.options().containsKey("partition")) {
                Disclosure.of(labels, sink).stream()
                        .filter(it -> it.kind() == Disclosure.Kind.FILE_NAME)
                        .findFirst()
                        .ifPresent(it -> report(it, node.vertex().tag(), problems));
            }
        }
    }

    private static void report(Disclosure found, Tag tag, Problems problems) {
        problems.add(
                CompileError.PERSONAL_PARTITION,
                tag.argument("partition").map(Tag.Argument::place).orElse(tag.place()),
                "partition column '%s' %s, which run records and receipts retain after an erasure"
                        .formatted(found.column().name(), found.problem()),
                "partition by another column, or mask this one first");
    }
}
