package io.runink.tck.sharing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.spi.contract.Lexemes;
import io.runink.spi.contract.TextColumn;
import io.runink.spi.contract.TypedColumns;
import io.runink.spi.contract.ValueText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.Float4Vector;
import org.apache.arrow.vector.Float8Vector;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.jspecify.annotations.Nullable;

/** Converts rows of text to the batches that a sink receives. */
public final class TypedRows {

    private TypedRows() {}

    /** Writes a batch. */
    public interface Target {
        void write(VectorSchemaRoot rows) throws IOException;
    }

    public static void write(List<List<@Nullable String>> rows, Contract contract, Target target)
            throws IOException {
        try (BufferAllocator allocator = new RootAllocator()) {
            List<FieldVector> columns = new ArrayList<>();
            for (int i = 0; i < contract.fields().size(); i++) {
                columns.add(column(contract.fields().get(i), i, rows, allocator));
            }
            try (VectorSchemaRoot root = new VectorSchemaRoot(columns)) {
                root.setRowCount(rows.size());
                target.write(root);
            }
        }
    }

    public static FieldVector column(
            Field field, int place, List<List<@Nullable String>> rows, BufferAllocator allocator) {
        FieldVector typed = TypedColumns.field(field.name(), field.type()).createVector(allocator);
        try (VarCharVector lexical = new VarCharVector(field.name(), allocator)) {
            for (int row = 0; row < rows.size(); row++) {
                String value = rows.get(row).get(place);
                if (value != null) {
                    lexical.setSafe(row, value.getBytes(UTF_8));
                }
            }
            lexical.setValueCount(rows.size());
            TextColumn text = new TextColumn();
            text.load(lexical, rows.size());
            TypedColumns.cast(text, Lexemes.of(field.type()), typed);
        }
        for (int row = 0; row < rows.size(); row++) {
            String value = rows.get(row).get(place);
            // These cannot be parsed from a row, but steps can compute them.
            if (value != null && value.matches("NaN|-?Infinity")) {
                if (typed instanceof Float4Vector numbers) {
                    numbers.set(row, Float.parseFloat(value));
                } else if (typed instanceof Float8Vector numbers) {
                    numbers.set(row, Double.parseDouble(value));
                }
            }
        }
        return typed;
    }

    /** Normalizes values, so that {@code 1.5} and {@code 1.50} compare equal. */
    public static List<List<@Nullable String>> normal(
            Contract contract, List<List<@Nullable String>> rows) {
        List<List<@Nullable String>> normal = new ArrayList<>();
        rows.forEach(_ -> normal.add(new ArrayList<>()));
        ValueText text = new ValueText();
        try (BufferAllocator allocator = new RootAllocator()) {
            for (int i = 0; i < contract.fields().size(); i++) {
                try (FieldVector column = column(contract.fields().get(i), i, rows, allocator)) {
                    for (int row = 0; row < rows.size(); row++) {
                        String value = null;
                        if (!column.isNull(row)) {
                            text.load(column, row);
                            value = new String(text.bytes(), 0, text.length(), UTF_8);
                        }
                        normal.get(row).add(value);
                    }
                }
            }
        }
        return normal;
    }
}
