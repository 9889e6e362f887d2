package io.runink.delivery.verify;

import io.runink.api.contract.DataType;
import io.runink.json.Json;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** Handles values as JSON texts, which contain no control characters. */
final class Cells {

    static final String NULL = "null";

    private static final Pattern UUID =
            Pattern.compile("\"\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}\"");

    private static final Pattern FALSE = Pattern.compile("(?i)false|f|0");

    /** No decimal has more digits. A larger exponent would produce a long string. */
    private static final int SCALE_MAX = 38;

    private Cells() {}

    /**
     * Splits an object that a JSON sink wrote into its members. {@link Json#members} would parse
     * and print every value of every row.
     */
    static Map<String, String> of(String object) {
        Map<String, String> cells = new HashMap<>();
        int depth = 0;
        int start = 1;
        int colon = 0;
        for (int i = 0; i < object.length(); i++) {
            char c = object.charAt(i);
            if (c == '"') {
                i = closingQuote(object, i);
            } else if (c == '{' || c == '[') {
                depth++;
            } else if (c == ':' && depth == 1) {
                colon = i;
            } else if ((c == ',' || c == '}') && depth == 1 && colon > start) {
                cells.put(text(object.substring(start, colon)), object.substring(colon + 1, i));
                start = i + 1;
            } else if (c == '}' || c == ']') {
                depth--;
            }
        }
        return cells;
    }

    private static int closingQuote(String json, int opening) {
        int at = opening + 1;
        while (json.charAt(at) != '"') {
            at += json.charAt(at) == '\\' ? 2 : 1;
        }
        return at;
    }

    /** Returns the content of a string, and any other value as it is. */
    static String text(String cell) {
        if (!cell.startsWith("\"")) {
            return cell;
        }
        return cell.indexOf('\\') < 0
                ? cell.substring(1, cell.length() - 1)
                : Json.read(cell.getBytes(StandardCharsets.UTF_8), String.class);
    }

    /** Removes the differences that databases introduce when they store JSON or a UUID. */
    static String stored(String cell) {
        if (cell.startsWith("{") || cell.startsWith("[")) {
            return json(cell);
        }
        if (cell.startsWith("\"{") || cell.startsWith("\"[")) {
            return Json.text(json(text(cell)));
        }
        return cell.length() == 38 && UUID.matcher(cell).matches()
                ? cell.toLowerCase(Locale.ROOT)
                : cell;
    }

    private static String json(String text) {
        try {
            Map<String, String> members = Json.members("{\"v\":" + text + "}");
            return members.size() == 1 ? members.getOrDefault("v", text) : text;
        } catch (IllegalArgumentException _) {
            return text;
        }
    }

    /** Returns one form for a typed value and for its text in a rejected row or a condition. */
    static String canonical(DataType.Kind kind, String cell) {
        if (cell.equals(NULL) || kind == DataType.Kind.STRING) {
            return stored(cell);
        }
        String text = text(cell).strip();
        try {
            if (kind.numeric()) {
                BigDecimal number = new BigDecimal(text).stripTrailingZeros();
                return Math.abs(number.scale()) > SCALE_MAX
                        ? number.toString()
                        : number.toPlainString();
            }
            return switch (kind) {
                case TIMESTAMP -> Json.text(instant(text));
                case TIME -> Json.text(LocalTime.parse(text).toString());
                case BOOLEAN -> Boolean.toString(!FALSE.matcher(text).matches());
                default -> stored(cell);
            };
        } catch (NumberFormatException | ArithmeticException | DateTimeException _) {
            return cell;
        }
    }

    /** Like a sink, takes a time without an offset to be in UTC. */
    private static String instant(String text) {
        String time = text.length() == "2000-01-01".length() ? text + "T00:00" : text;
        String zoned = time.matches(".{16,}(Z|[+-]\\d\\d(:\\d\\d)?)") ? time : time + "Z";
        return OffsetDateTime.parse(zoned.replace(' ', 'T')).toInstant().toString();
    }
}
