package io.runink.trigger;

import io.runink.api.deploy.Trigger;
import io.runink.api.error.EditDistance;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses schedules ({@code every day at 06:00}, {@code every 15m} or cron) and time zones. */
final class ScheduleParser {

    /** The JDK copies this set for each call. */
    private static final Set<String> ZONES = ZoneId.getAvailableZoneIds();

    private static final String REMEDY =
            "use 'every day at 06:00', 'every monday at 06:00', 'every hour', 'every 15m', or a"
                    + " cron expression such as '0 6 * * 1-5'";

    private static final Pattern EVERY =
            Pattern.compile("every (?<unit>\\S+)(?: at (?<hour>\\d{1,2}):(?<minute>\\d{2}))?");

    private static final Pattern INTERVAL = Pattern.compile("(\\d{1,4})([mh])");

    /** The units that are due at most once a day, with their cron date fields. */
    private static final Map<String, String> DAYS =
            Map.of(
                    "day", "* * *",
                    "monday", "* * 1",
                    "tuesday", "* * 2",
                    "wednesday", "* * 3",
                    "thursday", "* * 4",
                    "friday", "* * 5",
                    "saturday", "* * 6",
                    "sunday", "* * 0",
                    "weekday", "* * 1-5");

    private ScheduleParser() {}

    /** Returns all problems, or the trigger normalized to single spaces and lowercase. */
    static Outcome<Trigger> check(Trigger trigger) {
        List<Problem> problems = new ArrayList<>(EventTriggerCheck.problems(trigger));
        Trigger usual =
                new Trigger(
                        normal(trigger.schedule()),
                        trigger.zone().strip(),
                        trigger.spread(),
                        trigger.datasets(),
                        trigger.arrivals(),
                        trigger.hook(),
                        trigger.stale());
        problems.addAll(EventTriggerCheck.ofContinuous(usual));
        ZoneId zone = ZoneId.of(Trigger.UTC);
        try {
            zone = zone(usual.zone());
        } catch (RuninkException e) {
            problems.addAll(e.problems());
        }
        if (!usual.clock() && (usual.news() || usual.continuous().isPresent())) {
            return problems.isEmpty() ? Outcome.done(usual) : Outcome.refused(problems);
        }
        try {
            Schedule schedule = schedule(usual.schedule(), zone);
            if (problems.isEmpty()) {
                return new Outcome.Done<>(usual, warnings(usual.schedule(), schedule));
            }
        } catch (RuninkException e) {
            problems.addAll(e.problems());
        }
        return Outcome.refused(problems);
    }

    /** Returns the schedule of a trigger, without its spread. */
    static Schedule parse(Trigger trigger) {
        return schedule(normal(trigger.schedule()), zone(trigger.zone()));
    }

    private static String normal(String schedule) {
        return schedule.strip().replaceAll("\\s+", " ").toLowerCase(Locale.ROOT);
    }

    private static ZoneId zone(String name) {
        if (!ZONES.contains(name)) {
            throw TriggerError.UNKNOWN_ZONE.exception(
                    "unknown time zone '" + name + "', expected a name such as 'Europe/Berlin'",
                    EditDistance.nearest(name, ZONES)
                            .map(near -> "did you mean '" + near + "'?")
                            .orElse("use a name from the IANA time zone database, or 'UTC'"));
        }
        return ZoneId.of(name);
    }

    private static Schedule schedule(String text, ZoneId zone) {
        if (!text.startsWith("every")) {
            return new CronSchedule(CronParser.parse(text), zone);
        }
        Matcher every = EVERY.matcher(text);
        if (!every.matches()) {
            throw wrong(text);
        }
        String unit = every.group("unit");
        String hour = every.group("hour");
        String days = DAYS.get(unit);
        if (days != null) {
            String time = hour == null ? "0 0" : every.group("minute") + " " + hour;
            return new CronSchedule(CronParser.parse(time + " " + days), zone);
        }
        boolean known = unit.equals("hour") || INTERVAL.matcher(unit).matches();
        if (hour != null && known) {
            throw wrong(text);
        }
        return unit.equals("hour")
                ? new CronSchedule(CronParser.parse("0 * * * *"), zone)
                : interval(unit, text);
    }

    private static Interval interval(String unit, String text) {
        Matcher interval = INTERVAL.matcher(unit);
        if (interval.matches()) {
            long count = Long.parseLong(interval.group(1));
            Duration length =
                    interval.group(2).equals("m")
                            ? Duration.ofMinutes(count)
                            : Duration.ofHours(count);
            if (length.isPositive()) {
                return new Interval(length);
            }
        }
        List<String> units = new ArrayList<>(DAYS.keySet());
        units.add("hour");
        throw TriggerError.BAD_SCHEDULE.exception(
                "schedule '"
                        + text
                        + "' has the unknown unit '"
                        + unit
                        + "', expected a day or an interval",
                EditDistance.nearest(unit, units)
                        .map(near -> "did you mean '" + near + "'? Otherwise, " + REMEDY)
                        .orElse(REMEDY));
    }

    private static RuninkException wrong(String text) {
        return TriggerError.BAD_SCHEDULE.exception(
                "invalid schedule '"
                        + text
                        + "', expected 'every' and a unit, with a time of day only if the unit is"
                        + " a day",
                REMEDY);
    }

    private static List<Problem> warnings(String text, Schedule schedule) {
        return schedule instanceof CronSchedule cron && cron.fields().eitherDay()
                ? List.of(
                        TriggerError.EITHER_DAY.problem(
                                "cron expression '"
                                        + text
                                        + "' specifies both days of the month and weekdays, so it"
                                        + " is due when either matches",
                                "if that is not intended, set one of the two fields to '*'"))
                : List.of();
    }
}
