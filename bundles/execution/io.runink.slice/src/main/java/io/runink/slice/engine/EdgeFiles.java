package io.runink.slice.engine;

import io.runink.api.origin.OriginChunks;
import io.runink.api.slice.PartAnswer;
import io.runink.slice.assembly.EdgeRelay;
import io.runink.slice.assembly.SliceContext;
import io.runink.slice.batch.BatchTransfer;
import io.runink.slice.error.Failures;
import io.runink.slice.host.Grant;
import io.runink.slice.pipeline.Stage;
import io.runink.slice.staging.Staging;
import io.runink.spi.exchange.EdgeReader;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Forwards the rows of all parts, in part order. Each edge has a dedicated thread, so a full edge
 * does not block the others and consumers may read the edges in any order.
 */
final class EdgeFiles {

    private static final int BUFFER_BYTES = 1 << 18;

    private final SliceContext context;
    private final Path folder;
    private final Staging staging;

    /**
     * Creates a relay.
     *
     * @param folder the directory to which tasks write the rows of this run
     */
    EdgeFiles(SliceContext context, Staging staging, Path folder) {
        this.staging = staging;
        this.context = context;
        this.folder = folder;
    }

    /** The outcome of an edge's thread. */
    private record End(@Nullable Throwable failure) {}

    void relay(List<PartAnswer> answers) throws IOException {
        Map<Integer, Stage> outputs = EdgeRelay.outputs(context);
        BlockingQueue<End> ends = new LinkedBlockingQueue<>();
        outputs.forEach((edge, stage) -> {
            List<String> files =
                    answers.stream()
                            .flatMap(it -> Stream.ofNullable(it.edges().get(edge)))
                            .toList();
            Thread.ofPlatform()
                    .name("runink-edge-" + edge)
                    .daemon()
                    .start(() -> {
                        try {
                            hand(files, stage);
                            ends.add(new End(null));
                        } catch (Throwable thrown) {
                            // Pass any failure to the waiting thread.
                            ends.add(new End(thrown));
                        }
                    });
        });
        for (int left = outputs.size(); left > 0; left--) {
            try {
                Throwable failure = ends.take().failure();
                if (failure != null) {
                    throw Failures.rethrown(failure);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted", e);
            }
        }
    }

    /** Concatenates the row indexes of the parts, up to the limit that one part can also reach. */
    void relayOrigins(List<PartAnswer> answers) throws IOException {
        Optional<Grant> index = context.grants().origins();
        if (index.isEmpty()) {
            return;
        }
        OutputStream output = index.get().output();
        long bytes = 0;
        for (PartAnswer answer : answers) {
            String file = answer.edges().get(PartAnswer.ORIGINS);
            if (file != null && bytes < OriginChunks.BYTES_MAX) {
                try (InputStream input = opened(file)) {
                    bytes += input.transferTo(output);
                }
            }
        }
    }

    private void hand(List<String> files, Stage stage) throws IOException {
        for (String file : files) {
            try (EdgeReader reader =
                    context.exchange()
                            .reader(
                                    new BufferedInputStream(opened(file), BUFFER_BYTES),
                                    context.allocator())) {
                while (reader.next()) {
                    stage.accept(BatchTransfer.moved(reader.rows(), context.allocator()));
                }
            }
        }
        stage.end();
    }

    /** Opens a file only if it belongs to this run: tasks may be less trusted than this node. */
    private InputStream opened(String named) throws IOException {
        return staging.open(staging.within(folder, named));
    }
}
