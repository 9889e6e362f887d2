package io.runink.trigger;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Due;
import io.runink.api.deploy.Listing;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.Moments.Reason;
import io.runink.api.deploy.News;
import io.runink.api.deploy.Rules;
import io.runink.api.deploy.Rules.Late;
import io.runink.api.deploy.Rules.Overlap;
import io.runink.api.deploy.RunCause;
import io.runink.api.deploy.Trigger;
import io.runink.api.deploy.Trigger.Arrival;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.Plan;
import io.runink.api.run.Priority;
import io.runink.api.run.QueuedRun;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests trigger events in a simulation in which the test decides when runs finish. */
final class TriggerEventRulesTest {

    private static final Instant START = Instant.parse("2026-03-01T00:00:00Z");
    private static final String ORDERS = "json:///lake/orders.json";
    private static final String CUSTOMERS = "json:///lake/customers.json";
    private static final String INBOX = "csv:///inbox/*.csv";

    private final TriggerRules triggers = new TriggerRules();
    private final List<QueuedRun> open = new ArrayList<>();
    private final Map<String, Listing> files = new HashMap<>();
    private Deployed deployed = deployed(Rules.STANDARD);
    private Instant now = START;
    private int started;

    @Test
    void severalDatasetsStartOneRunOnceEachIsNew() {
        publish(ORDERS, "r1");
        publish(ORDERS, "r2");
        look();
        assertThat(started).isZero();

        publish(CUSTOMERS, "r3");
        look();
        look();
        assertThat(started).isEqualTo(1);
        assertThat(latest().cause()).isEqualTo(ORDERS + " and " + CUSTOMERS + " changed");

        publish(CUSTOMERS, "r4");
        look();
        assertThat(started).as("the orders are those that were read").isEqualTo(1);
    }

    @Test
    void whatIsPublishedDuringARunStartsOneMore() {
        publishBoth();
        look();
        for (int i = 0; i < 5; i++) {
            publishBoth();
            look();
        }
        assertThat(started).isEqualTo(1);

        open.clear();
        look();
        open.clear();
        look();

        assertThat(started).isEqualTo(2);
    }

    @Test
    void filesStartARunOnceTheyAreWholeAndOnlyOnce() {
        look();
        files("1 file, a", 0);
        Due due = look();
        assertThat(started).isZero();
        assertThat(due.next()).isEqualTo(now.plusSeconds(10));

        files("1 file, a", 10);
        look();
        open.clear();
        look();
        assertThat(started).isEqualTo(1);

        files("1 file, b", 10);
        look();
        assertThat(started).as("a changed file is new").isEqualTo(2);
    }

    @Test
    void removingFilesStartsNothing() {
        files("3 files, abc", 10);
        look();
        open.clear();

        files("2 files, ab", 10, "3 files, abc");
        look();
        files("1 file, a", 10, "2 files, ab", "3 files, abc");
        look();
        files("", 10);
        look();
        files("1 file, a", 10);
        look();

        assertThat(started).isEqualTo(1);
    }

    @Test
    void aRunThatWaitedDoesNotReadHalfAFile() {
        files("1 file, a", 10);
        look();
        files("2 files, ab", 10);
        look();
        open.clear();
        files("3 files, abc", 4);

        assertThat(look().next()).isEqualTo(now.plusSeconds(6));
        assertThat(started).isEqualTo(1);

        files("3 files, abc", 10);
        look();
        open.clear();
        look();
        assertThat(started).isEqualTo(2);
    }

    @Test
    void callsThatComeTogetherShareARun() {
        call("monday");
        call("tuesday");
        look();
        look();

        assertThat(started).isEqualTo(1);
        assertThat(deployed.moments().news().calls())
                .extracting(News.Call::run)
                .containsExactly("run-1", "run-1");
    }

    @Test
    void whatComesWhileItIsPausedStartsNothingLater() {
        deployed = new Deployed(deployed.deployment(), true, START, deployed.moments());
        publishBoth();
        look();
        call("monday");
        look();
        deployed = new Deployed(deployed.deployment(), false, now, deployed.moments());
        look();

        assertThat(started).isZero();
        assertThat(deployed.moments().latest())
                .extracting(Moments.Decided::reason)
                .containsExactly(Reason.PAUSED, Reason.PAUSED);
    }

    @Test
    void newsFollowTheRulesForOverlapAndExpiry() {
        deployed = deployed(new Rules(Late.LAST, Overlap.SKIP, null, Priority.LIVE));
        call("monday");
        look();
        call("tuesday");
        look();
        assertThat(latest().reason()).isEqualTo(Reason.OVERLAP);

        open.clear();
        Duration minute = Duration.ofMinutes(1);
        deployed = deployed(new Rules(Late.LAST, Overlap.WAIT, minute, Priority.LIVE));
        call("monday");
        look();
        call("tuesday");
        look();
        now = now.plusSeconds(61);
        look();
        assertThat(latest().reason()).isEqualTo(Reason.EXPIRED);
        assertThat(latest().cause()).isEqualTo("'load' was called with 'tuesday'");
    }

    @Test
    void withoutAClockNothingIsNextUntilSomethingComes() {
        assertThat(look().next()).isNull();
        assertThat(triggers.next("farm/settle", deployed.deployment().trigger(), START, 3))
                .isEmpty();
    }

    private void publishBoth() {
        publish(ORDERS, "r1");
        publish(CUSTOMERS, "r1");
    }

    private void publish(String dataset, String run) {
        news(deployed.moments().news().published(List.of(dataset), run));
    }

    private void call(String key) {
        news(deployed.moments().news().called(key, now));
    }

    private void news(News news) {
        deployed = deployed.with(deployed.moments().news(news));
    }

    private void files(String text, int seconds, String... before) {
        files.put(INBOX, new Listing(text, List.of(before), Duration.ofSeconds(seconds)));
    }

    private Moments.Decided latest() {
        return deployed.moments().latest().getLast();
    }

    /** Evaluates the rules and applies the result. */
    private Due look() {
        now = now.plusSeconds(1);
        Due due = triggers.due(deployed, open, files, now);
        Moments moments = due.moments();
        Due.Start start = due.start();
        if (start != null) {
            String run = "run-" + ++started;
            Plan plan = new Plan("sha256:d", "farm", IsolationLevel.NONE, List.of(), List.of());
            open.add(new QueuedRun(new Assignment(run, "n1", plan, 0), now, null));
            assertThat(RunCause.triggered(start.cause()).trigger())
                    .isNotEqualTo(RunCause.Kind.UNKNOWN);
            moments = moments.started(start.moment(), run, start.cause());
        }
        deployed = deployed.with(moments);
        return due;
    }

    private static Deployed deployed(Rules rules) {
        Trigger trigger =
                new Trigger(
                        "",
                        Trigger.UTC,
                        Duration.ZERO,
                        List.of(ORDERS, CUSTOMERS),
                        List.of(new Arrival(INBOX, Duration.ofSeconds(10))),
                        "load");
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
                START,
                Moments.after(START));
    }
}
