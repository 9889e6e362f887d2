package io.runink.agent.slice;

import io.runink.spi.isolation.SliceProcess;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** All slices of a pool that have not exited. Starts and terminates them in the background. */
final class LiveProcesses {

    private final SliceLauncher starter;
    private final Clock clock;
    private final Consumer<PooledSlice> exited;
    private final Set<PooledSlice> all = ConcurrentHashMap.newKeySet();
    private final ExecutorService background =
            Executors.newThreadPerTaskExecutor(
                    Thread.ofPlatform().daemon().name("slice-start-", 0).factory());

    /**
     * Creates an empty set.
     *
     * @param exited called for each slice that has exited or could not start
     */
    LiveProcesses(SliceLauncher starter, Clock clock, Consumer<PooledSlice> exited) {
        this.starter = starter;
        this.clock = clock;
        this.exited = exited;
    }

    /**
     * Begins to start a slice.
     *
     * @param herd the herd that it is reserved for; empty for any herd
     */
    PooledSlice launch(SliceLauncher.Shape shape, String herd) {
        String name = starter.name();
        CompletableFuture<SliceProcess> process =
                CompletableFuture.supplyAsync(() -> starter.start(name, shape), background);
        PooledSlice slice = new PooledSlice(name, shape, herd, clock.instant(), process);
        all.add(slice);
        CompletableFuture<Void> _ =
                process.thenCompose(SliceProcess::exit)
                        .handle((exit, failure) -> {
                            all.remove(slice);
                            exited.accept(slice);
                            return null;
                        });
        return slice;
    }

    /** Begins to terminate slices that no run has claimed. */
    void terminate(List<PooledSlice> slices) {
        // The caller may be about to start another reader of the same change log.
        slices.forEach(it -> it.relays().close());
        slices.forEach(it -> background.execute(it::close));
    }

    Executor background() {
        return background;
    }

    Stream<PooledSlice> stream() {
        return all.stream();
    }

    long count(Predicate<PooledSlice> which) {
        return stream().filter(which).count();
    }

    /** Waits for the starts and terminations in progress. No others may follow. */
    void close(Duration timeout) {
        background.shutdown();
        try {
            boolean _ = background.awaitTermination(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        starter.close();
    }
}
