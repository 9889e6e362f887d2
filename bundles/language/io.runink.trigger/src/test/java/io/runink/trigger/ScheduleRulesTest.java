package io.runink.trigger;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Due;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.Moments.Decided;
import io.runink.api.deploy.Rules;
import io.runink.api.deploy.Rules.Late;
import io.runink.api.deploy.Rules.Overlap;
import io.runink.api.deploy.Trigger;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.Plan;
import io.runink.api.run.Priority;
import io.runink.api.run.QueuedRun;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests an hourly deployment in a simulation in which the test decides when runs finish. */
final class ScheduleRulesTest {

    private static final String DAY = "2026-03-01T";

    private final TriggerRules triggers = new TriggerRules();
    private final List<QueuedRun> open = new ArrayList<>();
    private final List<String> started = new ArrayList<>();
    private Deployed deployed = deployed(Rules.STANDARD);

    @Test
    void eachMomentStartsOnceWhileTheClockJumps() {
        for (String time : List.of("00:30", "01:00", "01:00", "02:10", "01:10", "02:00", "02:59")) {
            look(time);
            open.clear();
        }
        assertThat(started).containsExactly("01:00", "02:00");

        look("03:00");
        assertThat(started).containsExactly("01:00", "02:00", "03:00");
    }

    @ParameterizedTest
    @EnumSource(Late.class)
    void anOutageIsMadeUpForAsTheRuleSays(Late late) {
        deployed = deployed(rules(late, Overlap.WAIT, null));
        look("09:30");
        open.clear();
        switch (late) {
            case LAST -> {
                assertThat(started).containsExactly("09:00");
                assertThat(why()).contains("01:00-08:00 LATE");
            }
            case NONE -> {
                assertThat(started).isEmpty();
                assertThat(why()).containsExactly("01:00-09:00 LATE");
            }
            case ALL -> {
                assertThat(started).containsExactly("01:00");
                look("09:40");
                open.clear();
                // A run that is due now precedes catch-up runs.
                look("10:00");
                open.clear();
                for (int i = 0; i < 20; i++) {
                    look("10:10");
                    open.clear();
                }
                assertThat(started)
                        .containsExactly(
                                "01:00", "02:00", "10:00", "03:00", "04:00", "05:00", "06:00",
                                "07:00", "08:00", "09:00");
            }
        }
        started.clear();
        look("11:00");
        assertThat(started).as("the next moment, whatever was missed").containsExactly("11:00");
    }

    @ParameterizedTest
    @EnumSource(Late.class)
    void aRestartMissesNothing(Late late) {
        deployed = deployed(rules(late, Overlap.WAIT, null));

        look("01:00:45");

        assertThat(started).containsExactly("01:00");
    }

    @Test
    void onlyTheNewestMomentWaitsForAnEarlierRun() {
        look("01:00");
        look("02:00");
        look("03:00");
        assertThat(started).containsExactly("01:00");
        open.clear();

        look("03:20");

        assertThat(started).containsExactly("01:00", "03:00");
        assertThat(why()).containsExactly("01:00 STARTED", "02:00 OVERLAP", "03:00 STARTED");
    }

    @Test
    void anEarlierRunLetsMomentsBeSkippedReplacedOrJoined() {
        deployed = deployed(rules(Late.LAST, Overlap.SKIP, null));
        look("01:00");
        look("02:00");
        open.clear();
        look("02:30");
        assertThat(started).containsExactly("01:00");
        assertThat(why()).containsExactly("01:00 STARTED", "02:00 OVERLAP");

        started.clear();
        deployed = deployed(rules(Late.LAST, Overlap.TOGETHER, null));
        look("01:00");
        look("02:00");
        assertThat(started).containsExactly("01:00", "02:00");

        started.clear();
        open.clear();
        deployed = deployed(rules(Late.LAST, Overlap.REPLACE, null));
        look("01:00");
        assertThat(look("02:00").replaced()).containsExactly("run-01:00");
        open.clear();
        look("02:01");
        assertThat(started).containsExactly("01:00", "02:00");
    }

    @Test
    void aRunThatCannotStartInTimeIsGivenUp() {
        deployed = deployed(rules(Late.LAST, Overlap.WAIT, Duration.ofMinutes(10)));
        look("01:00");
        Due due = look("02:00");
        assertThat(due.next()).isEqualTo(at("02:10").plusNanos(1));

        look("02:11");
        open.clear();
        look("02:12");

        assertThat(started).containsExactly("01:00");
        assertThat(why()).containsExactly("01:00 STARTED", "02:00 EXPIRED");
        assertThat(look("03:00").start())
                .isEqualTo(new Due.Start(at("03:00"), Priority.LIVE, at("03:10")));
    }

