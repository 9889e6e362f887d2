package io.runink.agent.slice;

import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.SlicePlan;
import io.runink.api.slice.SliceMessage;
import io.runink.spi.isolation.SliceExit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What is known of a slice at some moment, on whichever node it works.
 *
 * @param pid of its process, on its node
 * @param uid likewise
 * @param builds of the plug-ins that it has, as locks name them
 * @param figures the latest of its nodes
 * @param preparation what it prepared; null before
 * @param failure why it failed; null unless it said so
 * @param exit its end; null before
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
        @Nullable SliceExit exit) {

    /** What it prepared, once it has. */
    public Optional<SliceMessage.Prepared> prepared() {
        return Optional.ofNullable(preparation);
    }

    /** Whether it prepared rows in another system, which it commits there if it is told to. */
    public boolean preparedRemotely() {
        return prepared().stream()
                .flatMap(it -> it.outputs().stream())
                .anyMatch(it -> it.prepared() != null);
    }

    /** Why it failed, if it said so. */
    public Optional<SliceMessage.Failed> failed() {
        return Optional.ofNullable(failure);
    }

    /** Its end, once it has ended. */
    public Optional<SliceExit> exited() {
        return Optional.ofNullable(exit);
    }
}
