package io.runink.compile.parameter;

import io.runink.api.error.Location;
import io.runink.api.parameter.ParameterError;
import io.runink.api.parameter.ParameterSyntax;
import io.runink.compile.diagnostic.Problems;
import java.util.BitSet;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds partition placeholders that would change the meaning of code. They are replaced as text, so
 * an unquoted day is a subtraction.
 */
final class PartitionQuoting {

    /**
     * Excludes placeholders next to a quote or within a name. The SQL lexer does not know every
     * dialect's quotes, and valid code must not be rejected.
     */
    private static final Pattern STANDALONE =
            Pattern.compile("(?<![\\w'\"`/])\\{(?:hour|day|month)(?:[+-]\\d{1,3})?}(?![\\w'\"`])");

    /**
     * Matches MySQL's strings, in which a backslash escapes a quote, its names and its comments.
     */
    private static final Pattern MYSQL_TEXT =
            Pattern.compile(
                    "(?s)'(?:[^'\\\\]|\\\\.)*+'|\"(?:[^\"\\\\]|\\\\.)*+\"|`[^`]*+`"
                            + "|(?:#|--(?=\\s))[^\n]*+|/\\*.*?\\*/");

    /**
     * Matches the delimiters of a block or function body, whose content is code rather than a
     * string.
     */
    private static final Pattern BLOCK =
            Pattern.compile(
                    "(?is)(\\b(?:DO(?:\\s+LANGUAGE\\s+\\w+)?|AS)\\s++)(\\$\\w*+\\$)(.*?)\\2");

    /** Matches a PostgreSQL JSON path whose only key looks like a placeholder. */
    private static final Pattern PATH = Pattern.compile("#(?:>>?|-)\\s*+'\\{(hour|day|month)}'");

    private PartitionQuoting() {}

    static void check(
            ParameterSyntax syntax,
            boolean mysql,
            String text,
            IntFunction<Location> place,
            Problems problems) {
        String code = syntax == ParameterSyntax.SQL ? withoutBlockQuotes(text) : text;
        BitSet literal = mysql ? new BitSet() : syntax.literals(code);
        if (mysql) {
            MYSQL_TEXT.matcher(code).results().forEach(it -> literal.set(it.start(), it.end()));
        }
        for (Matcher found = STANDALONE.matcher(code); found.find(); ) {
            String placeholder = found.group();
            if (!literal.get(found.start())) {
                problems.add(
                        ParameterError.MISPLACED,
                        place.apply(found.start()),
                        "placeholder "
                                + placeholder
                                + " is outside quotes, where its date would be a subtraction",
                        "write '" + placeholder + "'");
            }
        }
        for (Matcher found = PATH.matcher(code); found.find(); ) {
            if (!literal.get(found.start())) {
                problems.add(
                        ParameterError.MISPLACED,
                        place.apply(found.start(1) - 1),
                        "the path '{" + found.group(1) + "}' would be replaced with the partition",
                        "write '{\"" + found.group(1) + "\"}'");
            }
        }
    }

    /** Replaces the quotes with spaces, which preserves all offsets. */
    private static String withoutBlockQuotes(String sql) {
        return BLOCK.matcher(sql)
                .replaceAll(it -> {
                    String spaces = " ".repeat(it.group(2).length());
                    return Matcher.quoteReplacement(it.group(1) + spaces + it.group(3) + spaces);
                });
    }
}