    @ParameterizedTest
    @EnumSource(Late.class)
    void resumingStartsNothingBeforeTheNextMoment(Late late) {
        deployed = deployed(rules(late, Overlap.WAIT, null));
        look("01:00");
        look("02:00");
        pause(true, "02:30");
        open.clear();
        assertThat(look("04:00").next()).isNull();
        pause(false, "05:30");
        for (String time : List.of("05:30", "05:31", "05:59")) {
            look(time);
        }
        assertThat(started).containsExactly("01:00");
        assertThat(why()).containsExactly("01:00 STARTED", "02:00-05:00 PAUSED");

        look("06:00");
        assertThat(started).containsExactly("01:00", "06:00");
    }

    @ParameterizedTest
    @CsvSource({
        "every day at 02:30, Europe/Berlin",
        "0 * * * *, Australia/Lord_Howe",
        "every 15m, UTC"
    })
    void whatIsShownAsNextIsWhatFires(String schedule, String zone) {
        Trigger trigger = new Trigger(schedule, zone, Duration.ofMinutes(7));
        deployed = deployed(trigger, Rules.STANDARD);
        String key = deployed.deployment().key();
        for (ZonedDateTime next : triggers.next(key, trigger, at("00:00"), 50)) {
            Instant moment = next.toInstant();
            assertThat(triggers.due(deployed, open, moment.minusMillis(1)).start()).isNull();

            Due due = triggers.due(deployed, open, moment);

            assertThat(due.start()).isEqualTo(new Due.Start(moment, Priority.LIVE, null));
            deployed = deployed.with(due.moments());
        }
    }

    @Test
    void aCenturyOfMissedMinutesIsDecidedAtOnce() {
        Trigger minutes = new Trigger("* * * * *", "Europe/Berlin", Duration.ZERO);
        deployed = deployed(minutes, rules(Late.NONE, Overlap.WAIT, null));

        Due due = triggers.due(deployed, open, Instant.parse("2126-03-01T00:00:30Z"));

        assertThat(due.moments().latest()).hasSize(1);
        assertThat(due.next()).isEqualTo("2126-03-01T00:01:00Z");
    }

    @Test
    void whatIsRememberedIsBounded() {
        deployed = deployed(rules(Late.ALL, Overlap.SKIP, null));
        Instant now = at("00:00");
        for (int outage = 0; outage < 100; outage++) {
            now = now.plus(Duration.ofHours(2)).plus(Duration.ofMinutes(5));
            open.clear();
            open.add(run("other", Priority.LIVE));
            deployed = deployed.with(triggers.due(deployed, open, now).moments());
        }
        assertThat(deployed.moments().missed()).hasSize(20);
        assertThat(deployed.moments().latest()).hasSizeLessThanOrEqualTo(20);
    }

    /** Evaluates the rules and applies the result. */
    private Due look(String time) {
        Due due = triggers.due(deployed, open, at(time));
        Moments moments = due.moments();
        Due.Start start = due.start();
        if (start != null) {
            String moment = text(start.moment());
            started.add(moment);
            open.add(run("run-" + moment, start.priority()));
            moments = moments.started(start.moment(), "run-" + moment);
        }
        deployed = deployed.with(moments);
        return due;
    }

    private void pause(boolean paused, String time) {
        deployed =
                new Deployed(
                        deployed.deployment(),
                        paused,
                        paused ? deployed.since() : at(time),
                        deployed.moments());
    }

    /** Returns the outcomes of the scheduled times, in record order. */
    private List<String> why() {
        return deployed.moments().latest().stream().map(ScheduleRulesTest::text).toList();
    }

    private static String text(Decided decided) {
        String first = text(decided.span().first());
        String last = text(decided.span().last());
        return (first.equals(last) ? first : first + "-" + last) + " " + decided.reason();
    }

    private static String text(Instant moment) {
        return moment.toString().substring(11, 16);
    }

    private static Instant at(String time) {
        return Instant.parse(DAY + (time.length() == 5 ? time + ":00" : time) + "Z");
    }

    private static Rules rules(Late late, Overlap overlap, @Nullable Duration expires) {
        return new Rules(late, overlap, expires, Priority.LIVE);
    }

    private static Deployed deployed(Rules rules) {
        return deployed(new Trigger("every hour", Trigger.UTC, Duration.ZERO), rules);
    }

    private static Deployed deployed(Trigger trigger, Rules rules) {
        return new Deployed(
                new Deployment(
                        "farm",
                        "settle",
                        "Readings",
                        "sha256:d",
                        trigger,
                        rules,
                        "n1",
                        "/workspace",
                        new TreeMap<>(),
                        new TreeMap<>(),
                        null,
                        ""),
                false,
                at("00:00"),
                Moments.after(at("00:00")));
    }

    private static QueuedRun run(String id, Priority priority) {
        Plan plan = new Plan("sha256:d", "farm", IsolationLevel.NONE, List.of(), List.of());
        return new QueuedRun(
                new Assignment(id, "n1", plan, 0),
                priority,
                at("00:00"),
                null,
                1,
                "",
                "settle",
                "");
    }
}
