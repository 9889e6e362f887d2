package io.runink.barn.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.WorkflowChange;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Backfill;
import io.runink.api.run.Priority;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunStatus;
import io.runink.api.scenario.WorkflowStep;
import io.runink.api.workflow.Workflow;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class DuplicateWorkTest {

    private static final String DAY = "2025-01-01";
    private static final RunOrigin EXCLUSIVE = origin("settle", DAY, RunOrigin.EXCLUSIVE);

    private final InMemoryBarn barn = new InMemoryBarn();

    @BeforeEach
    void register() {
        barn.submit(Samples.herd("farm"));
    }

    @Test
    void anExclusiveRunIsRejectedUntilTheSameWorkHasEnded() {
        barn.submit(run("r1", EXCLUSIVE));
        assertRejected(run("r2", EXCLUSIVE), "r1");
        assertRejected(workflow("w1", EXCLUSIVE), "r1");
        barn.submit(Samples.end("r1", RunStatus.FAILED));
        barn.submit(run("r2", EXCLUSIVE));
        assertThat(barn.image().runs()).containsOnlyKeys("r1", "r2");
    }

    @Test
    void aWorkflowCountsBeforeItsFirstRun() {
        barn.submit(workflow("w1", EXCLUSIVE));
        assertRejected(workflow("w2", EXCLUSIVE), "w1");
        assertRejected(run("r1", EXCLUSIVE), "w1");
    }

    @Test
    void otherWorkAndOrdinaryRunsAreAccepted() {
        barn.submit(run("r1", EXCLUSIVE));
        barn.submit(run("r2", origin("other", DAY, RunOrigin.EXCLUSIVE)));
        barn.submit(run("r3", origin("settle", "2025-01-02", RunOrigin.EXCLUSIVE)));
        barn.submit(run("r4", origin("settle", DAY)));
        assertThat(barn.image().runs()).hasSize(4);
    }

    @Test
    void theMarkerNeedsTheEleventhFormatAndIsNotStored() {
        for (BarnCommand command :
                List.of(
                        run("r1", EXCLUSIVE),
                        workflow("w1", origin("other", DAY, RunOrigin.EXCLUSIVE)))) {
            assertThat(FormatVersion.of(command)).isEqualTo(FormatVersion.ELEVENTH);
            barn.submit(command);
        }
        assertThat(barn.image().toString())
                .contains("r1", "w1")
                .doesNotContain(RunOrigin.EXCLUSIVE);
    }

    @Test
    void aBackfillWaitsOnlyForTheWorkOfItsDeployment() {
        barn.submit(workflow("w1", origin("settle", DAY)));
        barn.submit(run("r1", origin("settle", DAY)));
        barn.submit(run("r2", origin("settle", DAY, RunOrigin.OTHER_VALUES)));
        barn.submit(run("r3", origin("other", DAY)));
        PartitionKey day = new PartitionKey(DAY);
        Backfill backfill =
                new Backfill(
                        "b1", Samples.daily("farm", "settle"), day, day, 1, false, Samples.START);
        assertThat(barn.image().unfinished(backfill))
                .extracting(it -> it.run())
                .containsExactly("w1", "r1");
    }

    private void assertRejected(BarnCommand command, String other) {
        assertThatThrownBy(() -> barn.submit(command))
                .hasMessageStartingWith("RNK-BARN-072")
                .hasMessageContaining(other);
    }

    private static RunOrigin origin(String deployment, String partition, String... marks) {
        TreeMap<String, String> again = new TreeMap<>();
        List.of(marks).forEach(it -> again.put(it, ""));
        return new RunOrigin(
                deployment, partition, "", "/w", new TreeMap<>(), new TreeMap<>(), null, again, "");
    }

    private static BarnCommand run(String id, RunOrigin origin) {
        return new BarnCommand.EnqueueRun(
                new BarnCommand.OpenRun(
                        id, "farm", "Readings", "sha256:d", List.of(), Samples.START, origin),
                Samples.enqueue(id).queued());
    }

    private static BarnCommand workflow(String id, RunOrigin origin) {
        var step = new WorkflowStep("Nightly", "Readings", List.of(), "", 1, List.of());
        var launch = new Workflow.Launch(Samples.START, "n1", origin, "", Priority.LIVE, null);
        var member = new Workflow.Member(step, "sha256:d", new TreeMap<>());
        return new BarnCommand.ChangeWorkflow(
                new WorkflowChange.Open(Workflow.of(id, "farm", launch, List.of(member)), null));
    }
}
