package io.runink.trigger;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.deploy.Trigger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the table in {@code docs/guides/scheduling.md}, and clock changes known to cause bugs. */
final class ClockChangeTest {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ssxxx");

    @ParameterizedTest
    @CsvSource({
        // 02:00 becomes 03:00.
        "30 2 * * *, Europe/Berlin, 2027-03-28, 03:30:00+02:00",
        "0 6 * * *, Europe/Berlin, 2027-03-28, 06:00:00+02:00",
        "0 1-3 * * *, Europe/Berlin, 2027-03-28, 01:00:00+01:00 03:00:00+02:00",
        "every day at 02:30, Europe/Berlin, 2027-03-28, 03:30:00+02:00",
        "'0,30 2,3 * * *', Europe/Berlin, 2027-03-28, 03:00:00+02:00 03:30:00+02:00",
        // 03:00 becomes 02:00.
        "30 2 * * *, Europe/Berlin, 2027-10-31, 02:30:00+02:00",
        "0 6 * * *, Europe/Berlin, 2027-10-31, 06:00:00+01:00",
        "0 1-3 * * *, Europe/Berlin, 2027-10-31, 01:00:00+02:00 02:00:00+02:00 03:00:00+01:00",
        // The gap begins at midnight.
        "0 0 * * *, Africa/Cairo, 2027-04-30, 01:00:00+03:00",
        // Half an hour.
        "15 2 * * *, Australia/Lord_Howe, 2027-10-03, 02:45:00+11:00",
        "45 1 * * *, Australia/Lord_Howe, 2027-04-04, 01:45:00+11:00",
        // Two hours.
        "30 1-2 * * *, Antarctica/Troll, 2027-03-28, 03:30:00+02:00 04:30:00+02:00",
        // December 30 was skipped; its scheduled times move to the next day.
        "0 6 * * *, Pacific/Apia, 2011-12-31, 06:00:00+14:00",
        "0 6 30 12 *, Pacific/Apia, 2011-12-31, 06:00:00+14:00",
    })
    void aWallTimeComesOnceADay(String schedule, String zone, LocalDate date, String moments) {
        assertThat(
                        String.join(
                                " ",
                                on(date, schedule, zone).stream()
                                        .map(it -> TIME.format(it.atZone(ZoneId.of(zone))))
                                        .toList()))
                .isEqualTo(moments);
    }

    @ParameterizedTest
    @CsvSource({
        "0 * * * *, 2027-03-28, 23",
        "* * * * *, 2027-03-28, 1380",
        "every hour, 2027-03-28, 23",
        "every 15m, 2027-03-28, 92",
        "0 * * * *, 2027-10-31, 25",
        "* * * * *, 2027-10-31, 1500",
        "every hour, 2027-10-31, 25",
        "every 15m, 2027-10-31, 100",
    })
    void everyHourCountsRealTime(String schedule, LocalDate date, int count) {
        List<Instant> moments = on(date, schedule, "Europe/Berlin");

        assertThat(moments).hasSize(count).doesNotHaveDuplicates().isSorted();
        Duration all = Duration.between(moments.getFirst(), moments.getLast());
        assertThat(all)
                .isEqualTo(
                        Duration.between(moments.get(0), moments.get(1)).multipliedBy(count - 1L));
    }

    @Test
    void aLeapDayIsFoundAcrossTheCenturyWithoutOne() {
        assertThat(
                        new TriggerRules()
                                .next(
                                        "farm/a",
                                        new Trigger("0 0 29 2 *", Trigger.UTC, Duration.ZERO),
                                        Instant.parse("2096-03-01T00:00:00Z"),
                                        1))
                .containsExactly(Instant.parse("2104-02-29T00:00:00Z").atZone(ZoneId.of("UTC")));
    }

    private static List<Instant> on(LocalDate date, String schedule, String zone) {
        ZoneId at = ZoneId.of(zone);
        Instant end = date.plusDays(1).atStartOfDay(at).toInstant();
        Schedule parsed = ScheduleParser.parse(new Trigger(schedule, zone, Duration.ZERO));
        List<Instant> moments = new ArrayList<>();
        Instant next = parsed.next(date.atStartOfDay(at).toInstant().minusNanos(1));
        while (next.isBefore(end)) {
            moments.add(next);
            next = parsed.next(next);
        }
        return moments;
    }
}
