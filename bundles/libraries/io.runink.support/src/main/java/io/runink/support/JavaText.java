package io.runink.support;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;

/** Converts between the names and text of columns, and those of Java source. */
public final class JavaText {

    private JavaText() {}

    /**
     * Returns a Java string literal. Everything except letters, digits and printable ASCII is
     * escaped.
     */
    public static String literal(String text) {
        StringBuilder literal = new StringBuilder("\"");
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' || c == '\\') {
                literal.append('\\').append(c);
            } else if (Character.isLetterOrDigit(c) || (c >= ' ' && c < 0x7F)) {
                literal.append(c);
            } else {
                // Use octal: Java would translate a Unicode escape for a line feed before lexing.
                literal.append(
                        c < ' '
                                ? String.format("\\%03o", (int) c)
                                : String.format("\\u%04x", (int) c));
            }
        }
        return literal.append('"').toString();
    }

    /** Returns the default column name for a component, such as {@code booked_at}. */
    public static String column(String component) {
        return component
                .replaceAll("(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])", "_")
                .toLowerCase(Locale.ROOT);
    }

    /** Splits a name into lowercase ASCII words. */
    public static List<String> words(String name) {
        String latin =
                Normalizer.normalize(name.replace("ß", "ss"), Normalizer.Form.NFD)
                        .replaceAll("\\p{M}", "");
        String parted =
                latin.replaceAll("(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])", " ")
                        .replaceAll("[^A-Za-z0-9]+", " ")
                        .strip();
        return parted.isEmpty() ? List.of() : List.of(parted.toLowerCase(Locale.ROOT).split(" "));
    }

    public static String capital(String word) {
        return Character.toUpperCase(word.charAt(0)) + word.substring(1);
    }
}
