package io.runink.slice.sink;

import io.runink.support.Sha256;
import java.lang.ref.SoftReference;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Computes the digest of an output in the background. A Parquet sink writes a row group at once,
 * and all slices before it would wait while that is digested. Only one thread may call it.
 */
final class OutputDigest {

    private static final int BLOCK_BYTES = 128 << 10;

    /** The blocks that wait in the whole process: one row group of the default size. */
    private static final Semaphore WAITING = new Semaphore((16 << 20) / BLOCK_BYTES);

    /** Smaller outputs are digested faster than a thread starts. */
    private static final long DIRECT_BYTES = 4 << 20;

    private static final long IDLE_MILLIS = 200;

    private final MessageDigest sha256 = Sha256.create();

    /** The references are soft, so that the blocks do not take memory that a sink needs. */
    private final Queue<SoftReference<byte[]>> spare = new ConcurrentLinkedQueue<>();

    /** Its thread also ends when it is idle, because a failed output is never finished. */
    private final ExecutorService thread =
            new ThreadPoolExecutor(
                    0,
                    1,
                    IDLE_MILLIS,
                    TimeUnit.MILLISECONDS,
                    new LinkedBlockingQueue<>(),
                    Thread.ofPlatform().daemon().name("runink-digest").factory());

    private CompletableFuture<Void> last = CompletableFuture.allOf();
    private long bytes;

    /** Adds bytes, which the caller may overwrite afterward. */
    void update(byte[] from, int offset, int length) {
        for (int done = 0; done < length; done += BLOCK_BYTES) {
            add(from, offset + done, Math.min(BLOCK_BYTES, length - done));
        }
    }

    private void add(byte[] from, int offset, int length) {
        bytes += length;
        byte[] block = bytes > DIRECT_BYTES ? block() : null;
        if (block == null) {
            last.join();
            sha256.update(from, offset, length);
            return;
        }
        System.arraycopy(from, offset, block, 0, length);
        WAITING.acquireUninterruptibly();
        last =
                CompletableFuture.runAsync(
                        () -> {
                            sha256.update(block, 0, length);
                            WAITING.release();
                            spare.add(new SoftReference<>(block));
                        },
                        thread);
    }

    /**
     * Returns null if there is no other CPU, or if a new block would be in the last third of the
     * heap.
     */
    private byte @Nullable [] block() {
        SoftReference<byte[]> reused = spare.poll();
        if (reused != null) {
            return reused.get();
        }
        Runtime runtime = Runtime.getRuntime();
        return runtime.availableProcessors() > 1
                        && runtime.totalMemory() - runtime.freeMemory()
                                < runtime.maxMemory() / 3 * 2
                ? new byte[BLOCK_BYTES]
                : null;
    }

    /** Returns the SHA-256 in hexadecimal. Call once, at the end. */
    String finish() {
        last.join();
        thread.shutdown();
        return HexFormat.of().formatHex(sha256.digest());
    }
}
