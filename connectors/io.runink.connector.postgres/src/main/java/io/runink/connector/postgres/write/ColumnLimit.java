package io.runink.connector.postgres.write;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.runink.relational.Column;
import java.math.BigDecimal;
import org.apache.arrow.vector.types.pojo.ArrowType;
import org.apache.arrow.vector.types.pojo.Field;
import org.jspecify.annotations.Nullable;

/**
 * Detects the values of a contract type that a column cannot store. COPY would fail at the first
 * such value, and would silently truncate excess trailing spaces.
 *
 * @param letters the maximum number of characters in a string
 * @param json whether values are stored as binary JSON, which rejects NUL even when escaped
 * @param least the minimum number, or null (like {@code greatest}) if every number fits
 */
record ColumnLimit(
        int letters, boolean json, @Nullable BigDecimal least, @Nullable BigDecimal greatest) {

    private static final ColumnLimit NONE = new ColumnLimit(Integer.MAX_VALUE, false, null, null);

    private static final byte[] NUL_ESCAPE = {'u', '0', '0', '0', '0'};

    static ColumnLimit of(Field field, Column column) {
        ArrowType type = field.getType();
        int bits = type instanceof ArrowType.Int it ? it.getBitWidth() : Long.SIZE;
        return switch (column.type()) {
            case "varchar", "bpchar" ->
                    new ColumnLimit(
                            column.precision() > 0 ? column.precision() : Integer.MAX_VALUE,
                            false,
                            null,
                            null);
            case "jsonb" -> new ColumnLimit(Integer.MAX_VALUE, true, null, null);
            case "int2", "smallserial" -> bits <= Short.SIZE ? NONE : whole(Short.SIZE);
            case "int4", "serial" -> bits <= Integer.SIZE ? NONE : whole(Integer.SIZE);
            case "int8", "bigserial" -> type instanceof ArrowType.Int ? NONE : whole(Long.SIZE);
            case "numeric" -> column.precision() == 0 ? NONE : decimal(column);
            default -> column.nested() ? new ColumnLimit(NONE.letters, true, null, null) : NONE;
        };
    }

    private static ColumnLimit whole(int bits) {
        BigDecimal end = BigDecimal.TWO.pow(bits - 1);
        return new ColumnLimit(NONE.letters, false, end.negate(), end.subtract(BigDecimal.ONE));
    }

    private static ColumnLimit decimal(Column column) {
        BigDecimal greatest =
                BigDecimal.TEN
                        .pow(column.precision())
                        .subtract(BigDecimal.ONE)
                        .movePointLeft(column.scale());
        return new ColumnLimit(NONE.letters, false, greatest.negate(), greatest);
    }

    /** Describes what the column accepts if a string does not fit. Otherwise returns null. */
    @Nullable String refuses(byte[] utf8, int size) {
        if (letters < size && letters(utf8, size) > letters) {
            return "at most " + letters + " characters";
        }
        if (json && hasNul(utf8, size)) {
            return "JSON without the character NUL, which PostgreSQL cannot hold";
        }
        return null;
    }

    private static int letters(byte[] utf8, int size) {
        int count = 0;
        for (int i = 0; i < size; i++) {
            count += (utf8[i] & 0xC0) == 0x80 ? 0 : 1;
        }
        return count;
    }

    private static boolean hasNul(byte[] json, int size) {
        for (int i = 0; i < size - NUL_ESCAPE.length; i++) {
            if (json[i] == '\\') {
                int same = 0;
                while (same < NUL_ESCAPE.length && json[i + 1 + same] == NUL_ESCAPE[same]) {
                    same++;
                }
                if (same == NUL_ESCAPE.length) {
                    return true;
                }
                // Skip the escaped character, which may be a backslash.
                i++;
            }
        }
        return false;
    }

    /** Describes what the column accepts if a non-string value does not fit, or returns null. */
    @Nullable String refusesPlain(byte[] ascii, int size) {
        if (size > letters) {
            return "at most " + letters + " characters";
        }
        if (least == null || greatest == null) {
            return null;
        }
        BigDecimal value = new BigDecimal(new String(ascii, 0, size, US_ASCII));
        return value.compareTo(least) < 0 || value.compareTo(greatest) > 0
                ? "a number from " + least.toPlainString() + " to " + greatest.toPlainString()
                : null;
    }
}
