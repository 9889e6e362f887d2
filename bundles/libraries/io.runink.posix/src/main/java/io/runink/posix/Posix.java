package io.runink.posix;

import java.io.FileDescriptor;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * System calls. Every descriptor that they create is close-on-exec and owned by the caller.
 * Blocking calls ({@link #send}, {@link #receive}, {@link #await}) pin a virtual thread's carrier,
 * so call them from a platform thread. Failures throw a {@link io.runink.api.error.RuninkException}
 * with a {@link PosixError}.
 */
public final class Posix {

    // From linux/fs.h and linux/fadvise.h; the same on x86-64 and aarch64.
    private static final long SYNC_FILE_RANGE_WAIT_BEFORE = 1;
    private static final long SYNC_FILE_RANGE_WRITE = 2;
    private static final long SYNC_FILE_RANGE_WAIT_AFTER = 4;
    private static final long POSIX_FADV_DONTNEED = 4;

    private static final int AF_UNIX = 1;
    private static final int SOCK_STREAM = 1;
    private static final int SOCK_SEQPACKET = 5;
    private static final int SOCK_CLOEXEC = 0x8_0000;

    private static final int O_WRONLY = 0x1;
    private static final int O_RDWR = 0x2;
    private static final int O_CREAT = 0x40;
    private static final int O_EXCL = 0x80;
    private static final int O_APPEND = 0x400;
    private static final int O_NONBLOCK = 0x800;
    private static final int O_CLOEXEC = 0x8_0000;
    private static final int O_TMPFILE = 0x40_0000;

    // Two of the few flags that differ between the architectures.
    private static final int O_NOFOLLOW = Libc.Platform.isArm() ? 0x8000 : 0x2_0000;
    private static final int O_DIRECTORY = Libc.Platform.isArm() ? 0x4000 : 0x1_0000;

    private static final int MODE_OWNER_ONLY = 0x180;

    private static final int MFD_CLOEXEC = 0x1;
    private static final int MFD_ALLOW_SEALING = 0x2;
    private static final int F_ADD_SEALS = 1033;

    /** F_SEAL_SEAL, SHRINK, GROW and WRITE, which together make the file immutable. */
    private static final int SEAL_ALL = 0xF;

    private static final int SHUT_RDWR = 2;
    private static final int P_PID = 1;
    private static final int WEXITED = 0x4;
    private static final int WNOWAIT = 0x100_0000;
    private static final long SIGINFO_BYTES = 128;

    private Posix() {}

    /** Creates a connected socket pair that preserves message boundaries and order. */
    public static int[] datagramPair() {
        return pair(SOCK_SEQPACKET);
    }

    /** Creates a connected pair of stream sockets. */
    public static int[] streamPair() {
        return pair(SOCK_STREAM);
    }

    private static int[] pair(int type) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment ends = arena.allocate(ValueLayout.JAVA_INT, 2);
            int answer = Libc.SOCKETPAIR.call(AF_UNIX, type | SOCK_CLOEXEC, 0, ends.address());
            if (answer < 0) {
                throw Errno.refusal("socketpair", -answer);
            }
            return ends.toArray(ValueLayout.JAVA_INT);
        }
    }

    /**
     * Sends a message with descriptors, which the kernel duplicates for the receiver (SCM_RIGHTS).
     * Blocks while the socket's buffer is full.
     *
     * @param fd one end of a {@link #datagramPair}
     * @param message the message, at least one byte
     * @param descriptors at most 253 descriptors, which the caller must still close
     * @param timeoutMillis the time to wait for the peer to read
     */
    public static void send(int fd, byte[] message, List<Integer> descriptors, int timeoutMillis) {
        SocketMessages.send(fd, message, descriptors, timeoutMillis);
    }

    /**
     * Waits for a message. If the message or its descriptors are truncated, closes the received
     * descriptors and throws.
     *
     * @param messageBytesMax the maximum message length
     * @return the message, or empty if the peer is gone
     */
    public static Optional<Received> receive(int fd, int messageBytesMax) {
        return SocketMessages.receive(fd, messageBytesMax);
    }

    /**
     * Sends a message of any length, otherwise like {@link #send}.
     *
     * @param text the message, which must not be empty or a single zero byte
     * @param descriptors at most 252 descriptors
     */
    public static void sendText(int fd, byte[] text, List<Integer> descriptors, int timeoutMillis) {
        LargeMessages.send(fd, text, descriptors, timeoutMillis);
    }

    /**
     * Waits for a message from {@link #sendText} or {@link #send}. The peer need not be trusted.
     *
     * @param textBytesMax the maximum length; a longer message is an error
     * @return the message, or empty if the peer is gone
     */
    public static Optional<Received> receiveText(int fd, int textBytesMax) {
        return LargeMessages.receive(fd, textBytesMax);
    }

    /**
     * Sends a message without descriptors, unless that would block.
     *
     * @param message native memory of at least one byte
     * @return whether the message was sent
     */
    public static boolean sendNow(int fd, MemorySegment message) {
        return SocketMessages.sendNow(fd, message);
    }

    /**
     * Receives a message without blocking. Attached descriptors are closed.
     *
     * @param into native memory for the message; a longer message is an error
     * @return the message's length, -1 if none is pending, or 0 if the peer is gone
     */
    public static int receiveNow(int fd, MemorySegment into) {
        return SocketMessages.receiveNow(fd, into);
    }

    /**
     * Waits until a message can be sent or the peer is gone, which the next send then reports.
     *
     * @return false if the timeout elapsed
     */
    public static boolean awaitRoom(int fd, int timeoutMillis) {
        return SocketMessages.awaitRoom(fd, timeoutMillis);
    }

    /**
     * Waits until a message or the end of the channel can be received.
     *
     * @return false if the timeout elapsed
     */
    public static boolean awaitReadable(int fd, int timeoutMillis) {
        return SocketMessages.awaitReadable(fd, timeoutMillis);
    }

    /**
     * Receives a message only to obtain its sender's credentials (SCM_CREDENTIALS). Its descriptors
     * are closed, and its content is discarded. Call {@link #nameSenders} before the message is
     * sent.
     *
     * @return the sender, or empty if the peer is gone
     */
    public static Optional<Sender> receiveSender(int fd) {
        return SocketMessages.receiveSender(fd);
    }

    /** Sets whether received messages include the sender's credentials (SO_PASSCRED). */
    public static void nameSenders(int fd, boolean named) {
        SocketMessages.nameSenders(fd, named);
    }

    /**
     * Shuts a socket down in both directions, which unblocks calls at both ends. The descriptor
     * remains open.
     */
    public static void shutdown(int fd) {
        // This fails only if it is not a socket or the peer is already gone.
        Libc.SHUTDOWN.call(fd, SHUT_RDWR);
    }

    /** Opens a file. */
    public static int open(Path file, OpenMode mode) {
        int flags =
                O_CLOEXEC
                        | switch (mode) {
                            case READ -> 0;
                            case READ_NO_LINK -> O_NOFOLLOW | O_NONBLOCK;
                            case BOTH -> O_RDWR | O_NOFOLLOW;
                            case CREATE_NEW -> O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW;
                            case CREATE_NEW_BOTH -> O_RDWR | O_CREAT | O_EXCL | O_NOFOLLOW;
                            // O_EXCL prevents linking it into a directory later.
                            case UNNAMED -> O_RDWR | O_TMPFILE | O_DIRECTORY | O_EXCL;
                            case APPEND -> O_WRONLY | O_CREAT | O_APPEND | O_NOFOLLOW;
                        };
        try (Arena arena = Arena.ofConfined()) {
            long path = arena.allocateFrom(file.toString()).address();
            int fd;
            do {
                fd = Libc.OPEN.call(path, flags, MODE_OWNER_ONLY);
            } while (fd == -Errno.EINTR);
            if (fd < 0) {
                throw Errno.refusal(
                        PosixError.OPEN,
                        "file '" + file + "' cannot be opened",
                        -fd,
                        "check the path, its owner and its mode");
            }
            return fd;
        }
    }

    /**
     * Closes a descriptor. Errors are ignored: the descriptor is closed regardless, and only {@link
     * #syncFile} guarantees durability.
     */
    public static void close(int fd) {
        Libc.CLOSE.call(fd);
    }

    /**
     * Creates an immutable sealed memfd with the given content, positioned at its start.
     *
     * @param name the name shown in {@code /proc}; never a secret
     */
    public static int memfd(String name, byte[] content) {
        try (Arena arena = Arena.ofConfined()) {
            long text = arena.allocateFrom(name).address();
            int fd = Libc.MEMFD_CREATE.call(text, MFD_CLOEXEC | MFD_ALLOW_SEALING);
            if (fd < 0) {
                throw Errno.refusal("memfd_create", -fd);
            }
            int errno = fill(fd, arena.allocateFrom(ValueLayout.JAVA_BYTE, content));
            if (errno != 0) {
                close(fd);
                throw Errno.refusal("in-memory file", errno);
            }
            return fd;
        }
    }

    private static int fill(int fd, MemorySegment content) {
        long done = 0;
        while (done < content.byteSize()) {
            int wrote = Libc.WRITE.call(fd, content.address() + done, content.byteSize() - done);
            if (wrote < 0 && wrote != -Errno.EINTR) {
                return -wrote;
            }
            done += Math.max(0, wrote);
        }
        int rewound = Libc.LSEEK.call(fd, 0, 0);
        int sealed = rewound < 0 ? rewound : Libc.FCNTL.call(fd, F_ADD_SEALS, SEAL_ALL);
        return -Math.min(0, sealed);
    }

    /**
     * Wraps a descriptor for Java streams, as in {@code new FileInputStream(Posix.adopt(fd))}.
     * Closing the stream closes the descriptor; garbage collection does not.
     */
    public static FileDescriptor adopt(int fd) {
        MethodHandle constructor = Adoption.CONSTRUCTOR;
        if (constructor == null) {
            throw PosixError.CLOSED_JVM.exception(
                    "java.io.FileDescriptor is closed to io.runink.posix",
                    "start the JVM with --add-opens=java.base/java.io=ALL-UNNAMED (as modules:"
                            + " =io.runink.posix)");
        }
        try {
            return (FileDescriptor) constructor.invokeExact(fd);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("FileDescriptor(int) threw", e);
        }
    }

    /** Blocks until the data written to a file is on disk. */
    public static void syncFile(int fd) {
        int answer = Libc.FSYNC.call(fd);
        if (answer < 0) {
            throw Errno.refusal("fsync", -answer);
        }
    }

    /**
     * Starts writeback of a file range without waiting. Does nothing for files that do not support
     * it, such as devices. Only {@link #syncFile} guarantees durability.
     */
    public static void beginWriting(int fd, long offset, long length) {
        Libc.SYNC_RANGE.call(fd, offset, length, SYNC_FILE_RANGE_WRITE);
    }

    /**
     * Waits until a file range is on disk, then drops it from the page cache, which is charged to
     * the writing process. Does nothing for files that do not support it.
     */
    public static void releaseWritten(int fd, long offset, long length) {
        Libc.SYNC_RANGE.call(
                fd,
                offset,
                length,
                SYNC_FILE_RANGE_WAIT_BEFORE | SYNC_FILE_RANGE_WRITE | SYNC_FILE_RANGE_WAIT_AFTER);
        Libc.ADVISE.call(fd, offset, length, POSIX_FADV_DONTNEED);
    }

    /**
     * Starts a process in a new session, with no signals blocked or ignored. The caller must {@link
     * #await} it, or it remains a zombie.
     *
     * @param argv the program's absolute path, followed by its arguments
     * @param environment the complete environment
     * @param descriptors a map from the child's descriptor numbers to this process's; the child
     *     gets no others
     * @return the process ID
     */
    public static int spawn(
            List<String> argv, Map<String, String> environment, Map<Integer, Integer> descriptors) {
        return Spawn.start(argv, environment, descriptors);
    }

    /** Waits for a process from {@link #spawn} to exit, and reaps it. Call only once. */
    public static Exit await(int pid) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment status = arena.allocate(ValueLayout.JAVA_INT);
            int answer;
            do {
                answer = Libc.WAITPID.call(pid, status.address(), 0);
            } while (answer == -Errno.EINTR);
            if (answer < 0) {
                throw Errno.refusal("waitpid of process " + pid, -answer);
            }
            int word = status.get(ValueLayout.JAVA_INT, 0);
            int signal = word & 0x7F;
            return signal == 0 ? new Exit(word >> 8 & 0xFF, 0) : new Exit(0, signal);
        }
    }

    /**
     * Waits for a process from {@link #spawn} to exit, without reaping it. Its ID is not reused
     * until {@link #await} is called.
     */
    public static void awaitEnd(int pid) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment details = arena.allocate(SIGINFO_BYTES, 8);
            int answer;
            do {
                answer = Libc.WAITID.call(P_PID, pid, details.address(), WEXITED | WNOWAIT);
            } while (answer == -Errno.EINTR);
            if (answer < 0) {
                throw Errno.refusal("waitid of process " + pid, -answer);
            }
        }
    }

    /** Sends a signal; does nothing if there is no such process. */
    public static void kill(int pid, int signal) {
        int answer = Libc.KILL.call(pid, signal);
        if (answer < 0 && answer != -Errno.ESRCH) {
            throw Errno.refusal("kill of process " + pid, -answer);
        }
    }

    /** Returns the effective user ID of this process; 0 is root. */
    public static int uid() {
        return Libc.GETEUID.call();
    }

    /** Holds the FileDescriptor constructor, which is looked up on first use. */
    private static final class Adoption {

        static final @Nullable MethodHandle CONSTRUCTOR = find();

        private Adoption() {}

        private static @Nullable MethodHandle find() {
            try {
                MethodType type = MethodType.methodType(void.class, int.class);
                return MethodHandles.privateLookupIn(FileDescriptor.class, MethodHandles.lookup())
                        .findConstructor(FileDescriptor.class, type);
            } catch (IllegalAccessException e) {
                return null;
            } catch (NoSuchMethodException e) {
                throw new IllegalStateException("this JDK has no FileDescriptor(int)", e);
            }
        }
    }
}
