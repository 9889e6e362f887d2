package io.runink.agent.run;

import io.runink.agent.slice.RunningSlice;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** Wakes the supervisor of a run on events from its processes and wires, and on cancellation. */
final class RunEventQueue {

    private final BlockingQueue<RunningSlice.Event> events = new LinkedBlockingQueue<>();
    private volatile boolean cancelled;

    /** Returns the queue to which processes add their events. */
    BlockingQueue<RunningSlice.Event> queue() {
        return events;
    }

    /** Waits until an event arrives or the deadline passes. */
    void poll(Deadline deadline) throws InterruptedException {
        deadline.poll(events);
    }

    /** Makes {@link #poll} return immediately. */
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
