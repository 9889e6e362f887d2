package io.runink.agent.scratch;

import io.runink.api.slice.Claim;
import io.runink.api.slice.Endpoint;
import io.runink.api.slice.SliceUsage;
import io.runink.spi.isolation.ControlChannel;
import io.runink.spi.isolation.ReleaseCheck;
import io.runink.spi.isolation.SliceExit;
import io.runink.spi.isolation.SliceProcess;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;

/**
 * A process with a scratch directory. The process is killed if the directory exceeds its limit, and
 * the directory is removed when the process exits.
 */
public final class ScratchProcess implements SliceProcess {

    /** A disk that writes 1 GB/s can exceed the limit by 250 MB in this time. */
    private static final long MEASURE_MILLIS = 250;

    /** A process may write nothing without a claim. */
    private static final Limit NOTHING = new Limit(0, () -> {});

    private final SliceProcess process;
    private final ScratchDirectory directory;
    private final String inside;
    private final Object removal = new Object();

    private volatile Limit limit = NOTHING;

    private record Limit(long bytes, Runnable exceeded) {}

    private ScratchProcess(SliceProcess process, ScratchDirectory directory, String inside) {
        this.process = process;
        this.directory = directory;
        this.inside = inside;
    }

    /**
     * Starts monitoring a process.
     *
     * @param inside the path at which the process sees the directory
     */
    public static ScratchProcess of(
            SliceProcess process, ScratchDirectory directory, String inside) {
        ScratchProcess monitored = new ScratchProcess(process, directory, inside);
        Thread.ofPlatform().daemon().name("scratch-" + process.pid()).start(monitored::monitor);
        return monitored;
    }

    /**
     * Sets the limit to the scratch space of a claim, and returns the claim with the directory.
     *
     * @param exceeded called before the process is killed for exceeding the limit
     */
    public Claim grant(Claim claim, Runnable exceeded) {
        limit = new Limit(claim.slice().resources().scratchBytes(), exceeded);
        return claim.withEndpoints(claim.endpoints().stream().map(this::located).toList());
    }

    private Endpoint located(Endpoint endpoint) {
        return endpoint.role() == Endpoint.Role.SPILL
                ? new Endpoint(Endpoint.Role.SPILL, "", "", inside, endpoint.bytes())
                : endpoint;
    }

    private void monitor() {
        CompletableFuture<SliceExit> exit = process.exit();
        while (!exited(exit)) {
            Limit before = limit;
            // A claim may have raised the limit during the measurement.
            if (directory.exceeds(before.bytes()) && before.equals(limit)) {
                before.exceeded().run();
                process.kill();
            }
        }
        remove();
    }

    private static boolean exited(CompletableFuture<SliceExit> exit) {
        try {
            exit.get(MEASURE_MILLIS, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    private void remove() {
        synchronized (removal) {
            directory.remove();
        }
    }

    @Override
    public long pid() {
        return process.pid();
    }

    @Override
    public long uid() {
        return process.uid();
    }

    @Override
    public ControlChannel control() {
        return process.control();
    }

    @Override
    public CompletableFuture<SliceExit> exit() {
        return process.exit();
    }

    @Override
    public Optional<SliceUsage> usage() {
        return process.usage();
    }

    @Override
    public void awaited(boolean awaited) {
        process.awaited(awaited);
    }

    @Override
    public void filterOutput(UnaryOperator<String> filter) {
        process.filterOutput(filter);
    }

    @Override
    public void allowListening(List<String> addresses) {
        process.allowListening(addresses);
    }

    @Override
    public ReleaseCheck release(boolean builtIn, Set<String> relays) {
        ReleaseCheck check = process.release(builtIn, relays);
        if (check.passed()) {
            limit = NOTHING;
        }
        return check;
    }

    @Override
    public boolean frozen() {
        return process.frozen();
    }

    @Override
    public boolean resume() {
        return process.resume();
    }

    @Override
    public void kill() {
        process.kill();
    }

    /** Returns only after the directory is removed, because the kernel may exit next. */
    @Override
    public void close() {
        try {
            process.close();
        } finally {
            remove();
        }
    }
}
