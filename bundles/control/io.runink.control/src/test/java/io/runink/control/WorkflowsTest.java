package io.runink.control;

import static io.runink.barn.state.testing.Samples.step;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnCommand.EnqueueRun;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.Retry;
import io.runink.api.barn.WorkflowChange;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Due;
import io.runink.api.deploy.Partition;
import io.runink.api.deploy.Rules;
import io.runink.api.deploy.Trigger;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.Problem;
import io.runink.api.error.TaskError;
import io.runink.api.notice.Notice;
import io.runink.api.parameter.Parameter;
import io.runink.api.run.Priority;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.api.scenario.WorkflowStep;
import io.runink.api.scenario.WorkflowStep.Need;
import io.runink.api.scenario.WorkflowStep.On;
import io.runink.api.task.TaskChange;
import io.runink.api.task.TaskRows;
import io.runink.api.task.TaskState;
import io.runink.api.workflow.Workflow;
import io.runink.api.workflow.WorkflowPart;
import io.runink.api.workflow.WorkflowPart.State;
import io.runink.barn.state.testing.Samples;
import io.runink.control.error.ControlError;
import io.runink.control.workflow.ReadyScenarios;
import io.runink.trigger.TriggersComponent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Runs workflows on the Barn's state machine. The test takes the place of the agent. */
final class WorkflowsTest implements ReadyScenarios.Preparation, DueRuns.Preparation {
    private static final int SEEDS = Boolean.getBoolean("runink.long") ? 500 : 6;
    private static final List<WorkflowStep> CHAIN =
            List.of(
                    step("Load"),
                    step("Model", after("Load")),
                    step("Publish", after("Model")),
                    step("Clean", new Need("Publish", On.FAILURE)));

    private final RestartingBarn barn = new RestartingBarn();
    private final Random ids = new Random(0);
    private Instant now = Samples.START;

    WorkflowsTest() {
        barn.submit(Samples.herd("farm"));
    }

    private static Need after(String scenario) {
        return new Need(scenario, On.SUCCESS);
    }

    private static Need when(String scenario, String condition) {
        return new Need(scenario, On.SUCCESS, condition, condition);
    }

    private static WorkflowStep each(String source, int together) {
        return new WorkflowStep(
                "Nightly", "Export", List.of(after(source)), source, together, List.of("region"));
    }

    @Override
    public List<Parameter> parameters(Workflow.Member member) {
        return List.of();
    }

    @Override
    public EnqueueRun run(Workflow workflow, String part, String run, Instant at) {
        String scenario = workflow.member(part).step().scenario();
        if (scenario.equals("Broken")) {
            throw ControlError.SOURCE.exception("no file", "add it");
        }
        RunOrigin origin = workflow.launch().origin().withTask(workflow.taskKey(part));
        return new EnqueueRun(
                new BarnCommand.OpenRun(
                        run,
                        "farm",
                        scenario + workflow.values(part).getOrDefault("region", ""),
                        "sha256:d",
                        List.of(),
                        at,
                        origin),
                new QueuedRun(
                        Samples.assignment(run),
                        Priority.LIVE,
                        at,
                        null,
                        1,
                        "",
                        workflow.deployment(),
                        workflow.launch().moment()));
    }

    @Override
    public EnqueueRun run(Deployment deployment, Due.Start start, String run, Instant at) {
        throw new AssertionError("a workflow was started as a single run");
    }

    @Override
    public Workflow workflow(Deployment deployment, Due.Start start, String id) {
        RunOrigin origin =
                new RunOrigin(
                        deployment.name(),
                        "2026-01-01",
                        "",
                        "/workspace",
                        new TreeMap<>(),
                        new TreeMap<>(),
                        null,
                        new TreeMap<>(),
                        "");
        return Workflow.of(
                id,
                "farm",
                new Workflow.Launch(
                        now, Barn.ALONE, origin, start.moment().toString(), Priority.LIVE, null),
                deployment.workflow());
    }

    private void change(WorkflowChange change) {
        barn.submit(new BarnCommand.ChangeWorkflow(change));
    }

    private void open(List<WorkflowStep> steps) {
        change(new WorkflowChange.Open(Samples.workflow("w", "farm", steps), null));
        look();
    }

    private void look() {
        ReadyScenarios ready = new ReadyScenarios(barn, this, () -> now, ids);
        boolean more = true;
        while (more) {
            more = ready.look();
        }
    }

