package io.runink.slice.engine;

import io.runink.api.engine.TaskAccess;
import io.runink.api.error.RuninkException;
import io.runink.api.slice.EngineTask;
import io.runink.api.slice.EngineTask.Purpose;
import io.runink.api.slice.PartAnswer;
import io.runink.api.slice.TaskWork;
import io.runink.json.Json;
import io.runink.slice.staging.RunFiles;
import io.runink.spi.engine.Runner;
import io.runink.spi.engine.TaskRuntime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;

/**
 * Submits Runink tasks to an engine.
 *
 * @param runtime the directory with the platform's jars
 * @param folder the directory that tasks write to
 * @param code the file with the DAG's classes
 * @param access the resources of a job; a role's credentials are renewed for each
 */
record EngineTasks(
        Runner runner,
        String runtime,
        String folder,
        String code,
        RunFiles files,
        Supplier<TaskAccess> access) {

    /** Executes work in the given number of parts. */
    <A> List<A> each(TaskWork work, int parts, Class<A> answer) throws IOException {
        return each(Purpose.ROWS, work, parts, answer);
    }

    <A> List<A> each(Purpose purpose, TaskWork work, int parts, Class<A> answer)
            throws IOException {
        return parts == 0 ? List.of() : read(runner.each(task(purpose, work), parts), answer);
    }

    /** Executes work in the given number of parts, routing the records in the files to them. */
    <A> List<A> route(List<String> names, TaskWork work, int parts, Class<A> answer)
            throws IOException {
        List<String> routed = names.stream().map(files.staging()::routed).toList();
        return read(runner.route(routed, task(Purpose.ROWS, work), parts), answer);
    }

    private byte[] task(Purpose purpose, TaskWork work) {
        return TaskRuntime.task(runtime, Json.bytes(new EngineTask(purpose, work, access.get())));
    }

    private static <A> List<A> read(List<byte[]> answers, Class<A> type) {
        return answers.stream().map(it -> Json.read(it, type)).toList();
    }

    /** Throws the problems of the first part that failed, if any. */
    static void refuse(List<PartAnswer> answers) {
        for (PartAnswer answer : answers) {
            if (!answer.problems().isEmpty()) {
                throw new RuninkException(answer.problems());
            }
        }
    }

    /** Checks that a file belongs to this run, since tasks may be less trusted than this node. */
    Path own(String named) throws IOException {
        return files.staging().within(Path.of(folder), named);
    }

    /** Deletes files to free space. All tasks that read them must have finished. */
    void remove(Collection<String> names) throws IOException {
        for (String file : names) {
            files.staging().delete(own(file));
        }
    }
}
