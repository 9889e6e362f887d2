package io.runink.slice.assembly;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class NeededColumnsTest {

    private static final List<String> ALL = List.of("id", "status", "amount", "note");

    private static Contract contract(String name, List<String> columns) {
        List<Field> fields =
                columns.stream()
                        .map(it ->
                                new Field(
                                        it,
                                        it,
                                        DataType.of(DataType.Kind.INT64),
                                        false,
                                        null,
                                        null))
                        .toList();
        return new Contract(name, "order", "1.0.0", "", name, fields, List.of(), null, null, null);
    }

    private static Node.Step step(String name, String key, String value, boolean enforced) {
        return new Node.Step(
                "first",
                new Node.Work.Plug(name, new TreeMap<>(Map.of(key, List.of(value)))),
                "Order",
                "Order",
                enforced);
    }

    private static Node.Step filter(String when) {
        return step("filter", "when", when, false);
    }

    /** Returns what a step needs if its rows take a route to a step that selects the ID. */
    private static Set<String> needed(Node.Step first, String when, Edge... more) {
        Edge in = new Edge("source", "first", Edge.Kind.ROWS, "Order");
        List<Edge> edges =
                new ArrayList<>(
                        List.of(
                                in,
                                new Edge("first", "ids", Edge.Kind.ROWS, "Order", when),
                                new Edge("ids", "out", Edge.Kind.ROWS, "Id")));
        edges.addAll(List.of(more));
        Dag dag =
                new Dag(
                        Dag.FORMAT,
                        "test",
                        "",
                        new TreeMap<>(),
                        List.of(contract("Order", ALL), contract("Id", List.of("id"))),
                        List.of(
                                new Node.Source("source", "csv://in", "Order", true),
                                first,
                                new Node.Step(
                                        "ids",
                                        new Node.Work.Plug("select", new TreeMap<>()),
                                        "Order",
                                        "Id",
                                        false),
                                new Node.Sink("out", "csv://out", "Id"),
                                new Node.Sink("copy", "csv://copy", "Order")),
                        edges,
                        List.of(),
                        new TreeMap<>());
        return new NeededColumns(dag).of(in);
    }

    @Test
    void stepsNeedWhatTheyReadAndWhatTheirConsumersNeed() {
        assertThat(needed(filter("status == 1"), "")).containsOnly("id", "status");
        assertThat(needed(filter("status == 1"), "amount > 0"))
                .containsOnly("id", "status", "amount");
        assertThat(needed(step("sort", "by", "amount desc", false), ""))
                .containsOnly("id", "amount");
        assertThat(needed(step("aggregate", "id", "sum(amount)", true), "")).containsOnly("amount");
    }

    @Test
    void aJoinNeedsItsKeysAndWhatItsConsumersNeed() {
        Edge second = new Edge("source", "first", Edge.Kind.ROWS, "Order");

        assertThat(needed(step("join", "on", "status = amount", false), "", second))
                .containsOnly("id", "status", "amount");
        assertThat(needed(step("join", "on", "status", true), "", second)).hasSameElementsAs(ALL);
    }

    @Test
    void aNodeThatMayRejectARowNeedsAllOfIt() {
        assertThat(needed(filter("1 / status == 1"), "")).hasSameElementsAs(ALL);
        assertThat(needed(filter("status == 1"), "1 / amount > 0")).hasSameElementsAs(ALL);
        assertThat(needed(step("filter", "when", "status == 1", true), "")).hasSameElementsAs(ALL);
        assertThat(needed(step("aggregate", "window.time", "status", false), ""))
                .hasSameElementsAs(ALL);
    }

    @Test
    void unknownStepsAndSinksNeedAllColumns() {
        assertThat(needed(step("other", "by", "id", false), "")).hasSameElementsAs(ALL);
        assertThat(
                        needed(
                                filter("status == 1"),
                                "",
                                new Edge("first", "copy", Edge.Kind.ROWS, "Order")))
                .hasSameElementsAs(ALL);
    }
}
