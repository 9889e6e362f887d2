package io.runink.trigger;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Backfill;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.Partition;
import io.runink.api.deploy.Partitions;
import io.runink.api.deploy.Rules;
import io.runink.api.deploy.Trigger;
import io.runink.api.run.Priority;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BackfillRulesTest {

    private static final Instant NOW = Instant.parse("2027-12-01T12:00:00Z");

    private final Partitions rules = new BackfillRules();

    private static Deployment deployment(String schedule, Partition partition) {
        return deployment(new Trigger(schedule, "Europe/Berlin", Duration.ZERO), partition);
    }

    private static Deployment deployment(Trigger trigger, Partition partition) {
        return new Deployment(
                "farm",
                "settle",
                "Readings",
                "sha256:d",
                trigger,
                new Rules(Rules.Late.ALL, Rules.Overlap.WAIT, null, Priority.LIVE, "", partition),
                "n1",
                "/workspace",
                new TreeMap<>(),
                new TreeMap<>(),
                null,
                "");
    }

    @ParameterizedTest
    @CsvSource({
        "0 6 * * *, DAY, 2027-03-28T04:00:00Z, 2027-03-28",
        "30 0 * * *, DAY, 2027-07-01T22:30:00Z, 2027-07-02",
        "0 * * * *, HOUR, 2027-10-31T00:00:00Z, 2027-10-31T02",
        "0 * * * *, HOUR, 2027-10-31T01:00:00Z, 2027-10-31T02",
        "0 6 1 * *, MONTH, 2027-11-01T05:00:00Z, 2027-11",
    })
    void aRunIsForThePartitionOfItsMomentInTheZone(
            String schedule, Partition partition, Instant moment, String expected) {
        assertThat(rules.of(deployment(schedule, partition), moment))
                .contains(new PartitionKey(expected));
    }

    @Test
    void aSpreadMovesNoRunIntoTheNextDay() {
        Trigger late = new Trigger("59 23 * * *", "UTC", Duration.ofHours(10));
        Deployment spread = deployment(late, Partition.DAY);
        Instant moment =
                new TriggerRules()
                        .next(spread.key(), late, Instant.parse("2027-03-02T12:00:00Z"), 1)
                        .getFirst()
                        .toInstant();

        assertThat(moment).isAfter("2027-03-03T00:00:00Z");
        assertThat(rules.of(spread, moment)).contains(new PartitionKey("2027-03-02"));
    }

    @ParameterizedTest
    @CsvSource({
        "0 6 * * 1-5, DAY, 2027-03-01, 2027-03-31, 23",
        "0 6 * * *, DAY, 2027-03-01, 2027-03-31, 31",
        "* * * * *, DAY, 2027-03-01, 2027-03-31, 31",
        // The hour that a clock change skips, and the one that it repeats.
        "0 * * * *, HOUR, 2027-03-28T00, 2027-03-28T23, 23",
        "0 * * * *, HOUR, 2027-10-31T00, 2027-10-31T23, 24",
        "0 6 1 * *, MONTH, 2020-01, 2027-12, 96",
        "0 6 * * *, DAY, 2027-11-30, 2027-12-31, 2",
    })
    void aBackfillHasThePartitionsInWhichItWasDue(
            String schedule, Partition partition, String first, String last, int count) {
        assertThat(
                        rules.between(
                                deployment(schedule, partition),
                                new PartitionKey(first),
                                new PartitionKey(last),
                                NOW))
                .hasSize(count)
                .doesNotHaveDuplicates();
    }

    @Test
    void whatNoClockStartsHasEachPartition() {
        Trigger hook = new Trigger("", "Europe/Berlin", Duration.ZERO, List.of(), List.of(), "go");

        assertThat(
                        rules.between(
                                deployment(hook, Partition.HOUR),
                                new PartitionKey("2027-03-28T00"),
                                new PartitionKey("2027-03-28T03"),
                                NOW))
                .extracting(PartitionKey::text)
                .containsExactly("2027-03-28T00", "2027-03-28T01", "2027-03-28T03");
    }

    @Test
    void whatIsCompleteIsPassedOverUnlessItIsMeant() {
        Deployment weekdays = deployment("0 6 * * 1-5", Partition.DAY);
        PartitionKey friday = new PartitionKey("2027-03-05");
        Deployed deployed = new Deployed(weekdays, false, NOW, Moments.after(NOW));
        deployed = deployed.with(deployed.complete().with(friday));
        PartitionKey last = new PartitionKey("2027-03-08");
        Backfill backfill = new Backfill("b", weekdays, friday, last, 1, false, NOW);

        Partitions.Step step = rules.next(backfill, deployed, List.of());
        assertThat(step).isEqualTo(new Partitions.Step("", last, ""));
        assertThat(rules.next(backfill.next(""), deployed, List.of()).start()).isNull();

        assertThat(rules.next(backfill.failed(last, "r1"), deployed, List.of()).start())
                .as("decided on before it went back")
                .isNull();

        Backfill again = new Backfill("b", weekdays, friday, last, 1, true, NOW);
        assertThat(rules.next(again, deployed, List.of()))
                .isEqualTo(new Partitions.Step("2027-03-06", friday, ""));
    }

    @Test
    void itSaysWhatKeepsItFromGoingOn() {
        Deployment daily = deployment("0 6 * * *", Partition.DAY);
        Deployed deployed = new Deployed(daily, false, NOW, Moments.after(NOW));
        PartitionKey first = new PartitionKey("2027-03-05");
        Backfill backfill = new Backfill("b", daily, first, first.plus(9), 1, false, NOW);

        assertThat(obstacle(backfill.stopped(true), deployed)).startsWith("it is stopped");
        assertThat(obstacle(backfill, deployed.paused(true, NOW))).contains("is paused");
        assertThat(obstacle(backfill, deployed.with(deployment("0 6 1 * *", Partition.MONTH))))
                .contains("has changed; stop this backfill");
        assertThat(Objects.requireNonNull(rules.next(backfill, null, List.of())).obstacle())
                .contains("was removed");
    }

    private String obstacle(Backfill backfill, Deployed deployed) {
        Partitions.Step step = rules.next(backfill, deployed, List.of());
        assertThat(step.start()).isNull();
        assertThat(step.next()).isEqualTo(backfill.next());
        return step.obstacle();
    }
}
