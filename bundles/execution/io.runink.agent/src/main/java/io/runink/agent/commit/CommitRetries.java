package io.runink.agent.commit;

import io.runink.api.error.Problem;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Retries the second phase of a run's commit with exponential backoff until it succeeds. The Barn's
 * decision is final, and the failure may be temporary.
 */
public final class CommitRetries {

    private static final long PAUSE_MILLIS_MIN = 500;

    /** Short, so that a run finishes soon after an operator frees space or mounts a disk. */
    private static final long PAUSE_MILLIS_MAX = 30_000;

    private final Map<String, Semaphore> waiting = new ConcurrentHashMap<>();
    private final Map<String, List<Problem>> failures = new ConcurrentHashMap<>();

    /** One attempt to finish a run; idempotent. */
    @FunctionalInterface
    public interface Attempt {
        /** Makes the attempt and returns its problems; empty if the run is finished. */
        List<Problem> make() throws InterruptedException;
    }

    /** Repeats the attempt until the run is finished. */
    public void retry(String run, Attempt attempt) throws InterruptedException {
        long pause = PAUSE_MILLIS_MIN;
        List<Problem> problems = attempt.make();
        while (!problems.isEmpty()) {
            Semaphore woken = new Semaphore(0);
            failures.put(run, problems);
            waiting.put(run, woken);
            try {
                boolean _ = woken.tryAcquire(pause, TimeUnit.MILLISECONDS);
            } finally {
                waiting.remove(run);
            }
            pause = Math.min(2 * pause, PAUSE_MILLIS_MAX);
            problems = attempt.make();
        }
        failures.remove(run);
    }

    /** Returns the problems of the last completed attempt, also while the next one is running. */
    public List<Problem> problems(String run) {
        return failures.getOrDefault(run, List.of());
    }

    /** Returns whether a run is waiting for its next attempt. */
    public boolean waits(String run) {
        return waiting.containsKey(run);
    }

    /** Starts the next attempt immediately; returns false if the run is not waiting. */
    public boolean wake(String run) {
        Semaphore pause = waiting.get(run);
        if (pause == null) {
            return false;
        }
        pause.release();
        return true;
    }
}
