package io.runink.operations.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.BarnCommand;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Due;
import io.runink.api.deploy.Moments;
import io.runink.api.plan.ClusterImage.AgentCapacity;
import io.runink.api.run.Priority;
import io.runink.api.run.RunStatus;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import io.runink.trigger.TriggersComponent;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RepairedOutcomeTest {

    private static final String DAY = "2025-12-31";

    private final InMemoryBarn barn = new InMemoryBarn();

    /** The second run starts the given number of seconds after the time of the first. */
    @ParameterizedTest
    @CsvSource({
        "STARTED, FAILED, mart, 2025-12-31, COMPLETED, 60, true",
        "REFUSED, FAILED, mart, 2025-12-31, COMPLETED, 60, true",
        "STARTED, FAILED, mart, 2025-12-31, FAILED, 60, false",
        "STARTED, FAILED, mart, 2025-12-31, COMPLETED, -60, false",
        "STARTED, FAILED, mart, 2026-01-02, COMPLETED, 60, false",
        "REFUSED, FAILED, mart, 2026-01-02, COMPLETED, 60, false",
        "STARTED, FAILED, other, 2025-12-31, COMPLETED, 60, false",
        "STARTED, COMPLETED, mart, 2025-12-31, COMPLETED, 60, false"
    })
    void onlyALaterCompletedRunOfTheSameWorkRepairsAFailure(
            Moments.Reason reason,
            RunStatus first,
            String deployment,
            String partition,
            RunStatus second,
            int seconds,
            boolean repaired) {
        barn.submit(Samples.herd("farm"));
        for (String name : List.of("mart", "other")) {
            barn.submit(new BarnCommand.PutDeployment(Samples.daily("farm", name), Samples.START));
        }
        Instant time = Samples.START.minusSeconds(seconds);
        boolean started = reason == Moments.Reason.STARTED;
        if (started) {
            run("first", "mart", DAY, first);
        }
        run("second", deployment, partition, second);
        Moments moments =
                Moments.after(time)
                        .decided(
                                new Due.Start(time, Priority.LIVE, null, "", ""),
                                reason,
                                started ? "first" : "a problem");
        moments = moments.news(moments.news().published(List.of("json:///out/a"), "load"));
        Deployed stored = new Deployed(Samples.daily("farm", "mart"), false, time, moments);

        Moments shown =
                RepairedOutcome.addedTo(stored, barn.image(), new TriggersComponent()::partitions)
                        .moments();

        assertThat(shown.latest()).startsWith(moments.latest().getLast());
        assertThat(shown.latest().stream().skip(1).map(Moments.Decided::detail))
                .isEqualTo(repaired ? List.of("second") : List.of());
        assertThat(shown.news()).as("the events that wait").isEqualTo(moments.news());
    }

    private void run(String id, String deployment, String partition, RunStatus status) {
        barn.submit(Samples.enqueue(id, deployment, new PartitionKey(partition), ""));
        long token =
                barn.submit(
                        new BarnCommand.PlaceRun(
                                id, new AgentCapacity("n1", Long.MAX_VALUE, Integer.MAX_VALUE)));
        if (status == RunStatus.COMPLETED) {
            barn.submit(Samples.commit(id, token));
        }
        barn.submit(Samples.end(id, status));
    }
}
