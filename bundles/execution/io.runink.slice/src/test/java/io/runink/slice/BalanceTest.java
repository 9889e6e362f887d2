package io.runink.slice;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Action;
import io.runink.api.contract.StepFunction.Cardinality;
import io.runink.api.dag.Node;
import io.runink.api.run.RowBalance;
import io.runink.slice.pipeline.RowIdentities;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Control totals match for any pipeline, unless it loses or duplicates a row. */
final class BalanceTest {

    private static final List<String> NAMES =
            List.of("a", "b", "drop", "reject", "quarantine", "keep", "leave", "c");

    @TempDir Path folder;

    private static String[] rows(Random random, int count, List<String> names) {
        List<String> rows = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String name = names.get(random.nextInt(names.size()));
            rows.add(
                    random.nextInt(15) == 0
                            ? "no row"
                            : "{\"id\":" + random.nextInt(500) + ",\"name\":\"" + name + "\"}");
        }
        return rows.toArray(String[]::new);
    }

    private TestPipeline pipeline(Random random) throws Exception {
        return new TestPipeline(folder)
                .contract(ConservationTest.item("Item", Action.QUARANTINE))
                .contract(ConservationTest.item("Dropping", Action.DROP))
                .code(ConservationTest.SOURCE)
                .with(agent -> agent.with(Map.of("batch-rows", "" + (20 + random.nextInt(200)))));
    }

    /** A node whose output is not connected yet. */
    private record End(String node, String contract) {}

    /** Appends a random step to one or two of the ends. */
    private static void grow(TestPipeline pipeline, List<End> ends, Random random, int number) {
        End from = ends.remove(random.nextInt(ends.size()));
        String name = "S" + number;
        String out = random.nextBoolean() ? "Item" : "Dropping";
        int kind = random.nextInt(5);
        Node.Work work =
                switch (kind) {
                    case 0 -> new Node.Work.Validate();
                    case 1 -> new Node.Work.Mask(List.of("name"));
                    case 2 -> new Node.Work.Plug("each", new TreeMap<>());
                    case 3 -> new Node.Work.Call("Orders", "some", Cardinality.OPTIONAL);
                    default -> new Node.Work.Call("Orders", "many", Cardinality.LIST);
                };
        String contract = kind < 3 ? from.contract() : out;
        pipeline.step(name, work, from.contract(), contract, kind != 1 && kind != 2);
        String when = random.nextInt(3) == 0 ? "id < " + random.nextInt(500) : "";
        pipeline.edge(from.node(), name, from.contract(), when);
        ends.add(new End(name, contract));
        if (random.nextInt(3) == 0) {
            // Its rows also go to another branch.
            ends.add(from);
        } else if (ends.size() > 1 && ends.getFirst().contract().equals(from.contract())) {
            End other = ends.removeFirst();
            pipeline.edge(other.node(), name, other.contract());
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void whatPipelinesDoWithRowsBalances(long seed) throws Exception {
        Random random = new Random(seed);
        TestPipeline pipeline = pipeline(random);
        List<End> ends = new ArrayList<>();
        for (int i = 0; i <= random.nextInt(2); i++) {
            pipeline.source("R" + i, "Item", true, rows(random, 700, NAMES));
            ends.add(new End("R" + i, "Item"));
        }
        int steps = 2 + random.nextInt(4);
        for (int i = 0; i < steps; i++) {
            grow(pipeline, ends, random, i);
        }
        for (int i = 0; i < ends.size(); i++) {
            pipeline.sink("out" + i, ends.get(i).contract());
            pipeline.edge(ends.get(i).node(), "out" + i, ends.get(i).contract());
        }
        pipeline.run();
        assertThat(pipeline.faults()).isEmpty();
        assertThat(pipeline.balance().nodes().getFirst().in().rows()).isEqualTo(700);
        assertThat(pipeline.balance().edges()).allMatch(it -> it.left().identified());
        assertThat(pipeline.balance().edges()).anyMatch(it -> it.left().rows() > 0);
    }

    /** Returns the faults detected when a step silently drops or duplicates rows. */
    private List<RowBalance.Fault> faults(String... names) throws Exception {
        Random random = new Random(7);
        List<String> rows =
                new ArrayList<>(List.of(rows(random, 300, List.of("a", "drop", "reject"))));
        for (String name : names) {
            rows.add(random.nextInt(300), "{\"id\":1,\"name\":\"" + name + "\"}");
        }
        return pipeline(random)
                .contract(ConservationTest.item("Any", Action.OBSERVE))
                .source("rows", "Any", true, rows.toArray(String[]::new))
                .step("Each", new Node.Work.Plug("each", new TreeMap<>()), "Any", "Any", false)
                .sink("out", "Any")
                .edge("rows", "Each", "Any")
                .edge("Each", "out", "Any")
                .run()
                .faults();
    }

    @Test
    void aLostRowAndADoubledOneAreNoticed() throws Exception {
        assertThat(faults("lose"))
                .singleElement()
                .satisfies(it -> {
                    assertThat(it.where()).isEqualTo("node 'Each'");
                    assertThat(it.went().rows()).isEqualTo(it.came().rows() - 1);
                });
        assertThat(faults("twice"))
                .singleElement()
                .satisfies(it -> assertThat(it.went().rows()).isEqualTo(it.came().rows() + 1));
    }

    @Test
    void oneThatIsLostForOneThatIsDoubledIsNoticed() throws Exception {
        assertThat(faults("lose", "twice"))
                .singleElement()
                .satisfies(it -> assertThat(it.went().rows()).isEqualTo(it.came().rows()));
    }

    @Test
    void theSameRowsHaveTheSameTotalInAnyOrder() {
        long forward = 0;
        long backward = 0;
        for (int i = 0; i < 1_000; i++) {
            forward += RowIdentities.of(i % 3, i);
            backward += RowIdentities.of((999 - i) % 3, 999 - i);
        }
        assertThat(forward).isEqualTo(backward);
        // A plain sum of the positions would be equal.
        assertThat(RowIdentities.of(0, 1) + RowIdentities.of(0, 4))
                .isNotEqualTo(RowIdentities.of(0, 2) + RowIdentities.of(0, 3));
        assertThat(RowIdentities.of(0, 1)).isNotEqualTo(RowIdentities.of(1, 0));
    }
}
