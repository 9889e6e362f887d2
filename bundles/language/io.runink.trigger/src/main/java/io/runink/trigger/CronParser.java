package io.runink.trigger;

import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the five cron fields: numbers, names, ranges, steps, lists and the day {@code L}. */
final class CronParser {

    private static final String ANY = "*";

    /** {@code *}, {@code 5}, {@code 1-5} or {@code MON-FRI}, with an optional step. */
    private static final Pattern ITEM =
            Pattern.compile(
                    "(?:\\*|(?<from>\\w{1,3})(?:-(?<to>\\w{1,3}))?)(?:/(?<step>\\d{1,2}))?");

    private enum Field {
        MINUTE("minute", 0, 59, ""),
        HOUR("hour", 0, 23, ""),
        DAY("day of month", 1, 31, ""),
        MONTH("month", 1, 12, "JAN FEB MAR APR MAY JUN JUL AUG SEP OCT NOV DEC"),
        /** Sunday is 0 and 7. */
        WEEKDAY("weekday", 0, 7, "SUN MON TUE WED THU FRI SAT");

        private final String title;
        private final int first;
        private final int last;

        /** The names of the values in order, separated by spaces. */
        private final String names;

        Field(String title, int first, int last, String names) {
            this.title = title;
            this.first = first;
            this.last = last;
            this.names = names;
        }
    }

    private CronParser() {}

    /**
     * Parses a cron expression.
     *
     * @throws RuninkException if it is invalid or never matches
     */
    static CronFields parse(String expression) {
        String[] fields = expression.split(" ", -1);
        if (fields.length != Field.values().length) {
            throw TriggerError.BAD_SCHEDULE.exception(
                    "cron expression '%s' has '%d' fields, expected 5"
                            .formatted(expression, fields.length),
                    "specify minute, hour, day of month, month and weekday, such as '0 6 * *"
                            + " 1-5', or use 'every day at 06:00'");
        }
        long weekdays = bits(Field.WEEKDAY, fields[4]);
        CronFields cron =
                new CronFields(
                        bits(Field.MINUTE, fields[0]),
                        bits(Field.HOUR, fields[1]),
                        bits(Field.DAY, fields[2]),
                        bits(Field.MONTH, fields[3]),
                        weekdays | weekdays >>> 7,
                        fields[1].equals(ANY),
                        !fields[2].equals(ANY) && !fields[4].equals(ANY));
        if (!cron.possible()) {
            throw TriggerError.NEVER_DUE.exception(
                    "cron expression '"
                            + expression
                            + "' is never due because the date does not exist",
                    "correct the day of month or the month");
        }
        return cron;
    }

    private static long bits(Field field, String text) {
        long bits = 0;
        for (String item : text.split(",", -1)) {
            bits |= item(field, item);
        }
        return bits;
    }

    private static long item(Field field, String text) {
        if (field == Field.DAY && text.equalsIgnoreCase("L")) {
            return 1L << CronFields.LAST_DAY;
        }
        Matcher matcher = ITEM.matcher(text);
        if (!matcher.matches()) {
            throw new RuninkException(wrong(field, text));
        }
        String from = matcher.group("from");
        String to = matcher.group("to");
        String step = matcher.group("step");
        int first = from == null ? field.first : number(field, from, text);
        int last = to != null ? number(field, to, text) : from == null ? field.last : first;
        if (field == Field.WEEKDAY && last == 0 && first > 0) {
            // In 'FRI-SUN', Sunday is 7.
            last = field.last;
        }
        int by = step == null ? 1 : Integer.parseInt(step);
        // Reject '5/15', which cron implementations interpret differently.
        boolean lonely = from != null && to == null && step != null;
        if (by == 0 || last < first || lonely) {
            throw new RuninkException(wrong(field, text));
        }
        long bits = 0;
        for (int value = first; value <= last; value += by) {
            bits |= 1L << value;
        }
        return bits;
    }

    private static int number(Field field, String written, String text) {
        int named = List.of(field.names.split(" ")).indexOf(written.toUpperCase(Locale.ROOT));
        if (named >= 0) {
            return field.first + named;
        }
        if (!written.chars().allMatch(it -> it >= '0' && it <= '9')) {
            throw new RuninkException(wrong(field, text));
        }
        int value = Integer.parseInt(written);
        if (value < field.first || value > field.last) {
            throw new RuninkException(wrong(field, text));
        }
        return value;
    }

    private static Problem wrong(Field field, String text) {
        String range = field.first + "-" + field.last;
        return TriggerError.BAD_SCHEDULE.problem(
                "invalid %s '%s' in the cron expression, expected '*' or numbers in %s"
                        .formatted(field.title, text, range),
                "use a value such as '%s', '%d,%d', '%s/2' or '*/2'"
                                .formatted(range, field.first, field.last, range)
                        + (field == Field.DAY ? "; 'L' is the last day of the month" : ""));
    }
}
