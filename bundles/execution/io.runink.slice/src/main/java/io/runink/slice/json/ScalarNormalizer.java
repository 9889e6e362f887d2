package io.runink.slice.json;

import io.runink.api.contract.DataType;
import io.runink.json.rows.JsonStringDecoder;
import io.runink.slice.batch.GrowingBytes;
import io.runink.slice.batch.MissingValues;
import io.runink.spi.contract.Lexemes;
import io.runink.spi.contract.ValueText;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Converts a value inside a nested column to the JSON form of its type, as the cast of a top-level
 * column does: {@code "250"} becomes {@code 250} in a number, and {@code 250} becomes {@code "250"}
 * in a string. An invalid value is left for the rule {@code type} to reject. Not thread-safe.
 */
final class ScalarNormalizer {

    private final DataType type;
    private final List<byte[]> missing;
    private final @Nullable NestedFormats formats;
    private final Lexemes lexemes;
    private final Lexemes anyNumber = Lexemes.of(DataType.of(DataType.Kind.FLOAT64));
    private final ValueText formatted = new ValueText();
    private final GrowingBytes content = new GrowingBytes(32);
    private final GrowingBytes normalized = new GrowingBytes(32);

    /** Whether the source's formats have changed the content. */
    private boolean converted;

    /**
     * Creates a normalizer for one member or element.
     *
     * @param missing the strings that represent a missing value
     * @param formats the source's formats, or null if the values are in canonical form
     */
    ScalarNormalizer(DataType type, List<byte[]> missing, @Nullable NestedFormats formats) {
        this.formats = formats != null && formats.affect(type.kind()) ? formats : null;
        this.type = type;
        this.missing = missing;
        this.lexemes = Lexemes.of(type);
    }

    GrowingBytes normalized() {
        return normalized;
    }

    /** Returns whether the JSON value in the range must be replaced by {@link #normalized}. */
    boolean normalize(byte[] json, int from, int to) {
        if (from == to || json[from] == 'n') {
            return false;
        }
        boolean quoted = json[from] == '"';
        if (missing.isEmpty() && formats == null && fits(json, from, to, quoted)) {
            return false;
        }
        content.reset();
        if (!quoted) {
            content.put(json, from, to - from);
        } else if (!new JsonStringDecoder(json, from + 1, to).appendTo(content)) {
            return false;
        }
        normalized.reset();
        if (MissingValues.among(missing, content.bytes(), 0, content.length())
                || !convert(quoted)) {
            normalized.put("null");
        } else if (converted && lexemes.read(content.bytes(), 0, content.length())) {
            write();
        } else if (fits(json, from, to, quoted)
                || !lexemes.read(content.bytes(), 0, content.length())) {
            return false;
        } else {
            write();
        }
        return !Arrays.equals(normalized.bytes(), 0, normalized.length(), json, from, to);
    }

    /** Applies the source's formats to the content. Returns false if it is a missing value. */
    private boolean convert(boolean quoted) {
        converted = false;
        if (formats == null) {
            return true;
        }
        String value = new String(content.bytes(), 0, content.length(), StandardCharsets.UTF_8);
        if (canonical()) {
            String other = formats.atTopLevel(type.kind(), value);
            // The syntax of JSON leaves no doubt about a plain number's decimal separator.
            if (other == null || (quoted && differs(value, other))) {
                formats.ambiguous();
            }
            return true;
        }
        String text = formats.read(type.kind(), value);
        converted = text != null && !text.equals(value);
        if (text != null && converted) {
            content.reset();
            content.put(text);
        }
        return text != null;
    }

    /** Returns whether a string is a valid value other than the content, which was just read. */
    private boolean differs(String value, String other) {
        if (type.kind().numeric() || other.equals(value)) {
            return !other.equals(value.strip());
        }
        long own = lexemes.number();
        byte[] text = other.getBytes(StandardCharsets.UTF_8);
        return lexemes.read(text, 0, text.length) && lexemes.number() != own;
    }

    /**
     * Returns whether the content needs no format. JSON in a column often comes from another
     * program than the file around it, so {@code "1.005"} is never 1005, even if it does not fit.
     */
    private boolean canonical() {
        return lexemes.read(content.bytes(), 0, content.length())
                || (type.kind().numeric() && anyNumber.read(content.bytes(), 0, content.length()));
    }

    /** Returns whether the form is known to be correct without parsing, which is the usual case. */
    private boolean fits(byte[] json, int from, int to, boolean quoted) {
        return switch (type.kind()) {
            case STRING -> quoted;
            case BOOLEAN, FLOAT32, FLOAT64 -> !quoted;
            case INT8, INT16, INT32, INT64 -> digits(json, from, to);
            case DATE, TIME, TIMESTAMP, BYTES -> false;
            // A string is the usual way to keep JSON readers from rounding a decimal.
            case DECIMAL, STRUCT, LIST, MAP -> true;
        };
    }

    private static boolean digits(byte[] json, int from, int to) {
        for (int i = json[from] == '-' ? from + 1 : from; i < to; i++) {
            if (json[i] < '0' || json[i] > '9') {
                return false;
            }
        }
        return true;
    }

    private void write() {
        switch (type.kind()) {
            case BOOLEAN -> normalized.put(lexemes.number() == 0 ? "false" : "true");
            case INT8, INT16, INT32, INT64 -> normalized.put(Long.toString(lexemes.number()));
            case FLOAT32 -> normalized.put(ValueText.text((float) lexemes.real()));
            case FLOAT64 -> normalized.put(ValueText.text(lexemes.real()));
            case BYTES -> {
                byte[] encoded = Base64.getEncoder().encode(lexemes.bytes());
                quote(encoded, encoded.length);
            }
            case DATE -> {
                formatted.loadDate(lexemes.number());
                quote(formatted.bytes(), formatted.length());
            }
            case TIME -> {
                formatted.loadTime(lexemes.number());
                quote(formatted.bytes(), formatted.length());
            }
            case TIMESTAMP -> {
                formatted.loadInstant(lexemes.number());
                quote(formatted.bytes(), formatted.length());
            }
            case STRING, DECIMAL, STRUCT, LIST, MAP -> quote(content.bytes(), content.length());
        }
    }

    /** Quotes ASCII or JSON text, whose only control characters are tabs and line breaks. */
    private void quote(byte[] text, int length) {
        normalized.put((byte) '"');
        for (int i = 0; i < length; i++) {
            switch (text[i]) {
                case '"' -> normalized.put("\\\"");
                case '\\' -> normalized.put("\\\\");
                case '\n' -> normalized.put("\\n");
                case '\r' -> normalized.put("\\r");
                case '\t' -> normalized.put("\\t");
                default -> normalized.put(text[i]);
            }
        }
        normalized.put((byte) '"');
    }
}
