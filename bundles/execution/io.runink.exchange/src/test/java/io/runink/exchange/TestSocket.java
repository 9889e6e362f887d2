package io.runink.exchange;

import io.runink.posix.Posix;
import io.runink.spi.exchange.EdgeSocket;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** One end of an edge in a test; closing it is idempotent. */
final class TestSocket implements EdgeSocket {

    private final int descriptor;
    private boolean closed;
    private Runnable beforeUse = () -> {};

    TestSocket(int descriptor) {
        this.descriptor = descriptor;
    }

    /** The producer's end and the consumer's. */
    static TestSocket[] pair() {
        int[] ends = Posix.datagramPair();
        return new TestSocket[] {new TestSocket(ends[0]), new TestSocket(ends[1])};
    }

    /** Runs an action once, just before the next system call on this socket. */
    void beforeNextUse(Runnable action) {
        beforeUse =
                () -> {
                    beforeUse = () -> {};
                    action.run();
                };
    }

    @Override
    public int descriptor() {
        beforeUse.run();
        return descriptor;
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            Posix.close(descriptor);
        }
    }

    /** Simulates the exit of the process, for both local users and the other side. */
    void die() {
        Posix.shutdown(descriptor);
    }

    /** Returns the amount of edge shared memory that this process has mapped or open. */
    static long held() throws IOException {
        long found = 0;
        try (Stream<String> maps = Files.lines(Path.of("/proc/self/maps"))) {
            found += maps.filter(it -> it.contains("runink-edge")).count();
        }
        try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
            found += descriptors.filter(TestSocket::isEdge).count();
        }
        return found;
    }

    private static boolean isEdge(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString().contains("runink-edge");
        } catch (IOException e) {
            // The descriptor of the directory listing is already closed.
            return false;
        }
    }
}
