package io.runink.service.consumer;

import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.osgi.annotation.versioning.ConsumerType;

/** Supplies a server's metrics with the figures of all herds. It does not check permissions. */
@ConsumerType
public interface ConsumerFigures {

    /**
     * The figures of one consumer.
     *
     * @param complete the time up to which all changes were read; null before the first commit
     * @param retainedBytes negative if unknown
     */
    record Figures(
            String herd,
            String scenario,
            String name,
            @Nullable Instant complete,
            long retainedBytes) {}

    /** Sets the only listener, which receives all consumers every few seconds. */
    void reportTo(Consumer<List<Figures>> listener);
}
