package io.runink.agent.slice;

import io.runink.agent.egress.RetainedRelays;
import io.runink.api.error.RuninkException;
import io.runink.api.slice.LiveSlice;
import io.runink.api.slice.SliceMessage;
import io.runink.json.Json;
import io.runink.spi.isolation.SliceExit;
import io.runink.spi.isolation.SliceProcess;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A slice process throughout its life cycle. It serves one claim at a time. */
public final class PooledSlice implements AutoCloseable {

    private final String name;
    private final SliceLauncher.Shape shape;
    private final Instant since;
    private final CompletableFuture<SliceProcess> process;

    /** Completes with true when the slice has warmed up, or with false if it ends first. */
    private final CompletableFuture<Boolean> warm = new CompletableFuture<>();

    private final CountDownLatch drained = new CountDownLatch(1);
    private final RetainedRelays relays = new RetainedRelays();

    /** Handles the next message, and returns false if it is illegal. */
    private volatile Predicate<SliceMessage> listener = this::beforeClaim;

    /** One callback, because a future would retain those of all claims until the process exits. */
    private volatile Consumer<SliceExit> ended = _ -> {};

    private volatile @Nullable SliceExit exit;
    private volatile LiveSlice.State state = LiveSlice.State.STARTING;
    private volatile Work work;
    private volatile boolean ahead;
    private volatile boolean warming;
    private volatile boolean retired;

    /**
     * The current or last claim.
     *
     * @param herd before the first claim, the herd that the slice is reserved for, if any
     * @param key null if the slice serves no further claim
     * @param number the number of claims so far
     * @param nanos the time of the claim
     */
    private record Work(
            String herd,
            String run,
            String slice,
            @Nullable ReuseKey key,
            int number,
            long nanos) {}

    /**
     * Creates a starting slice.
     *
     * @param keptFor the herd that it is reserved for; empty for any herd
     */
    PooledSlice(
            String name,
            SliceLauncher.Shape shape,
            String keptFor,
            Instant since,
            CompletableFuture<SliceProcess> process) {
        this.name = name;
        this.shape = shape;
        this.since = since;
        this.process = process;
        this.work = new Work(keptFor, "", "", null, 0, 0);
        CompletableFuture<SliceProcess> _ =
                process.whenComplete((started, failure) -> {
                    if (started == null) {
                        warm.complete(false);
                    } else {
                        Thread.ofPlatform()
                                .daemon()
                                .name("slice-link-" + name)
                                .start(() -> read(started));
                        CompletableFuture<SliceExit> _ =
                                started.exit().whenComplete((end, _) -> exited(end));
                    }
                });
    }

    private void read(SliceProcess started) {
        try {
            Optional<byte[]> message = started.control().receive();
            while (message.isPresent()
                    && listener.test(Json.read(message.get(), SliceMessage.class))) {
                message = started.control().receive();
            }
            if (message.isPresent()) {
                started.kill();
            }
        } catch (RuntimeException e) {
            // The channel was closed during the read, or the slice is hostile or faulty.
            started.kill();
        } finally {
            warm.complete(false);
            drained.countDown();
        }
    }

    private boolean beforeClaim(SliceMessage message) {
        if (message instanceof SliceMessage.Parked) {
            warm.complete(true);
        }
        return message instanceof SliceMessage.Ready || message instanceof SliceMessage.Parked;
    }

    /** Passes all further messages to a listener, which returns false for an illegal one. */
    void listen(Predicate<SliceMessage> next) {
        listener = next;
    }

    /** Sets the callback for the exit of the process, in place of that of the last claim. */
    void onEnd(Consumer<SliceExit> callback) {
        ended = callback;
        SliceExit end = exit;
        if (end != null) {
            callback.accept(end);
        }
    }

    private void exited(@Nullable SliceExit end) {
        // An exit status that cannot be read counts as an internal error.
        SliceExit known = end == null ? new SliceExit(70, 0, false, 0) : end;
        exit = known;
        relays.close();
        ended.accept(known);
    }

    /** Waits briefly until all messages of a slice that has exited are handled. */
    void awaitLastMessage() throws InterruptedException {
        boolean _ = drained.await(5, TimeUnit.SECONDS);
    }

    public SliceLauncher.Shape shape() {
        return shape;
    }

    String name() {
        return name;
    }

    Instant since() {
        return since;
    }

    /** Returns the herd that the slice is bound to or reserved for; empty for any herd. */
    String herd() {
        return work.herd();
    }

