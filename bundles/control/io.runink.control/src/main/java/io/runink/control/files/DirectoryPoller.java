package io.runink.control.files;

import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Listing;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the directories in which deployments wait for files, once per interval regardless of the
 * number of deployments. File system notifications would be faster, but network file systems do not
 * send them, and the kernel drops them under load.
 */
public final class DirectoryPoller implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DirectoryPoller.class);

    private static final long INTERVAL = TimeUnit.SECONDS.toNanos(1);

    /** Limits scanning to 5% of a CPU; a directory of a million files takes seconds to list. */
    private static final int PAUSE_FACTOR = 19;

    /** An unresponsive file system must not block the others. */
    private static final int THREADS = 4;

    private final ScheduledExecutorService threads =
            Executors.newScheduledThreadPool(
                    THREADS, Thread.ofPlatform().daemon().name("runink-files-", 1).factory());
    private final Map<String, FileArrivals> watched = new ConcurrentHashMap<>();
    private volatile Runnable changed = () -> {};

    /** Sets the listener that is called after each scan that detects a change. */
    public void onChange(Runnable listener) {
        changed = listener;
    }

    /** Watches exactly these URIs and returns their last listings; empty before the first scan. */
    public Map<String, Listing> seen(Collection<String> uris) {
        watched.keySet().retainAll(uris);
        Map<String, Listing> seen = new HashMap<>();
        for (String uri : uris) {
            FileArrivals files = watched.get(uri);
            if (files == null) {
                DatasetUri.file(PartitionKey.pattern(uri))
                        .ifPresent(it -> start(uri, new FileArrivals(it.path())));
            } else {
                seen.put(uri, files.listing(System.nanoTime()));
            }
        }
        return seen;
    }

    private void start(String uri, FileArrivals files) {
        watched.put(uri, files);
        threads.execute(() -> look(uri, files, ""));
    }

    /** Scans a URI and schedules the next scan, as long as the URI is watched. */
    private void look(String uri, FileArrivals files, String trouble) {
        if (watched.get(uri) != files) {
            return;
        }
        long start = System.nanoTime();
        String now = "";
        try {
            if (files.look(start)) {
                changed.run();
            }
        } catch (IOException | UncheckedIOException e) {
            now = e.toString();
            if (!now.equals(trouble)) {
                LOG.warn("cannot scan for the files {}: {}", uri, now);
            }
        }
        String last = now;
        long pause = Math.max(INTERVAL, PAUSE_FACTOR * (System.nanoTime() - start));
        Future<?> _ = threads.schedule(() -> look(uri, files, last), pause, TimeUnit.NANOSECONDS);
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
