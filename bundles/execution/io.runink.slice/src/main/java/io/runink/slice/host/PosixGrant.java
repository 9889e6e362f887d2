package io.runink.slice.host;

import io.runink.api.secret.SecretProvider;
import io.runink.posix.Posix;
import io.runink.posix.PosixError;
import io.runink.posix.Received;
import io.runink.slice.error.Failures;
import io.runink.spi.exchange.EdgeSocket;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.function.IntFunction;

/**
 * A descriptor received over the control channel. The operating system reuses the numbers of closed
 * descriptors, so the number is used only while this object still owns it.
 */
public final class PosixGrant implements Grant {

    private static final int SEND_MILLIS_MAX = 10_000;

    private final int descriptor;
    private final FileDescriptor adopted;

    /** The system calls in progress on the socket. The last one completes a deferred close. */
    private int calls;

    private boolean closed;

    public PosixGrant(int descriptor) {
        this.descriptor = descriptor;
        this.adopted = Posix.adopt(descriptor);
    }

    @Override
    public synchronized InputStream input() {
        return new FileInputStream(adopted) {
            @Override
            public void close() throws IOException {
                synchronized (PosixGrant.this) {
                    super.close();
                }
            }
        };
    }

    @Override
    public synchronized OutputStream output() {
        return new Written();
    }

    @Override
    public EdgeSocket socket() {
        return new EdgeSocket() {
            @Override
            public int descriptor() {
                return descriptor;
            }

            @Override
            public <T> T use(IntFunction<T> call) {
                acquire();
                try {
                    return call.apply(descriptor);
                } finally {
                    release();
                }
            }

            @Override
            public void close() {
                PosixGrant.this.close();
            }
        };
    }

    /**
     * The threads of a failed claim can outlive it, and must not receive another run's messages.
     */
    private synchronized void acquire() {
        if (closed) {
            throw PosixError.PEER_GONE.exception(
                    "the edge has been closed", "see the first error of the run");
        }
        calls++;
    }

    private synchronized void release() {
        calls--;
        if (closed) {
            close();
        }
    }

    @Override
    public synchronized byte[] message() throws IOException {
        return Posix.receive(descriptor, SecretProvider.VALUE_BYTES_MAX)
                .map(Received::message)
                .orElseThrow(() -> new IOException("no message is pending on the descriptor"));
    }

    @Override
    public synchronized byte[] request() throws IOException {
        if (!adopted.valid()) {
            throw new IOException("the connection to the agent is closed");
        }
        Posix.send(descriptor, new byte[] {1}, List.of(), SEND_MILLIS_MAX);
        return message();
    }

    @Override
    public synchronized Scratch scratch() {
        return new PosixScratch(descriptor, adopted);
    }

    @Override
    public synchronized void force() throws IOException {
        adopted.sync();
    }

    @Override
    public synchronized void cancel() {
        if (adopted.valid()) {
            try {
                Posix.shutdown(descriptor);
            } catch (RuntimeException e) {
                // Not a socket but a file, on which no reader blocks.
            }
        }
    }

    /**
     * Starts writeback while the file is being written. Otherwise, dirty pages would accumulate
     * until the slice's memory limit forced them out, and peak usage would always equal that limit.
     */
    private final class Written extends FileOutputStream {

        /** Bytes written between writebacks: efficient for a disk, but small for a slice. */
        private static final long WINDOW_BYTES = 8L * 1024 * 1024;

        private long written;
        private long begun;

        Written() {
            super(adopted);
        }

        @Override
        public void write(byte[] from, int offset, int length) throws IOException {
            super.write(from, offset, length);
            written += length;
            if (written - begun >= WINDOW_BYTES) {
                Posix.beginWriting(descriptor, begun, written - begun);
                if (begun > 0) {
                    Posix.releaseWritten(descriptor, 0, begun);
                }
                begun = written;
            }
        }

        @Override
        public void close() throws IOException {
            synchronized (PosixGrant.this) {
                super.close();
            }
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (calls > 0 || !adopted.valid()) {
            return;
        }
        try {
            // Closing through a stream also invalidates the FileDescriptor.
            new FileInputStream(adopted).close();
        } catch (IOException e) {
            Failures.log("a descriptor cannot be closed", e);
        }
    }
}
