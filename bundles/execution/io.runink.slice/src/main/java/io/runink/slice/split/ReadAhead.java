package io.runink.slice.split;

import io.runink.slice.error.Failures;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/**
 * Buffers batches between the split readers and the single thread that forwards them in split
 * order. A reader that is ahead blocks when the buffer is full (back-pressure).
 *
 * <p>It cannot deadlock: splits are started in order, so the current split always has a reader, and
 * readers of later splits always leave one batch free for it.
 */
final class ReadAhead {

    /** The result when no split remains. */
    static final int NONE = -1;

    /** The buffered size at which readers of later splits pause, since single rows may be huge. */
    private static final long WAITING_BYTES_MAX = 8L << 20;

    private final Deque<SplitBatch> free;
    private final Map<Integer, Split> begun = new HashMap<>();
    private int splits;
    private int next;
    private int current;
    private long waitingBytes;
    private boolean stopped;

    /** The results of a split that have not been forwarded yet. */
    private static final class Split {
        private final Deque<SplitBatch> filled = new ArrayDeque<>();
        private boolean ended;
        private @Nullable Throwable failure;
    }

    /**
     * Creates the buffer.
     *
     * @param batches the pool of batches; with only one, reading and forwarding alternate
     */
    ReadAhead(List<SplitBatch> batches) {
        this.free = new ArrayDeque<>(batches);
    }

    /** Sets the number of splits. Call before reading starts. */
    synchronized void begin(int count) {
        splits = count;
    }

    /** Starts the next split and returns its index, or {@link #NONE}. */
    synchronized int split() {
        if (stopped || next == splits) {
            return NONE;
        }
        begun.put(next, new Split());
        return next++;
    }

    /** Returns an empty batch for a split, waiting until one is available. */
    synchronized SplitBatch empty(int split) throws InterruptedException {
        while (!room(split)) {
            wait();
        }
        return free.removeFirst();
    }

    private boolean room(int split) {
        return split == current
                ? !free.isEmpty()
                : free.size() > 1 && waitingBytes < WAITING_BYTES_MAX;
    }

    /** Adds the next batch of a split. */
    synchronized void add(int split, SplitBatch batch) {
        of(split).filled.addLast(batch);
        waitingBytes += batch.bytes();
        notifyAll();
    }

    /**
     * Ends a split.
     *
     * @param failure the split's failure, or null; it is thrown when the split's turn comes
     */
    synchronized void end(int split, @Nullable Throwable failure) {
        Split ended = of(split);
        ended.ended = true;
        ended.failure = failure;
        notifyAll();
    }

    private Split of(int split) {
        Split found = begun.get(split);
        if (found == null) {
            throw new IllegalStateException("split " + split + " is not being read");
        }
        return found;
    }

    /** Waits for the next batch in split order; returns empty after the last. */
    synchronized Optional<SplitBatch> next() throws IOException, InterruptedException {
        while (current < splits) {
            if (stopped) {
                throw new CancellationException();
            }
            Split split = begun.get(current);
            if (split != null && !split.filled.isEmpty()) {
                SplitBatch batch = split.filled.removeFirst();
                waitingBytes -= batch.bytes();
                return Optional.of(batch);
            }
            if (split != null && split.ended) {
                if (split.failure != null) {
                    throw Failures.rethrown(split.failure);
                }
                begun.remove(current++);
                notifyAll();
            } else {
                wait();
            }
        }
        return Optional.empty();
    }

    /** Returns a batch to the pool after its rows were forwarded. */
    synchronized void reuse(SplitBatch batch) {
        batch.clear();
        free.addLast(batch);
        notifyAll();
    }

    /** Stops forwarding batches and starting splits. */
    synchronized void stop() {
        stopped = true;
        notifyAll();
    }

    synchronized boolean stopped() {
        return stopped;
    }
}
