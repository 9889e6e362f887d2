package io.runink.barn.commit;

import io.runink.barn.ratis.RatisFailures;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

/**
 * A timeout that counts only the time in which this process runs. Otherwise, every request in
 * flight would fail when a suspended machine resumes.
 */
public final class Patience {
    /** The longest time for which a caller blocks between two checks. */
    public static final Duration STEP = Duration.ofSeconds(1);

    private final LongSupplier nanos;
    private long checked;
    private long left;

    public Patience(Duration timeout) {
        this(timeout, System::nanoTime);
    }

    Patience(Duration timeout, LongSupplier nanos) {
        this.nanos = nanos;
        this.checked = nanos.getAsLong();
        this.left = timeout.toNanos();
    }

    /** Returns whether any time remains. */
    public boolean remains() {
        long now = nanos.getAsLong();
        left -= Math.min(now - checked, STEP.toNanos());
        checked = now;
        return left > 0;
    }

    /** Returns how long to block before the next check. */
    long stepNanos() {
        return Math.min(left, STEP.toNanos());
    }

    /** Waits for a response, and reports a failure as an error of the Barn. */
    public <T> T await(String what, Future<T> response) {
        while (true) {
            try {
                return response.get(stepNanos(), TimeUnit.NANOSECONDS);
            } catch (ExecutionException e) {
                throw RatisFailures.unanswered(what, e);
            } catch (TimeoutException e) {
                if (!remains()) {
                    throw RatisFailures.unanswered(what, e);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw RatisFailures.unanswered(what, e);
            }
        }
    }
}
