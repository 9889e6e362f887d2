package io.runink.spi.task;

import io.runink.api.dag.TaskNode;
import io.runink.api.parameter.BoundValue;
import io.runink.spi.connector.SourceContext;
import java.util.SortedMap;
import java.util.function.Consumer;

/**
 * The resources granted to a task.
 *
 * @param task the task's name, such as {@code sql}
 * @param target the key by which the tag specified the URI; empty if the task has no URI
 * @param key the idempotency key: at most 200 characters from {@code A-Za-z0-9._/-}. It is the same
 *     in every attempt, and differs between scheduled runs, partitions and fan-out items
 * @param state the state of the last {@link TaskResult.Wait}; empty in the first call
 * @param source the URI, options, secrets, network and result contract
 * @param log receives lines for the run's output, which unlike errors may contain row values
 * @param reporter receives the parts and files of the task
 */
public record TaskContext(
        String task,
        String target,
        String key,
        String state,
        SourceContext source,
        Consumer<String> log,
        TaskReporter reporter) {

    /** Creates a context that discards parts and files. */
    public TaskContext(
            String task,
            String target,
            String key,
            String state,
            SourceContext source,
            Consumer<String> log) {
        this(task, target, key, state, source, log, TaskReporter.NONE);
    }

    /** Returns the values of all parameters of the run, by name. */
    public SortedMap<String, BoundValue> parameters() {
        return BoundValue.in(source.options());
    }

    /** Returns whether the scenario declares that repeating the task is safe. */
    public boolean idempotent() {
        return source.option(TaskNode.IDEMPOTENT).filter("true"::equals).isPresent();
    }
}
