package io.runink.api.command;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;
import org.osgi.annotation.versioning.ConsumerType;

/** Finds the services of a kernel, which start in any order and only when they are first used. */
@ConsumerType
public interface ServiceLookup {

    /**
     * Returns the highest-ranked service of a type, and activates it if necessary.
     *
     * @return empty if none is available within the timeout, or the thread is interrupted
     */
    <T> Optional<T> await(Class<T> type, Duration timeout);

    /** Returns whether this is the portable client, which has no Barn and executes no runs. */
    default boolean client() {
        return false;
    }

    /** Like {@link #await(Class, Duration)}, for one of several services of a type. */
    default <T> Optional<T> await(Class<T> type, Predicate<T> wanted, Duration timeout) {
        return await(type, timeout).filter(wanted);
    }
}
