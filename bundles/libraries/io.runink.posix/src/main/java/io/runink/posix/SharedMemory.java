package io.runink.posix;

import io.runink.api.error.RuninkException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;

/**
 * Shared memory in a sealed memfd. Only its creator can write it, and it cannot be resized. A page
 * is charged to the process that touches it first.
 */
public final class SharedMemory implements AutoCloseable {

    private static final int PROT_READ = 1;
    private static final int PROT_WRITE = 2;
    private static final int MAP_SHARED = 1;

    private static final int MFD_CLOEXEC = 0x1;
    private static final int MFD_ALLOW_SEALING = 0x2;
    private static final int F_ADD_SEALS = 1033;
    private static final int F_GET_SEALS = 1034;

    // F_SEAL_SEAL, SHRINK, GROW and FUTURE_WRITE: only existing mappings remain writable.
    private static final int SEALS = 0x1 | 0x2 | 0x4 | 0x10;

    private static final int SEEK_END = 2;

    /**
     * The file system type of a memfd with ordinary pages. Other types, such as huge pages, can run
     * out of memory and kill a reader with SIGBUS.
     */
    private static final long TMPFS = 0x0102_1994;

    private static final long STATFS_BYTES = 256;

    private final int descriptor;
    private final Arena arena;
    private final MemorySegment segment;

    // The arena is closed by close().
    @SuppressWarnings("MustBeClosedChecker")
    private SharedMemory(int descriptor, long bytes, int protection) {
        this.descriptor = descriptor;
        this.arena = Arena.ofShared();
        this.segment = map(descriptor, bytes, protection, arena);
    }

    /**
     * Creates memory that this process can write and others can only read. It is zero-initialized,
     * and pages are allocated on first access.
     *
     * @param name the name shown in {@code /proc}; never a secret
     * @param bytes the size, at least 1; whole pages are allocated
     */
    public static SharedMemory create(String name, long bytes) {
        int fd;
        try (Arena text = Arena.ofConfined()) {
            fd =
                    Libc.MEMFD_CREATE.call(
                            text.allocateFrom(name).address(), MFD_CLOEXEC | MFD_ALLOW_SEALING);
        }
        if (fd < 0) {
            throw Errno.refusal("memfd_create", -fd);
        }
        try {
            check("ftruncate", Libc.FTRUNCATE.call(fd, bytes));
            SharedMemory memory = new SharedMemory(fd, bytes, PROT_READ | PROT_WRITE);
            int sealed = Libc.FCNTL.call(fd, F_ADD_SEALS, SEALS);
            if (sealed < 0) {
                memory.arena.close();
                check("fcntl(F_ADD_SEALS)", sealed);
            }
            return memory;
        } catch (RuninkException e) {
            Posix.close(fd);
            throw e;
        }
    }

    /**
     * Maps memory from another process's {@link #create} read-only. The memory must be sealed
     * against shrinking, because reading beyond the end of a truncated file raises SIGBUS.
     *
     * @param descriptor the descriptor, which this method takes ownership of even if it fails
     * @param bytes the required size
     */
    public static SharedMemory open(int descriptor, long bytes) {
        try {
            if (kind(descriptor) != TMPFS) {
                throw unfit("memory that is not backed by ordinary pages");
            }
            int seals = Libc.FCNTL.call(descriptor, F_GET_SEALS);
            if (seals < 0 || (seals & SEALS) != SEALS) {
                throw unfit("memory that is not sealed");
            }
            long size = Libc.LSEEK.callLong(descriptor, 0, SEEK_END);
            if (size != bytes) {
                throw unfit("'" + size + "' bytes of memory instead of " + bytes);
            }
            return new SharedMemory(descriptor, bytes, PROT_READ);
        } catch (RuninkException e) {
            Posix.close(descriptor);
            throw e;
        }
    }

    private static long kind(int descriptor) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment facts = arena.allocate(STATFS_BYTES, 8);
            check("fstatfs", Libc.FSTATFS.call(descriptor, facts.address()));
            return facts.get(ValueLayout.JAVA_LONG, 0);
        }
    }

    // Safe because closing the arena invalidates the segment before it is unmapped.
    @SuppressWarnings("restricted")
    private static MemorySegment map(int descriptor, long bytes, int protection, Arena arena) {
        long address = Libc.MMAP.callLong(0, bytes, protection, MAP_SHARED, descriptor, 0);
        if (address < 0) {
            throw Errno.refusal("mmap", (int) -address);
        }
        return MemorySegment.ofAddress(address)
                .reinterpret(bytes, arena, it -> Libc.MUNMAP.call(it.address(), bytes));
    }

    private static void check(String call, int answer) {
        if (answer < 0) {
            throw Errno.refusal(call, -answer);
        }
    }

    private static RuninkException unfit(String found) {
        return PosixError.UNFIT_MEMORY.exception(
                "a process shared " + found,
                "investigate that process; Runink slices share only sealed memory of the agreed"
                        + " size");
    }

    /** Returns the descriptor to send to the reading process. */
    public int descriptor() {
        return descriptor;
    }

    /** Returns the entire memory, which is writable only if it came from {@link #create}. */
    public MemorySegment segment() {
        return segment;
    }

    /** Unmaps the memory, whose addresses must not be used afterward. Idempotent. */
    @Override
    public void close() {
        if (segment.scope().isAlive()) {
            arena.close();
            Posix.close(descriptor);
        }
    }
}
