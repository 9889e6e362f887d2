package io.runink.agent.log;

import io.runink.api.log.ServerLog;
import io.runink.api.plan.Assignment;
import io.runink.support.home.ArtifactFiles;
import io.runink.support.run.ContinuousRuns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The server log entries and output of one node for one attempt of a run. */
public record AttemptLog(Path home, Assignment attempt, String node, ServerLog.Position from) {

    private static final Logger LOG = LoggerFactory.getLogger(AttemptLog.class);

    /** Returns the log of an attempt that is starting, which needs no search of older entries. */
    public static AttemptLog fromNow(Path home, Assignment attempt, String node) {
        return new AttemptLog(home, attempt, node, new ServerLog(home).end());
    }

    public static AttemptLog whole(Path home, Assignment attempt, String node) {
        return new AttemptLog(home, attempt, node, ServerLog.Position.START);
    }

    /** Copies the server log's entries next to the output, and returns this node's files. */
    public List<Path> store() {
        List<Path> files = new ArrayList<>();
        try {
            for (Segment it : Segment.in(Segment.directory(home, attempt.run()))) {
                if (it.node().equals(node) || it.node().isEmpty()) {
                    files.add(it.file());
                }
            }
            files.addAll(new ArtifactFiles(home, attempt.run()).files());
            Path copy = new ServerLog(home).copy(attempt, node, from);
            if (ContinuousRuns.compact(attempt) && Files.size(copy) == 0) {
                Files.delete(copy);
                // The directory remains if it has other files.
                boolean _ = copy.resolveSibling("").toFile().delete();
            } else {
                files.add(copy);
            }
        } catch (IOException e) {
            LOG.warn("the log of run '{}' cannot be copied: {}", attempt.run(), e.toString());
        }
        return files;
    }
}
