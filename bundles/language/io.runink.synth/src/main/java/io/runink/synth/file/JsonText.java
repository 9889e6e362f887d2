package io.runink.synth.file;

import io.runink.api.contract.DataType;

/** Writes JSON values on one line, with numbers exactly as given. */
public final class JsonText {

    private JsonText() {}

    /** Whether values of a type are written without quotes. */
    public static boolean bare(DataType type) {
        return switch (type.kind()) {
            case BOOLEAN, INT8, INT16, INT32, INT64, FLOAT32, FLOAT64, DECIMAL -> true;
            default -> false;
        };
    }

    /** Writes a value of a type. The value may be deliberately invalid. */
    public static void value(StringBuilder out, DataType type, String text) {
        if (bare(type) && literal(text)) {
            out.append(text);
        } else {
            quoted(out, text);
        }
    }

    /** Whether a string is a valid unquoted JSON literal (RFC 8259, sections 3 and 6). */
    private static boolean literal(String text) {
        if (text.equals("true") || text.equals("false")) {
            return true;
        }
        int at = text.startsWith("-") ? 1 : 0;
        int whole = digits(text, at);
        boolean leadingZero = whole > at + 1 && text.charAt(at) == '0';
        if (whole == at || leadingZero) {
            return false;
        }
        if (whole == text.length()) {
            return true;
        }
        int end = digits(text, whole + 1);
        return text.charAt(whole) == '.' && end > whole + 1 && end == text.length();
    }

    private static int digits(String text, int from) {
        int at = from;
        while (at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9') {
            at++;
        }
        return at;
    }

    public static void quoted(StringBuilder out, String text) {
        out.append('"');
        for (int i = 0; i < text.length(); i++) {
            char here = text.charAt(i);
            switch (here) {
                case '"' -> out.append("\\\"");
                case '\\' -> out.append("\\\\");
                case '\n' -> out.append("\\n");
                case '\r' -> out.append("\\r");
                case '\t' -> out.append("\\t");
                default -> {
                    if (here < ' ') {
                        out.append("\\u00").append(Character.forDigit(here >> 4, 16));
                        out.append(Character.forDigit(here & 15, 16));
                    } else {
                        out.append(here);
                    }
                }
            }
        }
        out.append('"');
    }
}
