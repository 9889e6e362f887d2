package io.runink.step.gather.block;

import io.runink.api.contract.Contract;
import io.runink.spi.step.StepRows;
import io.runink.spill.KeyPart;
import io.runink.spill.RowCodec;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.apache.arrow.vector.types.pojo.Schema;

/**
 * The columns of an input that its blocks store. A block has a row count, two {@link Lane lanes} of
 * row sizes, the lanes of each column, and padding. The format is only for memory and scratch
 * space.
 *
 * @param stored the indexes of the stored columns
 * @param emitted whether a column counts toward the size of an output batch, which a mere key does
 *     not
 */
public record BlockLayout(Schema schema, int[] stored, IntPredicate emitted) {

    /** Short values are read as whole words, which may extend beyond the last one. */
    static final int PADDING = 16;

    /** The width of a decimal. */
    static final int WIDE = 16;

    /** Returns the layout that stores the emitted columns and the key. */
    public static BlockLayout of(Contract input, IntPredicate emitted, List<KeyPart> key) {
        Schema schema = StepRows.schema(input);
        IntPredicate inKey = column -> key.stream().anyMatch(it -> it.column() == column);
        return new BlockLayout(
                schema,
                IntStream.range(0, schema.getFields().size()).filter(emitted.or(inKey)).toArray(),
                emitted);
    }

    /**
     * Returns the size at which a block is full. Eight fit in a page, so little of that is wasted.
     */
    public static int blockBytes(long memoryBytes) {
        return Math.clamp(memoryBytes / 32, 1 << 10, 256 << 10);
    }

    /** Returns the most rows in a block. Nulls take space too, so it has at most 65,536 values. */
    int blockRows() {
        return Math.clamp((1 << 16) / columns(), 1, Blocks.ROWS_MAX);
    }

    int columns() {
        return schema.getFields().size();
    }

    int width(int column) {
        return RowCodec.widthOf(schema.getFields().get(column));
    }

    /** Returns the mapping of every column to its own index. */
    public int[] identity() {
        return IntStream.range(0, columns()).toArray();
    }
}
