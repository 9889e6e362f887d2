package io.runink.barn.state.workflow;

import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.BarnRecord.RunEnded;
import io.runink.api.error.Problem;
import io.runink.api.plan.Assignment;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.scenario.WorkflowStep;
import io.runink.api.task.TaskState;
import io.runink.api.workflow.Workflow;
import io.runink.api.workflow.WorkflowPart;
import io.runink.api.workflow.WorkflowPart.Result;
import io.runink.api.workflow.WorkflowPart.State;
import io.runink.api.workflow.WorkflowRules;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides the successors of a run in the entry that ends it, so that a crash cannot lose them. Has
 * no side effects.
 */
public final class WorkflowProgress {
    /** The error that an agent reports for unfinished runs that it finds at startup. */
    private static final String AGENT_ENDED = "RNK-AGENT-006";

    /** A run that is interrupted more often may be the reason why its node stops. */
    static final int RESTARTS_MAX = 3;

    /** Enough for a problem. The run's report has the rest. */
    private static final int REASON_MAX = 500;

    private final List<BarnRecord> records;
    private final BarnImage image;
    private final Instant now;

    private WorkflowProgress(List<BarnRecord> records, BarnImage image, Instant now) {
        this.records = records;
        this.image = image;
        this.now = now;
    }

    /** Returns a command's records, followed by the changes of workflows that they cause. */
    public static List<BarnRecord> after(List<BarnRecord> records, BarnImage image, Instant now) {
        if (records.stream()
                .noneMatch(it ->
                        it instanceof RunEnded || it instanceof BarnRecord.DeploymentRemoved)) {
            return records;
        }
        WorkflowProgress progress = new WorkflowProgress(records, image, now);
        return Stream.concat(
                        records.stream(),
                        image.automation().openWorkflows().flatMap(progress::changes))
                .toList();
    }

    private Stream<BarnRecord> changes(Workflow stored) {
        Workflow before = stored;
        for (BarnRecord record : records) {
            if (record instanceof BarnRecord.WorkflowPut(Workflow put)
                    && put.id().equals(stored.id())) {
                before = put;
            }
        }
        List<BarnRecord> changes = new ArrayList<>();
        if (before.cancelledBy().isEmpty()
                && records.contains(
                        new BarnRecord.DeploymentRemoved(before.herd(), before.deployment()))) {
            before = WorkflowRules.settled(before.cancelled("the removal of its deployment"), now);
            changes.add(new BarnRecord.WorkflowPut(before));
        }
        Workflow workflow = before;
        Map<String, WorkflowPart> parts = new HashMap<>();
        for (BarnRecord record : records) {
            if (record instanceof RunEnded ended) {
                workflow.keyOf(ended.run())
                        .ifPresent(it -> parts.put(it, part(workflow, it, ended)));
            }
        }
        if (!parts.isEmpty()) {
            changes.add(moved(workflow, WorkflowRules.settled(workflow.with(parts, null), now)));
        }
        return changes.stream();
    }

    /** Returns a record with only the parts that differ, because there may be thousands. */
    static BarnRecord moved(Workflow before, Workflow after) {
        SortedMap<String, WorkflowPart> changed = new TreeMap<>(after.parts());
        changed.entrySet().removeIf(it -> it.getValue().equals(before.parts().get(it.getKey())));
        return new BarnRecord.WorkflowMoved(after.id(), changed, after.ended());
    }

    private WorkflowPart part(Workflow workflow, String key, RunEnded ended) {
        WorkflowPart part = workflow.part(key);
        for (BarnRecord record : records) {
            if (record instanceof BarnRecord.RunQueued(QueuedRun next)
                    && next.previous().equals(ended.run())) {
                return part.started(next.run());
            }
        }
        RunReport report = ended.report();
        if (ended.status() == RunStatus.COMPLETED) {
            return part.ended(State.COMPLETED, "", result(workflow, key, report));
        }
        if (interrupted(ended) && part.restarts() < RESTARTS_MAX) {
            return part.restarted();
        }
        State state =
                ended.status() == RunStatus.FAILED || expired(ended)
                        ? State.FAILED
                        : State.CANCELLED;
        String cause = report.problems().stream().findFirst().map(Problem::text).orElse("");
        return part.ended(
                TaskState.unknown(report) ? State.UNKNOWN : state,
                cause.length() <= REASON_MAX ? cause : cause.substring(0, REASON_MAX - 1) + "…",
                Result.of(report.rows()));
    }

    /** Whether only a restart of its node ended a run, and no user has to decide on its task. */
    private boolean interrupted(RunEnded ended) {
        return ended.report().problems().stream().anyMatch(it -> it.code().equals(AGENT_ENDED))
                && !image.automation().cancelling().containsKey(ended.run())
                && !runsProgram(ended.run())
                && image.task(ended.run()).stream()
                        .noneMatch(it ->
                                it.phase() == TaskState.Phase.FAILED || it.obstacle().isPresent());
    }

    /** Only a task records its effect, so any other program may have had one. */
    private boolean runsProgram(String run) {
        Assignment placed = image.assignments().get(run);
        return placed != null
                && image.taskKey(run).isEmpty()
                && placed.plan().slices().stream().anyMatch(it -> it.command() != null);
    }

    private boolean expired(RunEnded ended) {
        QueuedRun queued = image.automation().queue().get(ended.run());
        Instant until = queued == null ? null : queued.until();
        return until != null
                && !now.isBefore(until)
                && !image.assignments().containsKey(ended.run());
    }

    /** Retains only what later scenarios may read. */
    private Result result(Workflow workflow, String key, RunReport report) {
        if (Workflow.isRow(key)) {
            return Result.of(report.rows());
        }
        String scenario = workflow.member(key).step().scenario();
        List<WorkflowStep> steps = workflow.members().stream().map(Workflow.Member::step).toList();
        SortedMap<String, Long> passed = new TreeMap<>();
        if (steps.stream()
                .flatMap(it -> it.needs().stream())
                .anyMatch(it -> it.scenario().equals(scenario) && it.when().contains("rows"))) {
            report.steps().forEach(it -> passed.merge(it.step(), it.rowsOut(), Long::sum));
        }
        return new Result(
                report.rows(),
                passed,
                image.task(report.run())
                        .filter(_ -> steps.stream().anyMatch(it -> it.readsResultOf(scenario)))
                        .flatMap(it -> it.result(report))
                        .orElse(null));
    }
}
