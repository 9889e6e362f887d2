package io.runink.slice.command;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.error.RuninkException;
import io.runink.slice.batch.RowSchema;
import io.runink.slice.batch.TextRows;
import io.runink.slice.batch.VectorRows;
import io.runink.spi.contract.TypedColumns;
import io.runink.spi.spill.Spill;
import io.runink.spi.step.StepRows;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.arrow.flatbuf.Endianness;
import org.apache.arrow.flatbuf.Message;
import org.apache.arrow.flatbuf.MessageHeader;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.OutOfMemoryException;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.ipc.message.MessageSerializer;
import org.apache.arrow.vector.types.pojo.ArrowType;
import org.jspecify.annotations.Nullable;

/**
 * Reads the output of a command as an Arrow IPC stream. Columns that the contract does not name may
 * be of any type and are skipped. A batch may have any number of rows, and is split into batches of
 * the usual size.
 */
public final class ArrowOutput implements CommandOutput.Rows {

    private final String node;
    private final Contract contract;
    private final List<Field> wanted;
    private final ArrowStream messages;
    private final RowOrigin origin;
    private final Spill spill;
    private final BufferAllocator allocator;
    private final TextRows rows;
    private final List<ArrowColumn> columns = new ArrayList<>();
    private final Set<Integer> places = new TreeSet<>();
    private List<org.apache.arrow.vector.types.pojo.Field> fields = List.of();
    private @Nullable ArrowColumn line;
    private @Nullable ArrowColumn source;
    private @Nullable ArrowBatch batch;
    private long row;

    /**
     * Creates a reader for one command's output.
     *
     * @param origin the origin of rows for which the command writes none
     * @param spill the scratch space for batches that are too large for memory
     */
    public ArrowOutput(
            String node,
            Contract contract,
            InputStream stream,
            RowOrigin origin,
            Spill spill,
            BufferAllocator allocator) {
        this(node, contract, contract.fields(), stream, origin, spill, allocator);
    }

    /** Creates a reader for only some of a contract's columns. */
    ArrowOutput(
            String node,
            Contract contract,
            List<Field> wanted,
            InputStream stream,
            RowOrigin origin,
            Spill spill,
            BufferAllocator allocator) {
        this.node = node;
        this.wanted = wanted;
        this.contract = contract;
        this.messages = new ArrowStream(stream);
        this.origin = origin;
        this.spill = spill;
        this.allocator = allocator;
        this.rows = new TextRows(RowSchema.text(wanted.stream().map(Field::name).toList()));
    }

    @Override
    public @Nullable VectorSchemaRoot next() throws IOException {
        VectorSchemaRoot next = nextOfStream();
        if (next == null) {
            messages.close();
        }
        return next;
    }

    /** Returns the next batch, or null at the end of a stream, which another stream may follow. */
    @Nullable VectorSchemaRoot nextOfStream() throws IOException {
        try {
            ArrowBatch from = batch;
            while (from == null || row == from.rows()) {
                if (!advance()) {
                    columns.clear();
                    places.clear();
                    return null;
                }
                from = batch;
            }
            long first = row;
            int copied = columns.stream().mapToInt(ArrowColumn::width).sum();
            long end = Math.min(from.rows(), first + TextRows.BATCH_BYTES_MAX / (copied + 1) + 1);
            while (row < end && !rows.full()) {
                add(row++);
            }
            return withTyped(rows.take(allocator), first);
        } catch (InvalidOutputException e) {
            throw CommandOutput.unfit(node, e.found(), CommandOutput.expected(contract));
        }
    }

    /** Replaces the columns that were left out of a text batch with their typed values. */
    private VectorSchemaRoot withTyped(VectorSchemaRoot text, long first) {
        List<FieldVector> vectors = new ArrayList<>(text.getFieldVectors());
        try {
            for (int i = 0; i < columns.size(); i++) {
                if (columns.get(i).width() > 0) {
                    Field field = wanted.get(i);
                    vectors.get(i).close();
                    vectors.set(
                            i,
                            VectorRows.nulls(
                                    TypedColumns.field(field.name(), field.type()),
                                    text.getRowCount(),
                                    allocator));
                    columns.get(i).copy(first, vectors.get(i));
                }
            }
            return VectorRows.batch(vectors, text.getRowCount());
        } catch (RuntimeException e) {
            vectors.forEach(FieldVector::close);
            throw e;
        }
    }

