package io.runink.authoring.scenario.style;

import io.runink.api.error.Location;
import java.util.function.BiConsumer;

/**
 * Finds and removes trailing whitespace and tab indentation. String literals cannot span lines, so
 * they are never affected.
 */
public final class LineWhitespace {

    private LineWhitespace() {}

    /** Reports each line that is indented with a tab or has trailing whitespace. */
    static void find(String file, String text, BiConsumer<ScenarioLintFinding, Location> found) {
        int number = 0;
        int start = text.startsWith("\uFEFF") ? 1 : 0;
        while (start < text.length()) {
            number++;
            int end = end(text, start);
            int tab = tab(text, start, end);
            int trailing = trailing(text, start, end);
            if (tab >= 0 && tab < trailing) {
                found.accept(ScenarioLintFinding.TAB, new Location(file, number, tab - start + 1));
            }
            if (trailing < end) {
                found.accept(
                        ScenarioLintFinding.TRAILING_BLANKS,
                        new Location(file, number, trailing - start + 1));
            }
            start = next(text, end);
        }
    }

    /** Replaces each indenting tab with two spaces and removes trailing whitespace. */
    public static String cleaned(String text) {
        StringBuilder cleaned = new StringBuilder();
        int start = 0;
        if (text.startsWith("\uFEFF")) {
            cleaned.append('\uFEFF');
            start = 1;
        }
        while (start < text.length()) {
            int end = end(text, start);
            int trailing = trailing(text, start, end);
            int at = start;
            while (at < trailing && blank(text.charAt(at))) {
                cleaned.append(text.charAt(at) == '\t' ? "  " : " ");
                at++;
            }
            int next = next(text, end);
            cleaned.append(text, at, trailing);
            boolean joins = !cleaned.isEmpty() && cleaned.charAt(cleaned.length() - 1) == '\r';
            // Without the whitespace between them, CR and LF would merge into one line break.
            cleaned.append(joins && text.startsWith("\n", end) ? "\r" : text.substring(end, next));
            start = next;
        }
        return cleaned.toString();
    }

    private static boolean blank(char c) {
        return c == ' ' || c == '\t';
    }

    private static int end(String text, int start) {
        int end = start;
        while (end < text.length() && text.charAt(end) != '\n' && text.charAt(end) != '\r') {
            end++;
        }
        return end;
    }

    /** Returns the offset after a line break, treating CR LF as one. */
    private static int next(String text, int end) {
        boolean two = text.startsWith("\r\n", end);
        return Math.min(text.length(), end + (two ? 2 : 1));
    }

    /** Returns the offset of the first tab in a line's indentation, or -1. */
    private static int tab(String text, int start, int end) {
        for (int at = start; at < end && blank(text.charAt(at)); at++) {
            if (text.charAt(at) == '\t') {
                return at;
            }
        }
        return -1;
    }

    /** Returns the offset where a line's trailing whitespace starts. */
    private static int trailing(String text, int start, int end) {
        int trailing = end;
        while (trailing > start && blank(text.charAt(trailing - 1))) {
            trailing--;
        }
        return trailing;
    }
}
