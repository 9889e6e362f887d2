package io.runink.authoring.scenario.parser;

import io.runink.api.error.Location;
import io.runink.authoring.text.UnsafeCharacters;

/**
 * A cursor over source text that reads words and skips whitespace. Lines end with LF, CR LF or CR.
 * A byte order mark does not count as a column.
 */
final class SourceCursor {

    /**
     * Returned by {@link #peek} at the end of the text. Valid input never contains this character.
     */
    static final char END = '\uFFFF';

    private final String file;
    private final String text;
    private final int limit;
    private int at;
    private int line = 1;
    private int lineStart;

    SourceCursor(String file, String text) {
        this.file = file;
        this.text = text;
        this.limit = text.length();
        if (text.startsWith("\uFEFF")) {
            at = 1;
            lineStart = 1;
        }
    }

    private SourceCursor(SourceCursor whole, int limit) {
        this.file = whole.file;
        this.text = whole.text;
        this.limit = limit;
        this.at = whole.at;
        this.line = whole.line;
        this.lineStart = whole.lineStart;
    }

    /** A saved position for backtracking. */
    record Mark(int at, int line, int lineStart) {}

    Mark mark() {
        return new Mark(at, line, lineStart);
    }

    void reset(Mark mark) {
        at = mark.at();
        line = mark.line();
        lineStart = mark.lineStart();
    }

    /** Returns a new cursor over the rest of the line without moving this one. */
    SourceCursor line() {
        int end = at;
        while (end < limit && text.charAt(end) != '\n' && text.charAt(end) != '\r') {
            end++;
        }
        return new SourceCursor(this, end);
    }

    boolean end() {
        return at >= limit;
    }

    char peek() {
        return end() ? END : text.charAt(at);
    }

    boolean newline() {
        return peek() == '\n' || peek() == '\r';
    }

    /** Consumes one character; CR LF counts as one. */
    void advance() {
        char taken = text.charAt(at++);
        if (taken == '\r' && peek() == '\n') {
            at++;
        }
        if (taken == '\n' || taken == '\r') {
            line++;
            lineStart = at;
        }
    }

    int offset() {
        return at;
    }

    int lineNumber() {
        return line;
    }

    String since(int offset) {
        return text.substring(offset, at);
    }

    Location here() {
        return new Location(file, line, at - lineStart + 1);
    }

    void skipBlanks() {
        while (peek() == ' ' || peek() == '\t') {
            at++;
        }
    }

    /** Skips spaces, tabs, line breaks and comments. */
    void skipSpace() {
        while (true) {
            skipBlanks();
            if (peek() == '#') {
                skipLine();
            } else if (newline()) {
                advance();
            } else {
                return;
            }
        }
    }

    /** Skips to the end of the line, not past it. */
    void skipLine() {
        while (!end() && !newline()) {
            at++;
        }
    }

    /** Consumes the rest of the line and returns it without trailing whitespace. */
    String restOfLine() {
        int start = at;
        skipLine();
        return since(start).stripTrailing();
    }

    /**
     * Reads a word: a letter or underscore followed by letters, digits, marks, hyphens and
     * underscores. Returns an empty string if no word starts here. Letters of any script are
     * accepted, so that callers see the complete name.
     */
    String word() {
        int start = at;
        if (wordBegins()) {
            while (!end() && wordPart(codePoint())) {
                at += Character.charCount(codePoint());
            }
        }
        return since(start);
    }

    /** Reads an argument key: one or more words separated by dots. */
    String key() {
        int start = at;
        word();
        while (at > start && peek() == '.') {
            int dot = at++;
            if (word().isEmpty()) {
                at = dot;
                break;
            }
        }
        return since(start);
    }

    boolean wordBegins() {
        return !end() && (Character.isLetter(codePoint()) || peek() == '_');
    }

    private static boolean wordPart(int point) {
        return point == '-'
                || point == '_'
                || Character.isLetterOrDigit(point)
                || Character.getType(point) == Character.NON_SPACING_MARK;
    }

    /** Returns the current code point without reading past the limit. */
    private int codePoint() {
        char high = text.charAt(at);
        return Character.isHighSurrogate(high)
                        && at + 1 < limit
                        && Character.isLowSurrogate(text.charAt(at + 1))
                ? Character.toCodePoint(high, text.charAt(at + 1))
                : high;
    }

    static boolean letter(char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    }

    static boolean digit(char c) {
        return c >= '0' && c <= '9';
    }

    /** Returns the current character formatted for messages. */
    String shown() {
        if (end()) {
            return limit < text.length() ? "the end of the line" : "the end of the file";
        }
        if (newline()) {
            return "the end of the line";
        }
        int point = codePoint();
        return UnsafeCharacters.visible(point)
                ? "'" + Character.toString(point) + "'"
                : String.format("U+%04X", point);
    }
}
