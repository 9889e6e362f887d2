package io.runink.slice.source;

import io.runink.api.contract.DataType;
import io.runink.api.contract.DataType.Kind;
import io.runink.api.contract.Field;
import io.runink.api.discover.ColumnProfile.Form;
import io.runink.spi.contract.Lexemes;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.YearMonth;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Detects the form of a value. A value has the form of a number, date or time only if a run accepts
 * it as one, with the source options that the form implies. Not thread-safe.
 */
final class ValueFormDetector {

    /** Longer values are always text. */
    private static final int LENGTH_MAX = 64;

    /** A double retains any 15 significant digits. */
    private static final int DOUBLE_DIGITS = 15;

    /** Requires a point or a sign in the exponent, because {@code 12E3} is often a code. */
    private static final Pattern SCIENTIFIC =
            Pattern.compile("-?(0|[1-9][0-9]*)(\\.[0-9]+[eE][+-]?|[eE][+-])[0-9]{1,3}");

    private static final Pattern EXPONENT = Pattern.compile("-?[0-9]+[eE][0-9]{1,3}");
    private static final Pattern COMMA_OR_GROUP = Pattern.compile("-?[1-9][0-9]{0,2},[0-9]{3}");
    private static final Pattern DECIMAL_COMMA =
            Pattern.compile("-?(0|[1-9][0-9]*|[1-9][0-9]{0,2}([. \u00a0\u202f][0-9]{3})+),[0-9]+");
    private static final Pattern GROUPED =
            Pattern.compile("-?[1-9][0-9]{0,2}([,'\u2019][0-9]{3})+(\\.[0-9]+)?");
    private static final Pattern NANOSECONDS =
            Pattern.compile("(.{11})?[0-9]{2}:[0-9]{2}:[0-9]{2}\\.[0-9]{6}0*[1-9].*");

    /** Matches a date with the year last, and an optional time. */
    private static final Pattern YEAR_LAST =
            Pattern.compile(
                    "([0-9]{1,2})([/.])([0-9]{1,2})\\2([0-9]{4})"
                            + "( ([01]?[0-9]|2[0-3]):[0-5][0-9](:[0-5][0-9])?)?");

    private static final Pattern YEAR_FIRST =
            Pattern.compile("([0-9]{4})/([0-9]{1,2})/([0-9]{1,2})");
    private static final Pattern WORDED = Pattern.compile("([0-9]{1,2}) ([A-Za-z]{3}) ([0-9]{4})");
    private static final String MONTHS = "jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec";
    private static final Pattern OTHER_DATE =
            Pattern.compile(
                    ("(?i)([0-9]{1,4}([/-])[0-9]{1,2}\\2[0-9]{2}([0-9]{2})?|[0-9]{4}/[0-9]/[0-9]"
                                    + "|[0-9]{1,2}\\.[0-9]{1,2}\\.[0-9]{4}"
                                    + "|[0-9]{1,2}[ -](M)[a-z]*[ -][0-9]{2,4}"
                                    + "|(M)[a-z]* [0-9]{1,2},? [0-9]{4})(,?[ T][0-9]{1,2}:.*)?")
                            .replace("M", MONTHS));

    private static final Pattern EMAIL =
            Pattern.compile("[^@\\s\"<>]+@[A-Za-z0-9-]+(\\.[A-Za-z0-9-]+)+");

    private final Lexemes date = Lexemes.of(DataType.of(Kind.DATE));
    private final Lexemes time = Lexemes.of(DataType.of(Kind.TIME));
    private final Lexemes instant = Lexemes.of(DataType.of(Kind.TIMESTAMP));

    /** Reads a date and a timestamp column with the user's patterns; null if there are none. */
    private final @Nullable ValueNormalizer specified;

    /**
     * Creates a detector.
     *
     * @param dates the date patterns that the source specifies
     */
    ValueFormDetector(List<String> dates) {
        List<Field> columns = Stream.of(Kind.DATE, Kind.TIMESTAMP).map(this::column).toList();
        specified =
                dates.isEmpty()
                        ? null
                        : new ValueNormalizer(
                                columns, Map.of("dates", dates, "zone", List.of("UTC")));
    }

