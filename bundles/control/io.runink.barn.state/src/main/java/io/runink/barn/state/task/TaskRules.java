package io.runink.barn.state.task;

import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.BarnRecord.RunEnded;
import io.runink.api.deploy.Backfill;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.error.TaskError;
import io.runink.api.plan.Assignment;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.task.TaskChange;
import io.runink.api.task.TaskChange.Choice;
import io.runink.api.task.TaskState;
import io.runink.api.task.TaskState.Pause;
import io.runink.api.task.TaskState.Phase;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** Decides changes to the state of tasks. All methods are pure. */
public final class TaskRules {

    /** The limit on retained states: twice the number of finished runs that the Barn retains. */
    static final int KEPT = 2000;

    private TaskRules() {}

    /** Decides a change. The caller has checked the fencing token of {@link TaskChange.Advance}. */
    public static Outcome<List<BarnRecord>> decide(TaskChange change, BarnImage image) {
        TaskState known = image.task(change.run()).orElse(null);
        return switch (change) {
            case TaskChange.Advance it ->
                    refusal(it, known, image)
                            .map(problem -> Outcome.<List<BarnRecord>>refused(List.of(problem)))
                            .orElseGet(() -> Outcome.done(advanced(it, image)));
            case TaskChange.Wake it -> {
                Pause pause = known == null || !known.run().equals(it.run()) ? null : known.pause();
                yield Outcome.done(
                        pause != null && pause.kind() == Pause.Kind.FILE
                                ? woken(it.run(), it.now(), image)
                                : List.of());
            }
            case TaskChange.Decide it -> decided(it, known, image);
        };
    }

    private static Optional<Problem> refusal(
            TaskChange.Advance change, @Nullable TaskState known, BarnImage image) {
        TaskState next = change.next();
        if (next.key().isEmpty()
                || !next.key().equals(image.taskKey(change.run()))
                || !next.run().equals(change.run())) {
            return Optional.of(
                    TaskError.NOT_EXECUTED.problem(
                            "run '" + change.run() + "' may not execute this task",
                            "start it with 'runi run'"));
        }
        if (known == null) {
            return Optional.empty();
        }
        boolean begins = next.phase() == Phase.BEGUN || next.phase() == Phase.BEGUN_REPEATABLE;
        boolean finished = known.phase() == Phase.DONE || known.phase() == Phase.CONFIRMED;
        if ((!known.run().equals(change.run()) && unfinished(known.run(), image))
                || (begins && finished)) {
            return Optional.of(taken(known));
        }
        return known.phase() == Phase.DONE ? Optional.empty() : known.obstacle();
    }

    private static Problem taken(TaskState known) {
        return TaskError.TAKEN.problem(
                "run '%s' has taken over task '%s'".formatted(known.run(), known.node()),
                "see 'runi runs show " + known.run() + "'");
    }

    private static boolean unfinished(String run, BarnImage image) {
        RunRecord record = image.runs().get(run);
        return record != null && !record.status().ended();
    }

    private static List<BarnRecord> advanced(TaskChange.Advance change, BarnImage image) {
        BarnRecord put = new BarnRecord.TaskPut(change.next());
        QueuedRun queued = image.automation().queue().get(change.run());
        Assignment placed = image.assignments().get(change.run());
        Instant until = change.until();
        if (until == null || queued == null || placed == null) {
            return List.of(put);
        }
        // The last record replaces the entry, so that waiting does not count as a preemption.
        return List.of(
                put,
                new BarnRecord.RunRequeued(change.run(), placed.agent(), false),
                new BarnRecord.RunQueued(
                        queued.anew(false).standing(queued.standing()).startingAt(until)));
    }

    private static List<BarnRecord> woken(String run, Instant now, BarnImage image) {
        QueuedRun queued = image.automation().queue().get(run);
        return queued == null
                        || image.assignments().containsKey(run)
                        || !queued.notBefore().isAfter(now)
                ? List.of()
                : List.of(new BarnRecord.RunQueued(queued.startingAt(now)));
    }

