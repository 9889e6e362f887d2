package io.runink.agent.run;

import io.runink.agent.slice.RunningSlice;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * What wakes the supervisor of a run: news of its processes and wires, and that it is cancelled.
 */
final class RunEventQueue {

    private final BlockingQueue<RunningSlice.Event> events = new LinkedBlockingQueue<>();
    private volatile boolean cancelled;

    /** Where processes put their news. */
    BlockingQueue<RunningSlice.Event> queue() {
        return events;
    }

    /** Waits until something happens, or a deadline passes. */
    void poll(Deadline deadline) throws InterruptedException {
        deadline.poll(events);
    }

    /** Ends a {@link #poll} at once. */
    void wake() {
        events.add(new RunningSlice.Event(""));
    }

    void cancel() {
        cancelled = true;
        wake();
    }

    boolean cancelled() {
        return cancelled;
    }
}
