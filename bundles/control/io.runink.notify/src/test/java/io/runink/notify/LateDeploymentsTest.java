package io.runink.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.BarnCommand;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.News.Backlog;
import io.runink.api.deploy.Partition;
import io.runink.api.deploy.PartitionSet;
import io.runink.api.deploy.Rules;
import io.runink.api.deploy.Trigger;
import io.runink.api.notice.Notice;
import io.runink.api.plan.ClusterImage;
import io.runink.api.run.Priority;
import io.runink.api.run.RunStatus;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A late deployment raises an alert based on the clock. */
final class LateDeploymentsTest {

    /** In Berlin it is 06:00, and 07:00 an hour later. */
    private static final Instant DUE = Instant.parse("2027-03-28T04:00:00Z");

    private static final Instant DEADLINE = DUE.plus(Duration.ofHours(1));

    private final InMemoryBarn barn = new InMemoryBarn();

    @BeforeEach
    void farm() {
        barn.submit(Samples.herd("farm"));
        deploy("07:00");
    }

    private void deploy(String by) {
        Deployment settle =
                new Deployment(
                        "farm",
                        "settle",
                        "Readings",
                        "sha256:d",
                        new Trigger("every day at 06:00", "Europe/Berlin", Duration.ZERO),
                        new Rules(
                                Rules.Late.LAST,
                                Rules.Overlap.WAIT,
                                null,
                                Priority.LIVE,
                                by,
                                Partition.NONE),
                        "n1",
                        "/workspace",
                        new TreeMap<>(),
                        new TreeMap<>(),
                        null,
                        "");
        barn.submit(new BarnCommand.PutDeployment(settle, DUE.minus(Duration.ofDays(9))));
    }

    private LateDeployments at(Instant now) {
        return LateDeployments.of(barn.image(), "n1", now);
    }

    @Test
    void aRunThatHasNotEndedIsLateAtItsDeadline() {
        assertThat(at(DUE)).isEqualTo(new LateDeployments(java.util.List.of(), null));
        barn.submit(Samples.enqueue("r1", "settle", DUE));

        assertThat(at(DEADLINE.minusMillis(1)).notices()).isEmpty();
        assertThat(at(DEADLINE.minusMillis(1)).next()).isEqualTo(DEADLINE);
        assertThat(at(DEADLINE).notices())
                .singleElement()
                .satisfies(it -> {
                    assertThat(it.key()).isEqualTo("late/farm/settle/20270328T040000Z");
                    assertThat(it.at()).isEqualTo(DEADLINE);
                    assertThat(it.text())
                            .contains(
                                    "scheduled for 2027-03-28 06:00:00+02:00",
                                    "deadline of 2027-03-28 07:00:00+02:00")
                            .contains("run r1 has not finished");
                });
        assertThat(LateDeployments.of(barn.image(), "n2", DEADLINE).notices()).isEmpty();
    }

    @Test
    void aRunThatEndedInTimeIsNot() {
        barn.submit(Samples.enqueue("r1", "settle", DUE));
        barn.submit(
                new BarnCommand.PlaceRun(
                        "r1", new ClusterImage.AgentCapacity("n1", 1L << 40, 1_000_000)));
        barn.submit(Samples.commit("r1", barn.image().revision()));
        barn.submit(Samples.end("r1", RunStatus.COMPLETED));

        assertThat(at(DEADLINE).notices()).isEmpty();
    }

    @Test
    void aMomentThatPassedWhileNoServerRanIsLateToo() {
        Moments seen = Moments.after(DUE.minus(Duration.ofDays(9)));
        Moments.Span missed = new Moments.Span(DUE.minus(Duration.ofDays(2)), DUE);
        barn.submit(
                new BarnCommand.Fire(
                        "farm",
                        "settle",
                        seen,
                        seen.skipped(missed, Moments.Reason.LATE, ""),
                        null));

        assertThat(at(DUE).notices()).isEmpty();
        assertThat(at(DEADLINE).notices())
                .extracting(Notice::key)
                .containsExactly("late/farm/settle/20270328T040000Z");
        assertThat(at(DEADLINE.plus(Duration.ofDays(7))).notices()).isEmpty();
        barn.submit(new BarnCommand.PauseDeployment("farm", "settle", true, DEADLINE));
        assertThat(at(DEADLINE).notices()).isEmpty();
    }

    @Test
    void aTriggeredRunThatWaitsForAnInputIsLateAtItsDeadlineOrAfterADay() {
        Moments seen = Moments.after(DUE.minus(Duration.ofDays(9)));
        barn.submit(
                new BarnCommand.Fire(
                        "farm",
                        "settle",
                        seen,
                        waits(seen.waiting(DUE, "a hook"), PartitionSet.EMPTY, ""),
                        null));
        assertThat(at(DUE).notices()).isEmpty();
        assertThat(at(DEADLINE).notices())
                .singleElement()
                .matches(it -> it.text().endsWith("waits for rates"));

        deploy("");
        assertThat(at(DEADLINE).notices()).isEmpty();
        assertThat(at(DEADLINE).next()).isEqualTo(DUE.plus(Duration.ofDays(1)));
    }

    @Test
    void aPartitionThatWaitsForAnInputIsLateADayAfterItsEnd() {
        barn.submit(new BarnCommand.PutDeployment(Samples.daily("farm", "mart"), DUE));
        PartitionSet blocked =
                PartitionSet.EMPTY
                        .with(new PartitionKey("2027-03-27"))
                        .with(new PartitionKey("2027-03-28"));
        Moments seen = Moments.after(DUE);
        barn.submit(
                new BarnCommand.Fire(
                        "farm", "mart", seen, waits(seen, blocked, "2027-03-28"), null));

        Instant late = Instant.parse("2027-03-30T00:00:00Z");
        assertThat(at(late.minusSeconds(1)).notices()).isEmpty();
        assertThat(at(late).notices())
                .singleElement()
                .matches(it -> it.text().endsWith("partition 2027-03-28 waits for rates"));
    }

    private static Moments waits(Moments moments, PartitionSet blocked, String key) {
        Backlog backlog = Backlog.EMPTY.waiting(blocked, new TreeMap<>(Map.of(key, "rates")));
        return moments.news(moments.news().backlog(backlog));
    }

    @Test
    void aDeadlineMayCountFromTheMoment() {
        deploy("90m");
        barn.submit(Samples.enqueue("r1", "settle", DUE));

        assertThat(at(DEADLINE).next()).isEqualTo(DUE.plus(Duration.ofMinutes(90)));
    }
}
