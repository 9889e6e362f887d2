package io.runink.compliance.proof;

import io.runink.dataset.Layer;
import io.runink.dataset.TaskUse;
import java.time.Instant;

/**
 * The time from which a dataset has had no data of a person.
 *
 * @param task the scenario whose part has rebuilt it; otherwise empty
 * @param from when that run began. A task builds its parts in the order of their inputs
 */
record CleanSince(Instant until, String task, Instant from) {

    static CleanSince at(Instant time) {
        return new CleanSince(time, "", time);
    }

    /** Returns the end of a write to a layer. */
    static CleanSince of(Layer layer, Instant from, Instant until) {
        return new CleanSince(until, TaskUse.isPart(layer) ? layer.pipeline() : "", from);
    }

    /** Returns whether a run that began at a time has read its inputs only after this time. */
    boolean precedes(Layer layer, Instant began) {
        return !began.isBefore(until)
                || (TaskUse.isPart(layer)
                        && layer.pipeline().equals(task)
                        && !began.isBefore(from));
    }
}
