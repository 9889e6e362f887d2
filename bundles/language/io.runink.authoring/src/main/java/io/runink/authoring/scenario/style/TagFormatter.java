package io.runink.authoring.scenario.style;

import java.util.ArrayList;
import java.util.List;

/**
 * Formats a tag on one line if it fits, and otherwise wraps it and aligns continuation lines with
 * the first argument. Tokens and comments are preserved as written.
 */
final class TagFormatter {

    private final List<Token> tokens;
    private final int width;
    private final int indent;
    private final StringBuilder out = new StringBuilder();
    private int column;
    private int depth;
    private boolean lineStart;

    private TagFormatter(List<Token> tokens, int indent, int width) {
        this.tokens = tokens;
        this.indent = indent;
        this.width = width;
        this.column = indent;
    }

    private enum Kind {
        TAG,
        WORD,
        TEXT,
        OPEN,
        CLOSE,
        COMMA,
        EQUALS,
        /** A comment that follows other content on the same line. */
        TRAILING_COMMENT,
        /** A comment on a separate line. */
        COMMENT
    }

    private record Token(Kind kind, String text) {
        boolean comment() {
            return kind == Kind.TRAILING_COMMENT || kind == Kind.COMMENT;
        }
    }

    /**
     * Formats a valid tag.
     *
     * @param tag the tag text, starting at the at sign
     * @param indent the indentation before the tag, which the result omits
     * @param width the maximum line width
     */
    static String of(String tag, int indent, int width) {
        List<Token> tokens = commasBeforeComments(tokens(tag));
        return new TagFormatter(tokens, indent, width).layout();
    }

    private static List<Token> tokens(String tag) {
        List<Token> tokens = new ArrayList<>();
        boolean startsLine = false;
        int at = 0;
        while (at < tag.length()) {
            char c = tag.charAt(at);
            int end = at + 1;
            if (c == '\n' || c == '\r') {
                startsLine = true;
            } else if (c != ' ' && c != '\t') {
                end = end(tag, at);
                Kind kind = kind(c);
                Kind actual = kind == Kind.TRAILING_COMMENT && startsLine ? Kind.COMMENT : kind;
                tokens.add(new Token(actual, tag.substring(at, end).stripTrailing()));
                startsLine = false;
            }
            at = end;
        }
        return tokens;
    }

    private static Kind kind(char first) {
        return switch (first) {
            case '@' -> Kind.TAG;
            case '"' -> Kind.TEXT;
            case '(', '[' -> Kind.OPEN;
            case ')', ']' -> Kind.CLOSE;
            case ',' -> Kind.COMMA;
            case '=' -> Kind.EQUALS;
            case '#' -> Kind.TRAILING_COMMENT;
            default -> Kind.WORD;
        };
    }

    /** Returns the end offset of the token that starts at an offset. */
    private static int end(String tag, int start) {
        int at = start + 1;
        return switch (kind(tag.charAt(start))) {
            case TEXT -> {
                while (at < tag.length() && tag.charAt(at) != '"') {
                    at += tag.charAt(at) == '\\' ? 2 : 1;
                }
                yield Math.min(at + 1, tag.length());
            }
            case TRAILING_COMMENT -> until("\r\n", tag, at);
            case TAG, WORD -> until("()[],=\"#@ \t\r\n", tag, at);
            default -> at;
        };
    }

    private static int until(String stops, String tag, int from) {
        int at = from;
        while (at < tag.length() && stops.indexOf(tag.charAt(at)) < 0) {
            at++;
        }
        return at;
    }

    /** Moves each comma ahead of any comments that separate it from its argument. */
    private static List<Token> commasBeforeComments(List<Token> tokens) {
        List<Token> ordered = new ArrayList<>();
        for (Token token : tokens) {
            int at = ordered.size();
            while (token.kind() == Kind.COMMA && at > 0 && ordered.get(at - 1).comment()) {
                at--;
            }
            ordered.add(at, token);
        }
        return ordered;
    }

    private String layout() {
        boolean wrapped =
                tokens.stream().anyMatch(Token::comment) || indent + unbrokenWidth(0) > width;
        for (int at = 0; at < tokens.size(); at++) {
            Token token = tokens.get(at);
            if (token.comment()) {
                comment(token);
                continue;
            }
            if (token.kind() == Kind.CLOSE) {
                depth--;
            }
            boolean spaceBefore = at > 0 && spaceBefore(tokens.get(at - 1), token);
            if (wrapped && breakable(at) && column + 1 + unbrokenWidth(at) > width) {
                newLine();
            }
            if (lineStart) {
                put(" ".repeat(depth == 0 ? indent : continuationIndent()));
                lineStart = false;
            } else if (spaceBefore) {
                put(" ");
            }
            put(token.text());
            if (token.kind() == Kind.OPEN) {
                depth++;
            }
        }
        return out.toString();
    }

    private void comment(Token token) {
        if (token.kind() == Kind.TRAILING_COMMENT && !lineStart) {
            put("  ");
        } else {
            if (!lineStart) {
                newLine();
            }
            put(" ".repeat(continuationIndent()));
        }
        put(token.text());
        newLine();
    }

    private void newLine() {
        out.append('\n');
        column = 0;
        lineStart = true;
    }

    private void put(String text) {
        out.append(text);
        column += text.codePointCount(0, text.length());
    }

    /** Returns the column of the first argument, plus two per nesting level. */
    private int continuationIndent() {
        return indent + tokens.getFirst().text().length() + 1 + 2 * Math.max(0, depth - 1);
    }

    /** Returns whether a line break is allowed before a token. */
    private boolean breakable(int at) {
        if (at == 0 || depth != 1 || lineStart) {
            return false;
        }
        Token before = tokens.get(at - 1);
        return before.kind() == Kind.COMMA || conditionKeyword(at);
    }

    /** Returns whether a token is a {@code when} or {@code with} that follows a value. */
    private boolean conditionKeyword(int at) {
        Kind before = tokens.get(at - 1).kind();
        return tokens.get(at).kind() == Kind.WORD
                && (before == Kind.TEXT || before == Kind.CLOSE || before == Kind.WORD);
    }

    /** Returns the width from a token to the next possible line break. */
    private int unbrokenWidth(int from) {
        int columns = 0;
        int open = 0;
        for (int at = from; at < tokens.size(); at++) {
            Token token = tokens.get(at);
            boolean whole = from == 0;
            if (token.comment() || (!whole && at > from && open == 0 && conditionKeyword(at))) {
                break;
            }
            columns += token.text().codePointCount(0, token.text().length());
            columns += at > from && spaceBefore(tokens.get(at - 1), token) ? 1 : 0;
            open += token.kind() == Kind.OPEN ? 1 : token.kind() == Kind.CLOSE ? -1 : 0;
            if (!whole && (open < 0 || (open == 0 && token.kind() == Kind.COMMA))) {
                break;
            }
        }
        return columns;
    }

    private static boolean spaceBefore(Token before, Token token) {
        return switch (token.kind()) {
            case CLOSE, COMMA, EQUALS -> false;
            case OPEN ->
                    before.kind() == Kind.COMMA
                            || (before.kind() == Kind.WORD && token.text().equals("["));
            default -> before.kind() != Kind.OPEN && before.kind() != Kind.EQUALS;
        };
    }
}