    /** Returns the key of further claims; empty if the slice serves no further claim. */
    Optional<ReuseKey> key() {
        return retired ? Optional.empty() : Optional.ofNullable(work.key());
    }

    /** Returns whether the slice has a matching permission to retain connections. */
    boolean retains(Predicate<Retention> which) {
        return Optional.ofNullable(work.key()).map(ReuseKey::retention).filter(which).isPresent();
    }

    /** Returns the relays that end with the process; none unless it has a {@link Retention}. */
    RetainedRelays relays() {
        return relays;
    }

    /** Lets an idle slice continue, unless it has died, woken up or lost a connection. */
    boolean resume() {
        return relays.intact() && process.join().resume();
    }

    /** Returns the number of claims so far, including the current one. */
    int claims() {
        return work.number();
    }

    /** Prevents any further claim. */
    void retire() {
        retired = true;
    }

    /** Returns a future that completes when the process can receive a claim. */
    CompletableFuture<SliceProcess> process() {
        return process;
    }

    /** Marks the slice as warm. It must be in the pool, so that parked implies claimable. */
    void park() {
        state = LiveSlice.State.PARKED;
    }

    /** Marks the slice as frozen between two claims. */
    void idle() {
        state = LiveSlice.State.IDLE;
        ended = _ -> {};
        ahead = true;
    }

    /** Marks the slice as started ahead of its claim. */
    PooledSlice startedAhead() {
        ahead = true;
        return this;
    }

    /** Returns whether the slice was started ahead of its claim, and so may have died unnoticed. */
    public boolean wasStartedAhead() {
        return ahead;
    }

    /** Returns whether the slice has been launched, and has been neither claimed nor warmed up. */
    boolean awaitsWarmUp() {
        return state == LiveSlice.State.STARTING && !warming && process.isDone() && !ended();
    }

    /** Returns whether the process is still being launched. */
    boolean launching() {
        return !process.isDone();
    }

    /** Returns whether the slice is warming up. */
    boolean warming() {
        return state == LiveSlice.State.STARTING && warming;
    }

    /** Starts the warm-up at low priority. The pool's lock orders this before any claim. */
    void warmUp() {
        warming = true;
        SliceProcess started = process.join();
        started.awaited(false);
        try {
            started.control().send(Json.bytes(new SliceMessage.WarmUp()), List.of());
        } catch (RuninkException e) {
            // The slice has died. Its claim fails in the same way, and gets a new slice.
            started.kill();
        }
    }

    /** Returns a future of true when the slice is warm, or of false if it exits first. */
    CompletableFuture<Boolean> warm() {
        return warm.copy();
    }

    /** Returns whether the process has exited or could not start. */
    boolean ended() {
        return process.isCompletedExceptionally() || exit != null;
    }

    /** Returns whether the slice is executing a run that claimed it after the given time. */
    boolean workingSince(long nanos) {
        return working() && work.nanos() - nanos > 0;
    }

    /** Returns whether the slice is executing a run. */
    boolean working() {
        return state == LiveSlice.State.WORKING;
    }

    /** Returns whether the slice is warm and waiting for its first claim. */
    boolean parked() {
        return state == LiveSlice.State.PARKED;
    }

    /**
     * Binds the slice to the run that claims it.
     *
     * @param key null if the slice serves no further claim
     */
    PooledSlice claimed(String herd, String run, String slice, @Nullable ReuseKey key) {
        work = new Work(herd, run, slice, key, work.number() + 1, System.nanoTime());
        state = LiveSlice.State.WORKING;
        if (warming) {
            process.join().awaited(true);
        }
        return this;
    }

    /** Returns the state of the slice, if its process is running. */
    Optional<LiveSlice> live() {
        if (!process.isDone() || ended()) {
            return Optional.empty();
        }
        SliceProcess started = process.join();
        Work now = work;
        return Optional.of(
                new LiveSlice(
                        name,
                        state,
                        now.herd(),
                        working() ? now.run() : "",
                        now.slice(),
                        shape.jars().stream().map(it -> it.plugin() + " " + it.version()).toList(),
                        started.pid(),
                        started.uid(),
                        shape.isolation(),
                        shape.resources(),
                        started.usage().orElse(null),
                        since,
                        now.number(),
                        relays.count()));
    }

    /** Terminates the slice, after waiting for it to start. */
    @Override
    public void close() {
        process.thenAccept(SliceProcess::close)
                .exceptionally(failure -> {
                    // It never started, or cleanup failed. The launcher removes leftovers at its
                    // next start.
                    return null;
                })
                .join();
    }
}
