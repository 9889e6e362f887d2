package io.runink.barn.state.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.Retry;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Backfill;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Trigger;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.Problem;
import io.runink.api.plan.ClusterImage;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.Reach;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.api.task.TaskChange;
import io.runink.api.task.TaskChange.Choice;
import io.runink.api.task.TaskRows;
import io.runink.api.task.TaskState;
import io.runink.api.task.TaskState.Pause;
import io.runink.api.task.TaskState.Phase;
import io.runink.barn.state.FormatVersion;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class TaskRulesTest {

    private static final String SHARED = "4f6a /shared";
    private static final PartitionKey DAY = new PartitionKey("2025-01-01");
    private static final Instant LATER = Samples.START.plusSeconds(3600);
    private static final TaskRows ROWS =
            new TaskRows(List.of(new TreeMap<>(Map.of("n", "1"))), true);

    private final InMemoryBarn barn = new InMemoryBarn();

    @BeforeEach
    void deploy() {
        barn.submit(Samples.herd("farm"));
        barn.submit(new BarnCommand.PutDeployment(Samples.daily("farm", "settle"), Samples.START));
        barn.submit(new BarnCommand.JoinNode(Samples.offer("n1", SHARED), 1, Samples.START));
    }

    private static BarnCommand.EnqueueRun run(String run, String key, String backfill) {
        BarnCommand.EnqueueRun plain = Samples.enqueue(run, "settle", DAY, backfill);
        BarnCommand.OpenRun it = plain.opened();
        return new BarnCommand.EnqueueRun(
                new BarnCommand.OpenRun(
                        run,
                        it.herd(),
                        it.scenario(),
                        it.dagDigest(),
                        it.lock(),
                        it.started(),
                        Objects.requireNonNull(it.origin()).withTask(key)),
                plain.queued().reaching(new Reach(new TreeSet<>(List.of(SHARED)), false)));
    }

    private long place(String run) {
        return barn.submit(
                new BarnCommand.PlaceRun(
                        run, new ClusterImage.AgentCapacity("n1", 1L << 40, 100_000)));
    }

    private long start(String run, String key) {
        barn.submit(run(run, key, ""));
        return place(run);
    }

    private TaskState state(String run) {
        return barn.image()
                .task(run)
                .orElseGet(() ->
                        TaskState.initial(
                                barn.image().taskKey(run),
                                record(run),
                                "task",
                                List.of("json:///out/b"),
                                Samples.START))
                .continuedBy(run, Samples.START);
    }

    private void advance(String run, long token, Phase phase) {
        change(
                new TaskChange.Advance(
                        run,
                        token,
                        state(run).in(phase, "", phase == Phase.DONE ? ROWS : null),
                        null));
    }

    private void change(TaskChange change) {
        barn.submit(new BarnCommand.ChangeTask(change));
    }

    private void decide(String run, Choice choice) {
        change(new TaskChange.Decide(run, choice, "ada", Samples.START));
    }

    private void fail(String run, String code) {
        Problem problem =
                new Problem(
                        code,
                        ErrorType.EXTERNAL,
                        ExitStatus.RUN_FAILED,
                        null,
                        "it stopped",
                        "run it again");
        barn.submit(
                new BarnCommand.EndRun(
                        run,
                        RunStatus.FAILED,
                        TaskState.failed(Samples.report(run, RunStatus.FAILED), problem),
                        new Retry(run + "-next", Samples.START)));
    }

    private RunRecord record(String run) {
        return Objects.requireNonNull(barn.image().runs().get(run));
    }

    private String problem(String run) {
        return Objects.requireNonNull(record(run).report()).problems().getFirst().text();
    }

    // apache/airflow#23520: a task runs twice after the scheduler restarts.
    @Test
    void anInterruptedEffectIsNotRepeatedUntilAUserDecides() {
        advance("r1", start("r1", "k"), Phase.BEGUN);
        fail("r1", "RNK-AGENT-006");

        assertThat(problem("r1"))
                .startsWith("RNK-TASK-003")
                .contains("it stopped")
                .doesNotContain("run it again");
        assertThat(barn.image().waiting()).isEmpty();
        assertThatThrownBy(() -> start("r2", "k")).hasMessageStartingWith("RNK-TASK-003");

        decide("r1", Choice.AGAIN);
        assertThatThrownBy(() -> decide("r1", Choice.HAPPENED))
                .hasMessageStartingWith("RNK-TASK-006");
        advance("r2", start("r2", "k"), Phase.BEGUN);
        assertThatThrownBy(() -> start("r3", "k")).hasMessageStartingWith("RNK-TASK-004");
    }

    // apache/airflow#7927: a dead task stays "running".
    @Test
    void aLostNodeFailsABegunTaskAndRequeuesARepeatableOne() {
        long token = start("once", "k1");
        advance("once", token, Phase.BEGUN);
        advance("safe", start("safe", "k2"), Phase.BEGUN_REPEATABLE);

        barn.submit(new BarnCommand.RequeueRun("once", token));
        assertThat(record("once").status()).as("it is not preempted").isEqualTo(RunStatus.RUNNING);
        barn.submit(new BarnCommand.LoseNode("n1", 1, Samples.START));

        assertThat(problem("once")).startsWith("RNK-TASK-003");
        assertThat(record("safe").status()).isEqualTo(RunStatus.PENDING);
        assertThatThrownBy(() -> advance("once", token, Phase.DONE))
                .hasMessageStartingWith("RNK-BARN-");
    }

    @Test
    void aCanceledEffectFailsAsUnknownAndNoneBeginsAfterTheCancellation() {
        advance("r1", start("r1", "k1"), Phase.BEGUN);
        long token = start("r2", "k2");
        barn.submit(new BarnCommand.CancelRun("r1", "ada"));
        barn.submit(new BarnCommand.CancelRun("r2", "ada"));
        barn.submit(Samples.end("r1", RunStatus.CANCELLED));

        assertThat(record("r1").status()).isEqualTo(RunStatus.FAILED);
        assertThat(state("r1").phase()).isEqualTo(Phase.UNKNOWN);
        assertThatThrownBy(() -> advance("r2", token, Phase.BEGUN))
                .hasMessageContaining("cancelled");
    }

    @Test
    void aRetryKeepsTheKeyAndCannotBeginAFinishedEffect() {
        advance("r1", start("r1", "k"), Phase.DONE);
        fail("r1", "RNK-TEST-001");
        long token = place("r1-next");

        assertThat(barn.image().taskKey("r1-next")).isEqualTo("k");
        assertThat(state("r1-next").result(Samples.report("r1-next", RunStatus.COMPLETED)))
                .contains(ROWS.rows());
        assertThatThrownBy(() -> advance("r1-next", token, Phase.BEGUN))
                .hasMessageStartingWith("RNK-TASK-004");

        barn.submit(Samples.end("r1-next", RunStatus.COMPLETED));
        assertThat(state("r1").rows()).isNull();
        assertThatThrownBy(() -> start("r2", "k")).hasMessageContaining("already completed");
    }

    @Test
    void aPartialEffectOrALostResultIsNotRetriedAutomatically() {
        advance("r1", start("r1", "k1"), Phase.FAILED);
        fail("r1", "RNK-AGENT-006");
        long token = start("r2", "k2");
        change(new TaskChange.Advance("r2", token, state("r2").in(Phase.DONE, "", null), null));
        fail("r2", "RNK-TEST-001");

        assertThat(barn.image().waiting()).isEmpty();
        assertThat(problem("r1")).startsWith("RNK-TASK-008");
        assertThatThrownBy(() -> start("r3", "k2")).hasMessageStartingWith("RNK-TASK-005");
        advance("r4", start("r4", "k1"), Phase.BEGUN);
    }

    @Test
    void aBackfillInheritsTheUnknownOutcomeOfItsPartitionButAScheduledRunDoesNot() {
        advance("r1", start("r1", "k"), Phase.BEGUN);
        fail("r1", "RNK-AGENT-006");
        barn.submit(
                new BarnCommand.OpenBackfill(
                        new Backfill(
                                "b",
                                Samples.daily("farm", "settle"),
                                DAY,
                                DAY,
                                1,
                                true,
                                Samples.START)));
        barn.submit(new BarnCommand.Fill("b", DAY.text(), "", run("r2", "r2", "b"), "", ""));
        long token = place("r2");

        assertThatThrownBy(() -> advance("r2", token, Phase.BEGUN))
                .hasMessageStartingWith("RNK-TASK-003");
        advance("r3", start("r3", "r3"), Phase.BEGUN);
        BarnCommand manual =
                new BarnCommand.EnqueueRun(
                        run("r4", "r4", "").opened(), Samples.enqueue("r4").queued());
        assertThatThrownBy(() -> barn.submit(manual)).hasMessageStartingWith("RNK-TASK-003");
    }

    // apache/airflow#65818, mozilla/telemetry-airflow#1233: waiting tasks take all slots.
    @Test
    void aWaitingRunHoldsNoCapacityAndEndsByAUsersDecision() {
        for (String run : List.of("r1", "r2", "r3")) {
            long token = start(run, run);
            change(
                    new TaskChange.Advance(
                            run,
                            token,
                            state(run).paused("", new Pause(Pause.Kind.APPROVAL, "go?")),
                            LATER));
        }
        assertThat(barn.image().running()).isEmpty();
        assertThat(barn.image().waiting())
                .hasSize(3)
                .allMatch(it -> it.notBefore().equals(LATER) && it.standing() == null);

        change(new TaskChange.Wake("r1", Samples.START));
        decide("r2", Choice.APPROVE);
        decide("r3", Choice.REJECT);

        assertThat(barn.image().waiting())
                .extracting(QueuedRun::notBefore)
                .containsExactly(LATER, Samples.START);
        assertThat(state("r2").decidedBy()).isEqualTo("ada");
        assertThat(problem("r3")).startsWith("RNK-TASK-007");
        assertThatThrownBy(() -> decide("r3", Choice.APPROVE))
                .hasMessageStartingWith("RNK-TASK-006");
    }

    @Test
    void aRunWithoutAKeyCannotBeginATask() {
        barn.submit(Samples.enqueue("r1"));
        long token = place("r1");

        assertThatThrownBy(() -> advance("r1", token, Phase.BEGUN))
                .hasMessageStartingWith("RNK-TASK-002");
        assertThat(FormatVersion.of(run("r2", "k", ""))).isEqualTo(FormatVersion.EIGHTH);
    }

    @Test
    void declaredWritesTriggerDeploymentsWhenTheRunCompletes() {
        Trigger trigger =
                new Trigger(
                        "", Trigger.UTC, Duration.ZERO, List.of("json:///out/b"), List.of(), "");
        barn.submit(
                new BarnCommand.PutDeployment(
                        Samples.deployment("farm", "next", trigger), Samples.START));
        advance("r1", start("r1", "k"), Phase.DONE);
        Deployed before = barn.image().automation().deployments().get("farm/next");

        barn.submit(Samples.end("r1", RunStatus.COMPLETED));

        assertThat(barn.image().automation().deployments().get("farm/next")).isNotEqualTo(before);
    }

    @Test
    void oldStatesAreEvictedButUnknownOutcomesRemain() {
        advance("r1", start("r1", "k"), Phase.READY);
        barn.replay(
                IntStream.range(0, TaskRules.KEPT + 10)
                        .mapToObj(it ->
                                new BarnRecord.TaskPut(
                                        new TaskState(
                                                "k" + it,
                                                "farm",
                                                "gone" + it,
                                                "task",
                                                "",
                                                List.of(),
                                                Samples.START.plusSeconds(it),
                                                it == 0 ? Phase.UNKNOWN : Phase.COMPLETED,
                                                "",
                                                null,
                                                null,
                                                "")))
                        .toArray(BarnRecord[]::new));

        assertThat(barn.image().automation().tasks())
                .hasSize(TaskRules.KEPT)
                .containsKeys("k", "k0");
        decide("gone0", Choice.HAPPENED);
    }
}
