package io.runink.service;

import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import java.util.List;

/** Receives progress and warnings while a call is running, also if the call then fails. */
public interface CallListener {

    /** Ignores everything. */
    CallListener NONE = _ -> {};

    void warn(List<Problem> warnings);

    /** See {@link ProgressListener#starting}. */
    default void starting(String work) {
        try (ProgressListener progress = progress()) {
            progress.starting(work);
        }
    }

    /** Starts reporting the progress of one task. The task closes the result when it finishes. */
    default ProgressListener progress() {
        return new ProgressListener() {};
    }

    /** Reports the warnings of a successful outcome and returns it, or throws its problems. */
    default <T> Outcome.Done<T> done(Outcome<T> outcome) {
        return switch (outcome) {
            case Outcome.Done<T> done -> {
                warn(done.warnings());
                yield done;
            }
            case Outcome.Refused<T> refused -> throw new RuninkException(refused.problems());
        };
    }
}