    private List<Workflow> workflows() {
        return List.copyOf(barn.image().automation().workflows().values());
    }

    private Workflow only() {
        return workflows().getFirst();
    }

    private List<State> states() {
        return only().parts().values().stream().map(WorkflowPart::state).toList();
    }

    private List<RunRecord> unfinished() {
        return barn.image().runs().values().stream().filter(it -> !it.status().ended()).toList();
    }

    private RunRecord place(String scenario) {
        RunRecord run =
                unfinished().stream()
                        .filter(it -> it.scenario().equals(scenario))
                        .findFirst()
                        .orElseThrow();
        if (run.status() == RunStatus.PENDING) {
            barn.submit(new BarnCommand.Assign(Samples.assignment(run.run())));
        }
        return run;
    }

    private void end(String scenario, RunStatus status) {
        barn.submit(Samples.end(place(scenario).run(), status));
        look();
    }

    private void task(String scenario, TaskState.Phase phase, List<String> regions) {
        RunRecord run = place(scenario);
        List<SortedMap<String, String>> rows =
                regions.stream()
                        .<SortedMap<String, String>>map(it -> new TreeMap<>(Map.of("region", it)))
                        .toList();
        barn.put(
                new BarnRecord.TaskPut(
                        TaskState.initial(
                                        barn.image().taskKey(run.run()),
                                        run,
                                        "task",
                                        List.of(),
                                        now)
                                .in(phase, "", new TaskRows(rows, true))));
    }

    private void interrupt(String scenario) {
        String run = place(scenario).run();
        Problem stopped =
                new Problem(
                        "RNK-AGENT-006",
                        ErrorType.RESOURCES,
                        ExitStatus.RUN_FAILED,
                        null,
                        "the agent stopped",
                        "run it again");
        barn.submit(
                new BarnCommand.EndRun(
                        run,
                        RunStatus.FAILED,
                        TaskState.failed(Samples.report(run, RunStatus.FAILED), stopped)));
        look();
    }

    private void deploy(Rules.Overlap overlap) {
        Deployment plain =
                new Deployment(
                        "farm",
                        "nightly",
                        "Load",
                        "sha256:d",
                        new Trigger("every hour", Trigger.UTC, Duration.ZERO),
                        new Rules(Rules.Late.LAST, overlap, null, Priority.LIVE, "", Partition.DAY),
                        Barn.ALONE,
                        "/workspace",
                        new TreeMap<>(),
                        new TreeMap<>(),
                        null,
                        "");
        barn.submit(
                new BarnCommand.PutDeployment(
                        plain.running(Samples.workflow("", "farm", CHAIN).members()), now));
        due(Duration.ofHours(1));
        look();
    }

    private void due(Duration later) {
        now = now.plus(later);
        new DueRuns(
                        barn,
                        new TriggersComponent(),
                        _ -> Map.of(),
                        (_, _) -> Optional.empty(),
                        this,
                        () -> now,
                        ids)
                .look();
    }

    private Deployed deployed() {
        return Objects.requireNonNull(barn.image().automation().deployments().get("farm/nightly"));
    }

    /** apache/airflow#23520: a task ran twice after the scheduler restarted. */
    @Test
    void everyScenarioIsQueuedExactlyOnceHoweverOftenTheBarnRestarts() {
        for (int seed = 0; seed < SEEDS; seed++) {
            new WorkflowsTest().crashes(seed);
        }
    }

    private void crashes(int seed) {
        Random random = new Random(seed);
        open(
                List.of(
                        step("Regions"),
                        each("Regions", 2),
                        step("Side", when("Regions", "written > 0")),
                        step("Never", when("Regions", "written > 9")),
                        step("Join", after("Export"), after("Side"), after("Never")),
                        step("Clean", new Need("Join", On.FAILURE)),
                        step("Last", new Need("Join", On.END))));
        task("Regions", TaskState.Phase.DONE, List.of("1", "2", "3", "4", "5"));
        CrashingBarn crashing = new CrashingBarn(barn, random, 25);
        ReadyScenarios ready = new ReadyScenarios(crashing, this, () -> now, ids);
        List<Workflow> earlier = new ArrayList<>();
        int restarts = 0;
        while (only().ended() == null) {
            try {
                earlier.add(only());
                ready.look();
                // A former leader acts on a state that it read some time ago.
                ready.advance(earlier.get(random.nextInt(earlier.size())));
                assertThat(unfinished().stream().filter(it -> it.scenario().startsWith("Export")))
                        .hasSizeLessThanOrEqualTo(2);
                List<RunRecord> open = unfinished();
                if (!open.isEmpty()) {
                    crashing.submit(
                            Samples.end(
                                    place(open.get(random.nextInt(open.size())).scenario()).run(),
                                    RunStatus.COMPLETED));
                }
            } catch (CrashingBarn.Crash e) {
                barn.restart();
                restarts++;
            }
        }
        assertThat(restarts).isPositive();
        assertThat(only().status()).isEqualTo(RunStatus.COMPLETED);
        assertThat(barn.image().runs().values())
                .as("seed %d", seed)
                .extracting(RunRecord::scenario)
                .containsExactlyInAnyOrder(
                        "Regions", "Export1", "Export2", "Export3", "Export4", "Export5", "Side",
                        "Join", "Last");
    }

