package io.runink.agent.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.agent.error.AgentError;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.dag.RunPolicy;
import io.runink.api.dag.TaskNode;
import io.runink.api.error.Problem;
import io.runink.api.plan.ClusterImage;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.slice.SliceMessage.TaskCall;
import io.runink.api.slice.SliceMessage.TaskStep;
import io.runink.api.task.TaskRows;
import io.runink.api.task.TaskState;
import io.runink.api.task.TaskState.Phase;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Places one run repeatedly, as the scheduler does, with a clock that the test moves. */
final class RunTaskTest {

    @TempDir Path workspace;

    private final InMemoryBarn barn = new InMemoryBarn();
    private Instant now = Samples.START;

    @BeforeEach
    void register() {
        barn.submit(Samples.herd("farm"));
    }

    private void enqueue(String run, @Nullable String key) {
        enqueue(run, key, "sha256:d");
    }

    private void enqueue(String run, @Nullable String key, String digest) {
        RunOrigin origin =
                new RunOrigin(
                        "",
                        "",
                        "",
                        "/",
                        new TreeMap<>(),
                        new TreeMap<>(),
                        null,
                        new TreeMap<>(),
                        "");
        barn.submit(
                new BarnCommand.EnqueueRun(
                        new BarnCommand.OpenRun(
                                run,
                                "farm",
                                "Readings",
                                digest,
                                List.of(),
                                now,
                                key == null ? origin : origin.withTask(key)),
                        new QueuedRun(
                                ((BarnCommand.Assign) Samples.assign(run, "farm", digest))
                                        .assignment()
                                        .placedOn(barn.node())
                                        .resolved(new TreeMap<>(), workspace.toString()),
                                now,
                                null)));
    }

    private static Dag dag(String uri, String option, String value) {
        DataType text = DataType.of(DataType.Kind.STRING);
        List<Field> fields =
                List.of(
                        new Field("id", "id", text, false, null, null),
                        new Field("email", "email", text, true, null, null));
        return new Dag(
                Dag.PROGRAMS,
                "Readings",
                "farm",
                new TreeMap<>(),
                List.of(
                        new Contract(
                                "C", "c", "1.0.0", "", "", fields, List.of(), null, null, null)),
                List.of(
                        new Node.Source(
                                "task",
                                uri,
                                "C",
                                true,
                                new TreeMap<>(
                                        Map.of(
                                                TaskNode.NAME,
                                                List.of("any"),
                                                option,
                                                List.of(value))))),
                List.of(),
                List.of(),
                new TreeMap<>(),
                new RunPolicy(Duration.ofHours(1).toMillis(), 0, 0, List.of()));
    }

    private RunTask place(String run, Dag dag) {
        barn.submit(
                new BarnCommand.PlaceRun(
                        run, new ClusterImage.AgentCapacity(barn.node(), 1L << 40, 100_000)));
        BarnImage image = barn.image();
        return RunTask.of(
                        dag,
                        Objects.requireNonNull(image.assignments().get(run)),
                        Objects.requireNonNull(image.runs().get(run)),
                        image,
                        barn,
                        () -> now)
                .orElseThrow();
    }

    /** Places a built-in wait, and returns when it starts again; empty if it is over. */
    private Optional<Instant> waits(String run, Dag dag) throws InterruptedException {
        RunTask task = place(run, dag);
        assertThat(task.prepare(new ArrayList<>())).as("it needs slices").isFalse();
        if (task.waits()) {
            task.requeue();
        }
        return barn.image().waiting().stream().map(QueuedRun::notBefore).findFirst();
    }

    @Test
    void theTimeoutCoversAllWaitingAndARetryContinuesTheWait() throws InterruptedException {
        Dag dag = dag(TaskNode.WAIT, "for", "PT90M");
        enqueue("r1", "k");
        assertThat(waits("r1", dag)).contains(now.plus(Duration.ofHours(1)));

        now = now.plus(Duration.ofHours(1));
        assertThatThrownBy(() -> waits("r1", dag)).hasMessageContaining("exceeded its timeout");
        barn.submit(Samples.end("r1", RunStatus.FAILED));
        enqueue("r2", "k");
        assertThat(waits("r2", dag)).contains(now.plus(Duration.ofMinutes(30)));

        now = now.plus(Duration.ofMinutes(30));
        assertThat(waits("r2", dag)).isEmpty();
    }

    @Test
    void checkingAnAbsentFileChangesNothingAndItsArrivalWakesTheRun() throws Exception {
        Dag dag = dag(TaskNode.WAIT, TaskNode.FILE, "csv://*.csv");
        enqueue("r1", "k");
        assertThat(waits("r1", dag)).isPresent();
        try (FileWaits files = new FileWaits(barn, () -> now)) {
            long revision = barn.image().revision();
            assertThat(files.check()).isTrue();
            assertThat(barn.image().revision()).isEqualTo(revision);

            Files.writeString(workspace.resolve("a.csv"), "");
            assertThat(files.check()).isTrue();
        }

        assertThat(barn.image().waiting().getFirst().notBefore()).isEqualTo(now);
        assertThat(waits("r1", dag)).isEmpty();
    }

