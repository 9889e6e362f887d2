package io.runink.barn.state.workflow;

import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnCommand.EnqueueRun;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.WorkflowChange;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Backfill;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Rules;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunStatus;
import io.runink.api.task.TaskState;
import io.runink.api.workflow.Workflow;
import io.runink.api.workflow.WorkflowError;
import io.runink.api.workflow.WorkflowPart;
import io.runink.api.workflow.WorkflowPart.State;
import io.runink.api.workflow.WorkflowRules;
import io.runink.barn.state.decision.DuplicateWork;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides the commands that change a workflow. Has no side effects.
 *
 * @param others decides a nested command against the image, and throws its rejection
 */
public record WorkflowDecisions(
        BarnImage image, Instant now, Function<BarnCommand, List<BarnRecord>> others) {
    /** The maximum number of unfinished workflows, because the end of each run searches them. */
    static final int OPEN_MAX = 1000;

    /**
     * Returns the records of a command.
     *
     * @throws io.runink.api.error.RuninkException if it is rejected
     */
    public List<BarnRecord> decide(WorkflowChange change) {
        return switch (change) {
            case WorkflowChange.Open it when it.fill() != null ->
                    fill(it.workflow(), Objects.requireNonNull(it.fill()));
            case WorkflowChange.Open it -> open(it.workflow(), it.fire());
            case WorkflowChange.Advance it -> advance(known(it), it);
            case WorkflowChange.Cancel it -> cancel(known(it), it.who());
            case WorkflowChange.Retry it -> retry(known(it), it.from());
        };
    }

    private Workflow known(WorkflowChange change) {
        Workflow known = image.automation().workflows().get(change.id());
        if (known == null) {
            throw WorkflowError.UNKNOWN.exception(
                    "workflow '" + change.id() + "' does not exist",
                    "run 'runi workflows list' to see the workflows");
        }
        return known;
    }

    private List<BarnRecord> open(Workflow workflow, BarnCommand.@Nullable Fire fire) {
        List<BarnRecord> records = new ArrayList<>();
        if (fire != null) {
            Deployed deployed = deployed(workflow);
            // If the deployment was replaced meanwhile, the workflow must be planned again.
            if (deployed != null
                    && !deployed.paused()
                    && dags(deployed.deployment().workflow()).equals(dags(workflow.members()))) {
                records.addAll(others.apply(fire));
            }
            if (records.isEmpty()) {
                return records;
            }
        }
        if (image.automation().workflows().containsKey(workflow.id())) {
            throw wrongState(workflow, "already exists", "start it again");
        }
        if (image.automation().openWorkflows().count() >= OPEN_MAX) {
            throw WorkflowError.TOO_MANY.exception(
                    "the limit of " + OPEN_MAX + " unfinished workflows has been reached",
                    "wait for one to end, or cancel one; run 'runi workflows list' to see them");
        }
        reject(DuplicateWork.refusal(workflow, image).orElse(null));
        Workflow stored = DuplicateWork.unmarked(workflow);
        records.add(new BarnRecord.WorkflowPut(WorkflowRules.settled(stored, now)));
        return records;
    }

    private static void reject(@Nullable Problem problem) {
        if (problem != null) {
            throw new RuninkException(problem);
        }
    }

    /** Starts a partition of a backfill, or records why it must not start. */
    private List<BarnRecord> fill(Workflow workflow, BarnCommand.Fill fill) {
        Deployed deployed = deployed(workflow);
        Backfill backfill = image.automation().backfills().get(fill.backfill());
        List<BarnRecord> records = new ArrayList<>(others.apply(fill));
        if (records.isEmpty()
                || deployed == null
                || backfill == null
                || image.automation().open(backfill).size() >= backfill.together()
                || !dags(deployed.deployment().workflow()).equals(dags(workflow.members()))) {
            return List.of();
        }
        reject(
                DuplicateWork.refusal(backfill, workflow.launch().origin().partition(), image)
                        .orElse(null));
        try {
            Workflow earlier = WorkflowBackfills.toContinue(workflow, backfill, image).orElse(null);
            if (earlier == null) {
                records.addAll(open(workflow, null));
            } else {
                earlier.parts().forEach((key, part) -> checkTask(earlier, key, part));
                Workflow next = WorkflowRules.retried(earlier).inBackfill(backfill.id());
                records.add(new BarnRecord.WorkflowPut(WorkflowRules.settled(next, now)));
            }
            return List.copyOf(records);
        } catch (RuninkException e) {
            return List.of(
                    new BarnRecord.BackfillMoved(
                            fill.backfill(),
                            fill.next(),
                            workflow.launch().origin().partition(),
                            e.problems().getFirst().text()));
        }
    }

    private static List<String> dags(List<Workflow.Member> members) {
        return members.stream().map(Workflow.Member::dag).toList();
    }

    private @Nullable Deployed deployed(Workflow workflow) {
        return image.automation()
                .deployments()
                .get(Deployment.key(workflow.herd(), workflow.deployment()));
    }

    private List<BarnRecord> advance(Workflow workflow, WorkflowChange.Advance advance) {
        String key = advance.part();
        WorkflowPart part = workflow.parts().get(key);
        if (workflow.attempt() != advance.attempt()
                || part == null
                || part.state() != State.READY) {
            return List.of();
        }
        List<BarnRecord> records = new ArrayList<>();
        Map<String, WorkflowPart> changed = new HashMap<>();
        EnqueueRun run = advance.run();
        if (run != null) {
            records.addAll(others.apply(run));
            changed.put(key, part.started(run.opened().run()));
        } else if (advance.state() == State.STARTED) {
            String source = workflow.member(key).step().each();
            int rows = Objects.requireNonNull(workflow.partOf(source).outcome().values()).size();
            IntStream.range(0, rows)
                    .forEach(it -> changed.put(Workflow.key(key, it), WorkflowPart.NEW));
        } else {
            changed.put(key, part.in(advance.state(), advance.reason()));
        }
        records.add(
                WorkflowProgress.moved(
                        workflow, WorkflowRules.settled(workflow.with(changed, null), now)));
        return List.copyOf(records);
    }

    /** A run that is held or committed cannot be canceled, so the workflow waits for its end. */
    private List<BarnRecord> cancel(Workflow workflow, String who) {
        if (workflow.ended() != null) {
            if (workflow.cancelledBy().isEmpty()) {
                throw wrongState(
                        workflow,
                        "has already ended",
                        "view it with 'runi workflows show " + workflow.id() + "'");
            }
            return List.of();
        }
        List<BarnRecord> records = new ArrayList<>();
        if (workflow.cancelledBy().isEmpty()) {
            records.add(
                    new BarnRecord.WorkflowPut(
                            WorkflowRules.settled(workflow.cancelled(who), now)));
        }
        workflow.runs()
                .flatMap(it -> Stream.ofNullable(image.runs().get(it)))
                .filter(it -> it.status() == RunStatus.PENDING || it.status() == RunStatus.RUNNING)
                .forEach(it ->
                        records.addAll(others.apply(new BarnCommand.CancelRun(it.run(), who))));
        return List.copyOf(records);
    }

    private List<BarnRecord> retry(Workflow workflow, List<String> from) {
        List<String> names = workflow.members().stream().map(it -> it.step().scenario()).toList();
        for (String scenario : from) {
            if (!names.contains(scenario)) {
                throw WorkflowError.UNKNOWN.exception(
                        "workflow '%s' has no scenario '%s'".formatted(workflow.id(), scenario),
                        "specify one of " + WorkflowRules.quoted(names));
            }
        }
        if (workflow.status() == RunStatus.COMPLETED && from.isEmpty()) {
            throw wrongState(
                    workflow,
                    "has completed",
                    "start a new one with 'runi run', or repeat a part with '--from SCENARIO'");
        }
        if (workflow.ended() == null && !workflow.cancelledBy().isEmpty()) {
            throw wrongState(workflow, "is being cancelled", "retry it when its runs have ended");
        }
        workflow.parts().forEach((key, part) -> checkTask(workflow, key, part));
        Deployed deployed = deployed(workflow);
        if (workflow.ended() != null && deployed != null) {
            checkDeployment(workflow, deployed, !from.isEmpty());
        }
        // Its backfill has counted it already, and no longer waits for it.
        boolean counted = workflow.ended() != null && !workflow.launch().backfill().isEmpty();
        Workflow next = WorkflowRules.retried(counted ? workflow.inBackfill("") : workflow, from);
        return next.equals(workflow)
                ? List.of()
                : List.of(new BarnRecord.WorkflowPut(WorkflowRules.settled(next, now)));
    }

    /** An effect with an unknown outcome is repeated only after a user has decided so. */
    private void checkTask(Workflow workflow, String key, WorkflowPart part) {
        if (part.run().isEmpty() || !(part.state().failure() || part.state() == State.UNKNOWN)) {
            return;
        }
        TaskState task = image.automation().tasks().get(workflow.taskKey(key));
        if (task == null && part.state() == State.UNKNOWN) {
            throw wrongState(
                    workflow,
                    "no longer has the decision on run '" + part.run() + "'",
                    "start a new workflow");
        }
        Optional<Problem> obstacle = task == null ? Optional.empty() : task.obstacle();
        if (obstacle.isPresent()) {
            throw new RuninkException(obstacle.get());
        }
    }

    private void checkDeployment(Workflow workflow, Deployed deployed, boolean rerun) {
        List<QueuedRun> open = image.automation().open(deployed.deployment());
        if (!open.isEmpty() && deployed.deployment().rules().overlap() != Rules.Overlap.TOGETHER) {
            throw wrongState(
                    workflow,
                    "would overlap with '" + open.getFirst().run() + "' of the same deployment",
                    "retry it when that has ended, or cancel that");
        }
        String partition = workflow.launch().origin().partition();
        if (image.automation()
                .openWorkflows()
                .anyMatch(it ->
                        !partition.isEmpty()
                                && deployed.equals(deployed(it))
                                && it.launch().origin().partition().equals(partition))) {
            throw wrongState(
                    workflow,
                    "is for a partition that another workflow is processing",
                    "retry it when that has ended, or cancel that");
        }
        if (!rerun
                && workflow.launch().origin().asDeployed()
                && PartitionKey.parse(partition)
                        .filter(deployed.complete()::contains)
                        .isPresent()) {
            throw wrongState(
                    workflow,
                    "is for partition '" + partition + "', which was already completed",
                    ("to run it again anyway, add '--from SCENARIO', or run:"
                                    + " runi deployments run %s --herd %s --partition %s")
                            .formatted(workflow.deployment(), workflow.herd(), partition));
        }
    }

    private static RuninkException wrongState(Workflow workflow, String problem, String remedy) {
        return WorkflowError.WRONG_STATE.exception(
                "workflow '" + workflow.id() + "' " + problem, remedy);
    }
}