    @Test
    void aFailureRaisesOneAlertRunsTheHandlerAndIsRetriedFromTheFailedScenario() {
        deploy(Rules.Overlap.WAIT);
        end("Load", RunStatus.COMPLETED);
        assertThat(deployed().complete().size()).isZero();
        String key = barn.image().taskKey(place("Model").run());
        end("Model", RunStatus.FAILED);
        end("Clean", RunStatus.FAILED);
        assertThat(states())
                .containsExactly(State.COMPLETED, State.FAILED, State.BLOCKED, State.FAILED);
        assertThat(barn.image().automation().notices().values())
                .filteredOn(it -> it.kind() == Notice.Kind.FAILED)
                .singleElement()
                .satisfies(it ->
                        assertThat(it.count() + " " + it.text())
                                .startsWith("1 workflow")
                                .contains("'Model'"));

        change(new WorkflowChange.Retry(only().id()));
        look();
        assertThat(barn.image().taskKey(place("Model").run())).isEqualTo(key);
        end("Model", RunStatus.COMPLETED);
        end("Publish", RunStatus.COMPLETED);
        assertThat(states())
                .containsExactly(State.COMPLETED, State.COMPLETED, State.COMPLETED, State.SKIPPED);
        assertThat(deployed().complete().size()).isOne();
        assertThat(barn.image().automation().notices().values())
                .filteredOn(it -> it.kind() == Notice.Kind.RECOVERED)
                .hasSize(1);
        assertThatThrownBy(() -> change(new WorkflowChange.Retry(only().id())))
                .hasMessageStartingWith("RNK-WORKFLOW-005");
        assertThatThrownBy(() -> change(new WorkflowChange.Retry("other")))
                .hasMessageStartingWith("RNK-WORKFLOW-004");
    }

    @Test
    void theOverlapRuleAlsoAppliesBetweenTwoScenariosAndToARetry() {
        deploy(Rules.Overlap.WAIT);
        barn.submit(Samples.end(place("Load").run(), RunStatus.FAILED));
        assertThat(unfinished()).isEmpty();
        due(Duration.ofHours(1));
        assertThat(workflows()).hasSize(1);
        look();
        end("Clean", RunStatus.COMPLETED);
        due(Duration.ZERO);
        assertThat(workflows()).hasSize(2);
        assertThatThrownBy(() -> change(new WorkflowChange.Retry(only().id())))
                .hasMessageContaining("would overlap");
    }

    @Test
    void replacingOrRemovingCancelsTheWorkflowWithoutItsHandlers() {
        deploy(Rules.Overlap.REPLACE);
        due(Duration.ofHours(1));
        assertThat(states()).containsOnly(State.CANCELLED);
        due(Duration.ZERO);
        look();
        barn.submit(new BarnCommand.RemoveDeployment("farm", "nightly"));
        look();
        assertThat(workflows())
                .extracting(Workflow::status)
                .containsExactly(RunStatus.CANCELLED, RunStatus.CANCELLED);
        assertThat(barn.image().runs().values())
                .extracting(RunRecord::scenario)
                .containsExactly("Load", "Load");
    }

