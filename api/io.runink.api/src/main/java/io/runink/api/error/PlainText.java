package io.runink.api.error;

import java.util.regex.Pattern;

/**
 * Sanitizes untrusted text for terminals, logs and pages. Characters that control the cursor, the
 * terminal or the text direction are replaced with JSON escapes, so sanitized JSON keeps its
 * meaning.
 */
public final class PlainText {

    /**
     * Bidirectional embeddings, overrides and isolates, which reorder the displayed text.
     * Left-to-right and right-to-left marks do not, and legitimate text needs them.
     */
    private static final String TURNING = "\u202A\u202B\u202C\u202D\u202E\u2066\u2067\u2068\u2069";

    /** Line separators and invisible characters that Unicode does not classify as controls. */
    private static final String OTHERS = "\u2028\u2029\uFEFF";

    private static final Pattern DIGITS = Pattern.compile("\\?{4}-\\?\\?(-\\?\\?(T\\?\\?)?)?");

    private PlainText() {}

    /** Replaces the question marks that stand for the key of a partition with an asterisk. */
    public static String withAsterisks(String text) {
        return text.contains("????") ? DIGITS.matcher(text).replaceAll("*") : text;
    }

    /** Sanitizes text as a single line. */
    public static String line(String text) {
        return plain(text, "");
    }

    /** Sanitizes multi-line text, preserving line feeds and tabs. */
    public static String lines(String text) {
        return plain(text, "\n\t");
    }

    private static String plain(String text, String kept) {
        if (text.chars().allMatch(it -> harmless((char) it, kept))) {
            return text;
        }
        StringBuilder plain = new StringBuilder(text.length() + 16);
        text.chars()
                .forEach(it -> {
                    char c = (char) it;
                    plain.append(harmless(c, kept) ? String.valueOf(c) : escape(c));
                });
        return plain.toString();
    }

    private static boolean harmless(char c, String kept) {
        boolean acts =
                Character.isISOControl(c) || TURNING.indexOf(c) >= 0 || OTHERS.indexOf(c) >= 0;
        return !acts || kept.indexOf(c) >= 0;
    }

    private static String escape(char c) {
        return switch (c) {
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            default -> String.format("\\u%04x", (int) c);
        };
    }
}
