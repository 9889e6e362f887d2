package io.runink.slice.source;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.origin.RowPosition;
import io.runink.slice.batch.RowSchema;
import io.runink.slice.batch.TextRows;
import io.runink.slice.batch.VectorRows;
import io.runink.slice.deadletter.MalformedRow;
import io.runink.slice.deadletter.Rejector;
import io.runink.slice.deadletter.Violation;
import io.runink.slice.json.NestedColumnNormalizer;
import io.runink.spi.connector.Extent;
import io.runink.spi.connector.Malformation;
import io.runink.spi.contract.ValueText;
import io.runink.spi.step.KeptRows;
import io.runink.spi.step.StepRows;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.ArrowType;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;

/** The batch that a connector fills. */
public final class SourceRows implements SourceBatch {

    private final TextRows rows;
    private final List<Field> columns;
    private final ValueNormalizer normalizer;
    private final boolean formed;
    private final NestedColumnNormalizer nested;
    private final boolean nestedFormed;
    private final Rejector rejector;
    private final SourceNames names;
    private final int source;
    private final long wanted;
    private final Schema typed;

    private final BufferAllocator allocator;

    /** The rows that were added as vectors, which excludes text rows in the same batch. */
    private @Nullable VectorSchemaRoot added;

    /** Whether an offer of vectors was used, after which no rows may be added. */
    private boolean filled;

    private @Nullable RowInspector inspector;
    private boolean inspected;
    private int batchRows;
    private int file;
    private int count;
    private long all;

    /** The violations of buffered rows whose values have the wrong format, by row and column. */
    private final Map<Integer, SortedMap<Integer, Violation>> refused = new TreeMap<>();

    /**
     * Creates the batch.
     *
     * @param normalizer the normalizer for the source's value formats
     * @param names the source's names; if there are undeclared columns, the text of unparsable rows
     *     is hidden
     * @param wanted the maximum number of rows to read
     */
    public SourceRows(
            Contract contract,
            ValueNormalizer normalizer,
            Rejector rejector,
            SourceNames names,
            int source,
            long wanted,
            BufferAllocator allocator) {

        this.typed = StepRows.schema(contract);
        this.allocator = allocator;
        this.rows = new TextRows(RowSchema.text(contract));
        this.columns = contract.fields();
        this.normalizer = normalizer;
        this.formed = !normalizer.none();
        ValueNormalizer.Members formats =
                new ValueNormalizer.Members(
                        normalizer,
                        this::refuse,
                        it -> names.ambiguous(contract.fields().get(it).name()));
        this.nested = new NestedColumnNormalizer(columns, formats, allocator);
        this.nestedFormed =
                columns.stream()
                        .map(Field::type)
                        .anyMatch(it ->
                                formats.affectParts(it)
                                        || NestedColumnNormalizer.needsSourceNames(it));
        this.rejector = rejector;
        this.names = names;
        this.source = source;
        this.wanted = wanted;
    }

    /** Shows all rows to an inspector, and returns this batch. */
    public SourceRows inspectedBy(@Nullable RowInspector other) {
        inspector = other;
        return this;
    }

    /** Lets the inspector correct the current row, unless it has already seen it. */
    public void inspect() {
        if (inspector != null && !inspected && inspector.inspect(rows::text)) {
            inspector.correct(this);
        }
        inspected = true;
    }

    @Override
    public boolean enough() {
        return all >= wanted;
    }

    @Override
    public void file(int index, int most) {
        file = index;
        batchRows = most;
    }

    @Override
    public boolean full() {
        return filled || count >= batchRows || rows.full() || rejector.full() || enough();
    }

