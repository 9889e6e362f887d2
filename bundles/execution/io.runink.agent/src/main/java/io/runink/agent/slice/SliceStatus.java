package io.runink.agent.slice;

import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.SlicePlan;
import io.runink.api.slice.SliceMessage;
import io.runink.spi.isolation.SliceExit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the state of a slice on any node.
 *
 * @param pid the process ID on its node
 * @param uid the user ID on its node
 * @param builds its plugin builds, in the format used by locks
 * @param figures the latest statistics of its DAG nodes
 * @param preparation its prepared output; null until it has prepared
 * @param failure the failure that it reported, or null
 * @param exit its exit status; null until its claim has ended
 * @param earlierClaims the number of claims that it had served before; null for a new slice
 */
public record SliceStatus(
        SlicePlan plan,
        long pid,
        long uid,
        IsolationLevel isolation,
        List<String> builds,
        List<SliceMessage.Figures> figures,
        SliceMessage.@Nullable Prepared preparation,
        SliceMessage.@Nullable Failed failure,
        @Nullable SliceExit exit,
        @Nullable Integer earlierClaims) {

    /** Returns the prepared output, if the slice has prepared. */
    public Optional<SliceMessage.Prepared> prepared() {
        return Optional.ofNullable(preparation);
    }

    /** Returns whether the slice prepared rows in an external system, to commit on request. */
    public boolean preparedRemotely() {
        return prepared().stream()
                .flatMap(it -> it.outputs().stream())
                .anyMatch(it -> it.prepared() != null);
    }

    /** Returns the failure that the slice reported, if any. */
    public Optional<SliceMessage.Failed> failed() {
        return Optional.ofNullable(failure);
    }

    /** Returns the exit status, if the slice has exited. */
    public Optional<SliceExit> exited() {
        return Optional.ofNullable(exit);
    }
}
