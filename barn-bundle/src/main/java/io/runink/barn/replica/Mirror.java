package io.runink.barn.replica;

import static io.runink.barn.replica.FileVersion.live;

import io.runink.api.barn.BarnImage;
import io.runink.barn.state.decision.BarnError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the files of this home match the index. A file is touched only when its entry changes, so a
 * local change that is about to be published is not reverted. Transfers do not hold the lock.
 */
final class Mirror {

    private static final Logger LOG = LoggerFactory.getLogger(Mirror.class);

    /** Limits the requests for a file that no node provides. */
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** Fresh changes wait at most this long for a node that is catching up on older ones. */
    private static final long PASS_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final Duration PATIENCE = Duration.ofSeconds(5);

    /** Shorter, so that a lost file and a silent node together do not delay other files. */
    private static final Duration RETRY_PATIENCE = Duration.ofSeconds(1);

    private final Path home;
    private final Blobs blobs;
    private final BlobTransfer transfer;

    private FileIndex index = FileIndex.EMPTY;

    /** The paths whose local files may differ from their entries. */
    private final SortedSet<String> stale = new TreeSet<>();

    /** When each stale file last could not be copied, from {@link System#nanoTime}. */
    private final Map<String, Long> failed = new HashMap<>();

    /** The paths that a thread is changing or publishing, which are not replaced meanwhile. */
    private final Map<String, Thread> held = new HashMap<>();

    /** The files to import, which are not replaced before they are compared with their entries. */
    private final Set<String> imports = new HashSet<>();

    Mirror(Path home, Blobs blobs, BlobTransfer transfer) {
        this.home = home;
        this.blobs = blobs;
        this.transfer = transfer;
    }

    synchronized FileIndex index() {
        return index;
    }

    /** Adopts the index of an image, unless a later one is known. */
    FileIndex refresh(BarnImage image) throws IOException {
        FileIndex known = index();
        if (image.revision() <= known.revision()) {
            return known;
        }
        List<Segment> segments = FileIndex.segments(image);
        return adopt(
                FileIndex.of(
                        image,
                        segments.equals(known.segments()) ? known.older() : load(segments, image)));
    }

    private synchronized FileIndex adopt(FileIndex next) {
        if (next.revision() <= index.revision()) {
            return index;
        }
        for (String path : next.changedSince(index)) {
            boolean expiredDeletion = next.get(path) == null && !live(index.get(path));
            if (!expiredDeletion) {
                stale.add(path);
                failed.remove(path);
            }
        }
        index = next;
        notifyAll();
        return index;
    }

    private SortedMap<String, FileVersion> load(List<Segment> segments, BarnImage image)
            throws IOException {
        SortedMap<String, FileVersion> files = new TreeMap<>();
        String store = image.governance().facts().getOrDefault(FileIndex.STORE, "");
        // Two threads must not install the same blob.
        synchronized (blobs) {
            for (Segment segment : segments) {
                String path = segment.path();
                if (!segment.version().isContentOf(home.resolve(path))) {
                    if (!transfer.fetch(
                            path, segment.version(), store, PATIENCE, new HashSet<>())) {
                        throw notCurrent(path);
                    }
                    blobs.install(path, segment.version());
                }
                segment.readInto(files, home);
            }
        }
        return files;
    }

    static RuntimeException notCurrent(String path) {
        return BarnError.NOT_CURRENT.exception(
                "this node does not have the current version of '" + path + "'",
                "see 'runi barn status', and try again");
    }

    /** Copies or deletes the stale files that are due: deletions first, then the newest files. */
    void apply() {
        Set<String> retries;
        List<String> due;
        FileIndex known;
        synchronized (this) {
            retries = Set.copyOf(failed.keySet());
            due = new ArrayList<>(stale.stream().filter(this::due).toList());
            known = index;
        }
        due.sort(
                Comparator.<String, Boolean>comparing(retries::contains)
                        .thenComparingLong(it -> urgency(known.get(it))));
        Set<String> silent = new HashSet<>();
        long start = System.nanoTime();
        for (String path : due) {
            if (Thread.currentThread().isInterrupted() || System.nanoTime() - start > PASS_NANOS) {
                return;
            }
            FileVersion version = index().get(path);
            Duration patience = retries.contains(path) ? RETRY_PATIENCE : PATIENCE;
            try {
                if (version == null
                        || version.deleted()
                        || version.isContentOf(home.resolve(path))) {
                    replace(path, version, false, true);
                } else {
                    replace(
                            path,
                            version,
                            true,
                            transfer.fetch(path, version, known.store(), patience, silent));
                }
            } catch (IOException e) {
                if (fail(path)) {
                    LOG.warn("'{}' cannot be copied to this node: {}", path, e.toString());
                }
            }
        }
    }

    private static long urgency(@Nullable FileVersion version) {
        return version == null || version.deleted() ? Long.MIN_VALUE : -version.modified();
    }

    private boolean due(String path) {
        Long last = failed.get(path);
        return holder(path) == null
                && !imports.contains(path)
                && (last == null || System.nanoTime() - last >= RETRY_NANOS);
    }

