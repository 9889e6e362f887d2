package io.runink.connector.iceberg.table;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.iceberg.SnapshotUpdate;

/**
 * The threads that read and write manifests. Those of Iceberg's default pool never end, which would
 * prevent the reuse of the slice.
 */
public final class Workers {

    /** The size of Iceberg's default pool. */
    private static final int THREADS = Math.max(2, Runtime.getRuntime().availableProcessors());

    /** Starting a thread costs much less than the request that it makes. */
    private static final long IDLE_MILLIS = 5;

    /** The pool for {@code planWith}. */
    public static final ExecutorService POOL = pool();

    private Workers() {}

    private static ExecutorService pool() {
        ThreadPoolExecutor pool =
                new ThreadPoolExecutor(
                        THREADS,
                        THREADS,
                        IDLE_MILLIS,
                        TimeUnit.MILLISECONDS,
                        new LinkedBlockingQueue<>(),
                        Thread.ofPlatform().name("runink-iceberg").daemon().factory());
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /** Makes an update use the pool, and returns it. */
    public static <T extends SnapshotUpdate<T>> T of(T update) {
        return update.scanManifestsWith(POOL).writeManifestsWith(POOL, THREADS);
    }
}
