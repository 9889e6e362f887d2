package io.runink.cel;

import dev.cel.common.CelIssue;
import dev.cel.common.CelOptions;
import dev.cel.common.CelSourceLocation;
import dev.cel.common.CelValidationException;
import dev.cel.common.CelValidationResult;
import dev.cel.common.ast.CelExpr;
import dev.cel.parser.CelParser;
import dev.cel.parser.CelParserFactory;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The syntax tree of an expression. Macros are parsed as calls instead of being expanded.
 *
 * @param positions the code point offsets by node ID
 */
record SyntaxTree(String text, CelExpr root, Map<Long, Integer> positions) {

    /** Maximum expression length in UTF-16 units. */
    static final int LENGTH_MAX = 8192;

    /**
     * Maximum depth of nesting and of chains such as {@code a + b + c}. Chains of {@code &&} and
     * {@code ||} can be longer. A slice has a small stack, and the parser uses much of it.
     */
    static final int DEPTH_MAX = 50;

    private static final Pattern STRAY = Pattern.compile("token recognition error at: '(.*)'");

    /** Matches the start of parser messages about a valid token in an unexpected position. */
    private static final Pattern UNEXPECTED = Pattern.compile("mismatched|extraneous|no viable");

    /** Maps operators from other languages to their CEL equivalents. */
    private static final Map<String, String> INSTEAD =
            Map.of(
                    "'='", "==", "'&'", "&&", "'|'", "||", "'and'", "&&", "'or'", "||", "'not'",
                    "!", "'is'", "==", "'<>'", "!=");

    /** Lazy holder for the shared parser. */
    private static final class Library {
        static final CelParser PARSER =
                CelParserFactory.standardCelParserBuilder()
                        .setOptions(
                                CelOptions.current()
                                        .maxExpressionCodePointSize(LENGTH_MAX)
                                        .maxParseRecursionDepth(DEPTH_MAX)
                                        // Only the first error is reported.
                                        .maxParseErrorRecoveryLimit(1)
                                        .retainRepeatedUnaryOperators(true)
                                        // A column may be named 'package' or 'for'.
                                        .enableReservedIds(false)
                                        .enableQuotedIdentifierSyntax(true)
                                        .build())
                        .build();
    }

    static SyntaxTree parse(String text) {
        if (text.length() > LENGTH_MAX) {
            throw new CelException(
                    LENGTH_MAX,
                    "the expression has "
                            + text.length()
                            + " characters, expected at most "
                            + LENGTH_MAX);
        }
        if (text.isBlank()) {
            throw new CelException(0, "the expression is empty, expected a value or a condition");
        }
        CelValidationResult result = Library.PARSER.parse(text);
        if (!result.getErrors().isEmpty()) {
            throw error(text, result.getErrors().get(0));
        }
        try {
            var ast = result.getAst();
            return new SyntaxTree(text, ast.getExpr(), ast.getSource().getPositionsMap());
        } catch (CelValidationException e) {
            // This occurs only if the parser aborted without reporting an issue.
            throw tooDeep(0);
        }
    }

    /** Returns a node's start offset in UTF-16 units, or the symbol's offset for an operator. */
    int offset(CelExpr part) {
        return offset(text, positions.getOrDefault(part.id(), 0));
    }

    private static int offset(String text, int codePoints) {
        int all = text.codePointCount(0, text.length());
        return text.offsetByCodePoints(0, Math.clamp(codePoints, 0, all));
    }

    private static CelException error(String text, CelIssue issue) {
        int offset = offset(text, issue.getSourceLocation());
        String message = issue.getMessage();
        if (message.contains("recursion") || message.contains("nested")) {
            return tooDeep(offset);
        }
        String found = quoted(text, offset);
        char first = offset < text.length() ? text.charAt(offset) : ' ';
        String instead = INSTEAD.get(found.toLowerCase(Locale.ROOT));
        if (instead != null) {
            return new CelException(offset, found + " is not valid here; use " + instead);
        }
        if (STRAY.matcher(message).matches()) {
            return new CelException(
                    offset,
                    first == '"' || first == '\''
                            ? "unterminated string; close it with " + first
                            : "character " + found + " is not valid here");
        }
        if (offset >= text.stripTrailing().length()) {
            return new CelException(text.length(), "unexpected end of expression");
        }
        boolean digits = first >= '0' && first <= '9';
        return new CelException(
                offset,
                digits && !UNEXPECTED.matcher(message).lookingAt()
                        ? "the number is out of range for int64"
                        : found + " is not expected here");
    }

    static CelException tooDeep(int offset) {
        return new CelException(
                offset,
                "the expression is nested or chained more than "
                        + DEPTH_MAX
                        + " levels deep; split it into smaller parts");
    }

    private static int offset(String text, CelSourceLocation place) {
        int start = 0;
        for (int line = 1; line < place.getLine(); line++) {
            int end = text.indexOf('\n', start);
            if (end < 0) {
                break;
            }
            start = end + 1;
        }
        int before = text.codePointCount(0, start);
        return offset(text, before + Math.max(0, place.getColumn()));
    }

    /** Returns the word or character at an offset, in quotes. */
    private static String quoted(String text, int offset) {
        int end = offset;
        while (end < text.length()
                && end - offset < 40
                && Character.isJavaIdentifierPart(text.charAt(end))) {
            end++;
        }
        if (end == offset && offset < text.length()) {
            end = text.offsetByCodePoints(offset, 1);
        }
        return "'" + text.substring(offset, end) + "'";
    }
}
