package io.runink.slice.task;

import io.runink.api.slice.SliceMessage;
import io.runink.api.slice.SliceMessage.TaskCall;
import io.runink.api.slice.SliceMessage.TaskStep;
import io.runink.api.task.TaskPart;
import io.runink.json.Json;
import io.runink.slice.host.ControlLink;
import io.runink.slice.host.StepOutput;
import io.runink.spi.task.Task;
import io.runink.spi.task.TaskReporter;
import io.runink.spi.task.TaskResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The slice's side of the task protocol: the agent records each step before the slice continues.
 */
public final class TaskChannel {

    /** How long a canceled task may take to report its outcome. The agent waits five seconds. */
    private static final long CANCEL_SECONDS = 4;

    private final ControlLink link;
    private final BlockingQueue<TaskCall> calls = new LinkedBlockingQueue<>();
    private final CountDownLatch reported = new CountDownLatch(1);
    private volatile @Nullable Task running;

    public TaskChannel(ControlLink link) {
        this.link = link;
    }

    /** Delivers a message of the agent. */
    public void accept(TaskCall call) {
        calls.add(call);
    }

    /** Adds a line to the output of a node. */
    public void print(String node, String line) {
        StepOutput.line(link, node, line);
    }

    /** Asks a running task to stop, and waits briefly for its outcome. */
    public void cancel() {
        Task task = running;
        if (task == null) {
            return;
        }
        Thread.ofPlatform().name("runink-cancel").daemon().start(task::cancel);
        try {
            boolean _ = reported.await(CANCEL_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits until the agent lets the slice continue. If it aborts the run, the slice exits. */
    TaskCall await() {
        try {
            return calls.take();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException();
        }
    }

    void send(TaskStep step) throws IOException {
        link.send(Json.bytes(step));
    }

    /** Runs a task, and reports its outcome. */
    TaskResult run(Task task, Function<TaskResult, TaskStep> step) throws IOException {
        running = task;
        try {
            TaskResult result = task.run();
            send(step.apply(result));
            return result;
        } finally {
            running = null;
            reported.countDown();
        }
    }

    TaskReporter reporter(TaskCall call) {
        return new TaskReporter() {
            @Override
            public Map<String, TaskPart.Progress> earlier() {
                return call.earlier();
            }

            @Override
            public void part(TaskPart part) throws IOException {
                link.send(Json.bytes(new SliceMessage.PartChanged(part)));
            }

            @Override
            public void artifact(String name, String lines) throws IOException {
                link.send(
                        Json.bytes(
                                new SliceMessage.Artifact(
                                        name, lines.getBytes(StandardCharsets.UTF_8))));
            }
        };
    }
}
