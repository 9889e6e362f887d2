package io.runink.operations.run;

import io.runink.api.barn.Barn;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.servicekit.context.ServiceContext;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Waits for a run that another caller started. */
public final class RunCompletion {

    private RunCompletion() {}

    /** Returns the run when it has finished or is held, or its state at the timeout. */
    public static RunRecord await(ServiceContext context, RunRecord run, Duration timeout) {
        Semaphore changed = new Semaphore(0);
        Barn barn = context.barn();
        long deadline = System.nanoTime() + timeout.toNanos();
        RunRecord now = run;
        // Watch before reading, so that no change is missed in between.
        try (Barn.Watch _ = barn.watch(barn.image().revision(), _ -> changed.release())) {
            now = context.runs().find(run.run()).orElse(now);
            while (!now.status().ended()
                    && now.status() != RunStatus.HELD
                    && changed.tryAcquire(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                changed.drainPermits();
                now = context.runs().find(run.run()).orElse(now);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return now;
    }
}
