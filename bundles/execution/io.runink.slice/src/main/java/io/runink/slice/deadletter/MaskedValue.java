package io.runink.slice.deadletter;

import io.runink.api.Masking;
import io.runink.slice.batch.GrowingBytes;
import io.runink.spi.contract.MaskedText;
import io.runink.spi.contract.ValueText;
import java.nio.charset.StandardCharsets;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VarCharVector;
import org.jspecify.annotations.Nullable;

/** A reusable buffer for a displayed value, masked if necessary. Not thread-safe. */
final class MaskedValue {

    /** The maximum number of characters of a value quoted in a violation. */
    private static final int BEGINNING_CHARS_MAX = 256;

    /**
     * The maximum number of bytes of a value stored in a rejected row. It is enough for documents
     * written by people and limits the cost of hostile ones. Longer values are marked as truncated;
     * the row's line locates them in the source.
     */
    private static final int VALUE_BYTES_MAX = 64 * 1024;

    private final ValueText text = new ValueText();
    private final MaskedText masked = new MaskedText();
    private final GrowingBytes shown = new GrowingBytes(64);

    byte[] bytes() {
        return shown.bytes();
    }

    int length() {
        return shown.length();
    }

    /** Loads the value of a row; returns false if it is null. */
    boolean load(FieldVector vector, int row, @Nullable Masking masking) {
        if (vector.isNull(row)) {
            return false;
        }
        if (vector instanceof VarCharVector column
                && column.getValueLength(row) > VALUE_BYTES_MAX) {
            byte[] beginning = new byte[masking == null ? VALUE_BYTES_MAX : 0];
            column.getDataBuffer().getBytes(column.getStartOffset(row), beginning);
            beginning(beginning, 0, column.getValueLength(row), masking);
            return true;
        }
        if (masking == Masking.REDACT) {
            redact();
            return true;
        }
        text.load(vector, row);
        load(text.bytes(), 0, text.length(), masking);
        return true;
    }

    /** Loads a UTF-8 string. */
    void load(byte[] utf8, int offset, int length, @Nullable Masking masking) {
        if (length > VALUE_BYTES_MAX) {
            beginning(utf8, offset, length, masking);
            return;
        }
        shown.reset();
        if (masking == null) {
            shown.put(utf8, offset, length);
        } else {
            masked.load(masking, utf8, offset, length);
            shown.put(masked.bytes(), 0, masked.length());
        }
    }

    private void redact() {
        shown.reset();
        shown.put(MaskedText.REDACTED);
    }

    /** Loads the beginning of an oversized value, or redacts the value if it requires masking. */
    private void beginning(byte[] utf8, int offset, int length, @Nullable Masking masking) {
        if (masking != null) {
            redact();
            return;
        }
        shown.reset();
        shown.put(new String(utf8, offset, VALUE_BYTES_MAX, StandardCharsets.UTF_8));
        shown.put("... (" + length + " bytes)");
    }

    /** Returns the beginning of the value, for messages. */
    String beginning() {
        // A character has at most four bytes, so this covers everything that is shown.
        String all =
                new String(
                        shown.bytes(),
                        0,
                        Math.min(shown.length(), 4 * BEGINNING_CHARS_MAX),
                        StandardCharsets.UTF_8);
        return all.length() <= BEGINNING_CHARS_MAX
                ? all
                : all.substring(0, BEGINNING_CHARS_MAX) + "...";
    }
}
