package io.runink.refresh.settled;

import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_MODIFY;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Provides the times and sizes of many files. Reading one takes 5 microseconds, so a server keeps
 * them while the kernel reports no change in their directory. Not thread-safe.
 *
 * <p>The kernel does not report a write through a memory mapping, or through a hard link that was
 * created after the file was read. Stamps therefore also expire.
 */
public final class FileStamps implements AutoCloseable {
    /** Fewer files are read in about a tenth of a second, which needs no watch. */
    public static final int UNWATCHED_MAX = 10_000;

    /** Other types, such as NFS, do not report the changes that other machines make. */
    private static final Set<String> LOCAL_TYPES =
            Set.of("ext2", "ext3", "ext4", "xfs", "btrfs", "zfs", "f2fs", "tmpfs", "overlay");

    /** The shortest life of a stamp. The longest is twice that, so that few expire at a time. */
    private static final long LIFE_NANOS = Duration.ofMinutes(15).toNanos();

    /** All processes of a user share a limit, which can be as low as 8,192. */
    static final int WATCHES_MAX = 2_000;

    private static final int MARKER_SECONDS = 2;

    /** A change discards the stamps whose names have the same hash modulo this. */
    private static final int BUCKETS = 256;

    /** More than the partitions that have a state. Collisions only cause further reads. */
    private static final int SLOTS = 2_048;

    /**
     * The status of a regular file.
     *
     * @param changed its status change time in nanoseconds
     * @param bytes -1 if it does not exist
     */
    record Stamp(long changed, long bytes) {
        boolean missing() {
            return bytes < 0;
        }
    }

    private record Kept(
            int partition,
            Stamp stamp,
            Directory directory,
            int bucket,
            int changes,
            long expiry) {}

    private final int unwatchedMax;
    private final Map<Path, Directory> directories = new HashMap<>();

    /** The number of changes in each bucket. Several paths can lead to one directory. */
    private final Map<WatchKey, int[]> changes = new HashMap<>();

    private final Map<Object, Sequence> sequences = new HashMap<>();
    private @Nullable WatchService watcher;
    private long round;
    private long now;
    private int requests;

    /** Creates stamps that are kept once an evaluation has needed more than a number of them. */
    public FileStamps(int unwatchedMax) {
        this.unwatchedMax = unwatchedMax;
    }

    /** Begins an evaluation, whose stamps reflect all earlier changes. */
    void begin() {
        sequences.values().removeIf(it -> it.used < round);
        directories.values().removeIf(it -> it.used < round);
        Set<WatchKey> unused = new HashSet<>(changes.keySet());
        directories.values().forEach(it -> unused.remove(it.key));
        unused.forEach(WatchKey::cancel);
        changes.keySet().removeAll(unused);
        boolean watching = watcher != null;
        if (requests <= unwatchedMax || !receiveChanges()) {
            close();
        } else if (!watching) {
            sequences.clear();
        }
        round++;
        requests = 0;
        now = System.nanoTime();
    }

