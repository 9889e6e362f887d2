package io.runink.trigger;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares {@code next} with a scan of every minute, over the days around each kind of clock change
 * and, in long runs, ten years of every kind of zone.
 */
final class CronOracleTest {

    private static final Instant START = Instant.parse("2007-01-01T00:00:00Z");
    private static final Instant END = Instant.parse("2017-01-01T00:00:00Z");

    /** An expression and an equivalent predicate on local time, written without the parser. */
    @SuppressWarnings("ImmutableEnumChecker") // Its parts are never changed.
    private enum Sample {
        REAL("*/20 * * * *", true, it -> it.getMinute() % 20 == 0),
        REAL_ON_SUNDAYS(
                "7 * * * SUN",
                true,
                it -> it.getMinute() == 7 && it.getDayOfWeek().getValue() == 7),
        NIGHT("30 0-3 * * *", false, it -> it.getMinute() == 30 && it.getHour() <= 3),
        LATE(
                "0,15 23 * * 6,7",
                false,
                it ->
                        it.getMinute() % 15 == 0
                                && it.getMinute() <= 15
                                && it.getHour() == 23
                                && it.getDayOfWeek().getValue() >= 6),
        EITHER(
                "45 1,2 31 * 0",
                false,
                it ->
                        it.getMinute() == 45
                                && (it.getHour() == 1 || it.getHour() == 2)
                                && (it.getDayOfMonth() == 31 || it.getDayOfWeek().getValue() == 7));

        private final CronFields fields;
        private final boolean real;
        private final Predicate<LocalDateTime> matches;

        Sample(String expression, boolean real, Predicate<LocalDateTime> matches) {
            this.fields = CronParser.parse(expression);
            this.real = real;
            this.matches = matches;
        }
    }

    @Test
    void nextAgreesWithAWalkAroundEachClockChange() {
        Set<ZoneOffsetTransition> seen = new HashSet<>();
        for (ZoneId zone : distinct()) {
            ZoneOffsetTransition change = zone.getRules().nextTransition(START);
            while (change != null && change.getInstant().isBefore(END)) {
                if (seen.add(change)) {
                    Instant at = change.getInstant();
                    compare(zone, at.minus(Duration.ofDays(1)), at.plus(Duration.ofDays(2)));
                }
                change = zone.getRules().nextTransition(change.getInstant());
            }
        }
        assertThat(seen).hasSizeGreaterThan(400);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Europe/Berlin", "Australia/Lord_Howe"})
    void nextAgreesWithAWalkOverAYear(String zone) {
        compare(ZoneId.of(zone), START, START.plus(Duration.ofDays(365)));
    }

    @Test
    void nextAgreesWithAWalkOverTenYearsInEveryZone() {
        if (Boolean.getBoolean("runink.long")) {
            distinct().forEach(zone -> compare(zone, START, END));
        }
    }

    /** One zone for each set of rules. */
    private static List<ZoneId> distinct() {
        Set<ZoneRules> seen = new HashSet<>();
        return ZoneId.getAvailableZoneIds().stream()
                .sorted()
                .map(ZoneId::of)
                .filter(it -> seen.add(it.getRules()))
                .toList();
    }

    private static void compare(ZoneId zone, Instant start, Instant end) {
        Map<Sample, Set<Instant>> walks = walk(zone, start, end);
        for (Sample sample : Sample.values()) {
            CronSchedule schedule = new CronSchedule(sample.fields, zone);
            List<Instant> found = new ArrayList<>();
            Instant next = schedule.next(start);
            while (!next.isAfter(end)) {
                found.add(next);
                next = schedule.next(next);
            }
            List<Instant> walked = List.copyOf(walks.getOrDefault(sample, Set.of()));
            // Ten years have 262,980 scheduled times, which AssertJ would compare pairwise.
            if (!found.equals(walked)) {
                assertThat(found.stream().filter(it -> !walked.contains(it)).limit(3))
                        .as("more than a walk finds for %s in %s from %s", sample, zone, start)
                        .isEmpty();
                assertThat(walked.stream().filter(it -> !found.contains(it)).limit(3))
                        .as("missing for %s in %s from %s", sample, zone, start)
                        .isEmpty();
                throw new AssertionError("another order");
            }
        }
    }

    private static Map<Sample, Set<Instant>> walk(ZoneId zone, Instant start, Instant end) {
        Sample[] samples = Sample.values();
        Map<Sample, Set<Instant>> moments = new EnumMap<>(Sample.class);
        for (Instant at = start; !at.isAfter(end); at = at.plusSeconds(60)) {
            LocalDateTime local = LocalDateTime.ofInstant(at, zone);
            for (Sample sample : samples) {
                if (sample.real && sample.matches.test(local)) {
                    moments.computeIfAbsent(sample, _ -> new TreeSet<>()).add(at);
                }
            }
        }
        // Add a day on each side: gaps shift local times, by a whole day in Pacific/Apia.
        LocalDateTime last = LocalDateTime.ofInstant(end, zone).plusDays(1);
        LocalDateTime wall = LocalDateTime.ofInstant(start, zone).minusDays(1);
        for (; wall.isBefore(last); wall = nextMinute(wall)) {
            for (Sample sample : samples) {
                if (!sample.real && sample.matches.test(wall)) {
                    moments.computeIfAbsent(sample, _ -> new TreeSet<>())
                            .add(ZonedDateTime.of(wall, zone).toInstant());
                }
            }
        }
        moments.values().forEach(all -> all.removeIf(it -> !it.isAfter(start) || it.isAfter(end)));
        return moments;
    }

    /** Avoids the long divisions of {@code plusMinutes}, which are slow in code compiled by C1. */
    private static LocalDateTime nextMinute(LocalDateTime time) {
        return time.getMinute() < 59 ? time.withMinute(time.getMinute() + 1) : time.plusMinutes(1);
    }
}
