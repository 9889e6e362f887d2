package io.runink.spi.contract;

import io.runink.api.Masking;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Generalization;
import java.util.Arrays;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.BaseFixedWidthVector;
import org.apache.arrow.vector.BaseVariableWidthVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VarCharVector;
import org.jspecify.annotations.Nullable;

/** Masks entire columns. Reusable across batches; not thread-safe. */
public final class MaskedColumns {

    /** Larger arrays, caused by an unusually large value, are released after use. */
    private static final int KEPT_BYTES_MAX = 4 << 20;

    private final BufferAllocator allocator;
    private final TextColumn text = new TextColumn();
    private MaskedText masked = new MaskedText();

    /** The concatenated values of a column, and their end offsets; the first starts at 0. */
    private byte[] values = new byte[0];

    private int[] ends = new int[1];

    public MaskedColumns(BufferAllocator allocator) {
        this.allocator = allocator;
    }

    /**
     * Returns a masked copy of a column. Strings are masked by {@link MaskedText} or replaced with
     * pseudonyms. Values of other types become null.
     *
     * @param from the column, which this method closes
     * @param type the column's type
     * @param pseudonyms the generator if the column is pseudonymized, otherwise null
     */
    public FieldVector mask(
            FieldVector from,
            DataType type,
            Masking masking,
            @Nullable Pseudonyms pseudonyms,
            int rows) {
        return mask(from, new ColumnMask(type, masking, pseudonyms, null, null), rows);
    }

    /**
     * Returns a masked copy of a column. Non-string values become null unless they are generalized.
     *
     * @param from the column, which this method closes
     */
    public FieldVector mask(FieldVector from, ColumnMask how, int rows) {
        FieldVector to = from.getField().createVector(allocator);
        boolean done = false;
        try (from) {
            Generalization kept = how.kept();
            if (how.masking() == Masking.NULL) {
                empty(to, rows);
            } else if (how.type().kind() == DataType.Kind.STRING) {
                text((VarCharVector) from, (VarCharVector) to, how, rows);
            } else if (kept != null) {
                GeneralizedColumn.fill(from, to, kept, rows);
            } else {
                empty(to, rows);
            }
            done = true;
            return to;
        } finally {
            if (!done) {
                to.close();
            }
        }
    }

    private void text(VarCharVector from, VarCharVector to, ColumnMask how, int rows) {
        Pseudonyms pseudonyms = how.pseudonyms();
        Tokens tokens = how.tokens();
        if (pseudonyms != null) {
            name(from, to, pseudonyms, rows);
        } else if (tokens != null) {
            tokenize(from, to, tokens, rows);
        } else if (how.kept() instanceof Generalization.Beginning(int characters)) {
            shorten(from, to, characters, rows);
        } else {
            mask(from, to, how.masking(), rows);
        }
    }

    private void name(VarCharVector from, VarCharVector to, Pseudonyms pseudonyms, int rows) {
        text.load(from, rows);
        int[] originals = text.originals();
        begin(Pseudonyms.LENGTH * rows);
        for (int row = 0; row < rows; row++) {
            if (originals[row] < row) {
                repeat(originals[row], row);
                continue;
            }
            if (!text.absent(row)) {
                pseudonyms.write(
                        text.bytes(), text.start(row), text.length(row), values, ends[row]);
            }
            ends[row + 1] = ends[row] + (text.absent(row) ? 0 : Pseudonyms.LENGTH);
        }
        end(to);
    }

    private void tokenize(VarCharVector from, VarCharVector to, Tokens tokens, int rows) {
        text.load(from, rows);
        int[] originals = text.originals();
        begin(text.start(rows));
        for (int row = 0; row < rows; row++) {
            if (originals[row] < row) {
                repeat(originals[row], row);
                continue;
            }
            int length = 0;
            if (!text.absent(row)) {
                byte[] token = tokens.of(text.bytes(), text.start(row), text.length(row));
                length = token.length;
                reserve(ends[row], length);
                System.arraycopy(token, 0, values, ends[row], length);
            }
            ends[row + 1] = ends[row] + length;
        }
        end(to);
    }

    /** Gives a row the masked value of an earlier one. */
    private void repeat(int original, int row) {
        int length = ends[original + 1] - ends[original];
        reserve(ends[row], length);
        System.arraycopy(values, ends[original], values, ends[row], length);
        ends[row + 1] = ends[row] + length;
    }

    /** Keeps the first characters, counted in code points. */
    private void shorten(VarCharVector from, VarCharVector to, int characters, int rows) {
        text.load(from, rows);
        begin(text.start(rows));
        for (int row = 0; row < rows; row++) {
            int start = text.start(row);
            int length = text.absent(row) ? 0 : text.length(row);
            int kept = MaskedText.beginning(text.bytes(), start, length, characters);
            System.arraycopy(text.bytes(), start, values, ends[row], kept);
            ends[row + 1] = ends[row] + kept;
        }
        end(to);
    }

    private void mask(VarCharVector from, VarCharVector to, Masking masking, int rows) {
        text.load(from, rows);
        // A masked value is no longer than the original or the redaction marker.
        begin(Math.addExact(text.start(rows), MaskedText.REDACTED.length() * rows));
        for (int row = 0; row < rows; row++) {
            int length = 0;
            if (!text.absent(row)) {
                masked.load(masking, text.bytes(), text.start(row), text.length(row));
                length = masked.length();
                System.arraycopy(masked.bytes(), 0, values, ends[row], length);
            }
            ends[row + 1] = ends[row] + length;
        }
        end(to);
    }

    /** Sizes the buffers for the loaded rows. */
    private void begin(int room) {
        if (values.length < room) {
            values = new byte[room];
        }
        if (ends.length <= text.rows()) {
            ends = new int[text.rows() + 1];
        }
    }

    /** Grows the value buffer, preserving its content. */
    private void reserve(int written, int more) {
        if (values.length - written < more) {
            values = Arrays.copyOf(values, Math.addExact(Math.max(written, 1024), written) + more);
        }
    }

    private void end(VarCharVector to) {
        text.fill(to, values, ends);
        text.release();
        if (values.length > KEPT_BYTES_MAX) {
            values = new byte[0];
            masked = new MaskedText();
        }
    }

    private static void empty(FieldVector to, int rows) {
        switch (to) {
            case BaseFixedWidthVector fixed -> fixed.allocateNew(rows);
            case BaseVariableWidthVector variable -> variable.allocateNew(0, rows);
            default ->
                    throw new IllegalArgumentException("unsupported column type: " + to.getField());
        }
        to.setValueCount(rows);
    }
}
