package io.runink.posix;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.OptionalInt;

/**
 * Stream sockets as raw descriptors, for listeners that one process opens and another accepts on.
 * Blocking calls pin a virtual thread's carrier.
 */
public final class StreamSockets {

    // These constants are the same on x86-64 and aarch64.
    private static final int AF_INET = 2;
    private static final int SOCK_STREAM = 1;
    private static final int SOCK_CLOEXEC = 0x8_0000;
    private static final int SOL_SOCKET = 1;
    private static final int SO_REUSEADDR = 2;
    private static final int SO_TYPE = 3;
    private static final int SO_LINGER = 13;
    private static final int SO_ACCEPTCONN = 30;
    private static final int IPPROTO_TCP = 6;
    private static final int TCP_NODELAY = 1;
    private static final int SHUT_RD = 0;
    private static final int SHUT_WR = 1;
    private static final int ECONNABORTED = 103;
    private static final int ADDRESS_BYTES = 16;

    /** The accept backlog. A connection pool may open all of its connections at once. */
    private static final int BACKLOG = 128;

    private StreamSockets() {}

    /**
     * Opens a listening TCP socket.
     *
     * @param address the four bytes of an IPv4 address
     * @return the descriptor, which the caller must close
     */
    public static int listen(byte[] address, int port) {
        int fd = Libc.SOCKET.call(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
        if (fd < 0) {
            throw Errno.refusal("socket", -fd);
        }
        try (Arena arena = Arena.ofConfined()) {
            // A sockaddr_in has the family in native byte order, and the rest in network order.
            MemorySegment name = arena.allocate(ADDRESS_BYTES, 4);
            ByteBuffer fields = name.asByteBuffer().order(ByteOrder.nativeOrder());
            fields.putShort((short) AF_INET).order(ByteOrder.BIG_ENDIAN);
            fields.putShort((short) port).put(address);
            // A reused slice listens again while connections of its last claim are in TIME_WAIT.
            set(fd, SOL_SOCKET, SO_REUSEADDR, 1);
            int answer = Libc.BIND.call(fd, name.address(), ADDRESS_BYTES);
            if (answer >= 0) {
                answer = Libc.LISTEN.call(fd, BACKLOG);
            }
            if (answer < 0) {
                Posix.close(fd);
                throw Errno.refusal("listener on port " + port, -answer);
            }
            return fd;
        }
    }

    /** Returns whether a descriptor is a listening stream socket. */
    public static boolean isListening(int fd) {
        return option(fd, SO_TYPE) == SOCK_STREAM && option(fd, SO_ACCEPTCONN) == 1;
    }

    private static int option(int fd, int option) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment value = arena.allocate(ValueLayout.JAVA_INT);
            MemorySegment length = arena.allocateFrom(ValueLayout.JAVA_INT, 4);
            int answer =
                    Libc.GETSOCKOPT.call(fd, SOL_SOCKET, option, value.address(), length.address());
            return answer < 0 ? answer : value.get(ValueLayout.JAVA_INT, 0);
        }
    }

    /**
     * Waits for a connection.
     *
     * @return the descriptor, which the caller must close; empty after {@link Posix#shutdown} of
     *     the listener
     */
    public static OptionalInt accept(int listener) {
        int fd;
        do {
            fd = Libc.ACCEPT.call(listener, 0, 0, SOCK_CLOEXEC);
        } while (fd == -Errno.EINTR || fd == -ECONNABORTED);
        if (fd == -Errno.EINVAL) {
            return OptionalInt.empty();
        }
        if (fd < 0) {
            throw Errno.refusal("accept", -fd);
        }
        // This fails harmlessly on Unix sockets, which never delay writes.
        set(fd, IPPROTO_TCP, TCP_NODELAY, 1);
        return OptionalInt.of(fd);
    }

    private static void set(int fd, int level, int option, int... value) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment words = arena.allocateFrom(ValueLayout.JAVA_INT, value);
            Libc.SETSOCKOPT.call(fd, level, option, words.address(), words.byteSize());
        }
    }

    /** Shuts down the output, so that the peer reads the end of the stream. */
    public static void endOutput(int fd) {
        Libc.SHUTDOWN.call(fd, SHUT_WR);
    }

    /**
     * Makes closing a TCP socket reset the connection, so that the peer cannot mistake it for the
     * end of the stream. Blocked local reads return immediately.
     */
    public static void resetAtClose(int fd) {
        set(fd, SOL_SOCKET, SO_LINGER, 1, 0);
        Libc.SHUTDOWN.call(fd, SHUT_RD);
    }
}
