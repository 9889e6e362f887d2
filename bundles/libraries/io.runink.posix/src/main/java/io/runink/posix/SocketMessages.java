package io.runink.posix;

import io.runink.api.error.RuninkException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Sends and receives messages over Unix sockets, with file descriptors (SCM_RIGHTS) and sender
 * credentials (SCM_CREDENTIALS) as ancillary data. Uses the structures of 64-bit Linux: msghdr is
 * 56 bytes, cmsghdr 16, and pollfd 8.
 */
final class SocketMessages {

    /** The kernel's SCM_MAX_FD. */
    static final int DESCRIPTORS_MAX = 253;

    private static final int SOL_SOCKET = 1;
    private static final int SCM_RIGHTS = 1;
    private static final int SCM_CREDENTIALS = 2;
    private static final int SO_PASSCRED = 16;
    private static final int MSG_CTRUNC = 0x8;
    private static final int MSG_TRUNC = 0x20;
    private static final int MSG_DONTWAIT = 0x40;
    private static final int MSG_NOSIGNAL = 0x4000;
    private static final int MSG_CMSG_CLOEXEC = 0x4000_0000;
    private static final int POLLIN = 1;
    private static final int POLLOUT = 4;

    private static final int SENDER_BODY_BYTES = 16;
    private static final int CONTROL_HEADER_BYTES = 16;

    private SocketMessages() {}

