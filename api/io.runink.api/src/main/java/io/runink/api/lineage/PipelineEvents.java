package io.runink.api.lineage;

import io.runink.api.dag.Dag;
import java.util.Map;
import org.osgi.annotation.versioning.ConsumerType;

/** A listener for recorded pipelines, so that catalogs can list them before they run. */
@ConsumerType
public interface PipelineEvents {

    /**
     * Called when a pipeline is recorded for a herd. Repeated calls have no effect.
     *
     * @param uris the absolute URIs of sources and sinks, by node name
     */
    void recorded(String herd, Dag dag, Map<String, String> uris);
}
