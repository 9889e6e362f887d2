package io.runink.slice.engine;

import io.runink.api.dag.Dag;
import io.runink.api.dag.RemoteUri;
import io.runink.api.origin.OriginChunks;
import io.runink.api.origin.OriginEncoder;
import io.runink.api.slice.Endpoint;
import io.runink.api.slice.PartAnswer;
import io.runink.api.slice.SliceMessage.Prepared;
import io.runink.api.slice.SliceMessage.Written;
import io.runink.slice.assembly.SliceContext;
import io.runink.slice.host.Grant;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The local directories for which tasks write files to the staging directory. Instead of rows, the
 * staged file of such a sink receives their names, sizes and digests, and the agent moves them.
 */
final class DirectorySinks {

    /** The Barn records every local file; partitioned outputs have the same limit. */
    private static final int FILES_MAX = 1_000;

    private final SliceContext context;
    private final List<String> sinks;

    private record Part(Path file, Written written) {}

    DirectorySinks(SliceContext context) {
        this.context = context;
        this.sinks =
                context.claim().endpoints().stream()
                        .filter(it ->
                                it.role() == Endpoint.Role.OUTPUT
                                        && RemoteUri.parse(it.uri()).isEmpty())
                        .map(Endpoint::to)
                        .toList();
    }

    boolean isEmpty() {
        return sinks.isEmpty();
    }

    /** Fails before any row is processed if the parts could produce too many files. */
    void requireFew(int parts) {
        if (!sinks.isEmpty() && parts > FILES_MAX) {
            throw EngineError.FAILED.exception(
                    "the sources have %d parts, but sink '%s' can add at most %d local files"
                            .formatted(parts, sinks.getFirst(), FILES_MAX),
                    "write to S3 or to a single file, read fewer files, or reduce the engine's"
                            + " --parts");
        }
    }

    /** Lists the files for the agent, and records which rows each one has. */
    List<Written> prepare(List<PartAnswer> answers) throws IOException {
        List<Written> outputs = new ArrayList<>();
        for (String sink : sinks) {
            List<Part> parts = parts(sink, answers);
            String list =
                    parts.stream()
                            .map(it ->
                                    it.file().getFileName()
                                            + " "
                                            + it.written().bytes()
                                            + " "
                                            + it.written().sha256()
                                            + "\n")
                            .collect(Collectors.joining());
            Endpoint staged = context.grants().endpointTo(Endpoint.Role.OUTPUT, sink);
            context.grants().of(staged).output().write(list.getBytes(StandardCharsets.UTF_8));
            recordOrigins(sink, parts);
            outputs.add(
                    new Written(
                            sink,
                            parts.stream().mapToLong(it -> it.written().rows()).sum(),
                            parts.stream().mapToLong(it -> it.written().bytes()).sum(),
                            ""));
        }
        return outputs;
    }

    /** Returns the files that have rows. If none has, one remains, as on a node. */
    private List<Part> parts(String sink, List<PartAnswer> answers) {
        List<Part> all = new ArrayList<>();
        for (PartAnswer answer : answers) {
            String file = answer.edges().get(PartAnswer.output(index(sink)));
            if (file != null && answer.prepared() instanceof Prepared prepared) {
                prepared.outputs().stream()
                        .filter(it -> it.node().equals(sink))
                        .forEach(it -> all.add(new Part(Path.of(file), it)));
            }
        }
        List<Part> filled = all.stream().filter(it -> it.written().rows() > 0).toList();
        return filled.isEmpty() ? List.of(all.getFirst()) : filled;
    }

    private void recordOrigins(String sink, List<Part> parts) throws IOException {
        Optional<Grant> origins = context.grants().origins();
        if (origins.isEmpty()) {
            return;
        }
        OriginEncoder files =
                new OriginChunks(origins.get().output()).encoder(OriginChunks.parts(index(sink)));
        for (int file = 0; file < parts.size(); file++) {
            for (long left = parts.get(file).written().rows(); left > 0; left--) {
                files.add(0, file + 1);
            }
        }
        files.finish();
    }

    private int index(String sink) {
        Dag dag = context.claim().dag();
        return dag.nodes().indexOf(dag.node(sink));
    }
}
