package io.runink.api.deploy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The events that start a deployment's runs, as specified by the user. Each kind triggers a run
 * independently. Multiple datasets trigger one only when all of them have been updated.
 *
 * @param schedule {@code every day at 06:00}, {@code every 15m}, a five-field cron expression, or
 *     {@code continuously every 5s}; empty for no schedule
 * @param zone the time zone of the schedule and the partitions, for example {@code Europe/Berlin}
 * @param spread the maximum delay after the scheduled time. The actual delay is derived from the
 *     deployment's name, so that deployments do not all start at midnight
 * @param datasets the URIs of datasets that other pipelines publish
 * @param arrivals the files that external systems deliver
 * @param hook the name that {@code runi fire} calls; empty for none
 * @param stale the maximum age of its data; a run starts early enough to refresh it. {@link
 *     #AS_AGREED} for the age that its contracts allow, or null for no limit
 */
public record Trigger(
        String schedule,
        String zone,
        Duration spread,
        List<String> datasets,
        List<Arrival> arrivals,
        String hook,
        @Nullable Duration stale) {

    /** A sentinel for the maximum age: use the age that the contracts allow. */
    public static final Duration AS_AGREED = Duration.ZERO;

    /** The default time zone. The machine's zone is never used. */
    public static final String UTC = "UTC";

    private static final Pattern CONTINUOUS =
            Pattern.compile("continuously every (\\d{1,15})(ms|s|m)");

    /**
     * Files that trigger a run once they are complete.
     *
     * @param uri the URI of one file, or a pattern such as {@code csv://inbox/*.csv}
     * @param settled how long all of them must have been unchanged
     */
    public record Arrival(String uri, Duration settled) {

        /** The default settling time. Most file transfers do not stall for this long. */
        public static final Duration SETTLED = Duration.ofSeconds(10);

        public Arrival {
            Objects.requireNonNull(uri, "uri is null");
            Objects.requireNonNull(settled, "settled is null");
        }
    }

    public Trigger {
        Objects.requireNonNull(schedule, "schedule is null");
        Objects.requireNonNull(zone, "zone is null");
        Objects.requireNonNull(spread, "spread is null");
        datasets = List.copyOf(Objects.requireNonNullElse(datasets, List.of()));
        arrivals = List.copyOf(Objects.requireNonNullElse(arrivals, List.of()));
        hook = Objects.requireNonNullElse(hook, "");
    }

    /** Creates a trigger without a maximum data age. */
    public Trigger(
            String schedule,
            String zone,
            Duration spread,
            List<String> datasets,
            List<Arrival> arrivals,
            String hook) {
        this(schedule, zone, spread, datasets, arrivals, hook, null);
    }

    /** Returns a copy with the given maximum data age. */
    public Trigger stale(@Nullable Duration age) {
        return new Trigger(schedule, zone, spread, datasets, arrivals, hook, age);
    }

    /** Creates a trigger with only a schedule. */
    public Trigger(String schedule, String zone, Duration spread) {
        this(schedule, zone, spread, List.of(), List.of(), "");
    }

    /** Returns a trigger whose runs follow each other, and begin at least an interval apart. */
    public static Trigger continuously(Duration every) {
        String interval =
                every.toMillisPart() != 0
                        ? every.toMillis() + "ms"
                        : every.toSecondsPart() != 0
                                ? every.toSeconds() + "s"
                                : every.toMinutes() + "m";
        return new Trigger("continuously every " + interval, UTC, Duration.ZERO);
    }

    /** Returns the interval of a trigger from {@link #continuously}; empty for any other. */
    public Optional<Duration> continuous() {
        Matcher found = CONTINUOUS.matcher(schedule);
        if (!found.matches()) {
            return Optional.empty();
        }
        long count = Long.parseLong(found.group(1));
        return Optional.of(
                switch (found.group(2)) {
                    case "ms" -> Duration.ofMillis(count);
                    case "s" -> Duration.ofSeconds(count);
                    default -> Duration.ofMinutes(count);
                });
    }

    /** Returns whether the trigger has scheduled times. */
    public boolean clock() {
        return !schedule.isEmpty() && continuous().isEmpty();
    }

    /** Returns whether it has other events: dataset updates, staleness, files or hook calls. */
    public boolean news() {
        return !datasets.isEmpty() || !arrivals.isEmpty() || !hook.isEmpty() || stale != null;
    }

    /** Returns a one-line description: {@code every day at 06:00 in Europe/Berlin}. */
    public String text() {
        List<String> causes = new ArrayList<>();
        if (clock()) {
            String when = schedule.startsWith("every ") ? schedule : "cron '" + schedule + "'";
            causes.add(
                    when
                            + " in "
                            + zone
                            + (spread.isZero()
                                    ? ""
                                    : ", spread over " + spread.toSeconds() + " s"));
        }
        continuous().ifPresent(_ -> causes.add(schedule));
        if (!datasets.isEmpty()) {
            causes.add("when " + String.join(" and ", datasets) + " is new");
        }
        arrivals.forEach(it -> causes.add("when " + it.uri() + " arrives"));
        if (!hook.isEmpty()) {
            causes.add("when '" + hook + "' is fired");
        }
        if (stale != null) {
            causes.add("before its data is older than " + age(stale));
        }
        return String.join(", or ", causes) + (clock() || zone.equals(UTC) ? "" : ", in " + zone);
    }

    private static String age(Duration stale) {
        return stale.equals(AS_AGREED)
                ? "its contracts allow"
                : stale.toString().substring(2).toLowerCase(Locale.ROOT);
    }
}