    @Override
    public Optional<Vectors> vectors() {
        if (rows.rows() > 0 || full()) {
            return Optional.empty();
        }
        // Most fixed-width values take 8 bytes.
        int fitting = Math.max(1, Vectors.BYTES_MAX / (Long.BYTES * (columns.size() + 1)));
        int most = Math.min(Math.min(batchRows - count, TextRows.BATCH_ROWS_MAX), fitting);
        int capacity = (int) Math.min(most, wanted - all);
        return Optional.of(
                new Vectors(
                        allocator,
                        columns.size(),
                        capacity,
                        (lines, vectors) -> {
                            if (filled
                                    || rows.rows() > 0
                                    || lines.length == 0
                                    || lines.length > capacity
                                    || vectors.length != columns.size()) {
                                VectorRows.close(vectors);
                                throw new IllegalArgumentException(
                                        "the vectors do not fit the batch");
                            }
                            add(lines, vectors);
                        }));
    }

    private void add(long[] lines, @Nullable FieldVector[] vectors) {
        for (int column = 0; formed && column < vectors.length; column++) {
            FieldVector vector = vectors[column];
            if (vector != null && affected(column, vector)) {
                addAsText(lines, vectors);
                return;
            }
        }
        if (inspector != null && inspector.needsCorrection(lines.length, vectors)) {
            addAsText(lines, vectors);
            return;
        }
        for (int column = 0; column < vectors.length; column++) {
            if (vectors[column] instanceof VarCharVector json
                    && plainString(column)
                    && VectorRows.nested(json)) {

                for (int row = 0; row < json.getValueCount(); row++) {
                    if (!json.isNull(row)) {
                        refuseNested(
                                row,
                                column,
                                json.getDataBuffer().getByte(json.getStartOffset(row)));
                    }
                }
            }
        }
        for (int row = 0; row < lines.length; row++) {
            lines[row] = RowPosition.of(file, lines[row]);
        }
        added = VectorRows.of(typed, vectors, lines, source, allocator);
        filled = true;
        count += lines.length;
        all += lines.length;
    }

    private boolean affected(int column, FieldVector vector) {
        ArrowType type = typed.getFields().get(column).getType();
        return normalizer.affects(column, vector.getField().getType().equals(type));
    }

    /** Adds vectors row by row, because value formats and corrections apply to text. */
    private void addAsText(long[] lines, @Nullable FieldVector[] vectors) {
        ValueText text = new ValueText();
        try {
            for (int row = 0; row < lines.length; row++) {
                begin(lines[row]);
                for (int column = 0; column < vectors.length; column++) {
                    FieldVector vector = vectors[column];
                    if (vector == null || vector.isNull(row)) {
                        continue;
                    }
                    text.load(vector, row);
                    if (VectorRows.nested(vector)) {
                        setNested(column, text.bytes(), 0, text.length());
                    } else if (!affected(column, vector)) {
                        rows.value(column).put(text.bytes(), 0, text.length());
                    } else {
                        boolean number = VectorRows.numeric(vector);
                        formed(column, text.bytes(), 0, text.length(), number);
                    }
                }
                end();
            }
            filled = true;
        } finally {
            VectorRows.close(vectors);
        }
    }

    @Override
    public void begin(long line) {
        if (filled) {
            throw new IllegalStateException("a row was added to a full batch");
        }
        inspected = false;
        rows.begin(RowPosition.of(file, line), source);
    }

    @Override
    public void set(int column, byte[] utf8, int offset, int length) {
        if (formed) {
            formed(column, utf8, offset, length, false);
        } else {
            rows.value(column).put(utf8, offset, length);
        }
    }

    @Override
    public void setNumber(int column, byte[] utf8, int offset, int length) {
        if (formed) {
            formed(column, utf8, offset, length, true);
        } else {
            rows.value(column).put(utf8, offset, length);
        }
    }

    private void formed(int column, byte[] utf8, int offset, int length, boolean number) {
        String value = new String(utf8, offset, length, StandardCharsets.UTF_8);
        switch (normalizer.read(column, value, number)) {
            case ValueNormalizer.Read.Absent _ -> rows.absent(column);
            case ValueNormalizer.Read.Text text -> rows.value(column).put(text.text());
            case ValueNormalizer.Read.Same _ -> rows.value(column).put(utf8, offset, length);
            case ValueNormalizer.Read.Refused it -> {
                rows.value(column).put(utf8, offset, length);
                refuse(rows.rows(), column, it.expected());
            }
        }
    }

