package io.runink.slice.validation;

import io.runink.api.slice.SliceMessage.Refused;
import io.runink.slice.deadletter.Violation;
import io.runink.spi.step.StepRows;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.jspecify.annotations.Nullable;

/**
 * Detects sources whose rows a node rejects entirely. The node's counts would hide such a source if
 * other sources supply valid rows.
 */
final class FullyRejectedSources {

    private final BitSet passed = new BitSet();
    private final Map<Integer, Tally> refused = new TreeMap<>();

    /** Counts a source's rejected rows and their violations until its first row passes. */
    private static final class Tally {
        private long rows;
        private final Map<String, Long> rules = new HashMap<>();
    }

    /** Records a rejected row. */
    void refuse(VectorSchemaRoot batch, int row, List<Violation> violations) {
        int source = StepRows.sources(batch).get(row);
        // A source with at least one accepted row is never reported.
        if (passed.get(source)) {
            return;
        }
        Tally tally = refused.computeIfAbsent(source, it -> new Tally());
        tally.rows++;
        for (Violation violation : violations) {
            if (violation.rule().action().rejects()) {
                tally.rules.merge(violation.rule().id(), 1L, Long::sum);
            }
        }
    }

    /** Records the sources of a batch's accepted rows. */
    void pass(VectorSchemaRoot batch, boolean @Nullable [] rejected) {
        int rows = batch.getRowCount();
        ByteBuffer sources =
                StepRows.sources(batch)
                        .getDataBuffer()
                        .nioBuffer(0, rows * Integer.BYTES)
                        .order(ByteOrder.LITTLE_ENDIAN);
        int last = -1;
        for (int row = 0; row < rows; row++) {
            int source = sources.getInt(row * Integer.BYTES);
            if (source != last && (rejected == null || !rejected[row])) {
                passed.set(source);
                last = source;
            }
        }
    }

    /** Returns the sources without accepted rows, provided that another source has some. */
    List<Refused> lost(String node) {
        return refused.entrySet().stream()
                .filter(it -> !passed.isEmpty() && !passed.get(it.getKey()))
                .map(it -> {
                    Tally tally = it.getValue();
                    String most =
                            tally.rules.entrySet().stream()
                                    .max(
                                            Map.Entry.<String, Long>comparingByValue()
                                                    .thenComparing(
                                                            Map.Entry.comparingByKey(
                                                                    Comparator.reverseOrder())))
                                    .orElseThrow()
                                    .getKey();
                    return new Refused(
                            node,
                            it.getKey(),
                            tally.rows,
                            most,
                            tally.rules.getOrDefault(most, 0L));
                })
                .toList();
    }
}
