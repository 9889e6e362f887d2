package io.runink.agent;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Executes the tasks of each run sequentially, on a dedicated thread. */
final class RunThreads implements AutoCloseable {

    /** How long active runs may take to stop at kernel shutdown. */
    private static final long STOP_MILLIS = 3_000;

    private final Map<String, Thread> threads = new ConcurrentHashMap<>();

    /** Returns whether a task is active for the run. */
    boolean work(String run) {
        return threads.containsKey(run);
    }

    /** Starts a task for a run after its current task has finished. */
    void start(String run, Runnable work) {
        Thread before = threads.get(run);
        Thread thread =
                Thread.ofPlatform()
                        .daemon()
                        .name("run-" + run)
                        .unstarted(() -> runAfter(run, before, work));
        threads.put(run, thread);
        thread.start();
    }

    private void runAfter(String run, @Nullable Thread before, Runnable work) {
        try {
            if (before != null) {
                before.join();
            }
            work.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            threads.remove(run, Thread.currentThread());
        }
    }

    @Override
    public void close() {
        threads.values().forEach(Thread::interrupt);
        for (Thread thread : threads.values()) {
            try {
                thread.join(STOP_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
