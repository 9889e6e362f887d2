package io.runink.agent.grant;

import io.runink.agent.error.AgentError;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.error.RuninkException;
import io.runink.api.origin.InputFile;
import io.runink.api.origin.OriginChunks;
import io.runink.api.origin.RowIndex;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.SlicePlan;
import io.runink.api.slice.Endpoint;
import io.runink.posix.OpenMode;
import io.runink.posix.Posix;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Unnamed files in which slices record the provenance of their sinks' rows. The content is stored
 * in the home before the commit.
 */
final class ProvenanceFiles implements AutoCloseable {

    private static final Endpoint ORIGINS = new Endpoint(Endpoint.Role.ORIGINS, "", "", "", 0);

    private final Assignment assignment;
    private final Path home;
    private final List<FileInputStream> written = new ArrayList<>();

    ProvenanceFiles(Assignment assignment, Path home) {
        this.assignment = assignment;
        this.home = home;
    }

    /** Opens a file for a slice that has a sink with persistent or traced output. */
    void open(SlicePlan slice, Dag dag, DatasetGrants.Granted granted) {
        if (slice.nodes().stream().map(dag::node).noneMatch(this::lasts)) {
            return;
        }
        int file = ScratchSpace.of(home).open();
        try {
            int read = Posix.open(Path.of("/proc/self/fd/" + file), OpenMode.READ);
            written.add(new FileInputStream(Posix.adopt(read)));
        } catch (RuninkException e) {
            Posix.close(file);
            throw e;
        }
        granted.add(slice, file, ORIGINS);
    }

    private boolean lasts(Node node) {
        return node instanceof Node.Sink sink
                && (sink.options().containsKey(OriginChunks.TRACED)
                        || DatasetUri.file(assignment.uris().getOrDefault(node.name(), ""))
                                .filter(DatasetUri::discards)
                                .isEmpty());
    }

    /** Stores the provenance once, after the slices have prepared. */
    void keep(List<InputFile> inputs) {
        if (written.isEmpty()) {
            return;
        }
        try {
            RowIndex.write(
                    home,
                    assignment.run(),
                    inputs,
                    written.stream().map(FileInputStream::getChannel).toList());
        } catch (IOException e) {
            throw new RuninkException(
                    AgentError.OUTPUT.problem(
                            "the row index of run '"
                                    + assignment.run()
                                    + "' cannot be stored in the home: "
                                    + e,
                            "check the free space and permissions of the home"),
                    e);
        }
        close();
    }

    @Override
    public void close() {
        for (FileInputStream file : written) {
            try {
                file.close();
            } catch (IOException e) {
                // The file is read-only here and is freed with its descriptor.
            }
        }
        written.clear();
    }
}
