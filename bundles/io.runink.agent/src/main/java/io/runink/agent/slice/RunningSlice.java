package io.runink.agent.slice;

import io.runink.agent.grant.Grants;
import io.runink.api.error.RuninkException;
import io.runink.api.plan.SlicePlan;
import io.runink.api.slice.Claim;
import io.runink.api.slice.SliceMessage;
import io.runink.json.Json;
import io.runink.spi.isolation.SliceExit;
import io.runink.spi.isolation.SliceProcess;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** One slice of a run: its process, its control channel, and its last messages. */
public final class RunningSlice implements AutoCloseable {

    private final SlicePlan plan;
    private final PooledSlice slice;
    private final SliceProcess process;
    private volatile List<SliceMessage.Figures> figures = List.of();
    private volatile SliceMessage.@Nullable Prepared prepared;
    private volatile SliceMessage.@Nullable Failed failed;
    private volatile boolean worked;

    /** A slice that has started. */
    public RunningSlice(SlicePlan plan, PooledSlice slice) {
        this.plan = plan;
        this.slice = slice;
        this.process = slice.process().join();
    }

    public PooledSlice slice() {
        return slice;
    }

    /** The state of a slice, or of the command beside it, has changed. */
    public record Event(String slice) {}

    /**
     * Sends the claim, and begins to receive messages.
     *
     * @param events told after every message and after the end
     */
    public void claim(Claim claim, List<Grants.Grant> grants, BlockingQueue<Event> events) {
        Thread.ofPlatform().daemon().name("slice-link-" + plan.name()).start(() -> listen(events));
        CompletableFuture<Void> _ =
                process.exit().thenRun(() -> events.add(new Event(plan.name())));
        process.control()
                .send(Json.bytes(claim), grants.stream().map(Grants.Grant::descriptor).toList());
    }

    private void listen(BlockingQueue<Event> events) {
        for (byte[] early : slice.early()) {
            if (!handle(early)) {
                process.kill();
                return;
            }
            events.add(new Event(plan.name()));
        }
        while (true) {
            Optional<byte[]> message;
            try {
                message = process.control().receive();
            } catch (RuninkException e) {
                // Closed under the reader, since the run is over; or an invalid message.
                process.kill();
                return;
            }
            if (message.isEmpty()) {
                return;
            }
            if (!handle(message.get())) {
                process.kill();
                return;
            }
            events.add(new Event(plan.name()));
        }
    }

    /** Handles a message; false if a slice must not send it: it is hostile or broken. */
    private boolean handle(byte[] bytes) {
        SliceMessage message;
        try {
            message = Json.read(bytes, SliceMessage.class);
        } catch (IllegalArgumentException e) {
            return false;
        }
        return switch (message) {
            case SliceMessage.Ready ready -> true;
            case SliceMessage.Parked parked -> true;
            case SliceMessage.Working _ -> {
                worked = true;
                yield true;
            }
            case SliceMessage.Progress progress -> {
                figures = progress.nodes();
                yield true;
            }
            case SliceMessage.Prepared done -> {
                figures = done.nodes();
                prepared = done;
                yield true;
            }
            case SliceMessage.Failed broken -> {
                failed = broken;
                yield true;
            }
            case SliceMessage.Commit _, SliceMessage.Leave _, SliceMessage.Abort _ -> false;
        };
    }

    /** Tells it the outcome of the run. One that has died already does not matter any more. */
    public void tell(SliceMessage message) {
        try {
            process.control().send(Json.bytes(message), List.of());
        } catch (RuninkException e) {
            process.kill();
        }
    }

    /** Waits for its end; kills it if it takes too long. */
    public SliceExit end(long millis) {
        try {
            return process.exit().get(millis, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            process.kill();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            process.kill();
        } catch (java.util.concurrent.ExecutionException e) {
            return new SliceExit(70, 0, false, 0);
        }
        return process.exit()
                .completeOnTimeout(new SliceExit(70, 0, false, 0), 5, TimeUnit.SECONDS)
                .join();
    }

    public SlicePlan plan() {
        return plan;
    }

    public SliceProcess process() {
        return process;
    }

    /** Whether its pipeline was built, so that its sinks may have begun to write. */
    public boolean worked() {
        return worked;
    }

    /** What is known of it now. */
    public SliceStatus status() {
        // First: of a slice that has ended, more may have been heard, but never less.
        SliceExit exit =
                process.exit().isDone() && !process.exit().isCompletedExceptionally()
                        ? process.exit().join()
                        : null;
        SliceMessage.Prepared done = prepared;
        return new SliceStatus(
                plan,
                process.pid(),
                process.uid(),
                slice.shape().isolation(),
                slice.shape().jars().stream().map(SliceLauncher.Jar::build).toList(),
                figures,
                done,
                failed,
                exit);
    }

    @Override
    public void close() {
        process.close();
    }
}