    @Test
    void aRunWithoutAKeyDoesNotReachItsTask() {
        enqueue("r1", null);
        RunTask task = place("r1", dag("command://command", "a", "b"));

        assertThatThrownBy(() -> task.prepare(new ArrayList<>()))
                .hasMessageStartingWith("RNK-TASK-002");
    }

    @Test
    void aRetryReceivesTheStoredResultAndTheSameKey() throws InterruptedException {
        Dag dag = dag("command://command", "a", "b");
        TaskRows rows = new TaskRows(List.of(new TreeMap<>(Map.of("id", "7"))), true);
        enqueue("r1", "k");
        RunTask first = place("r1", dag);
        first.record(new TaskStep(Phase.DONE, "", null, rows));
        barn.submit(Samples.end("r1", RunStatus.FAILED));
        enqueue("r2", "k");
        RunTask second = place("r2", dag);
        List<Problem> warnings = new ArrayList<>();

        assertThat(second.prepare(warnings)).isTrue();
        assertThat(second.call()).isEqualTo(new TaskCall(first.call().key(), "", rows));
        assertThat(warnings).extracting(Problem::code).containsExactly("RNK-TASK-009");
    }

    @Test
    void aSliceCanNeitherStorePersonalColumnsNorConfirmItsTask() throws InterruptedException {
        enqueue("r1", "k");
        RunTask task = place("r1", dag("command://command", "a", "b"));

        assertThatThrownBy(() -> task.record(new TaskStep(Phase.CONFIRMED, "", null, null)))
                .hasMessageStartingWith("RNK-TASK-001");
        task.record(
                new TaskStep(
                        Phase.DONE,
                        "",
                        null,
                        new TaskRows(
                                List.of(new TreeMap<>(Map.of("id", "7", "email", "a@example.org"))),
                                true)));

        assertThat(barn.image().toString()).doesNotContain("a@example.org");
        assertThat(barn.image().task("r1").orElseThrow().resultGone()).isTrue();
    }

    @Test
    void aRestartRequeuesAPollWithItsStateButNotABegunEffect() throws InterruptedException {
        Dag dag = dag("command://command", "a", "b");
        enqueue("begun", "k1");
        place("begun", dag).record(new TaskStep(Phase.BEGUN, "", null, null));
        enqueue("polls", "k2");
        place("polls", dag).record(new TaskStep(Phase.READY, "job-7", now, null));

        assertThat(RunTask.resume(barn, barn.image(), now).waiting())
                .extracting(QueuedRun::run)
                .containsExactly("polls");
        assertThat(place("polls", dag).call().memo()).isEqualTo("job-7");
    }

    @Test
    void aResultThatAnotherDagStoredNeedsADecision() throws InterruptedException {
        Dag dag = dag("command://command", "a", "b");
        TaskRows rows = new TaskRows(List.of(new TreeMap<>(Map.of("id", "7"))), true);
        enqueue("r1", "k");
        place("r1", dag).record(new TaskStep(Phase.DONE, "", null, rows));
        barn.submit(Samples.end("r1", RunStatus.FAILED));
        enqueue("r2", "k", "sha256:e");
        RunTask second = place("r2", dag);

        assertThatThrownBy(() -> second.prepare(new ArrayList<>()))
                .hasMessageContaining("finished in run 'r1', which had other code")
                .hasMessageContaining("runi runs decide r1 again");
    }

    @Test
    void aPollStoresWhatItFoundAsOneLimitedLine() throws InterruptedException {
        enqueue("r1", "k");
        RunTask task = place("r1", dag("command://command", "a", "b"));
        task.record(new TaskStep(Phase.READY, "", now, null, "no\nrows" + "!".repeat(1000)));
        task.requeue();
        assertThat(Objects.requireNonNull(barn.image().task("r1").orElseThrow().pause()).text())
                .isEqualTo("checks again at " + Waits.text(now) + "; no rows" + "!".repeat(293));
    }

    @Test
    void aDecisionDoesNotCoverTheNextAttempt() throws InterruptedException {
        Dag dag = dag("command://command", "a", "b");
        enqueue("r1", "k");
        place("r1", dag).record(new TaskStep(Phase.BEGUN, "", null, null));
        TaskState state = barn.image().task("r1").orElseThrow();

        assertThat(state.decided(Phase.READY, "ada").continuedBy("r2", now).decidedBy()).isEmpty();
        assertThat(state.decided(Phase.CONFIRMED, "ada").continuedBy("r2", now).decidedBy())
                .isEqualTo("ada");
    }

    @Test
    void aTaskThatStopsInTimeIsCanceledButMayHaveMadeChanges() throws InterruptedException {
        enqueue("r1", "k");
        RunTask task = place("r1", dag("command://command", "a", "b"));
        RunReport report =
                RunReport.neverStarted(
                        Objects.requireNonNull(barn.image().runs().get("r1")),
                        "",
                        List.of(
                                AgentError.CANCELLED.problem(
                                        "cancelled", "nothing was published")));
        assertThat(task.told(report)).isEqualTo(report);

        task.record(new TaskStep(Phase.BEGUN, "", null, null));
        task.record(new TaskStep(Phase.FAILED, "", null, null));

        assertThat(task.told(report).status()).isEqualTo("cancelled");
        assertThat(task.told(report).problems())
                .extracting(Problem::remedy)
                .containsExactly("its task may have made changes");
    }
}
