package io.runink.lineage.delivery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Watches the event directory and reports which runs have new events. */
final class EventFileWatcher implements AutoCloseable {

    private static final String ENDING = ".jsonl";

    /** Polling interval if the system cannot watch any more directories. */
    private static final Duration LOOK = Duration.ofSeconds(10);

    private final @Nullable WatchService watch;

    EventFileWatcher(Path folder) throws IOException {
        Files.createDirectories(folder);
        watch = watch(folder);
    }

    private static @Nullable WatchService watch(Path folder) {
        try {
            WatchService watch = folder.getFileSystem().newWatchService();
            folder.register(
                    watch,
                    StandardWatchEventKinds.ENTRY_CREATE,
                    StandardWatchEventKinds.ENTRY_MODIFY);
            return watch;
        } catch (IOException e) {
            return null;
        }
    }

    /**
     * Waits for new events.
     *
     * @param least the minimum time to wait
     * @param most the maximum time to wait if there are no new events
     * @return the runs with new events, or an empty optional if all runs must be checked
     */
    Optional<Set<String>> next(Duration least, Duration most) throws InterruptedException {
        if (watch == null) {
            Thread.sleep(least.compareTo(LOOK) > 0 ? least : LOOK);
            return Optional.empty();
        }
        long start = System.nanoTime();
        Set<String> runs = new HashSet<>();
        boolean all = false;
        while (true) {
            long passed = System.nanoTime() - start;
            boolean news = all || !runs.isEmpty();
            long left = (news ? least : most).toNanos() - passed;
            if (left <= 0) {
                return all ? Optional.empty() : Optional.of(runs);
            }
            WatchKey key = watch.poll(left, TimeUnit.NANOSECONDS);
            if (key != null) {
                for (WatchEvent<?> event : key.pollEvents()) {
                    all |= event.kind().equals(StandardWatchEventKinds.OVERFLOW);
                    String name = String.valueOf(event.context());
                    if (name.endsWith(ENDING) && !name.startsWith(".")) {
                        runs.add(name.substring(0, name.length() - ENDING.length()));
                    }
                }
                key.reset();
            }
        }
    }

    @Override
    public void close() throws IOException {
        if (watch != null) {
            watch.close();
        }
    }
}
