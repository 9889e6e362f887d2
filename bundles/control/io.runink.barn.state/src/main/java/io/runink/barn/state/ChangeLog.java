package io.runink.barn.state;

import io.runink.api.barn.Barn.Change;
import io.runink.api.barn.Barn.Watch;
import io.runink.api.barn.BarnRecord;
import io.runink.barn.state.decision.BarnError;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A linked list of recent changes for watchers. The log references only the newest changes, but a
 * lagging watcher keeps its own position reachable and therefore sees no gap.
 */
public final class ChangeLog implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ChangeLog.class);

    private final int capacity;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition grown = lock.newCondition();

    /** The link before the oldest retained change. */
    private Link oldest = new Link(null);

    private Link newest = oldest;
    private int held;
    private long floor;
    private long revision;
    private boolean closed;

    private static final class Link {
        private final @Nullable Change change;
        private @Nullable Link next;

        Link(@Nullable Change change) {
            this.change = change;
        }
    }

    /**
     * Creates an empty log.
     *
     * @param capacity the number of changes to retain, at least 1
     */
    public ChangeLog(int capacity) {
        this.capacity = capacity;
    }

    /**
     * Resets the log after a snapshot was loaded, and notifies watchers that they missed changes.
     */
    public void restart(long from) {
        lock.lock();
        try {
            Link gap = new Link(new Change(from, new BarnRecord.Compacted()));
            newest.next = gap;
            newest = gap;
            oldest = gap;
            held = 0;
            floor = from;
            revision = from;
            grown.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Appends the changes of one entry. */
    public void append(long at, List<Change> changes) {
        lock.lock();
        try {
            for (Change change : changes) {
                if (compactsFileIndex(change)) {
                    continue;
                }
                Link link = new Link(change);
                newest.next = link;
                newest = link;
                held++;
            }
            while (held > capacity) {
                Link dropped = oldest.next;
                if (dropped == null || dropped.change == null) {
                    throw new IllegalStateException(
                            "the change log contains fewer entries than its count");
                }
                floor = dropped.change.revision();
                oldest = dropped;
                held--;
            }
            revision = at;
            grown.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** A compaction removes a thousand facts at once, but changes nothing for a watcher. */
    private static boolean compactsFileIndex(Change change) {
        return change.record() instanceof BarnRecord.FactPut fact
                && fact.value() == null
                && fact.key().startsWith("files/path/");
    }

    /** Waits until a revision is applied locally. Returns false on timeout or if the log closes. */
    public boolean await(long wanted, Duration timeout) throws InterruptedException {
        long left = timeout.toNanos();
        lock.lock();
        try {
            while (revision < wanted && left > 0 && !closed) {
                left = grown.awaitNanos(left);
            }
            return revision >= wanted;
        } finally {
            lock.unlock();
        }
    }

    /** Delivers the changes after a revision to a listener, on a dedicated thread. */
    public Watch watch(long after, Consumer<Change> listener) {
        lock.lock();
        try {
            if (closed) {
                throw BarnError.CLOSED.exception("the Barn is closed", "restart the kernel");
            }
            if (after < floor) {
                throw BarnError.COMPACTED.exception(
                        ("changes after revision '%d' have been compacted; the oldest available"
                                        + " revision is '%d'")
                                .formatted(after, floor),
                        "read the image and watch from its revision");
            }
            if (after > revision) {
                throw BarnError.FUTURE_REVISION.exception(
                        "revision '%d' does not exist yet, expected at most '%d'"
                                .formatted(after, revision),
                        "watch from the revision of an image returned by this Barn");
            }
            Link start = oldest;
            for (Link next = start.next; next != null && !follows(next, after); next = next.next) {
                start = next;
            }
            Delivery delivery = new Delivery(start, listener);
            Thread.ofVirtual().name("barn-watch-" + after).start(delivery);
            return delivery;
        } finally {
            lock.unlock();
        }
    }

    private static boolean follows(Link link, long after) {
        Change change = link.change;
        return change != null && change.revision() > after;
    }

    /** Stops all watches. */
    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            grown.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private final class Delivery implements Watch, Runnable {

        private final Consumer<Change> listener;
        private Link place;
        private boolean ended;

        Delivery(Link place, Consumer<Change> listener) {
            this.place = place;
            this.listener = listener;
        }

        @Override
        public void run() {
            for (Change change = next(); change != null; change = next()) {
                try {
                    listener.accept(change);
                } catch (RuntimeException e) {
                    // A bug in the watcher, which may still be able to handle the next change.
                    LOG.error("a watcher failed at revision {}", change.revision(), e);
                }
            }
        }

        private @Nullable Change next() {
            lock.lock();
            try {
                Link next = place.next;
                while (next == null && !ended && !closed) {
                    grown.awaitUninterruptibly();
                    next = place.next;
                }
                if (next == null || ended || closed) {
                    return null;
                }
                place = next;
                return next.change;
            } finally {
                lock.unlock();
            }
        }

        @Override
        public void close() {
            lock.lock();
            try {
                ended = true;
                grown.signalAll();
            } finally {
                lock.unlock();
            }
        }
    }
}
