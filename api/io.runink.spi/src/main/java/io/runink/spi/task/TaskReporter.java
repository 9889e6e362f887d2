package io.runink.spi.task;

import io.runink.api.task.TaskPart;
import java.io.IOException;
import java.util.Map;

/** Receives the parts and files of a task while it runs. */
public interface TaskReporter {

    /** Discards everything. */
    TaskReporter NONE =
            new TaskReporter() {
                @Override
                public Map<String, TaskPart.Progress> earlier() {
                    return Map.of();
                }

                @Override
                public void part(TaskPart part) {}

                @Override
                public void artifact(String name, String lines) {}
            };

    /**
     * Returns the parts of the earlier attempts, by ID. They remain in this run's report until they
     * are reported again. A part counts as skipped if another run has changed one of its datasets
     * since.
     */
    Map<String, TaskPart.Progress> earlier();

    /**
     * Adds a part, or replaces the one with its ID. The parts that {@link TaskConnector#task}
     * reports are durable before the task runs. A crash can lose later reports.
     */
    void part(TaskPart part) throws IOException;

    /**
     * Appends to a text file that is stored with the run's output, so it may contain row values.
     *
     * @param name at most 64 characters from {@code a-z0-9._-}, of which the first is a letter
     * @param lines complete lines, at most 2 MiB in one call
     */
    void artifact(String name, String lines) throws IOException;
}