    private Field column(Kind kind) {
        return new Field(
                "a",
                "a",
                DataType.of(kind),
                false,
                null,
                null,
                List.of(),
                List.of(),
                null,
                null,
                null);
    }

    /** Returns the form of a value that the dataset stores as a number. */
    Form ofNumber(String value) {
        Form form = of(value);
        if (form == Form.TEXT && EXPONENT.matcher(value).matches()) {
            return exact(value, Form.SCIENTIFIC);
        }
        return form == Form.POINT_OR_GROUP ? Form.DECIMAL : form;
    }

    Form of(String value) {
        String text = trimmed(value);
        if (text.isEmpty()) {
            return Form.BLANK;
        }
        char first = text.charAt(0);
        if (first <= ' ' || first > '~') {
            if (text.chars().allMatch(it -> it <= ' ' || Character.isSpaceChar(it))) {
                return Form.BLANK;
            }
        }
        if (text.length() > LENGTH_MAX) {
            return nested(text);
        }
        if (text.indexOf('@') > 0) {
            return EMAIL.matcher(text).matches() ? Form.EMAIL : nested(text);
        }
        if (digit(first) || first == '-' || first == '.') {
            Form number = number(text);
            return number == Form.TEXT && digit(first) ? temporal(text) : number;
        }
        if (text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false")) {
            return Form.TRUTH;
        }
        return text.indexOf(' ') > 0 && OTHER_DATE.matcher(text).matches()
                ? specified(text, Form.OTHER_DATE)
                : nested(text);
    }

    /** Removes the whitespace that a run ignores around typed values. */
    private static String trimmed(String value) {
        int from = 0;
        int to = value.length();
        while (from < to && " \t\r\n".indexOf(value.charAt(from)) >= 0) {
            from++;
        }
        while (to > from && " \t\r\n".indexOf(value.charAt(to - 1)) >= 0) {
            to--;
        }
        return value.substring(from, to);
    }

    private static boolean digit(char one) {
        return one >= '0' && one <= '9';
    }

    private static int digits(String text, int from) {
        int at = from;
        while (at < text.length() && digit(text.charAt(at))) {
            at++;
        }
        return at;
    }

    private static Form nested(String text) {
        if (text.startsWith("{") && text.endsWith("}")) {
            return Form.OBJECT;
        }
        return text.startsWith("[") && text.endsWith("]") ? Form.ARRAY : Form.TEXT;
    }

    /** Excludes a plus sign: no contract type accepts one, and in +41 it is part of the value. */
    private static Form number(String text) {
        int start = text.charAt(0) == '-' ? 1 : 0;
        int point = digits(text, start);
        int whole = point - start;
        boolean zero = whole > 0 && text.charAt(start) == '0';
        if (point == text.length()) {
            return whole == 0 ? Form.TEXT : zero && whole > 1 ? Form.PADDED : Form.WHOLE;
        }
        char next = text.charAt(point);
        int fraction = text.length() - point - 1;
        if (next == '.' && fraction > 0 && digits(text, point + 1) == text.length()) {
            if (zero && whole > 1) {
                return Form.PADDED;
            }
            if (fraction == 3 && whole > 0 && whole <= 3 && !zero) {
                return Form.POINT_OR_GROUP;
            }
            return whole + fraction > DOUBLE_DIGITS ? exact(text, Form.DECIMAL) : Form.DECIMAL;
        }
        if (".,eE '\u2019\u00a0\u202f".indexOf(next) < 0) {
            return Form.TEXT;
        }
        if (SCIENTIFIC.matcher(text).matches()) {
            return exact(text, Form.SCIENTIFIC);
        }
        if (GROUPED.matcher(text).matches()) {
            return COMMA_OR_GROUP.matcher(text).matches() ? Form.COMMA_OR_GROUP : Form.GROUPED;
        }
        return DECIMAL_COMMA.matcher(text).matches() ? Form.DECIMAL_COMMA : Form.TEXT;
    }

