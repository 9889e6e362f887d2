package io.runink.step.gather.block;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Contract;
import io.runink.spi.secret.Secrets;
import io.runink.spi.spill.Spill;
import io.runink.spi.step.StepContext;
import io.runink.spill.KeyPart;
import io.runink.tck.StepSuite;
import io.runink.tck.TemporarySpill;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.BigIntVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Covers the runs that stay in memory, which otherwise need a slice of gigabytes. */
final class BlockSortTest {

    private static final Contract KEY = StepSuite.contract("key int64");
    private static final int BATCH_ROWS = 4_000;

    @ParameterizedTest
    @CsvSource({"100, false", "500, true"})
    void shortRunsAreMergedInOrderAndSpillOnlyIfTheyExceedMemory(int batches, boolean spills)
            throws IOException {
        long[] keys = new Random(batches).longs((long) batches * BATCH_ROWS).toArray();
        LongStream.Builder sorted = LongStream.builder();
        TemporarySpill spill = new TemporarySpill();
        List<KeyPart> key = List.of(new KeyPart(0));
        BlockLayout layout = BlockLayout.of(KEY, _ -> true, key);
        try (BufferAllocator allocator = new RootAllocator();
                BlockSort sort = new BlockSort(context(spill, allocator), layout, key, 2 << 20)) {
            for (int from = 0; from < keys.length; from += BATCH_ROWS) {
                try (VectorSchemaRoot batch = VectorSchemaRoot.create(layout.schema(), allocator)) {
                    for (int row = 0; row < BATCH_ROWS; row++) {
                        ((BigIntVector) batch.getVector(0)).setSafe(row, keys[from + row]);
                    }
                    batch.setRowCount(BATCH_ROWS);
                    sort.add(batch);
                }
            }
            sort.emit(
                    layout.identity(),
                    batch -> {
                        try (batch) {
                            for (int row = 0; row < batch.getRowCount(); row++) {
                                sorted.add(((BigIntVector) batch.getVector(0)).get(row));
                            }
                        }
                    });
        }

        Arrays.sort(keys);
        assertThat(Arrays.mismatch(sorted.build().toArray(), keys)).isEqualTo(-1);
        assertThat(spill.written() > 0).isEqualTo(spills);
        assertThat(spill.written()).as("one pass").isLessThan(9L * keys.length);
    }

    private static StepContext context(Spill spill, BufferAllocator allocator) {
        return new StepContext(
                "sort",
                new TreeMap<>(),
                List.of(KEY),
                KEY,
                12 << 20,
                spill,
                Secrets.NONE,
                allocator);
    }
}
