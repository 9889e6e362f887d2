package io.runink.slice.command;

import io.runink.slice.error.Failures;
import io.runink.slice.pipeline.Counters;
import io.runink.slice.pipeline.Inlet;
import io.runink.slice.pipeline.Stage;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import org.apache.arrow.vector.VectorSchemaRoot;

/**
 * Writes a step's rows to its command on a dedicated thread. If the thread that reads the command's
 * output also wrote them, both pipes could fill up and deadlock. With a bounded queue in between, a
 * command that stops reading blocks only the upstream producers.
 */
public final class CommandInput implements Stage, Inlet {

    /** The queue's capacity: one batch in transit and one ready. */
    private static final int WAITING_MAX = 2;

    private final String node;
    private final WireFormat wire;
    private final Counters counters;
    private final BlockingQueue<Optional<VectorSchemaRoot>> waiting =
            new ArrayBlockingQueue<>(WAITING_MAX);
    private int upstreams;
    private volatile boolean fed;

    public CommandInput(String node, WireFormat wire, Counters counters, int upstreams) {
        this.node = node;
        this.wire = wire;
        this.counters = counters;
        this.upstreams = upstreams;
    }

    /** Returns whether all rows were written to the command. */
    boolean fed() {
        return fed;
    }

    @Override
    public void accept(VectorSchemaRoot batch) throws IOException {
        counters.received(batch.getRowCount());
        put(Optional.of(batch));
    }

    @Override
    public void end() throws IOException {
        upstreams--;
        if (upstreams == 0) {
            put(Optional.empty());
        }
    }

    private void put(Optional<VectorSchemaRoot> next) throws IOException {
        try {
            waiting.put(next);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** Returns an empty set, so that this inlet runs concurrently with all others. */
    @Override
    public Set<Integer> sources() {
        return Set.of();
    }

    @Override
    public void run() throws IOException {
        Optional<VectorSchemaRoot> next = take();
        while (next.isPresent()) {
            try (VectorSchemaRoot batch = next.get()) {
                wire.write(batch);
            } catch (IOException e) {
                throw Failures.command(node, "stopped reading before its input ended", e);
            }
            next = take();
        }
        // Set before the end is sent, because the command may respond immediately.
        fed = true;
        try {
            wire.end();
        } catch (IOException e) {
            throw Failures.command(node, "stopped reading before its input ended", e);
        }
    }

    private Optional<VectorSchemaRoot> take() throws IOException {
        try {
            return waiting.take();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
