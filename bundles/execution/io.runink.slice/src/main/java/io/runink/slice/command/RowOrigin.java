package io.runink.slice.command;

import io.runink.spi.step.StepRows;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.BigIntVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.IntVector;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Determines the origin (source and line) of rows that a command wrote: the origin that the command
 * passed through, or otherwise line 0 of its first upstream source.
 *
 * @param node the name of the command's node
 * @param first the first upstream source
 * @param known all upstream sources
 */
public record RowOrigin(String node, int first, Set<Integer> known) {

    /**
     * Adds the line and source columns.
     *
     * @param text the schema of the rows
     * @param lines the line that the command wrote for each row, or null
     * @param sources the source that the command wrote for each row, or null
     * @param into the other columns, to which the two are appended
     */
    void add(
            Schema text,
            int rows,
            IntFunction<@Nullable Long> lines,
            IntFunction<@Nullable Long> sources,
            BufferAllocator allocator,
            List<FieldVector> into) {
        int columns = into.size();
        BigIntVector line = (BigIntVector) text.getFields().get(columns).createVector(allocator);
        into.add(line);
        IntVector source = (IntVector) text.getFields().get(columns + 1).createVector(allocator);
        into.add(source);
        line.allocateNew(rows);
        source.allocateNew(rows);
        for (int row = 0; row < rows; row++) {
            Long number = lines.apply(row);
            line.set(row, number == null ? 0 : number);
            source.set(row, source(sources.apply(row)));
        }
        line.setValueCount(rows);
        source.setValueCount(rows);
    }

    /** Validates the source that the command wrote for a row; defaults to the first source. */
    int source(@Nullable Long source) {
        if (source == null) {
            return first;
        }
        if (source < 0 || source > Integer.MAX_VALUE || !known.contains(source.intValue())) {
            throw CommandOutput.unfit(
                    node,
                    "a row from source '" + source + "'",
                    "the '" + StepRows.SOURCE + "' of one of its input rows");
        }
        return source.intValue();
    }
}
