package io.runink.trigger;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.Month;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;

/**
 * The five fields of a cron expression as bit sets, in which bit n represents the value n. They
 * match local times and have no time zone.
 *
 * @param days the days of the month; bit {@link #LAST_DAY} is the last day
 * @param weekdays the days of the week; Sunday is 0
 * @param everyHour whether the hour field is {@code *}
 * @param eitherDay whether either day field suffices; otherwise, both must match
 */
record CronFields(
        long minutes,
        long hours,
        long days,
        long months,
        long weekdays,
        boolean everyHour,
        boolean eitherDay) {

    /** No month has a day 0, so that bit is free. */
    static final int LAST_DAY = 0;

    private static final int HOURS = 24;

    /** Returns whether a matching date exists in any year; February 30, for example, does not. */
    boolean possible() {
        return eitherDay
                || Arrays.stream(Month.values())
                        .filter(it -> has(months, it.getValue()))
                        .anyMatch(it -> Long.numberOfTrailingZeros(days) <= it.maxLength());
    }

    /** Returns the first matching local time at or after the given one. */
    LocalDateTime atOrAfter(LocalDateTime time) {
        LocalDateTime from = time.truncatedTo(ChronoUnit.MINUTES);
        if (from.isBefore(time)) {
            from = from.plusMinutes(1);
        }
        LocalDate date = from.toLocalDate();
        int hour = from.getHour();
        int minute = from.getMinute();
        // Terminates within eight years, the gap between leap days around 2100.
        while (true) {
            if (matches(date)) {
                for (; hour < HOURS; hour++) {
                    long left = has(hours, hour) ? minutes & -1L << minute : 0;
                    if (left != 0) {
                        return date.atTime(hour, Long.numberOfTrailingZeros(left));
                    }
                    minute = 0;
                }
            }
            date = date.plusDays(1);
            hour = 0;
            minute = 0;
        }
    }

    private boolean matches(LocalDate date) {
        boolean day =
                has(days, date.getDayOfMonth())
                        || (has(days, LAST_DAY) && date.getDayOfMonth() == date.lengthOfMonth());
        boolean weekday = has(weekdays, date.getDayOfWeek().getValue() % 7);
        return has(months, date.getMonthValue()) && (eitherDay ? day || weekday : day && weekday);
    }

    private static boolean has(long bits, int value) {
        return (bits >>> value & 1) != 0;
    }
}