    /** Returns the form if a double prints the number with the same digits. */
    private static Form exact(String text, Form form) {
        double value = Double.parseDouble(text);
        return Double.isFinite(value)
                        && BigDecimal.valueOf(value).compareTo(new BigDecimal(text)) == 0
                ? form
                : Form.PRECISE;
    }

    private Form temporal(String text) {
        boolean iso = text.length() >= 10 && text.charAt(4) == '-';
        if (iso && text.length() == 10 && accepts(date, text)) {
            return Form.DATE;
        }
        if (text.indexOf(':') > 0) {
            if (iso && accepts(instant, text)) {
                return Form.INSTANT;
            }
            if (iso
                    && " T".indexOf(text.charAt(Math.min(10, text.length() - 1))) >= 0
                    && digit(text.charAt(text.length() - 1))
                    && text.length() <= "2026-03-31T09:30:00.123456789".length()
                    && accepts(instant, text + "Z")) {
                return Form.LOCAL_INSTANT;
            }
            if (accepts(time, text)) {
                return Form.TIME;
            }
            if (NANOSECONDS.matcher(text).matches()) {
                return Form.NANOSECONDS;
            }
        }
        Form form = patterned(text);
        return form == Form.TEXT && !OTHER_DATE.matcher(text).matches()
                ? Form.TEXT
                : specified(text, form == Form.TEXT ? Form.OTHER_DATE : form);
    }

    /** Replaces the form of a date that needs a pattern, if the user has specified patterns. */
    private Form specified(String text, Form detected) {
        if (specified == null) {
            return detected;
        }
        if (specified.read(0, text) instanceof ValueNormalizer.Read.Text) {
            return Form.DATE;
        }
        return specified.read(1, text) instanceof ValueNormalizer.Read.Text
                ? Form.LOCAL_INSTANT
                : Form.OTHER_DATE;
    }

    private static boolean accepts(Lexemes type, String text) {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        return type.read(utf8, 0, utf8.length);
    }

    private static Form patterned(String text) {
        Matcher parts = YEAR_LAST.matcher(text);
        if (parts.matches()) {
            boolean timed = parts.group(5) != null;
            boolean dayFirst = valid(parts.group(4), parts.group(3), parts.group(1));
            boolean monthFirst = valid(parts.group(4), parts.group(1), parts.group(3));
            if (parts.group(2).equals(".")) {
                return !dayFirst ? Form.TEXT : timed ? Form.DOTTED_TIME : Form.DOTTED_DATE;
            }
            if (dayFirst && monthFirst) {
                return timed ? Form.DAY_OR_MONTH_TIME : Form.DAY_OR_MONTH;
            }
            if (dayFirst) {
                return timed ? Form.DAY_FIRST_TIME : Form.DAY_FIRST;
            }
            return !monthFirst ? Form.TEXT : timed ? Form.MONTH_FIRST_TIME : Form.MONTH_FIRST;
        }
        if (parts.usePattern(YEAR_FIRST).matches()) {
            boolean valid = valid(parts.group(1), parts.group(2), parts.group(3));
            return valid ? Form.YEAR_FIRST : Form.TEXT;
        }
        if (parts.usePattern(WORDED).matches()) {
            int at = MONTHS.indexOf(parts.group(2).toLowerCase(Locale.ROOT));
            String month = Integer.toString(at < 0 ? 0 : at / "jan|".length() + 1);
            return valid(parts.group(3), month, parts.group(1)) ? Form.WORDED_DATE : Form.TEXT;
        }
        return Form.TEXT;
    }

    private static boolean valid(String year, String month, String day) {
        int number = Integer.parseInt(month);
        return number >= 1
                && number <= 12
                && YearMonth.of(Integer.parseInt(year), number).isValidDay(Integer.parseInt(day));
    }
}
