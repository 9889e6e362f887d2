package io.runink.agent.run;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/** A deadline based on {@link System#nanoTime}. */
record Deadline(boolean set, long nanos) {

    /** No deadline. */
    static final Deadline NONE = new Deadline(false, 0);

    private static final long LONG_NANOS = TimeUnit.HOURS.toNanos(1);

    static Deadline in(Duration duration) {
        return new Deadline(true, System.nanoTime() + duration.toNanos());
    }

    /** Returns a deadline the given number of milliseconds from now; 0 means no deadline. */
    static Deadline ofMillis(long millis) {
        return millis == 0 ? NONE : in(Duration.ofMillis(millis));
    }

    boolean passed() {
        return set && nanos - System.nanoTime() <= 0;
    }

    Deadline orEarlier(Deadline other) {
        boolean mine = set && (!other.set || nanos - other.nanos <= 0);
        return mine ? this : other;
    }

    /** Removes one element from the queue, waiting until one arrives or the deadline passes. */
    void poll(BlockingQueue<?> queue) throws InterruptedException {
        Object _ = queue.poll(set ? nanos - System.nanoTime() : LONG_NANOS, TimeUnit.NANOSECONDS);
    }

    /** Formats a duration in the largest unit that represents it exactly. */
    static String text(long millis) {
        if (millis % 60_000 == 0) {
            return millis / 60_000 + " min";
        }
        return millis % 1_000 == 0 ? millis / 1_000 + " s" : millis + " ms";
    }
}
