package io.runink.support.run;

import io.runink.api.error.Problem;
import io.runink.api.run.RunRecord;
import io.runink.api.slice.SliceMessage;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.osgi.annotation.versioning.ConsumerType;

/** Follows rejected rows through later runs by their keys. The agent calls it for its runs. */
@ConsumerType
public interface KeyTracking {
    /** The extension of the file in the quarantine directory that lists what a run has found. */
    String EXTENSION = ".keys";

    /**
     * Selects the rows that a run must look for.
     *
     * @param local the nodes of the DAG that slices of this agent execute
     * @param warnings receives the reasons why corrections are not applied
     */
    Search begin(RunRecord run, Set<String> local, Consumer<Problem> warnings);

    /** The rows that one attempt of a run looks for. */
    interface Search {
        /** Returns the rows by source. */
        Map<String, KnownRows> rows();

        /** Stores what the slices have found. It takes effect only if the run completes. */
        void store(List<SliceMessage.Recognized> found);
    }
}
