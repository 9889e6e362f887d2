package io.runink.compile.lowering;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.api.error.Location;
import io.runink.api.scenario.Tag;
import io.runink.api.table.SinkColumns;
import io.runink.api.table.Tables;
import io.runink.compile.contract.Contracts;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.Problems;
import java.util.List;
import java.util.stream.Stream;

/** Checks the keys and columns of the sinks with mode {@code merge} or {@code history}. */
public final class TableSinkCheck {

    private TableSinkCheck() {}

    /** Checks a scenario's topologically ordered nodes. */
    public static void check(List<LoweredNode> lowered, Contracts contracts, Problems problems) {
        if (!problems.none()) {
            return;
        }
        SinkColumns columns =
                new SinkColumns(
                        lowered.stream().map(LoweredNode::node).toList(),
                        lowered.stream().flatMap(it -> it.inflows().stream()).toList(),
                        List.copyOf(contracts.all()));
        for (LoweredNode it : lowered) {
            if (it.node() instanceof Node.Sink sink && Tables.followsDeletes(sink)) {
                check(sink, it.vertex().tag(), columns, problems);
            }
        }
    }

    private static void check(Node.Sink sink, Tag tag, SinkColumns columns, Problems problems) {
        Contract contract = columns.contract(sink);
        if (columns.key(sink).isEmpty()) {
            problems.add(
                    CompileError.TABLE_MODE,
                    place(tag, "mode"),
                    "mode '%s' requires a key, but the rows of '%s' have none"
                            .formatted(tag.text("mode").orElse(""), sink.name()),
                    "add key=[\"COLUMN\"], or declare a @PrimaryKey that every step preserves");
        }
        List<String> names =
                contract.fields().stream()
                        .flatMap(it -> Stream.of(it.name(), it.sourceName()))
                        .toList();
        for (String option : List.of("key", "track", "at")) {
            for (String name : sink.options().getOrDefault(option, List.of())) {
                if (!names.contains(name)) {
                    problems.add(
                            CompileError.TABLE_MODE,
                            place(tag, option),
                            "'%s' specifies column '%s', which the rows of '%s' do not have"
                                    .formatted(option, name, sink.name()),
                            "use one of "
                                    + String.join(
                                            ", ",
                                            contract.fields().stream().map(Field::name).toList()));
                }
            }
        }
    }

    private static Location place(Tag tag, String option) {
        return tag.argument(option).map(Tag.Argument::place).orElse(tag.place());
    }
}
