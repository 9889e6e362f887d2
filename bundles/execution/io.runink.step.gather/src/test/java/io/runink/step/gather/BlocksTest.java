package io.runink.step.gather;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Contract;
import io.runink.spill.KeyPart;
import io.runink.step.gather.block.BlockLayout;
import io.runink.step.gather.block.BlockStore;
import io.runink.step.gather.block.BlockWindow;
import io.runink.step.gather.block.BlockWriter;
import io.runink.step.gather.block.Blocks;
import io.runink.step.gather.block.HashIndex;
import io.runink.step.gather.rows.JoinKeys;
import io.runink.tck.StepSuite;
import io.runink.tck.StepSuite.Feed;
import io.runink.tck.StepSuite.Outcome;
import io.runink.tck.StepSuite.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The cases that random rows do not reach. */
final class BlocksTest {
    private static final Contract ROWS = StepSuite.contract("k int64", "s string");

    private static Table table(List<String> keys, String text) {
        return new Table(
                ROWS, keys.stream().map(it -> List.<@Nullable String>of(it, text)).toList());
    }

    @Test
    void keysWithOneHashAreDistinguished() throws IOException {
        List<KeyPart> key = List.of(new KeyPart(0));
        BlockLayout layout = BlockLayout.of(ROWS, _ -> true, key);
        try (BufferAllocator allocator = new RootAllocator();
                VectorSchemaRoot batch =
                        StepSuite.batch(table(List.of("7", "8", "7"), ""), 0, 0, 3, allocator);
                BlockStore store = new BlockStore(layout, 1 << 20);
                BlockWindow probe = new BlockWindow(layout)) {
            new BlockWriter(layout, 1 << 20)
                    .write(
                            batch,
                            (bytes, at, length) -> {
                                store.add(bytes, at);
                                probe.load(bytes, at, length);
                            });
            try (HashIndex index = new HashIndex(store, probe, new JoinKeys(key, key), () -> 0)) {
                int[] places = new int[3];
                index.find(Blocks.first(1), 3, places);
                assertThat(places).containsExactly(0, 1, 0);
                assertThat(index.next(0, Blocks.first(1))).isEqualTo(2);
                assertThat(index.next(1, Blocks.first(1) + 1)).isEqualTo(-1);
            }
        }
    }

    @Test
    void rowsLargerThanAPageAreSortedAmongSmallOnes() throws IOException {
        List<List<@Nullable String>> rows = new ArrayList<>();
        for (int i = 0; i < 24; i++) {
            rows.add(List.of("" + (i * 7 % 24), ("" + (i % 10)).repeat(i % 4 == 1 ? 3 << 20 : i)));
        }
        Outcome outcome =
                new StepSuite(new SortSteps(), 16 << 20)
                        .run(
                                Map.of("by", List.of("k")),
                                ROWS,
                                List.of(new Table(ROWS, rows)),
                                Feed.ALTERNATING,
                                1);
        rows.sort(Comparator.comparing(it -> Long.valueOf(String.valueOf(it.getFirst()))));
        assertThat(outcome.spilledBytes()).isPositive();
        assertThat(outcome.rows().equals(rows)).isTrue();
    }

    @Test
    void manySmallBatchesDoNotMakeAJoinSpill() throws IOException {
        Table table =
                table(
                        IntStream.range(0, 3000).mapToObj(Integer::toString).toList(),
                        "x".repeat(100));
        Outcome outcome =
                new StepSuite(new JoinSteps(), 1 << 20)
                        .run(
                                Map.of("on", List.of("k")),
                                ROWS,
                                List.of(table, table),
                                Feed.LAST_INPUT_FIRST,
                                1);
        assertThat(outcome.rows()).isEqualTo(table.rows());
        assertThat(outcome.spilledBytes()).isZero();
    }

    @Test
    void stringsThatEachStartAPageAreCompared() throws IOException {
        List<List<@Nullable String>> rows =
                List.of(List.of("1", "b".repeat(9000)), List.of("1", "a".repeat(9000)));
        Outcome outcome =
                new StepSuite(new SortSteps(), 64 << 10)
                        .run(Map.of("by", List.of("s")), ROWS, new Table(ROWS, rows));
        assertThat(outcome.lines()).containsExactly(2L, 1L);
    }
}