    private static Outcome<List<BarnRecord>> decided(
            TaskChange.Decide it, @Nullable TaskState known, BarnImage image) {
        boolean approval = it.choice() == Choice.APPROVE || it.choice() == Choice.REJECT;
        RunRecord run = known == null ? null : image.runs().get(known.run());
        if (known != null
                && approval
                && known.awaitsApproval()
                && run != null
                && run.status() == RunStatus.PENDING) {
            return Outcome.done(approved(it, known, run, image));
        }
        if (known != null
                && !approval
                && !unfinished(known.run(), image)
                && (known.phase() == Phase.UNKNOWN || known.phase() == Phase.DONE)) {
            Phase next = it.choice() == Choice.HAPPENED ? Phase.CONFIRMED : Phase.READY;
            return Outcome.done(List.of(new BarnRecord.TaskPut(known.decided(next, it.who()))));
        }
        return Outcome.refused(
                List.of(
                        TaskError.NOT_UNDECIDED.problem(
                                "run '%s' %s"
                                        .formatted(
                                                it.run(),
                                                approval
                                                        ? "is not waiting for approval"
                                                        : "has no undecided task"),
                                "see 'runi runs show " + it.run() + "'")));
    }

    private static List<BarnRecord> approved(
            TaskChange.Decide it, TaskState known, RunRecord run, BarnImage image) {
        if (it.choice() == Choice.APPROVE) {
            List<BarnRecord> records = new ArrayList<>(woken(run.run(), it.now(), image));
            records.addFirst(new BarnRecord.TaskPut(known.decided(Phase.CONFIRMED, it.who())));
            return List.copyOf(records);
        }
        return List.of(
                failure(
                        run,
                        image,
                        TaskError.REJECTED.problem(
                                "%s rejected the approval of run '%s'"
                                        .formatted(it.who(), run.run()),
                                "to ask again, run 'runi runs retry " + run.run() + "'")));
    }

    private static RunEnded failure(RunRecord run, BarnImage image, Problem problem) {
        QueuedRun queued = image.automation().queue().get(run.run());
        String isolation = queued == null ? "" : queued.assignment().plan().isolation().text();
        return new RunEnded(
                run.run(),
                RunStatus.FAILED,
                TaskState.failed(RunReport.neverStarted(run, isolation, List.of()), problem));
    }

    /** Returns why a run with the key of an earlier one may not be queued. */
    public static Optional<Problem> refusal(RunRecord run, BarnImage image) {
        RunOrigin origin = run.origin();
        String key = origin == null ? null : origin.task();
        TaskState known = key == null ? null : image.automation().tasks().get(key);
        if (known == null) {
            return Optional.empty();
        }
        return unfinished(known.run(), image) ? Optional.of(taken(known)) : known.obstacle();
    }

    /** Returns whether restarting a run automatically could repeat an effect. */
    public static boolean unsafe(String run, BarnImage image) {
        return image.task(run)
                .filter(it -> it.run().equals(run))
                .filter(TaskState::unsafe)
                .isPresent();
    }

    /**
     * Applies the rules to the records of any command, so that no way of ending or restarting a run
     * can bypass them.
     */
    public static List<BarnRecord> settled(List<BarnRecord> records, BarnImage image) {
        if (image.automation().tasks().isEmpty()) {
            return records;
        }
        List<BarnRecord> all = new ArrayList<>();
        for (BarnRecord record : records) {
            switch (record) {
                case RunEnded it -> all.addAll(ended(it, image));
                case BarnRecord.RunRequeued it when it.lost() && unsafe(it.run(), image) -> {
                    Problem lost =
                            TaskError.NOT_RETRIED.problem(
                                    "node '" + it.node() + "' was lost after the task had begun",
                                    "check the task's effect, then run 'runi runs retry "
                                            + it.run()
                                            + "'");
                    all.addAll(
                            ended(
                                    failure(
                                            Objects.requireNonNull(image.runs().get(it.run())),
                                            image,
                                            lost),
                                    image));
                }
                case BarnRecord.RunOpened it -> all.add(inherited(it, records, image));
                default -> all.add(record);
            }
        }
        return all;
    }

