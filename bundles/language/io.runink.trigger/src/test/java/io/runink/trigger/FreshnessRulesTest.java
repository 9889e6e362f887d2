package io.runink.trigger;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Due;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.News;
import io.runink.api.deploy.Rules;
import io.runink.api.deploy.Trigger;
import io.runink.api.error.Outcome;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.Plan;
import io.runink.api.run.QueuedRun;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A deployment whose data may be an hour old, minute by minute. */
final class FreshnessRulesTest {

    private static final Instant START = Instant.parse("2026-03-01T00:00:00Z");

    private final TriggerRules triggers = new TriggerRules();
    private final List<Instant> started = new ArrayList<>();
    private Deployed deployed = deployed(Duration.ofHours(1));
    private Instant now = START;

    @Test
    void theDataIsNeverOlderThanAgreedThoughRunsTakeLong() {
        Instant read = START;
        while (now.isBefore(START.plus(hour(24)))) {
            if (looked()) {
                Instant began = now;
                now = now.plus(Duration.ofMinutes(12));
                if (started.size() > 1) {
                    assertThat(Duration.between(read, now)).isLessThanOrEqualTo(hour(1));
                }
                read = began;
                completed(began, Duration.ofMinutes(12));
            }
            now = now.plus(Duration.ofMinutes(1));
        }
        // Each run begins as late as it may: 48 minutes after the one before.
        assertThat(started).hasSizeBetween(30, 32);
    }

    @Test
    void aRunThatFailsIsTriedAgainAfterAPause() {
        for (int minute = 0; minute < 60; minute++) {
            looked();
            now = now.plus(Duration.ofMinutes(1));
        }
        assertThat(started).hasSize(10).startsWith(START, START.plus(Duration.ofMinutes(6)));
    }

    @Test
    void runsLongerThanTheAgeDoNotFollowEachOtherWithoutAPause() {
        assertThat(looked()).isTrue();
        completed(now, Duration.ofHours(3));
        now = now.plus(Duration.ofMinutes(3));
        assertThat(looked()).isFalse();
        now = now.plus(Duration.ofMinutes(3));
        assertThat(looked()).isTrue();
    }

    @Test
    void whatIsAtWorkMakesTheDataFresh() {
        assertThat(looked()).isTrue();
        Plan plan = new Plan("sha256:d", "farm", IsolationLevel.NONE, List.of(), List.of());
        QueuedRun open = new QueuedRun(new Assignment("run-1", "n1", plan, 0), now, null);
        now = now.plus(hour(5));
        Due due = triggers.due(deployed, List.of(open), Map.of(), now);
        assertThat(due.start()).isNull();
        assertThat(due.moments()).isEqualTo(deployed.moments());
    }

    @Test
    void aPausedDeploymentLetsItsDataGrowOldAndResumesAtOnce() {
        looked();
        completed(now, Duration.ofMinutes(1));
        deployed = deployed.paused(true, now);
        now = now.plus(hour(30));
        assertThat(looked()).isFalse();
        deployed = deployed.paused(false, now);
        assertThat(looked()).isTrue();
    }

    @Test
    void dataThatMayNotAgeIsRefused() {
        Trigger second = trigger(Duration.ofSeconds(1));
        assertThat(triggers.check(second))
                .isInstanceOfSatisfying(
                        Outcome.Refused.class,
                        it -> assertThat(it.problems().toString()).contains("RNK-TRIGGER-007"));
        assertThat(triggers.check(trigger(Trigger.AS_AGREED)).orThrow().text())
                .isEqualTo("before its data is older than its contracts allow");
    }

    /** Whether a run starts now. */
    private boolean looked() {
        Due due = triggers.due(deployed, List.of(), Map.of(), now);
        Moments moments = due.moments();
        Due.Start start = due.start();
        if (start != null) {
            started.add(start.moment());
            moments = moments.started(start.moment(), "run-" + started.size(), start.cause());
        }
        deployed = deployed.with(moments);
        return start != null;
    }

    private void completed(Instant began, Duration lasted) {
        News news = deployed.moments().news();
        deployed =
                deployed.with(
                        deployed.moments()
                                .news(
                                        news.freshness(
                                                news.freshness()
                                                        .completed(began, lasted.toMillis()))));
    }

    private static Duration hour(int count) {
        return Duration.ofHours(count);
    }

    private static Trigger trigger(Duration stale) {
        return new Trigger("", Trigger.UTC, Duration.ZERO).stale(stale);
    }

    private static Deployed deployed(Duration stale) {
        Deployment deployment =
                new Deployment(
                        "farm",
                        "settle",
                        "Readings",
                        "sha256:d",
                        trigger(stale),
                        Rules.STANDARD,
                        "n1",
                        "/workspace",
                        new TreeMap<>(),
                        new TreeMap<>(),
                        null,
                        "");
        return new Deployed(deployment, false, START, Moments.after(START));
    }
}
