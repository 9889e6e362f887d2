package io.runink.slice.digest;

import io.runink.api.run.RunReport;
import io.runink.support.Sha256;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Computes a file's digest on a dedicated thread while another thread reads the file. It stays
 * close to the reader's position, so that a file larger than memory is not read from disk twice.
 */
final class FileDigest {

    /** Digesting a file of this size is faster than starting a thread. */
    private static final int CHUNK_BYTES = 256 * 1024;

    /** More than the reader consumes between two checks of its position. */
    private static final long AHEAD_BYTES_MAX = 64L << 20;

    private static final long LOOK_NANOS = 20_000_000;

    private final FileChannel channel;
    private final MessageDigest sha256 = Sha256.create();
    private final ByteBuffer chunk;
    private final @Nullable Thread thread;
    private volatile boolean finishing;
    private long bytes;
    private @Nullable IOException failure;

    private FileDigest(FileChannel channel, long size) {
        this.channel = channel;
        this.chunk = ByteBuffer.allocate(Math.clamp(size, 1, CHUNK_BYTES));
        this.thread =
                size <= CHUNK_BYTES
                        ? null
                        : Thread.ofPlatform()
                                .daemon()
                                .name("runink-digest")
                                .unstarted(this::digest);
    }

    /** Starts computing the digest of a file. */
    static FileDigest start(FileChannel channel) throws IOException {
        FileDigest digest = new FileDigest(channel, channel.size());
        if (digest.thread != null) {
            digest.thread.start();
        }
        return digest;
    }

    private void digest() {
        try {
            while (channel.read(chunk.clear(), bytes) > 0) {
                sha256.update(chunk.flip());
                bytes += chunk.limit();
                awaitReader();
            }
        } catch (IOException e) {
            failure = e;
        }
    }

    /** Waits for the reader, unless it uses positional reads, which leave the position at 0. */
    private void awaitReader() throws IOException {
        while (!finishing
                && bytes > AHEAD_BYTES_MAX
                && channel.position() > 0
                && bytes > channel.position() + AHEAD_BYTES_MAX) {
            LockSupport.parkNanos(LOOK_NANOS);
        }
    }

    /**
     * Completes the digest of the whole file. Call after the reader has finished.
     *
     * @param name the file's name
     */
    RunReport.InputFile finish(String name) throws IOException {
        finishing = true;
        if (thread == null) {
            digest();
        } else {
            LockSupport.unpark(thread);
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException(
                        "interrupted while computing the digest of a file");
            }
        }
        if (failure != null) {
            throw failure;
        }
        return new RunReport.InputFile(name, bytes, HexFormat.of().formatHex(sha256.digest()));
    }
}
