package io.runink.connector.parquet;

import io.runink.api.contract.Contract;
import io.runink.spi.connector.Malformation;
import io.runink.spi.connector.Network;
import io.runink.spi.connector.RowBatch;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.contract.ValueText;
import io.runink.spi.secret.Secrets;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.types.pojo.ArrowType;
import org.jspecify.annotations.Nullable;

/** The rows of a file as text, each with its line, whether they arrived as text or as vectors. */
final class Reading implements RowBatch {

    final List<String> rows = new ArrayList<>();

    /** The types of all vectors, and the size of the largest. */
    final Set<ArrowType> types = new HashSet<>();

    int largest;

    private final BufferAllocator allocator;
    private final int capacity;
    private final @Nullable String[] values;
    private final ValueText text = new ValueText();
    private long line;
    private int count;

    private Reading(BufferAllocator allocator, int width, int capacity) {
        this.allocator = allocator;
        this.capacity = capacity;
        this.values = new @Nullable String[width];
    }

    /** Reads a file, and offers to take vectors if the capacity is positive. */
    static Reading of(Contract contract, byte[] file, int capacity) throws IOException {
        return of(contract, file, capacity, Map.of(), SourceColumns.of(contract));
    }

    static Reading of(
            Contract contract,
            byte[] file,
            int capacity,
            Map<String, List<String>> options,
            SourceColumns columns)
            throws IOException {
        return of(contract, new ByteArrayInputStream(file), capacity, options, columns);
    }

    static Reading of(
            Contract contract,
            InputStream file,
            int capacity,
            Map<String, List<String>> options,
            SourceColumns columns)
            throws IOException {
        SourceContext context =
                new SourceContext(
                        "sample",
                        file,
                        contract,
                        Map.of("page-bytes", "8000000"),
                        Secrets.NONE,
                        Network.NONE,
                        options,
                        columns);
        // Closing the allocator fails if a vector has leaked.
        try (BufferAllocator allocator = new RootAllocator(48 << 20);
                SourceReader reader = new ParquetConnector().source(context)) {
            Reading reading = new Reading(allocator, contract.fields().size(), capacity);
            while (reader.read(reading)) {
                reading.count = 0;
            }
            return reading;
        }
    }

    @Override
    public Optional<Vectors> vectors() {
        return capacity == 0
                ? Optional.empty()
                : Optional.of(new Vectors(allocator, values.length, capacity, this::add));
    }

    private void add(long[] lines, @Nullable FieldVector[] columns) {
        for (int row = 0; row < lines.length; row++) {
            begin(lines[row]);
            for (int i = 0; i < columns.length; i++) {
                FieldVector column = columns[i];
                if (column != null && !column.isNull(row)) {
                    text.load(column, row);
                    set(i, text.bytes(), 0, text.length());
                }
            }
            end();
        }
        for (FieldVector column : columns) {
            if (column != null) {
                types.add(column.getField().getType());
                largest = Math.max(largest, column.getBufferSize());
                column.close();
            }
        }
    }

    @Override
    public boolean full() {
        return count >= 5;
    }

    @Override
    public void begin(long at) {
        line = at;
        Arrays.fill(values, null);
    }

    @Override
    public void set(int column, byte[] utf8, int offset, int length) {
        values[column] = new String(utf8, offset, length, StandardCharsets.UTF_8);
    }

    @Override
    public void end() {
        rows.add(line + " " + Arrays.toString(values));
        count++;
    }

    @Override
    public void malformed(long at, Malformation what, String found, byte[] raw, int length) {
        rows.add(at + " " + what);
        count++;
    }
}
