package io.runink.control.waiting;

import io.runink.control.error.ControlError;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A reference to a dynamic service that callers can wait for.
 *
 * @param <S> the service type
 */
public final class AwaitedService<S> {

    private final String what;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition arrived = lock.newCondition();
    private @Nullable S service;

    public AwaitedService(String what) {
        this.what = what;
    }

    public void set(S arriving) {
        lock.lock();
        try {
            service = arriving;
            arrived.signalAll();
        } finally {
            lock.unlock();
        }
    }

    public void unset(S leaving) {
        lock.lock();
        try {
            if (leaving.equals(service)) {
                service = null;
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns the service, waiting for it if necessary.
     *
     * @throws io.runink.api.error.RuninkException if it does not become available in time
     */
    public S await(long seconds) {
        lock.lock();
        try {
            long left = TimeUnit.SECONDS.toNanos(seconds);
            while (service == null && left > 0) {
                left = arrived.awaitNanos(left);
            }
            S found = service;
            if (found != null) {
                return found;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            lock.unlock();
        }
        throw ControlError.SERVICE_LATE.exception(
                what + " was not ready within " + seconds + " s",
                "check the home's 'logs' directory, and report this error if the cause"
                        + " is not there");
    }
}
