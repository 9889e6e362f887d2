package io.runink.support.partition;

import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the expressions that compute another date from a placeholder. */
final class DateArithmetic {

    /**
     * A literal that begins with a placeholder. Its groups are the unit, the offset and the rest.
     */
    private static final String LITERAL =
            "'\\{(hour|day|month)([+-]\\d{1,3})?}([^']*'(?:::\\w+|\\s+as\\s+\\w+\\)|\\))?)";

    /** Its further groups are the sign, the number and its unit. SQL adds days by default. */
    private static final Pattern SHIFT =
            Pattern.compile(
                    "(?i)"
                            + LITERAL
                            + "\\s*([+-])\\s*(?:interval\\s*'?(\\d{1,3})'?"
                            + "\\s*(hour|day|week|month)s?\\b'?+|(\\d{1,3})\\b)"
                            + "(?!\\s*[*/+.\\d-]|\\s+as\\b)");

    private static final Pattern OTHER =
            Pattern.compile(
                    "(?i)"
                            + LITERAL
                            + "\\s*(?:-(?!-)|\\+\\s*(?:interval|duration|to_|\\d))"
                            + "|\\b(?:(?:date|time|timestamp)_?(?:add|sub|diff|trunc)"
                            + "|add_months|last_day|age)"
                            + "\\s*\\((?:[^()]|cast\\()*'\\{(?:hour|day|month)");

    /** The number of a placeholder's units in the unit of an interval, if that is constant. */
    private static final Map<String, Integer> FACTORS =
            Map.of("hour hour", 1, "hour day", 24, "day day", 1, "day week", 7, "month month", 1);

    /** A placeholder's offset has at most three digits. */
    private static final int OFFSET_MAX = 999;

    private DateArithmetic() {}

    /** Replaces sums such as <code>DATE '{day}' - INTERVAL 2 DAY</code> with offsets. */
    static String asOffsets(String expression) {
        return SHIFT.matcher(expression).replaceAll(it -> Matcher.quoteReplacement(shifted(it)));
    }

    private static String shifted(MatchResult sum) {
        String unit = sum.group(1);
        String added = Objects.requireNonNullElse(sum.group(6), "day").toLowerCase(Locale.ROOT);
        Integer factor = FACTORS.get(unit + " " + added);
        if (factor == null) {
            return sum.group();
        }
        int count = Integer.parseInt(sum.group(4) + sum.group(sum.group(5) == null ? 7 : 5));
        int offset =
                Integer.parseInt(Objects.requireNonNullElse(sum.group(2), "0")) + factor * count;
        return Math.abs(offset) > OFFSET_MAX
                ? sum.group()
                : String.format(Locale.ROOT, "'{%s%+d}%s", unit, offset, sum.group(3));
    }

    /** Returns whether an expression still computes a date after {@link #asOffsets}. */
    static boolean remains(String expression) {
        return OTHER.matcher(expression).find();
    }
}
