package io.runink.api.deploy;

import io.runink.api.run.Priority;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The actions that are now due for a deployment.
 *
 * @param moments the updated scheduling decisions
 * @param start the run to start; null for none
 * @param replaced the IDs of runs to cancel
 * @param next when to evaluate again if nothing changes; null to wait for a change
 */
public record Due(
        Moments moments, @Nullable Start start, List<String> replaced, @Nullable Instant next) {

    /**
     * A run to start.
     *
     * @param moment its scheduled time
     * @param until when it expires if it is still waiting; null for never
     * @param cause the trigger event; empty for the schedule
     * @param partition the partition that the event determined; empty for that of the time
     */
    public record Start(
            Instant moment,
            Priority priority,
            @Nullable Instant until,
            String cause,
            String partition) {

        /** Creates a run for the partition of its time. */
        public Start(Instant moment, Priority priority, @Nullable Instant until, String cause) {
            this(moment, priority, until, cause, "");
        }

        /** Returns {@link io.runink.api.run.QueuedRun#moment}. */
        public String key() {
            return partition.isEmpty() ? moment.toString() : partition;
        }

        /** Creates a run triggered by the schedule. */
        public Start(Instant moment, Priority priority, @Nullable Instant until) {
            this(moment, priority, until, "");
        }
    }

    public Due {
        replaced = List.copyOf(replaced);
    }
}