    @Test
    void anUnknownOutcomeStartsNoHandlerAndIsRetriedOnlyAfterADecision() {
        open(
                List.of(
                        step("Pay"),
                        step("Clean", new Need("Pay", On.FAILURE)),
                        step("Last", new Need("Clean", On.END))));
        task("Pay", TaskState.Phase.BEGUN, List.of());
        interrupt("Pay");
        assertThat(states()).containsExactly(State.UNKNOWN, State.WAITING, State.WAITING);
        assertThat(only().status()).isEqualTo(RunStatus.FAILED);
        assertThatThrownBy(() -> change(new WorkflowChange.Retry("w")))
                .hasMessageStartingWith(TaskError.UNKNOWN.code());
        barn.submit(
                new BarnCommand.ChangeTask(
                        new TaskChange.Decide(
                                only().part("000").run(), TaskChange.Choice.AGAIN, "owner", now)));
        change(new WorkflowChange.Retry("w"));
        assertThat(states()).containsExactly(State.READY, State.WAITING, State.WAITING);
    }

    /** apache/airflow#7927: a task whose process had died remained running. */
    @Test
    void anInterruptedScenarioStartsAgainThreeTimes() {
        open(List.of(step("Load")));
        IntStream.range(0, 4).forEach(_ -> interrupt("Load"));
        assertThat(only().status()).isEqualTo(RunStatus.FAILED);
        assertThat(unfinished()).isEmpty();
    }

    @Test
    void aFurtherAttemptOfAScenarioIsNotAFailure() {
        open(CHAIN);
        String run = place("Load").run();
        barn.submit(
                new BarnCommand.EndRun(
                        run,
                        RunStatus.FAILED,
                        Samples.report(run, RunStatus.FAILED),
                        new Retry("again", now)));
        end("Load", RunStatus.COMPLETED);
        assertThat(states())
                .containsExactly(State.COMPLETED, State.STARTED, State.WAITING, State.WAITING);
    }

    @Test
    void aRetryRepeatsOnlyTheFailedRows() {
        open(List.of(step("Regions"), each("Regions", 2)));
        task("Regions", TaskState.Phase.DONE, List.of("A", "B", "C"));
        end("Regions", RunStatus.COMPLETED);
        end("ExportA", RunStatus.FAILED);
        end("ExportB", RunStatus.COMPLETED);
        end("ExportC", RunStatus.COMPLETED);
        change(new WorkflowChange.Retry("w"));
        look();
        assertThat(unfinished()).extracting(RunRecord::scenario).containsExactly("ExportA");
        end("ExportA", RunStatus.COMPLETED);
        assertThat(only().partOf("Export").outcome().rows().written()).isEqualTo(9);
    }

    @Test
    void whatCannotBeDecidedOrPlannedFailsInsteadOfBeingSkipped() {
        open(
                List.of(
                        step("Regions"),
                        step("Yes", when("Regions", "result.region == '0'")),
                        step("No", when("Regions", "result.region == '1'")),
                        step("Typo", when("Regions", "result.regoin == '0'")),
                        each("Regions", 1),
                        step("Broken")));
        task(
                "Regions",
                TaskState.Phase.DONE,
                IntStream.rangeClosed(0, WorkflowStep.ROWS_MAX)
                        .mapToObj(Integer::toString)
                        .toList());
        end("Regions", RunStatus.COMPLETED);
        assertThat(states())
                .containsExactly(
                        State.COMPLETED,
                        State.STARTED,
                        State.SKIPPED,
                        State.FAILED,
                        State.FAILED,
                        State.FAILED);
        assertThat(only().partOf("Typo").reason()).startsWith("RNK-WORKFLOW-007");
        assertThat(only().partOf("Export").reason()).startsWith("RNK-WORKFLOW-008");
        assertThat(only().partOf("Broken").reason()).startsWith("RNK-CONTROL-003");
    }

    @Test
    void theNumberOfWorkflowsIsLimited() {
        deploy(Rules.Overlap.WAIT);
        String nightly = only().id();
        change(new WorkflowChange.Cancel(nightly, "owner"));
        IntStream.range(0, 1000)
                .forEach(it ->
                        change(
                                new WorkflowChange.Open(
                                        Samples.workflow("w" + it, "farm", List.of(step("Load"))),
                                        null)));
        assertThatThrownBy(() -> open(CHAIN)).hasMessageStartingWith("RNK-WORKFLOW-006");
        IntStream.range(0, 250).forEach(it -> change(new WorkflowChange.Cancel("w" + it, "owner")));
        assertThat(workflows())
                .filteredOn(it -> it.ended() != null)
                .hasSize(200)
                .extracting(Workflow::id)
                .contains(nightly);
    }
}
