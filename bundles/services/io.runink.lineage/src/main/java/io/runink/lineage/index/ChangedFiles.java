package io.runink.lineage.index;

import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_MODIFY;
import static java.nio.file.StandardWatchEventKinds.OVERFLOW;

import java.io.IOException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Reports which files of a directory have changed, so that a million need not be listed for each
 * query. Notifications arrive late but in order. A query therefore touches a marker in the
 * directory, and waits for that notification.
 */
final class ChangedFiles implements AutoCloseable {

    private static final long MARKER_SECONDS = 5;

    /** Limits the memory of a server that is rarely queried. */
    private static final int NAMES_MAX = 100_000;

    private final WatchService watch;
    private final Path marker;
    private final Semaphore marked = new Semaphore(0);
    private Set<String> names = new HashSet<>();
    private volatile boolean lost;

    private ChangedFiles(WatchService watch, Path marker) {
        this.watch = watch;
        this.marker = marker;
    }

    /**
     * Starts watching; empty if that is impossible, for example at the system's limit of watches.
     *
     * @param marker a subdirectory of the watched directory, which is created if necessary
     */
    static Optional<ChangedFiles> watch(Path marker) {
        ChangedFiles changes = null;
        try {
            Files.createDirectories(marker);
            changes = new ChangedFiles(marker.getFileSystem().newWatchService(), marker);
            marker.resolveSibling("")
                    .register(changes.watch, ENTRY_CREATE, ENTRY_MODIFY, ENTRY_DELETE);
            Thread.ofPlatform().daemon().name("lineage-index").start(changes::follow);
            return Optional.of(changes);
        } catch (IOException e) {
            Optional.ofNullable(changes).ifPresent(ChangedFiles::close);
            return Optional.empty();
        }
    }

    private void follow() {
        try {
            WatchKey key;
            do {
                key = watch.take();
            } while (add(key.pollEvents()) && key.reset());
        } catch (InterruptedException | ClosedWatchServiceException e) {
            // The index has been closed.
        } finally {
            lost = true;
            marked.release();
            close();
        }
    }

    /** Returns false if changes have been missed. */
    private synchronized boolean add(List<WatchEvent<?>> events) {
        if (names.size() > NAMES_MAX
                || events.stream().anyMatch(it -> it.kind().equals(OVERFLOW))) {
            return false;
        }
        events.forEach(it -> names.add(String.valueOf(it.context())));
        if (names.remove(String.valueOf(marker.getFileName()))) {
            marked.release();
        }
        return true;
    }

    /** Returns the names that have changed since the last call; empty if they are unknown. */
    Optional<Set<String>> take() {
        marked.drainPermits();
        try {
            if (lost
                    || !marker.toFile().setLastModified(System.currentTimeMillis())
                    || !marked.tryAcquire(MARKER_SECONDS, TimeUnit.SECONDS)
                    || lost) {
                return Optional.empty();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
        synchronized (this) {
            Set<String> changed = names;
            names = new HashSet<>();
            return Optional.of(changed);
        }
    }

    @Override
    public void close() {
        try {
            watch.close();
        } catch (IOException e) {
            lost = true;
        }
    }
}
