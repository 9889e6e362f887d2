package io.runink.slice.pipeline;

import java.io.IOException;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.arrow.vector.VectorSchemaRoot;

/**
 * Ensures that only one thread at a time runs a node. A thread that waits for a full edge holds the
 * locks of the upstream nodes, so it blocks only threads whose rows would use the same edge. Locks
 * are acquired in the DAG's topological order and therefore cannot deadlock.
 */
public final class NodeLock {

    private final ReentrantLock lock = new ReentrantLock(true);
    private final SelfTime time;

    public NodeLock(SelfTime time) {
        this.time = time;
    }

    /** Wraps a stage so that every call holds the lock. */
    public Stage guard(Stage stage) {
        return new Stage() {
            @Override
            public void accept(VectorSchemaRoot batch) throws IOException {
                time.await(lock);
                try {
                    stage.accept(batch);
                } finally {
                    lock.unlock();
                }
            }

            @Override
            public void end() throws IOException {
                time.await(lock);
                try {
                    stage.end();
                } finally {
                    lock.unlock();
                }
            }
        };
    }
}