    @Override
    public void setNested(int column, byte[] json, int offset, int length) {
        rows.value(column).put(json, offset, length);
        if (plainString(column)) {
            refuseNested(rows.rows(), column, json[offset]);
        }
    }

    private boolean plainString(int column) {
        Field field = columns.get(column);
        return field.type().kind() == DataType.Kind.STRING && field.jsonOf() == null;
    }

    private void refuseNested(int row, int column, byte first) {
        refuse(row, column, "text, not a JSON " + (first == '{' ? "object" : "array"));
    }

    /** Records that a row violates a column's type rule. */
    private void refuse(int row, int column, String expected) {
        String name = columns.get(column).name();
        refused.computeIfAbsent(row, _ -> new TreeMap<>())
                .put(column, Violation.of(name + ".type", name, expected));
    }

    /** Returns the value of a column in the current row, or null. */
    public @Nullable String text(int column) {
        return rows.text(column);
    }

    /** Converts text from the source's format; returns other text unchanged. */
    public String normalized(int column, String text) {
        return normalizer.read(column, text) instanceof ValueNormalizer.Read.Text it
                ? it.text()
                : text;
    }

    /** Replaces a column of the current row with a value in the contract's canonical form. */
    public void correct(int column, @Nullable String value) {
        SortedMap<Integer, Violation> broken = refused.getOrDefault(rows.rows(), new TreeMap<>());
        broken.remove(column);
        if (broken.isEmpty()) {
            refused.remove(rows.rows());
        }
        if (value == null) {
            rows.absent(column);
        } else {
            rows.value(column).put(value);
        }
    }

    @Override
    public boolean acceptsInvalid() {
        return true;
    }

    @Override
    public void setInvalid(int column, @Nullable String text, String found) {
        correct(column, text);
        refuse(rows.rows(), column, "a value, not " + found);
    }

    @Override
    public void end() {
        inspect();
        rows.end();
        count++;
        all++;
    }

    @Override
    public void malformed(
            long line, Malformation malformation, String found, byte[] raw, int length) {
        reject(line, malformation, found, new MalformedRow(raw, length, -1, length));
    }

    @Override
    public void malformed(Extent extent, Malformation malformation, String found, byte[] raw) {
        reject(
                extent.line(),
                malformation,
                found,
                new MalformedRow(raw, raw.length, extent.from(), extent.to() - extent.from()));
    }

    private void reject(long line, Malformation malformation, String found, MalformedRow row) {
        // Discard the violations of a row that was started but turned out to be malformed.
        if (added == null) {
            refused.remove(rows.rows());
        }
        try {
            rejector.rejectMalformed(
                    RowPosition.of(file, line),
                    source,
                    malformation,
                    found,
                    names.undeclared() ? row.hidden() : row);
        } catch (IOException e) {
            throw new UncheckedIOException("writing to a byte array failed", e);
        }
        count++;
        all++;
    }

    @Override
    public int takeCount() {
        int taken = count;
        count = 0;
        return taken;
    }

    @Override
    public void finish() {
        names.end();
    }

    /** Returns the rows with correctly formatted values, and rejects the others. */
    @Override
    public VectorSchemaRoot take(BufferAllocator allocator) throws IOException {
        VectorSchemaRoot read = added == null ? rows.take(allocator) : added;
        added = null;
        filled = false;
        // A row that is rejected here must not take undeclared members to the dead-letter queue.
        VectorSchemaRoot batch = nestedFormed || !refused.isEmpty() ? nested.normalize(read) : read;
        if (refused.isEmpty()) {
            return batch;
        }
        try (batch) {
            boolean[] left = new boolean[batch.getRowCount()];
            for (Map.Entry<Integer, SortedMap<Integer, Violation>> row : refused.entrySet()) {
                left[row.getKey()] = true;
                rejector.reject(batch, row.getKey(), List.copyOf(row.getValue().values()));
            }
            refused.clear();
            return new KeptRows(allocator).keep(batch.getSchema(), batch.getFieldVectors(), left);
        }
    }
}
