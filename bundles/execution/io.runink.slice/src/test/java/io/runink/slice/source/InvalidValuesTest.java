package io.runink.slice.source;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Contract;
import io.runink.api.dag.Dag;
import io.runink.api.slice.RepairedColumn;
import io.runink.api.slice.Repairs;
import io.runink.slice.Fixture;
import io.runink.slice.deadletter.Rejector;
import io.runink.slice.pipeline.Counters;
import io.runink.slice.pipeline.SelfTime;
import io.runink.slice.pipeline.Stage;
import io.runink.slice.repair.RepairedRows;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.junit.jupiter.api.Test;

final class InvalidValuesTest {

    private final Contract contract = Fixture.order();
    private final Dag dag = Fixture.dag("json://in.json", "json://out.json", null);
    private final List<String> rejected = new ArrayList<>();

    private final Stage queue =
            new Stage() {
                @Override
                public void accept(VectorSchemaRoot batch) {
                    try (batch) {
                        rejected.addAll(batch.contentToTSVString().lines().skip(1).toList());
                    }
                }

                @Override
                public void end() {}
            };

    @Test
    void anInvalidValueViolatesTheTypeRuleUntilItIsRepaired() throws IOException {
        try (BufferAllocator allocator = new RootAllocator()) {
            Counters counters = new Counters("orders", new SelfTime());
            Rejector rejector = new Rejector(dag, contract, counters, allocator, queue, null);
            SourceBatch rows = repairingLine3(rejector, allocator);
            rows.file(0, 10);
            assertThat(rows.acceptsInvalid()).isTrue();
            for (int line = 1; line <= 3; line++) {
                rows.begin(line);
                rows.set(0, ("o" + line).getBytes(UTF_8), 0, 2);
                if (line == 2) {
                    rows.setInvalid(3, null, "a formula without a saved result");
                } else {
                    rows.setInvalid(1, "#N/A", "the error #N/A");
                }
                rows.end();
            }
            try (VectorSchemaRoot passed = rows.take(allocator)) {
                assertThat(passed.getRowCount()).isOne();
                assertThat(passed.contentToTSVString()).contains("o3\tBUY");
            }
            rejector.flush();
        }
        assertThat(rejected).hasSize(2);
        assertThat(rejected.get(0)).contains("o1", "side.type", "a value, not the error #N/A");
        assertThat(rejected.get(1)).contains("o2", "lots.type", "without a saved result");
    }

    private SourceBatch repairingLine3(Rejector rejector, BufferAllocator allocator) {
        SourceRows rows =
                new SourceRows(
                        contract,
                        new ValueNormalizer(contract.fields(), Map.of()),
                        rejector,
                        new SourceNames(
                                "orders", contract, false, OverwrittenColumns.NONE, _ -> {}),
                        0,
                        Long.MAX_VALUE,
                        allocator);
        Repairs.Change change =
                new Repairs.Change(
                        List.of(),
                        new Repairs.Rows(new TreeMap<>(Map.of("", new long[] {3}))),
                        new TreeMap<>(Map.of("side", "'BUY'")));
        Repairs repairs = new Repairs(List.of(), null, Repairs.Rows.NONE, List.of(change));
        return new RepairedRows(
                "orders", contract, rows, repairs, RepairedColumn.of(dag, contract));
    }
}
