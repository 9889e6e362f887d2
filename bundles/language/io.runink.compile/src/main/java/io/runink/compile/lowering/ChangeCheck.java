package io.runink.compile.lowering;

import io.runink.api.contract.Contract;
import io.runink.api.contract.RuleClass;
import io.runink.api.dag.Node;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.table.SinkColumns;
import io.runink.api.table.Tables;
import io.runink.compile.contract.Contracts;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.Problems;
import io.runink.spi.change.ChangeConnector;
import io.runink.spi.connector.ColumnNames;
import io.runink.support.run.ChangeConsumers;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Checks that the sources with {@code changes}, and the nodes after them, lose no change. */
public final class ChangeCheck {

    /** The steps that map one row to at most one, and report the rows that they filter. */
    private static final List<String> STEPS =
            List.of("cast", "default", "derive", "filter", "mask", "rename", "select");

    private final List<Node> nodes;
    private final Contracts contracts;
    private final SinkColumns columns;
    private final Problems problems;

    private ChangeCheck(List<LoweredNode> lowered, Contracts contracts, Problems problems) {
        this.nodes = lowered.stream().map(LoweredNode::node).toList();
        this.contracts = contracts;
        this.columns =
                new SinkColumns(
                        nodes,
                        lowered.stream().flatMap(it -> it.inflows().stream()).toList(),
                        List.copyOf(contracts.all()));
        this.problems = problems;
    }

    /** Checks a scenario's topologically ordered nodes. */
    public static void check(List<LoweredNode> lowered, Contracts contracts, Problems problems) {
        if (problems.none()
                && lowered.stream()
                        .anyMatch(it ->
                                it.node() instanceof Node.Source source
                                        && !source.changes().isEmpty())) {
            lowered.forEach(new ChangeCheck(lowered, contracts, problems)::check);
        }
    }

    private void check(LoweredNode at) {
        if (at.node() instanceof Node.Source source) {
            if (!source.changes().isEmpty()) {
                source(at, source);
            }
        } else if (columns.changeSource(at.node().name()).isPresent()) {
            afterLatest(at);
        }
    }

    private void source(LoweredNode at, Node.Source source) {
        Stream.of("take", "query", ConnectorDescriptor.SINCE)
                .filter(source.options().keySet()::contains)
                .forEach(
                        it -> add(at, "has both 'changes' and '" + it + "'", "remove one of them"));
        String group = ChangeConsumers.group(source);
        nodes.stream()
                .filter(it ->
                        it instanceof Node.Source other
                                && other.changes().isEmpty()
                                && ChangeConsumers.group(other).equals(group))
                .findFirst()
                .ifPresent(it ->
                        add(
                                at,
                                "shares its group with '" + it.name() + "', which lacks 'changes'",
                                "add the option there, or use separate groups"));
        Contract contract = contracts.get(source.contract());
        if (source.changes().equals("latest")) {
            if (contract.key().isEmpty()) {
                add(
                        at,
                        "has changes=\"latest\", but its contract has no key",
                        "declare the table's @PrimaryKey");
            }
            return;
        }
        if (!new ColumnNames(contract.fields()).all().contains(ChangeConnector.KIND)) {
            add(
                    at,
                    "has changes=\"all\", so its deleted rows would look like inserted ones",
                    "add @Name(source=\"change.kind\") String changeKind to the contract");
        }
        contract.rules().stream()
                .filter(it -> it.category() == RuleClass.KEYED_SET && it.action().rejects())
                .findFirst()
                .ifPresent(it ->
                        add(
                                at,
                                "has changes=\"all\", so rule '"
                                        + it.id()
                                        + "' would reject valid changes",
                                "use a contract without primary, unique and foreign keys"));
    }

    private void afterLatest(LoweredNode at) {
        List<String> key = columns.sourceKey(at.node().name());
        if (at.node() instanceof Node.Step step
                && step.work() instanceof Node.Work.Plug plug
                && plug.step().equals(ForeignKeys.STEP)) {
            add(
                    at,
                    "checks a foreign key, but a run has only the changed rows",
                    "remove the foreign key from the contract, and declare it in the target");
        } else if (at.inflows().size() > 1
                || (at.node() instanceof Node.Step step && !passesDeletions(step))) {
            add(
                    at,
                    "cannot pass on the deletions of changes=\"latest\"",
                    "use one input and only the steps "
                            + String.join(", ", STEPS)
                            + ", or transform the copy in another scenario");
        } else if (!at.inflows().getFirst().when().isEmpty()) {
            add(
                    at,
                    "has a condition, so a changed row could remain in two branches",
                    "begin each branch with the step 'filter'");
        } else if (key.isEmpty()) {
            if (!columns.sourceKey(at.inflows().getFirst().from()).isEmpty()) {
                add(
                        at,
                        "does not preserve the key by which changes are applied",
                        "retain the key columns; they may be renamed, pseudonymized or tokenized");
            }
        } else if (at.node() instanceof Node.Sink sink) {
            if (!Tables.followsDeletes(sink)) {
                add(
                        at,
                        "cannot apply the deletions of changes=\"latest\"",
                        "use mode=\"merge\" or \"history\", or append the rows of changes=\"all\"");
            } else if (!Set.copyOf(columns.key(sink)).equals(Set.copyOf(key))) {
                add(
                        at,
                        "has another key than the source of its changes",
                        "use the key " + String.join(", ", key));
            }
        }
    }

    private static boolean passesDeletions(Node.Step step) {
        return switch (step.work()) {
            case Node.Work.Validate _, Node.Work.Mask _ -> true;
            case Node.Work.Plug plug -> STEPS.contains(plug.step());
            case Node.Work.Call _, Node.Work.Decode _ -> false;
        };
    }

    private void add(LoweredNode at, String problem, String remedy) {
        problems.add(
                CompileError.CHANGES,
                at.vertex().tag().place(),
                "'" + at.node().name() + "' " + problem,
                remedy);
    }
}
