package io.runink.operations.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.barn.Automation;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Backfill;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.PartitionSet;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.barn.state.testing.Samples;
import io.runink.service.deploy.DeploymentService.PartitionQuery;
import io.runink.service.deploy.PartitionStatus;
import io.runink.trigger.TriggersComponent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PartitionStatesTest {

    private static final Instant NOW = Instant.parse("2026-01-05T12:00:00Z");
    private static final String NO_FILE = "RNK-CONTROL-003: no file; add it";

    private final Deployment daily = Samples.daily("farm", "daily");
    private final List<RunRecord> recent = new ArrayList<>();
    private final List<RunRecord> history = new ArrayList<>();
    private Deployed deployed =
            new Deployed(daily, false, Samples.START, Moments.after(Samples.START));
    private Backfill backfill = new Backfill("b", daily, day(1), day(5), 1, false, NOW);

    private static PartitionKey day(int day) {
        return new PartitionKey("2026-01-0" + day);
    }

    private static RunRecord run(String herd, PartitionKey key, int second, RunStatus status) {
        SortedMap<String, String> none = new TreeMap<>();
        RunOrigin origin =
                new RunOrigin("daily", key.text(), "", "/work", none, none, null, none, "");
        return new RunRecord(
                "r" + second,
                herd,
                "s",
                "d",
                List.of(),
                NOW.plusSeconds(second),
                status,
                List.of(),
                null,
                origin);
    }

    private PartitionStates states() {
        PartitionRuns runs =
                new PartitionRuns(
                        Automation.NONE.filling(new TreeMap<>(Map.of("b", backfill))),
                        PartitionRuns.byDeployment(recent),
                        PartitionRuns.byDeployment(history),
                        false);
        return new PartitionStates(deployed, runs, new TriggersComponent().partitions());
    }

    private List<PartitionStatus> list(String from, String to, boolean failed) {
        return states().list(new PartitionQuery("", "", from, to, failed), NOW).partitions();
    }

    @Test
    void failuresComeFromTheHistoryBackfillsAndTheScheduleUntilARunCompletes() {
        history.add(run("farm", day(1), 1, RunStatus.FAILED));
        backfill = backfill.failed(day(2), NO_FILE);
        deployed =
                deployed.with(
                        deployed.moments()
                                .skipped(Moments.Span.of(NOW), Moments.Reason.REFUSED, NO_FILE));

        assertThat(states().failures().latest())
                .containsExactly(
                        new PartitionStatus("2026-01-05", "failed", null, NO_FILE),
                        new PartitionStatus("2026-01-02", "failed", null, NO_FILE),
                        new PartitionStatus("2026-01-01", "failed", "r1", ""));
        assertThat(list("", "2026-01-02", true)).hasSize(2);

        deployed = deployed.with(PartitionSet.EMPTY.with(day(1)).with(day(2)).with(day(5)));
        backfill = backfill.done(day(2));
        assertThat(list("2026-01", "2026-01", false))
                .extracting(PartitionStatus::state)
                .containsExactly("completed", "completed", "missing", "missing", "completed");
    }

    @Test
    void theLatestAttemptCountsUnlessItWasCancelled() {
        deployed = deployed.with(PartitionSet.EMPTY.with(day(1)).with(day(2)));
        recent.add(run("farm", day(1), 1, RunStatus.COMPLETED));
        for (int day = 1; day <= 5; day++) {
            recent.add(run("farm", day(day), 2, RunStatus.FAILED));
        }
        recent.add(run("farm", day(2), 3, RunStatus.COMPLETED));
        recent.add(run("farm", day(3), 3, RunStatus.CANCELLED));
        recent.add(run("farm", day(4), 3, RunStatus.PENDING));
        recent.add(run("farm", day(5), 3, RunStatus.HELD));

        assertThat(list("2026-01", "", false))
                .extracting(PartitionStatus::state)
                .containsExactly("failed", "completed", "failed", "running", "held");
    }

    @Test
    void runsOfAnotherHerdOrUnitDoNotCount() {
        history.add(run("dairy", day(1), 1, RunStatus.FAILED));
        recent.add(run("farm", new PartitionKey("2026-01-01T06"), 2, RunStatus.FAILED));

        assertThat(states().failures().count()).isZero();
    }

    @Test
    void allFailuresAreCountedAlthoughFewAreListed() {
        for (int i = 0; i < 2_001; i++) {
            backfill = backfill.failed(day(1).plus(-i), NO_FILE);
        }

        assertThat(states().failures().count()).isEqualTo(2_001);
        assertThat(states().failures().latest()).hasSize(5);
        assertThat(list("", "", true))
                .hasSize(2_000)
                .last()
                .extracting(PartitionStatus::partition)
                .isEqualTo("2026-01-01");
    }

    @ParameterizedTest
    @CsvSource({"yesterday,''", "2026-02,2026-01", "2001-01,''", "'',9999-12", "'',0000-01"})
    void anInvalidRangeIsAUsageError(String from, String to) {
        assertThatThrownBy(() -> list(from, to, false)).hasMessageStartingWith("RNK-CLI-002");
    }
}
