package io.runink.api.lineage;

import io.runink.api.dag.Dag;
import io.runink.api.run.RunReport;
import java.util.Map;
import org.osgi.annotation.versioning.ConsumerType;

/** A listener for the start and end of runs, which emits lineage events. */
@ConsumerType
public interface RunEvents {

    /**
     * Called before a run starts.
     *
     * @param run the run's ID
     * @param herd the run's herd
     * @param dag the pipeline
     * @param uris the absolute URIs of sources and sinks, by node name
     */
    void started(String run, String herd, Dag dag, Map<String, String> uris);

    /**
     * Called when a run is held. Its outputs become visible only if a user publishes them.
     *
     * @param dag the pipeline
     * @param uris the absolute URIs of sources and sinks, by node name
     * @param report the preliminary report
     */
    void held(Dag dag, Map<String, String> uris, RunReport report);

    /**
     * Called when a run has ended.
     *
     * @param dag the pipeline
     * @param uris the absolute URIs of sources and sinks, by node name
     * @param report the final report
     */
    void ended(Dag dag, Map<String, String> uris, RunReport report);

    /** Returns whether it is notified of continuous runs that only repeat an earlier lineage. */
    default boolean wantsRepetitions() {
        return true;
    }
}
