package io.runink.refresh.footprint;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Moments;
import io.runink.api.run.Bindings;
import io.runink.barn.state.testing.Samples;
import io.runink.service.history.EndedRun;
import io.runink.service.history.IrregularReads;
import io.runink.service.history.RunGroup;
import io.runink.service.history.Timeline;
import io.runink.service.run.RunDefinition;
import io.runink.trigger.TriggersComponent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class ExpectedPartitionsTest {
    private static final Instant FIRST = Instant.parse("2027-03-01T20:00:00Z");
    private static final Instant CHANGED = FIRST.plus(Duration.ofDays(2));

    /** A new schedule advances the evaluated time, and records no decision for what it skips. */
    private final ExpectedPartitions expected =
            new ExpectedPartitions(
                    new Deployed(
                            Samples.daily("farm", "daily"),
                            false,
                            FIRST,
                            Moments.after(FIRST).started(FIRST, "r1").until(CHANGED)),
                    new TriggersComponent(),
                    false);

    @Test
    void aPartitionThatANewScheduleSkippedIsExpected() {
        assertThat(expected.of(List.of(), List.of(), List.of()))
                .containsExactly("2027-03-01", "2027-03-02", "2027-03-03");
    }

    @Test
    void theTimeBeforeADeploymentWasPartitionedIsNotExpected() {
        Instant second = FIRST.plus(Duration.ofDays(1));
        RunDefinition whole =
                new RunDefinition(
                        "farm",
                        "Readings",
                        "daily",
                        "sha256:d",
                        "/",
                        new Bindings("", new TreeMap<>(), new TreeMap<>(), new TreeMap<>()),
                        false);
        RunGroup runs =
                new RunGroup(
                        whole,
                        new EndedRun("r2", second, second, "", Map.of(), Map.of(), 0),
                        null,
                        Map.of(),
                        RunGroup.NEVER,
                        FIRST,
                        Timeline.EMPTY,
                        Timeline.EMPTY,
                        Timeline.EMPTY,
                        Timeline.EMPTY,
                        IrregularReads.NONE,
                        true);
        assertThat(expected.of(List.of(runs), List.of(), List.of())).containsExactly("2027-03-03");
    }
}
