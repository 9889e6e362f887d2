package io.runink.consumers;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.deploy.Deployed;
import io.runink.api.run.RunRecord;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The sources of a deployment or a run that share a consumer.
 *
 * @param dag the pipeline, with its connections and parameters
 * @param deployed null unless this is a current deployment
 * @param run null unless this is a run
 */
record LogReader(
        Dag dag, List<Node.Source> sources, @Nullable Deployed deployed, @Nullable RunRecord run) {}