    private synchronized void replace(
            String path, @Nullable FileVersion version, boolean fetched, boolean available)
            throws IOException {
        if (!Objects.equals(version, index.get(path))) {
            if (version != null) {
                blobs.discard(path, version);
            }
            return;
        }
        if (holder(path) != null || !stale.contains(path)) {
            return;
        }
        if (version == null || version.deleted() || !available) {
            // An outdated file is deleted even without its successor: it may contain erased rows.
            delete(home.resolve(path));
        } else if (fetched) {
            blobs.install(path, version);
        } else if (version.matches(home.resolve(path))) {
            blobs.discard(path, version);
        } else {
            // A failed change has modified it since it was compared.
            return;
        }
        if (available) {
            current(path);
        } else if (fail(path)) {
            LOG.warn("no node that responds has a copy of '{}'", path);
        }
    }

    private void delete(Path file) throws IOException {
        Path directory = file.resolveSibling("");
        if (Files.deleteIfExists(file)
                && !ReplicatedPaths.DIRECTORIES.contains(home.relativize(directory).toString())) {
            // This fails until the last file of the directory has been deleted.
            boolean _ = directory.toFile().delete();
        }
    }

    /** Records a failed copy, and returns whether it is the first. */
    private synchronized boolean fail(String path) {
        notifyAll();
        return failed.put(path, System.nanoTime()) == null;
    }

    /** Returns whether no file of a directory differs from the adopted index. */
    synchronized boolean isCurrent(String directory) {
        return stale.stream().noneMatch(it -> it.startsWith(directory + "/"));
    }

    /** Records that the local file is the listed version, or a later one. */
    synchronized void current(String path) {
        stale.remove(path);
        failed.remove(path);
        notifyAll();
    }

    /** Adopts the index after a publication. The local files may have grown since, as logs do. */
    void published(Map<String, FileVersion> versions, BarnImage image) throws IOException {
        refresh(image);
        synchronized (this) {
            versions.forEach((path, version) -> {
                if (version.equals(index.get(path))) {
                    current(path);
                }
            });
        }
    }

    /** Deletes the local files that differ from their entries, and schedules new copies. */
    void revert(Collection<String> paths) throws IOException {
        synchronized (this) {
            // Set first, so that they are repaired even if a deletion fails.
            stale.addAll(paths);
            notifyAll();
        }
        for (String path : paths) {
            FileVersion version = index().get(path);
            if (version == null || !version.isContentOf(home.resolve(path))) {
                delete(home.resolve(path));
            }
        }
    }

    synchronized void beginImport(Collection<String> paths) {
        imports.addAll(paths);
    }

    synchronized void endImport(Collection<String> paths) {
        paths.forEach(imports::remove);
        notifyAll();
    }

    synchronized List<String> imports() {
        return List.copyOf(imports);
    }

    /** Returns the listed files whose current versions this node does not have in any form. */
    List<String> lacking() {
        FileIndex known = index();
        List<String> lacking = new ArrayList<>(stale());
        lacking.removeIf(it -> {
            FileVersion version = known.get(it);
            // In this order, because installing moves the blob.
            return version == null
                    || version.deleted()
                    || Files.exists(blobs.of(it, version))
                    || !isStale(it);
        });
        return lacking;
    }

    /** See {@link Blobs#sweep}. */
    synchronized boolean sweep(Instant now) throws IOException {
        return blobs.sweep(
                index.epoch(),
                () -> {
                    Map<String, String> listed = index.blobs();
                    listed.values()
                            .removeIf(it ->
                                    !stale.contains(it)
                                            && holder(it) == null
                                            && !Segment.isPath(it));
                    return listed.keySet();
                },
                now);
    }

    synchronized boolean isStale(String path) {
        return stale.contains(path);
    }

    synchronized List<String> stale() {
        return List.copyOf(stale);
    }

    /** Waits until the files that are stale now have been tried; returns those that still are. */
    synchronized List<String> await(Duration timeout) throws InterruptedException {
        Set<String> waiting = new TreeSet<>(stale);
        await(
                timeout,
                () -> {
                    waiting.retainAll(stale);
                    return failed.keySet().containsAll(waiting);
                });
        return List.copyOf(waiting);
    }

    /** Waits until a file is due or the timeout has passed. */
    synchronized void awaitWork(Duration timeout) throws InterruptedException {
        await(timeout, () -> stale.stream().anyMatch(this::due));
    }

    private synchronized void await(Duration timeout, BooleanSupplier done)
            throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!done.getAsBoolean() && deadline - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
        }
    }

    /**
     * Gains exclusive access to files or directories, until {@link #release}.
     *
     * @return those that this thread did not hold yet
     */
    synchronized Set<String> hold(Set<String> paths) throws InterruptedException {
        Thread self = Thread.currentThread();
        Set<String> added = new TreeSet<>(paths);
        added.removeIf(it -> self.equals(holder(it)));
        while (added.stream().anyMatch(it -> holder(it) != null || containsHeld(it, self))) {
            wait();
        }
        added.forEach(it -> held.put(it, self));
        return added;
    }

    synchronized void release(Set<String> paths) {
        paths.forEach(held::remove);
        notifyAll();
    }

    private boolean containsHeld(String directory, Thread self) {
        return held.entrySet().stream()
                .anyMatch(it ->
                        !it.getValue().equals(self) && it.getKey().startsWith(directory + "/"));
    }

    private @Nullable Thread holder(String path) {
        int slash = path.lastIndexOf('/');
        return held.containsKey(path) || slash < 0
                ? held.get(path)
                : holder(path.substring(0, slash));
    }
}