    private static List<BarnRecord> ended(RunEnded ended, BarnImage image) {
        TaskState known = image.task(ended.run()).orElse(null);
        if (known != null
                && ended.status() == RunStatus.COMPLETED
                && known.phase() != Phase.BEGUN) {
            TaskState last = known.continuedBy(ended.run(), known.since());
            return List.of(new BarnRecord.TaskPut(last.in(Phase.COMPLETED, "", null)), ended);
        }
        if (known == null || !known.run().equals(ended.run())) {
            return List.of(ended);
        }
        RunReport report = known.applyTo(ended.report());
        if (known.phase() == Phase.BEGUN) {
            return List.of(
                    new BarnRecord.TaskPut(known.in(Phase.UNKNOWN, "", null)),
                    new RunEnded(ended.run(), RunStatus.FAILED, report));
        }
        return known.pause() == null
                ? List.of(new RunEnded(ended.run(), ended.status(), report))
                : List.of(new BarnRecord.TaskPut(known.in(Phase.READY, known.memo(), null)), ended);
    }

    /**
     * Gives a backfill's run the key of an unfinished task of the same partition. A backfill that
     * repeats partitions on purpose inherits only an unknown outcome.
     */
    private static BarnRecord inherited(
            BarnRecord.RunOpened opened, List<BarnRecord> records, BarnImage image) {
        RunRecord run = opened.run();
        RunOrigin origin = run.origin();
        Backfill backfill =
                records.stream()
                        .map(it ->
                                it instanceof BarnRecord.RunQueued(QueuedRun queued)
                                                && queued.run().equals(run.run())
                                                && queued.attempt() == 1
                                        ? image.automation().backfills().get(queued.backfill())
                                        : null)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null);
        if (backfill == null || origin == null || origin.task() == null) {
            return opened;
        }
        String work = TaskState.work(run);
        return image.automation().tasks().values().stream()
                .filter(it -> it.work().equals(work) && it.phase() != Phase.COMPLETED)
                .filter(it -> it.phase() == Phase.UNKNOWN || !backfill.again())
                .max(
                        Comparator.comparing((TaskState it) -> it.phase() == Phase.UNKNOWN)
                                .thenComparing(TaskState::since))
                .<BarnRecord>map(it ->
                        new BarnRecord.RunOpened(
                                new RunRecord(
                                        run.run(),
                                        run.herd(),
                                        run.scenario(),
                                        run.dagDigest(),
                                        run.lock(),
                                        run.started(),
                                        run.status(),
                                        run.publications(),
                                        run.report(),
                                        origin.withTask(it.key()))))
                .orElse(opened);
    }

    /**
     * Returns the key of the state to remove before another is added; empty for none. Unknown
     * outcomes, and the states of runs that the Barn still has, are retained.
     */
    public static String evicted(BarnImage image) {
        SortedMap<String, TaskState> all = image.automation().tasks();
        return all.size() < KEPT
                ? ""
                : all.values().stream()
                        .filter(it ->
                                it.phase() != Phase.UNKNOWN && !image.runs().containsKey(it.run()))
                        .filter(it -> it.phase() == Phase.COMPLETED || !ofWorkflow(it, image))
                        .min(
                                Comparator.comparing(
                                                (TaskState it) -> it.phase() != Phase.COMPLETED)
                                        .thenComparing(TaskState::since))
                        .map(TaskState::key)
                        .orElse("");
    }

    /** A retry of a retained workflow must still know whether the effect has happened. */
    private static boolean ofWorkflow(TaskState task, BarnImage image) {
        return image.automation().workflows().containsKey(task.key().split("/", 2)[0]);
    }
}
