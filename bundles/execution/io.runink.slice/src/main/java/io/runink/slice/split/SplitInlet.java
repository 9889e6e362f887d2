package io.runink.slice.split;

import io.runink.slice.error.Failures;
import io.runink.slice.pipeline.Inlet;
import io.runink.slice.routing.NodeOutput;
import io.runink.slice.source.SourceOpener;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SplitSource;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.VectorSchemaRoot;

/**
 * Reads a source in an external system. A few readers parse splits ahead into batches. Only this
 * inlet's thread forwards them, in split order, so the result does not depend on the number of
 * readers.
 */
public final class SplitInlet implements Inlet {

    /** More connections would put too much load on the external system. */
    private static final int READERS_MAX = 4;

    /** Each reader has one batch that it fills and one that waits. */
    private static final int BATCHES_EACH = 2;

    /** The first retry delay. Together, the delays outlast a server restart. */
    private static final long FIRST_PAUSE_MILLIS = 500;

    /** How long to wait for canceled readers before the source is closed anyway. */
    private static final long STOP_SECONDS = 5;

    /** Opens the splits of a source; empty if it is read by a single reader. */
    public interface Opening {
        Optional<SplitSource> splits(SourceContext context) throws IOException;
    }

    private final int source;
    private final String uri;
    private final SourceOpener opener;
    private final Opening opening;
    private final SplitBatch first;
    private final ReadAhead ahead;
    private final int readers;
    private final ExecutorService threads;
    private final LongAdder bytes = new LongAdder();
    private final NodeOutput output;
    private final BufferAllocator allocator;
    private Map<String, String> bookmarks = Map.of();

    /**
     * Creates the inlet.
     *
     * @param source the index of the source node in the DAG
     * @param batches as many batches as {@link #batches} returns, or one if it must see all rows
     * @param output the node's output, which does not receive malformed rows
     */
    public SplitInlet(
            int source,
            String uri,
            SourceOpener opener,
            List<SplitBatch> batches,
            NodeOutput output,
            BufferAllocator allocator) {
        this(source, uri, opener, opener.connector().service()::splits, batches, output, allocator);
    }

    /** Creates the inlet of a source that may belong to a group. */
    public SplitInlet(
            int source,
            String uri,
            SourceOpener opener,
            Opening opening,
            List<SplitBatch> batches,
            NodeOutput output,
            BufferAllocator allocator) {
        this.opening = opening;
        this.source = source;
        this.uri = uri;
        this.opener = opener;
        this.first = batches.getFirst();
        this.ahead = new ReadAhead(batches);
        this.readers = Math.max(1, batches.size() / BATCHES_EACH);
        this.threads =
                Executors.newFixedThreadPool(
                        readers, Thread.ofPlatform().name("runink-split-", 1).daemon().factory());
        this.output = output;
        this.allocator = allocator;
    }

    /** Returns the number of batches needed to use the slice's CPUs. */
    public static int batches() {
        return BATCHES_EACH * Math.min(READERS_MAX, Runtime.getRuntime().availableProcessors());
    }

    @Override
    public Set<Integer> sources() {
        return Set.of(source);
    }

    @Override
    public Map<String, String> bookmarks() {
        return bookmarks;
    }

    @Override
    public void run() throws IOException {
        SplitSource splits = asked(this::open);
        try {
            int count = asked(splits::splits);
            ahead.begin(count);
            int concurrent = Math.clamp(asked(splits::readers), 1, readers);
            for (int i = 0; i < Math.min(concurrent, count); i++) {
                threads.execute(
                        new SplitReader(
                                uri, splits, ahead, output.counters(), bytes, FIRST_PAUSE_MILLIS));
            }
            if (handAll()) {
                bookmarks = opener.bookmarks(uri, asked(splits::bookmark));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            close(splits);
        }
        first.rows().finish();
        hand(first, false);
        output.end();
    }

    private SplitSource open() throws IOException {
        SourceContext context = opener.context(uri, InputStream.nullInputStream());
        Optional<SplitSource> splits =
                opener.catalogue() ? Optional.empty() : opening.splits(context);
        return splits.orElseGet(() -> new WholeSource(opener::reader, context));
    }

    /** Calls the connector and converts its exceptions to coded errors. */
    private <T> T asked(Callable<T> question) {
        try {
            return question.call();
        } catch (Exception e) {
            throw Failures.remoteInput(uri, e);
        }
    }

    /** Forwards all batches; returns false if it stopped early because enough rows were read. */
    private boolean handAll() throws IOException, InterruptedException {
        Optional<SplitBatch> next = ahead.next();
        while (next.isPresent()) {
            boolean enough = next.get().rows().enough();
            hand(next.get(), !enough);
            if (enough) {
                return false;
            }
            next = ahead.next();
        }
        return true;
    }

    /**
     * Forwards a batch.
     *
     * @param reused whether to return the batch to the readers as soon as its rows are extracted
     */
    private void hand(SplitBatch batch, boolean reused) throws IOException {
        int count = batch.rows().takeCount();
        if (count == 0) {
            if (reused) {
                ahead.reuse(batch);
            }
            return;
        }
        output.counters().received(count);
        output.counters().bytes(bytes.sum());
        output.counters().enter();
        try {
            VectorSchemaRoot rows = batch.rows().take(allocator);
            batch.malformed().flush();
            if (reused) {
                ahead.reuse(batch);
            }
            output.emit(rows);
        } finally {
            output.counters().leave();
        }
    }

    @Override
    public void cancel() {
        ahead.stop();
        threads.shutdownNow();
    }

    private void close(SplitSource splits) {
        cancel();
        try {
            threads.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        try {
            splits.close();
        } catch (IOException | RuntimeException e) {
            // Only log it: either all rows were read, or the run has already failed.
            Failures.log("a source cannot be closed", e);
        }
    }
}
