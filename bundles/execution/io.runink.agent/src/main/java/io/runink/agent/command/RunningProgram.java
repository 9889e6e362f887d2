package io.runink.agent.command;

import io.runink.api.plan.Resources;
import io.runink.spi.isolation.SliceExit;
import io.runink.spi.isolation.SliceProcess;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A started program. It is killed if its home and scratch directory exceed their limit. */
public final class RunningProgram implements AutoCloseable {

    /** A disk that writes 1 GB/s can exceed the limit by 250 MB in this time. */
    private static final long MEASURE_MILLIS = 250;

    /** The limit if the plan has no scratch space: the size of a sandbox's {@code /tmp}. */
    private static final long SCRATCH_BYTES_MIN = 16L * 1024 * 1024;

    private final SliceProcess process;
    private final ProgramDirectories directories;
    private final long scratchBytes;
    private volatile boolean outOfSpace;

    private RunningProgram(SliceProcess process, ProgramDirectories directories, long bytes) {
        this.process = process;
        this.directories = directories;
        this.scratchBytes = bytes;
    }

    /** Returns the limit on the size of a program's home and scratch directory. */
    static long limit(ProgramRequest request) {
        long planned = request.resources.scratchBytes();
        // Outside a sandbox, a command can write anywhere, and expects to keep caches in its home.
        return planned == 0 && !request.sandboxed()
                ? Resources.SCRATCH_STANDARD
                : Math.max(planned, SCRATCH_BYTES_MIN);
    }

    static RunningProgram watch(SliceProcess process, ProgramDirectories directories, long bytes) {
        RunningProgram program = new RunningProgram(process, directories, bytes);
        Thread.ofPlatform().daemon().name("program-" + process.pid()).start(program::monitor);
        return program;
    }

    private void monitor() {
        while (!process.exit()
                .handle((_, _) -> true)
                .completeOnTimeout(false, MEASURE_MILLIS, TimeUnit.MILLISECONDS)
                .join()) {
            if (directories.exceeds(scratchBytes)) {
                outOfSpace = true;
                process.kill();
            }
        }
        directories.remove();
    }

    /** Returns a future that completes when the program has exited. */
    public CompletableFuture<SliceExit> exit() {
        return process.exit();
    }

    /** Returns whether it was killed for exceeding {@link #scratchBytes}. */
    public boolean outOfSpace() {
        return outOfSpace;
    }

    /** Returns the limit on the size of its home and scratch directory. */
    public long scratchBytes() {
        return scratchBytes;
    }

    /** Kills the program and its descendants. */
    public void kill() {
        process.kill();
    }

    /** Kills the program if it is running, and removes its directories. */
    @Override
    public void close() {
        try {
            process.close();
        } finally {
            directories.remove();
        }
    }
}
