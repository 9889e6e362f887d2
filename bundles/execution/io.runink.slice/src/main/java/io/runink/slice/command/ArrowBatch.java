package io.runink.slice.command;

import io.runink.spi.spill.Spill;
import io.runink.spi.spill.SpillFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.apache.arrow.flatbuf.Buffer;
import org.apache.arrow.flatbuf.FieldNode;
import org.apache.arrow.flatbuf.Message;
import org.apache.arrow.flatbuf.RecordBatch;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.TypeLayout;
import org.apache.arrow.vector.types.pojo.Field;

/**
 * A record batch written by an external program. Buffers are laid out column by column, so even the
 * first row requires the last buffer. The buffers of the required columns are therefore stored in
 * memory or, if they are large, in scratch space.
 */
final class ArrowBatch implements AutoCloseable {

    /** Larger batches go to scratch space. This is half the batch memory of a standard slice. */
    private static final long HELD_BYTES_MAX = 40L << 20;

    private final RecordBatch header;
    private final List<Column> columns = new ArrayList<>();
    private final Map<Range, PagedBuffer> parts = new HashMap<>();
    private final SpillFile body;
    private int nodes;
    private int buffers;
    private int counts;

    /** The position of a buffer in the message body. */
    private record Range(long from, long length) {}

    /**
     * The metadata of a column.
     *
     * @param nulls the number of null values
     * @param buffers the buffers of the column and its children
     */
    private record Column(long nulls, List<Range> buffers) {}

    /**
     * Reads a batch.
     *
     * @param message the batch's header message
     * @param fields all columns of the stream
     * @param wanted the indexes of the columns to retain
     * @param messages the stream, positioned at the body of this batch
     */
    ArrowBatch(
            Message message,
            List<Field> fields,
            Set<Integer> wanted,
            ArrowStream messages,
            BufferAllocator allocator,
            Spill spill)
            throws IOException {
        header = Objects.requireNonNull((RecordBatch) message.header(new RecordBatch()));
        if (header.length() < 0 || header.length() > Integer.MAX_VALUE) {
            // Rows without values take no bytes, so a sender can declare any number.
            throw new InvalidOutputException(
                    "a batch of '" + header.length() + "' rows, above the limit of 2147483647");
        }
        if (header.compression() != null) {
            throw new InvalidOutputException("a compressed batch");
        }
        fields.forEach(field -> columns.add(column(field)));
        if (buffers != header.buffersLength()) {
            throw new InvalidOutputException(
                    "a batch with '"
                            + header.buffersLength()
                            + "' buffers whose columns require "
                            + buffers);
        }
        // An empty buffer has the same offset as the next one.
        Set<Range> kept =
                new TreeSet<>(
                        Comparator.comparingLong(Range::from).thenComparingLong(Range::length));
        wanted.forEach(place -> kept.addAll(columns.get(place).buffers()));
        long bytes = kept.stream().mapToLong(Range::length).sum();
        body = bytes <= HELD_BYTES_MAX ? new MemoryFile(allocator, bytes) : spill.create();
        long at = 0;
        for (Range range : kept) {
            messages.move(range.from() - at, null);
            parts.put(range, new PagedBuffer(body, body.length(), range.length()));
            messages.move(range.length(), body);
            at = range.from() + range.length();
        }
    }

    private Column column(Field field) {
        FieldNode node = header.nodes(nodes);
        int first = buffers;
        count(field);
        List<Range> own = new ArrayList<>();
        for (int i = first; i < buffers; i++) {
            Buffer buffer = header.buffers(i);
            if (buffer.offset() < 0 || buffer.length() < 0) {
                throw new InvalidOutputException("a buffer of '" + buffer.length() + "' bytes");
            }
            own.add(new Range(buffer.offset(), buffer.length()));
        }
        return new Column(node.nullCount(), own);
    }

    /**
     * Counts the buffers of a column and its children, as the Arrow format lays out their types.
     */
    private void count(Field field) {
        nodes++;
        if (field.getDictionary() != null) {
            // Validity bitmap and indices; the values are in the dictionary.
            buffers += 2;
            return;
        }
        TypeLayout layout = TypeLayout.getTypeLayout(field.getType());
        buffers += layout.getBufferLayouts().size();
        if (!layout.isFixedBufferCount()) {
            buffers += Math.toIntExact(header.variadicBufferCounts(counts++));
        }
        field.getChildren().forEach(this::count);
    }

    long rows() {
        return header.length();
    }

    /** Returns the number of null values in a column. */
    long nulls(int column) {
        return columns.get(column).nulls();
    }

    /** Returns the buffers of a retained column. */
    List<PagedBuffer> parts(int column) {
        return columns.get(column).buffers().stream()
                .map(range -> Objects.requireNonNull(parts.get(range)))
                .toList();
    }

    @Override
    public void close() {
        body.close();
    }
}
