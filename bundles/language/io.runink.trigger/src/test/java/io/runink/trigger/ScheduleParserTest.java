package io.runink.trigger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.deploy.Trigger;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ScheduleParserTest {

    private static final Instant THURSDAY = Instant.parse("2026-01-01T12:00:00Z");

    private final TriggerRules triggers = new TriggerRules();

    @ParameterizedTest
    @CsvSource({
        "every day at 06:00, 2026-01-02T06:00Z",
        "Every  Day  at 6:05, 2026-01-02T06:05Z",
        "every day, 2026-01-02T00:00Z",
        "every monday at 06:00, 2026-01-05T06:00Z",
        "every weekday at 11:00, 2026-01-02T11:00Z",
        "every hour, 2026-01-01T13:00Z",
        "every 90m, 2026-01-01T13:30Z",
        "0 6 * * 1-5, 2026-01-02T06:00Z",
        "0 6 * * FRI-SUN, 2026-01-02T06:00Z",
        "0 6 * * 7, 2026-01-04T06:00Z",
        "'5-10/2,50 12 * * *', 2026-01-01T12:05Z",
        "*/7 * * * *, 2026-01-01T12:07Z",
        "'0 0 1 feb,MAR *', 2026-02-01T00:00Z",
        "0 0 13 * 5, 2026-01-02T00:00Z",
    })
    void readsWhatPeopleWrite(String schedule, ZonedDateTime next) {
        Trigger trigger = accepted(schedule);

        assertThat(triggers.next("farm/a", trigger, THURSDAY, 1).getFirst().toInstant())
                .isEqualTo(next.toInstant());
        assertThat(triggers.check(trigger).orThrow()).isEqualTo(trigger);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "daily",
                "every",
                "every month at 06:00",
                "every 0m",
                "every 15m at 06:00",
                "every day at 24:00",
                "every day at 06:60",
                "* * * *",
                "* * * * * *",
                "60 * * * *",
                "-1 * * * *",
                "*/0 * * * *",
                "5/15 * * * *",
                "30-10 * * * *",
                "1,,2 * * * *",
                "0 0 0 * *",
                "0 0 * 13 *",
                "0 0 * * 8",
                "0 0 L-1 * *",
                "0 0 * * L",
                "0 0 * * ٣",
            })
    void refusesWhatIsNoSchedule(String schedule) {
        assertThat(refused(schedule, Trigger.UTC)).containsExactly("RNK-TRIGGER-001");
    }

    @Test
    void theDayLIsTheLastOfEachMonth() {
        assertThat(triggers.next("farm/a", accepted("0 18 15,L 2,4 *"), THURSDAY, 4))
                .map(it -> it.toLocalDate().toString())
                .containsExactly("2026-02-15", "2026-02-28", "2026-04-15", "2026-04-30");
        assertThat(triggers.next("farm/a", accepted("0 18 L feb *"), THURSDAY, 3))
                .map(it -> it.toLocalDate().toString())
                .containsExactly("2026-02-28", "2027-02-28", "2028-02-29");
    }

    @Test
    void suggestsTheUnitThatWasMeant() {
        Trigger trigger = new Trigger("every mondya at 06:00", Trigger.UTC, Duration.ZERO);

        assertThatThrownBy(() -> ScheduleParser.check(trigger).orThrow())
                .hasMessageContaining("'mondya'")
                .hasMessageContaining("did you mean 'monday'?");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0 0 30 2 *", "0 0 31 4,6,9,11 *"})
    void refusesWhatNeverComes(String schedule) {
        assertThat(refused(schedule, Trigger.UTC)).containsExactly("RNK-TRIGGER-002");
    }

    @Test
    void refusesAnUnknownZoneAndSaysWhatElseIsWrong() {
        assertThat(refused("every day", "Europe/Berln")).containsExactly("RNK-TRIGGER-003");
        assertThat(refused("daily", "")).containsExactly("RNK-TRIGGER-003", "RNK-TRIGGER-001");
        assertThat(triggers.check(new Trigger("every day", "Europe/Berln", Duration.ZERO)))
                .asString()
                .contains("did you mean 'Europe/Berlin'?");
    }

    @Test
    void warnsThatDaysOfTheMonthAndWeekdaysAreBothDue() {
        Outcome<?> checked = triggers.check(new Trigger("0 0 13 * 5", Trigger.UTC, Duration.ZERO));
        assertThat(checked).isInstanceOf(Outcome.Done.class);
        assertThat(((Outcome.Done<?>) checked).warnings()).asString().contains("RNK-TRIGGER-004");
    }

    @Test
    void aSpreadMovesEachNameByItsOwnPart() {
        Trigger trigger = new Trigger("every day", Trigger.UTC, Duration.ofMinutes(10));
        Set<Duration> moved = new HashSet<>();
        for (int i = 0; i < 100; i++) {
            List<ZonedDateTime> next = triggers.next("farm/d" + i, trigger, THURSDAY, 2);
            Duration by = Duration.between(Instant.parse("2026-01-02T00:00:00Z"), next.get(0));
            assertThat(by).isBetween(Duration.ZERO, Duration.ofSeconds(599));
            assertThat(Duration.between(next.get(0), next.get(1))).isEqualTo(Duration.ofDays(1));
            moved.add(by);
        }
        assertThat(moved).hasSizeGreaterThan(80);
        // A new version must not change the scheduled times of existing deployments.
        assertThat(triggers.next("farm/settle", trigger, THURSDAY, 1).getFirst())
                .hasToString("2026-01-02T00:00:28Z[UTC]");
    }

    private Trigger accepted(String schedule) {
        return triggers.check(new Trigger(schedule, Trigger.UTC, Duration.ZERO)).orThrow();
    }

    private List<String> refused(String schedule, String zone) {
        Outcome<Trigger> outcome = triggers.check(new Trigger(schedule, zone, Duration.ZERO));
        return ((Outcome.Refused<Trigger>) outcome).problems().stream().map(Problem::code).toList();
    }
}
