package io.runink.service.run;

import io.runink.api.task.TaskChange.Choice;
import io.runink.api.task.TaskState;
import java.util.List;
import java.util.Locale;

/**
 * The state of a run's task, without its result rows.
 *
 * @param run the latest run that changed it
 * @param key the idempotency key, without the prefix that identifies the home
 * @param summary describes the state in a phrase
 * @param choices the decisions that a user can make now
 */
public record TaskStatus(String run, String key, String summary, List<String> choices) {

    public static TaskStatus of(TaskState task) {
        List<Choice> choices =
                task.awaitsApproval()
                        ? List.of(Choice.APPROVE, Choice.REJECT)
                        : task.phase() == TaskState.Phase.UNKNOWN || task.resultGone()
                                ? List.of(Choice.HAPPENED, Choice.AGAIN)
                                : List.of();
        return new TaskStatus(
                task.run(),
                task.key(),
                summary(task),
                choices.stream().map(it -> it.name().toLowerCase(Locale.ROOT)).toList());
    }

    /** Returns a copy for the page of an attempt, which may not be the one that left this state. */
    public TaskStatus seenFrom(String attempt) {
        return attempt.equals(run)
                ? this
                : new TaskStatus(run, key, summary + ", as of run " + run, choices);
    }

    private static String summary(TaskState task) {
        TaskState.Pause pause = task.pause();
        String state =
                switch (task.phase()) {
                    case READY -> pause == null ? "is safe to retry" : pause.text();
                    case BEGUN, BEGUN_REPEATABLE -> "has begun";
                    case FAILED -> "has failed, possibly after a partial effect";
                    case UNKNOWN -> "has an unknown outcome";
                    case DONE -> "has finished";
                    case CONFIRMED -> "is confirmed";
                    case COMPLETED -> "has completed";
                };
        return task.decidedBy().isEmpty()
                ? state
                : state + " (decided by " + task.decidedBy() + ")";
    }
}
