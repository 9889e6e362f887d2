package io.runink.slice.routing;

import io.runink.support.SipHash;
import io.runink.support.erasure.KeyForm;
import io.runink.support.erasure.Suppression;
import java.math.BigDecimal;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import org.apache.arrow.vector.BaseIntVector;
import org.apache.arrow.vector.BaseVariableWidthVector;
import org.apache.arrow.vector.FieldVector;

/** Finds the keys of erased persons in one column. Not thread-safe. */
final class ErasedKeyMatcher {

    private final Suppression.Comparison comparison;
    private final KeyForm form;
    private final SipHash hasher;

    /** Copies of a batch's buffers: a bounds-checked read costs as much as the digest. */
    private byte[] text = new byte[0];

    private int[] offsets = new int[0];

    ErasedKeyMatcher(Suppression.Comparison comparison) {
        this.comparison = comparison;
        this.form = comparison.column().form();
        this.hasher = comparison.key().hasher();
    }

    Suppression.Column column() {
        return comparison.column();
    }

    /** Marks the rows that have an erased key, in a column that is typed or still text. */
    void mark(FieldVector values, boolean[] marked) {
        if (values instanceof BaseVariableWidthVector variable) {
            markText(variable, marked);
            return;
        }
        for (int row = 0; row < marked.length; row++) {
            if (!values.isNull(row)) {
                marked[row] |=
                        values instanceof BaseIntVector integers
                                ? erased(Long.toString(integers.getValueAsLong(row)))
                                : erasedInAnyNotation(plain(values.getObject(row)));
            }
        }
    }

    private static String plain(Object value) {
        return value instanceof BigDecimal decimal ? decimal.toPlainString() : value.toString();
    }

    private void markText(BaseVariableWidthVector values, boolean[] marked) {
        int rows = marked.length;
        if (values.getNullCount() == rows) {
            return;
        }
        if (offsets.length <= rows) {
            offsets = new int[rows + 1];
        }
        values.getOffsetBuffer()
                .nioBuffer(0, (rows + 1) * Integer.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .asIntBuffer()
                .get(offsets, 0, rows + 1);
        if (text.length < offsets[rows]) {
            text = new byte[offsets[rows]];
        }
        values.getDataBuffer().getBytes(0, text, 0, offsets[rows]);
        for (int row = 0; row < rows; row++) {
            int start = offsets[row];
            int end = offsets[row + 1];
            if (start < end && matches(start, end) && !values.isNull(row)) {
                marked[row] = true;
            }
        }
    }

    private boolean matches(int start, int end) {
        return normalize(start, end)
                ? erased(text, start, end - start)
                : erasedInAnyNotation(new String(text, start, end - start, StandardCharsets.UTF_8));
    }

    /**
     * Gives a usual ASCII value its canonical form in place, and returns false for other values.
     */
    private boolean normalize(int start, int end) {
        // Bytes outside ASCII are negative.
        boolean plain = text[start] > ' ' && text[end - 1] > ' ';
        if (form == KeyForm.CASELESS) {
            for (int i = start; i < end; i++) {
                byte it = text[i];
                plain &= it >= 0;
                text[i] = (byte) (it >= 'A' && it <= 'Z' ? it + ('a' - 'A') : it);
            }
        } else if (form == KeyForm.NUMBER) {
            plain = text[start] != '0';
            for (int i = start; i < end; i++) {
                plain &= text[i] >= '0' && text[i] <= '9';
            }
        }
        return plain;
    }

    private boolean erasedInAnyNotation(String value) {
        return form.canonical(value).filter(this::erased).isPresent();
    }

    private boolean erased(String canonical) {
        byte[] bytes = canonical.getBytes(StandardCharsets.UTF_8);
        return erased(bytes, 0, bytes.length);
    }

    private boolean erased(byte[] bytes, int offset, int length) {
        return comparison.erased().contains(hasher, bytes, offset, length);
    }
}
