package io.runink.agent.output;

import io.runink.api.engine.Engine;
import io.runink.api.engine.StagingBucket;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.SlicePlan;
import io.runink.spi.engine.StagingFolder;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The unmasked rows that engine tasks wrote for a run. The slice removes them when it exits, but
 * not when it is killed, which happens whenever the run fails or is canceled, nor when they include
 * {@link TaskFiles}.
 */
public final class StagedParts {

    private static final Logger LOG = LoggerFactory.getLogger(StagedParts.class);

    private StagedParts() {}

    /** Removes the parts of an assignment whose slices have prepared or exited. Idempotent. */
    public static void discard(Assignment assignment) {
        String name = StagingFolder.of(assignment.run(), assignment.token());
        for (SlicePlan slice : assignment.plan().slices()) {
            Engine engine = slice.engine();
            // Only a slice can reach a bucket; it is cleared when the sinks are aborted.
            if (engine == null || StagingBucket.usedBy(engine)) {
                continue;
            }
            try {
                new StagingFolder(Path.of(engine.staging())).remove(name);
            } catch (IOException e) {
                LOG.warn(
                        "'{}' in '{}' contains rows and cannot be removed: {}",
                        name,
                        engine.staging(),
                        e.toString());
            }
        }
    }
}