    /** The kernel reports in order, so all earlier changes have arrived once a marker has. */
    private boolean receiveChanges() {
        try {
            WatchService service =
                    watcher == null ? FileSystems.getDefault().newWatchService() : watcher;
            watcher = service;
            Path folder = Files.createTempDirectory("runink-marker");
            Path file = folder.resolve("marker");
            try {
                WatchKey marker = folder.register(service, ENTRY_CREATE);
                Files.createFile(file);
                List<WatchKey> signalled = new ArrayList<>();
                WatchKey key = service.poll(MARKER_SECONDS, TimeUnit.SECONDS);
                while (key != null && !key.equals(marker)) {
                    signalled.add(key);
                    key = service.poll(MARKER_SECONDS, TimeUnit.SECONDS);
                }
                marker.cancel();
                signalled.forEach(this::count);
                return key != null;
            } finally {
                Files.deleteIfExists(file);
                Files.delete(folder);
            }
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void count(WatchKey key) {
        int[] counts = changes.getOrDefault(key, new int[BUCKETS]);
        for (WatchEvent<?> event : key.pollEvents()) {
            if (event.context() instanceof Path name) {
                counts[bucket(name)]++;
            } else {
                // Events were lost.
                Arrays.setAll(counts, it -> counts[it] + 1);
            }
        }
        key.reset();
    }

    private static int bucket(Path name) {
        return Math.floorMod(name.hashCode(), BUCKETS);
    }

    /** Returns the stamps of the files of one input. Equal keys must have equal paths. */
    Sequence sequence(Object key, IntFunction<Path> paths) {
        Sequence sequence = sequences.computeIfAbsent(key, _ -> new Sequence(paths));
        sequence.used = round;
        return sequence;
    }

    /** Forgets all stamps. It can still be used afterwards. */
    @Override
    public void close() {
        WatchService open = watcher;
        watcher = null;
        sequences.clear();
        directories.clear();
        changes.clear();
        try {
            if (open != null) {
                open.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** One file for each partition. */
    final class Sequence {
        private final IntFunction<Path> paths;
        private final @Nullable Kept[] kept = new Kept[watcher == null ? 1 : SLOTS];
        private long used;

        private Sequence(IntFunction<Path> paths) {
            this.paths = paths;
        }

        /** Returns null unless the path is missing, or is a regular file with no other name. */
        @Nullable Stamp of(int partition) {
            requests++;
            int slot = Math.floorMod(partition, kept.length);
            Kept known = kept[slot];
            if (known != null
                    && known.partition() == partition
                    && known.expiry() - now > 0
                    && known.directory().watched()
                    && known.directory().counts[known.bucket()] == known.changes()) {
                return known.stamp();
            }
            Path file = paths.apply(partition);
            // The watch must begin before the file is read.
            Directory directory = directory(Objects.requireNonNull(file.getParent()));
            Stamp stamp = read(file);
            int bucket = bucket(Objects.requireNonNull(file.getFileName()));
            kept[slot] =
                    stamp == null || directory == null
                            ? null
                            : new Kept(
                                    partition,
                                    stamp,
                                    directory,
                                    bucket,
                                    directory.counts[bucket],
                                    now
                                            + ThreadLocalRandom.current()
                                                    .nextLong(LIFE_NANOS, 2 * LIFE_NANOS));
            return stamp;
        }
    }

    private static @Nullable Stamp read(Path file) {
        try {
            Map<String, Object> status =
                    Files.readAttributes(
                            file, "unix:ctime,size,nlink,isRegularFile", LinkOption.NOFOLLOW_LINKS);
            return Boolean.TRUE.equals(status.get("isRegularFile"))
                            && Objects.equals(status.get("nlink"), 1)
                            && status.get("ctime") instanceof FileTime changed
                            && status.get("size") instanceof Long size
                    ? new Stamp(changed.to(TimeUnit.NANOSECONDS), size)
                    : null;
        } catch (NoSuchFileException e) {
            return new Stamp(0, -1);
        } catch (IOException e) {
            return null;
        }
    }

    /** Returns null if it cannot be watched. */
    private @Nullable Directory directory(Path path) {
        WatchService service = watcher;
        if (service == null) {
            return null;
        }
        Directory known = directories.get(path);
        if (known == null && directories.size() >= WATCHES_MAX) {
            return null;
        }
        if (known == null || !known.inPlace()) {
            known = new Directory(path, service);
            directories.put(path, known);
        }
        return known.watched() ? known : null;
    }

    private final class Directory {
        private final Path path;
        private final @Nullable Object identity;
        private final @Nullable WatchKey key;
        private final int[] counts;
        private long used = round;
        private boolean replaced;

        Directory(Path path, WatchService service) {
            this.path = path;
            this.identity = identity(path);
            this.key = identity == null ? null : watch(path, service);
            this.counts =
                    key == null ? new int[0] : changes.computeIfAbsent(key, _ -> new int[BUCKETS]);
        }

        boolean watched() {
            return key != null && inPlace();
        }

        /** A moved parent or a changed link leads to another directory without any event. */
        boolean inPlace() {
            if (used < round) {
                replaced |=
                        used < round - 1
                                || (key != null && !key.isValid())
                                || !Objects.equals(identity, identity(path));
                used = round;
            }
            return !replaced;
        }
    }

    private static @Nullable Object identity(Path directory) {
        try {
            return Files.readAttributes(directory, BasicFileAttributes.class).fileKey();
        } catch (IOException e) {
            return null;
        }
    }

    private static @Nullable WatchKey watch(Path directory, WatchService service) {
        try {
            return LOCAL_TYPES.contains(Files.getFileStore(directory).type())
                    ? directory.register(service, ENTRY_CREATE, ENTRY_DELETE, ENTRY_MODIFY)
                    : null;
        } catch (IOException e) {
            // The number of watches is limited.
            return null;
        }
    }
}