    private void add(long at) {
        Long lineNumber = line == null ? null : line.number(at);
        rows.begin(
                lineNumber == null ? 0 : lineNumber,
                origin.source(source == null ? null : source.number(at)));
        for (int i = 0; i < columns.size(); i++) {
            if (columns.get(i).width() == 0 && columns.get(i).present(at)) {
                columns.get(i).appendText(at, rows.value(i));
            }
        }
        rows.end();
    }

    /** Advances to the next batch; returns false at the end of the stream. */
    private boolean advance() throws IOException {
        try {
            return load();
        } catch (InvalidOutputException | RuninkException | OutOfMemoryException e) {
            throw e;
        } catch (RuntimeException e) {
            // Arrow throws various exceptions on inconsistent metadata.
            throw new InvalidOutputException("an Arrow message that cannot be read");
        }
    }

    private boolean load() throws IOException {
        if (batch != null) {
            batch.close();
            batch = null;
        }
        Message message = messages.next();
        while (message != null && message.headerType() != MessageHeader.RecordBatch) {
            // Skip dictionaries: columns that use them are either rejected or not required.
            if (message.headerType() == MessageHeader.Schema) {
                begin(message);
            }
            message = messages.next();
        }
        if (message == null) {
            return false;
        }
        if (columns.isEmpty()) {
            throw new InvalidOutputException("rows before their schema");
        }
        ArrowBatch next = new ArrowBatch(message, fields, places, messages, allocator, spill);
        batch = next;
        row = 0;
        used().forEach(column -> column.begin(next));
        return true;
    }

    private Stream<ArrowColumn> used() {
        return Stream.concat(columns.stream(), Stream.of(line, source).filter(Objects::nonNull));
    }

    private void begin(Message message) {
        var schema =
                (org.apache.arrow.flatbuf.Schema)
                        message.header(new org.apache.arrow.flatbuf.Schema());
        if (schema == null || schema.endianness() != Endianness.Little || !columns.isEmpty()) {
            throw new InvalidOutputException("a second schema, or one with a different byte order");
        }
        fields = MessageSerializer.deserializeSchema(message).getFields();
        for (Field field : wanted) {
            columns.add(column(field));
        }
        line = originColumn(StepRows.LINE);
        source = originColumn(StepRows.SOURCE);
        used().forEach(column -> places.add(column.place()));
    }

    /** Finds the column for a field of the contract, which the output must have exactly once. */
    private ArrowColumn column(Field wanted) {
        int[] found =
                IntStream.range(0, fields.size())
                        .filter(i -> fields.get(i).getName().equals(wanted.name()))
                        .toArray();
        if (found.length != 1) {
            throw new InvalidOutputException(
                    (found.length == 0 ? "no column '" : "two columns '") + wanted.name() + "'");
        }
        var field = fields.get(found[0]);
        if (field.getDictionary() != null || !ArrowColumn.fits(field.getType(), wanted.type())) {
            throw CommandOutput.unfit(
                    node,
                    "column '"
                            + wanted.name()
                            + "' as "
                            + (field.getDictionary() == null ? field.getType() : "a dictionary"),
                    TypedColumns.arrowType(wanted.type()) + " or Utf8");
        }
        return new ArrowColumn(found[0], field.getType(), wanted.type());
    }

    /** Returns the column with each row's line or source, or null if the program omitted it. */
    private @Nullable ArrowColumn originColumn(String name) {
        for (int i = 0; i < fields.size(); i++) {
            if (fields.get(i).getName().equals(name)
                    && fields.get(i).getType() instanceof ArrowType.Int type
                    && fields.get(i).getDictionary() == null) {
                return new ArrowColumn(i, type, DataType.of(DataType.Kind.INT64));
            }
        }
        return null;
    }
}