    static void send(int fd, byte[] message, List<Integer> descriptors, int timeoutMillis) {
        if (message.length == 0 || descriptors.size() > DESCRIPTORS_MAX) {
            throw PosixError.UNSENDABLE.exception(
                    "message of "
                            + message.length
                            + " bytes with "
                            + descriptors.size()
                            + " descriptors, expected at least 1 byte and at most "
                            + DESCRIPTORS_MAX
                            + " descriptors",
                    "split the message");
        }
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment body = arena.allocateFrom(ValueLayout.JAVA_BYTE, message);
            Header header =
                    new Header(arena, descriptors.isEmpty() ? 0 : control(descriptors.size()));
            header.body(body);
            header.rights(descriptors);
            try {
                send(arena, fd, header, message.length, timeoutMillis);
            } finally {
                // Some messages are secrets, and freed native memory is not cleared.
                body.fill((byte) 0);
            }
        }
    }

    private static void send(Arena arena, int fd, Header header, int length, int timeoutMillis) {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        while (true) {
            int sent = Libc.SENDMSG.call(fd, header.address(), MSG_NOSIGNAL | MSG_DONTWAIT);
            if (sent == length) {
                return;
            }
            if (sent >= 0) {
                throw cut("sent " + sent + " of " + length + " bytes");
            }
            if (sent != -Errno.EAGAIN && sent != -Errno.EINTR) {
                throw sendRefusal(-sent);
            }
            awaitRoom(arena, fd, deadline, timeoutMillis);
        }
    }

    private static void awaitRoom(Arena arena, int fd, long deadline, int timeoutMillis) {
        // A broken socket also polls as ready; sendmsg then reports the error.
        if (!await(arena, fd, POLLOUT, deadline)) {
            throw PosixError.PEER_STUCK.exception(
                    "the peer did not read for " + timeoutMillis + " ms",
                    "check the peer's log to see what it is waiting for");
        }
    }

    static boolean awaitReadable(int fd, int timeoutMillis) {
        try (Arena arena = Arena.ofConfined()) {
            long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
            return await(arena, fd, POLLIN, deadline);
        }
    }

    static boolean awaitRoom(int fd, int timeoutMillis) {
        try (Arena arena = Arena.ofConfined()) {
            long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
            return await(arena, fd, POLLOUT, deadline);
        }
    }

    private static boolean await(Arena arena, int fd, int events, long deadline) {
        MemorySegment poll = arena.allocate(8, 4);
        view(poll).putInt(0, fd).putShort(4, (short) events);
        while (true) {
            long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
            int ready = Libc.POLL.call(poll.address(), 1, Math.max(0, left));
            if (ready >= 0) {
                return ready > 0;
            }
            if (ready != -Errno.EINTR) {
                throw Errno.refusal("poll", -ready);
            }
        }
    }

    private static RuninkException sendRefusal(int errno) {
        return switch (errno) {
            case Errno.EPIPE, Errno.ECONNRESET ->
                    PosixError.PEER_GONE.exception(
                            "message not sent: " + Errno.text(errno),
                            "check the peer's log to see why it exited");
            default -> Errno.refusal("sendmsg", errno);
        };
    }

    /**
     * Linux checks the queue of a SOCK_SEQPACKET socket before its shutdown flag, and not under one
     * lock. If the peer sends a message and closes in between, the end of the stream is reported
     * before that message. Only a second call is conclusive.
     */
    static Optional<Received> receive(int fd, int messageBytesMax) {
        Optional<Received> first = receiveOnce(fd, messageBytesMax);
        return first.isEmpty() && Posix.awaitReadable(fd, 0)
                ? receiveOnce(fd, messageBytesMax)
                : first;
    }

    private static Optional<Received> receiveOnce(int fd, int messageBytesMax) {
        try (Arena arena = Arena.ofConfined()) {
            // Allocate before blocking, since work after the call adds to the latency.
            Header header = new Header(arena, control(DESCRIPTORS_MAX));
            MemorySegment body = arena.allocate(Math.max(1, messageBytesMax));
            header.body(body);
            int got = receive(fd, header);
            if (got == 0 || got == -Errno.ECONNRESET) {
                return Optional.empty();
            }
            if (got < 0) {
                throw Errno.refusal("recvmsg", -got);
            }
            List<Integer> descriptors = header.words(SCM_RIGHTS);
            int flags = header.flags();
            if ((flags & (MSG_TRUNC | MSG_CTRUNC)) != 0) {
                descriptors.forEach(Libc.CLOSE::call);
                throw cut(
                        (flags & MSG_TRUNC) != 0
                                ? "message longer than " + messageBytesMax + " bytes"
                                : "some descriptors of a message could not be received");
            }
            byte[] message = new byte[got];
            view(body).get(message);
            body.asSlice(0, got).fill((byte) 0);
            return Optional.of(new Received(message, descriptors));
        }
    }

    /**
     * Calls recvmsg, retrying after one ECONNRESET. A peer that exits with unread messages resets
     * the socket, and the kernel reports that once before delivering what the peer had sent.
     */
    private static int receive(int fd, Header header) {
        int got = Libc.RECVMSG.call(fd, header.address(), MSG_CMSG_CLOEXEC);
        for (int resets = 0; got == -Errno.EINTR || got == -Errno.ECONNRESET; ) {
            if (got == -Errno.ECONNRESET && resets++ > 0) {
                return got;
            }
            got = Libc.RECVMSG.call(fd, header.address(), MSG_CMSG_CLOEXEC);
        }
        return got;
    }

    static boolean sendNow(int fd, MemorySegment message) {
        int sent;
        do {
            sent =
                    Libc.SEND.call(
                            fd, message.address(), message.byteSize(), MSG_NOSIGNAL | MSG_DONTWAIT);
        } while (sent == -Errno.EINTR);
        if (sent < 0 && sent != -Errno.EAGAIN) {
            throw sendRefusal(-sent);
        }
        return sent >= 0;
    }

    /** Confirms the end of the stream, like {@link #receive(int, int)}. */
    static int receiveNow(int fd, MemorySegment into) {
        int first = receiveOnceNow(fd, into);
        return first == 0 ? Math.max(0, receiveOnceNow(fd, into)) : first;
    }

    private static int receiveOnceNow(int fd, MemorySegment into) {
        int flags = MSG_DONTWAIT | MSG_TRUNC;
        int got = Libc.RECV.call(fd, into.address(), into.byteSize(), flags);
        for (int resets = 0; got == -Errno.EINTR || got == -Errno.ECONNRESET; ) {
            if (got == -Errno.ECONNRESET && resets++ > 0) {
                return 0;
            }
            got = Libc.RECV.call(fd, into.address(), into.byteSize(), flags);
        }
        if (got == -Errno.EAGAIN) {
            return -1;
        }
        if (got < 0) {
            throw Errno.refusal("recv", -got);
        }
        if (got > into.byteSize()) {
            throw cut("message longer than " + into.byteSize() + " bytes");
        }
        return got;
    }

    static void nameSenders(int fd, boolean named) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment flag = arena.allocateFrom(ValueLayout.JAVA_INT, named ? 1 : 0);
            int answer = Libc.SETSOCKOPT.call(fd, SOL_SOCKET, SO_PASSCRED, flag.address(), 4);
            if (answer < 0) {
                throw Errno.refusal("setsockopt", -answer);
            }
        }
    }

    static Optional<Sender> receiveSender(int fd) {
        try (Arena arena = Arena.ofConfined()) {
            Header header = new Header(arena, control(DESCRIPTORS_MAX) + control(3));
            header.body(arena.allocate(SENDER_BODY_BYTES));
            int got;
            do {
                got = Libc.RECVMSG.call(fd, header.address(), MSG_CMSG_CLOEXEC);
            } while (got == -Errno.EINTR);
            if (got < 0 && got != -Errno.ECONNRESET) {
                throw Errno.refusal("recvmsg", -got);
            }
            header.words(SCM_RIGHTS).forEach(Libc.CLOSE::call);
            List<Integer> credentials = header.words(SCM_CREDENTIALS);
            return got <= 0 || credentials.size() < 2
                    ? Optional.empty()
                    : Optional.of(new Sender(credentials.get(0), credentials.get(1)));
        }
    }

    static RuninkException cut(String what) {
        return PosixError.CUT_SHORT.exception(
                what, "stop the peer; if its message was valid, raise the limit on open files");
    }

    /**
     * Wraps native memory in a buffer. Segment access uses var handles, which are slow in a cold
     * JVM: a slice parsed its first message in 0.56 ms with them, and in 0.17 ms with a buffer.
     */
    private static ByteBuffer view(MemorySegment memory) {
        return memory.asByteBuffer().order(ByteOrder.nativeOrder());
    }

    /** Returns the size of ancillary data with the given number of 32-bit values. */
    private static int control(int words) {
        return aligned(CONTROL_HEADER_BYTES + 4 * words);
    }

    private static int aligned(int bytes) {
        return (bytes + 7) / 8 * 8;
    }

    /** A msghdr, followed by the one iovec that it points to, and the ancillary data. */
    private static final class Header {

        private static final int VECTOR = 56;
        private static final int CONTROL = VECTOR + 16;

        private final int controlBytes;
        private final long address;
        private final ByteBuffer fields;

        /**
         * Creates a header without a body.
         *
         * @param controlBytes the size of the ancillary data
         */
        Header(Arena arena, int controlBytes) {
            MemorySegment memory = arena.allocate(CONTROL + controlBytes, 8);
            this.controlBytes = controlBytes;
            this.address = memory.address();
            this.fields = view(memory);
            fields.putLong(16, address + VECTOR);
            fields.putLong(24, 1);
        }

        long address() {
            return address;
        }

        /** Sets the pointers to the body and the ancillary data. */
        void body(MemorySegment body) {
            fields.putLong(VECTOR, body.address());
            fields.putLong(VECTOR + 8, body.byteSize());
            if (controlBytes > 0) {
                fields.putLong(32, address + CONTROL);
                fields.putLong(40, controlBytes);
            }
        }

        /** Adds descriptors as SCM_RIGHTS, if there are any. */
        void rights(List<Integer> descriptors) {
            if (descriptors.isEmpty()) {
                return;
            }
            fields.putLong(CONTROL, CONTROL_HEADER_BYTES + 4L * descriptors.size());
            fields.putInt(CONTROL + 8, SOL_SOCKET);
            fields.putInt(CONTROL + 12, SCM_RIGHTS);
            int at = CONTROL + CONTROL_HEADER_BYTES;
            for (int descriptor : descriptors) {
                fields.putInt(at, descriptor);
                at += 4;
            }
        }

        int flags() {
            return fields.getInt(48);
        }

        /**
         * Returns the 32-bit values of all ancillary messages of one type: descriptors, or process,
         * user and group IDs.
         */
        List<Integer> words(int kind) {
            List<Integer> found = new ArrayList<>();
            int end = CONTROL + (int) fields.getLong(40);
            int at = CONTROL;
            while (at + CONTROL_HEADER_BYTES <= end) {
                long length = fields.getLong(at);
                if (length < CONTROL_HEADER_BYTES || length > end - at) {
                    break;
                }
                boolean wanted =
                        fields.getInt(at + 8) == SOL_SOCKET && fields.getInt(at + 12) == kind;
                for (int i = CONTROL_HEADER_BYTES; wanted && i + 4 <= length; i += 4) {
                    found.add(fields.getInt(at + i));
                }
                at += aligned((int) length);
            }
            return found;
        }
    }
}
