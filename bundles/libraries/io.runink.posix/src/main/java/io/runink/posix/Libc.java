package io.runink.posix;

import io.runink.api.error.RuninkException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.VarHandle;
import org.jspecify.annotations.Nullable;

/**
 * C library functions, all called through one downcall handle with six 64-bit arguments and one
 * result.
 *
 * <p>Linking a handle costs a cold JVM tens of milliseconds, and slices start cold. Sharing one is
 * sound under the Linux calling conventions of x86-64 and aarch64, the only supported platforms: an
 * int is passed in the low half of a register, surplus arguments are ignored, and the variadic
 * arguments of {@code open}, {@code fcntl} and {@code syscall} are passed like any others.
 */
enum Libc {
    ACCEPT("accept4"),
    ADVISE("posix_fadvise"),
    BIND("bind"),
    CLOSE("close"),
    FCHMOD("fchmod"),
    FCNTL("fcntl"),
    FSTATFS("fstatfs"),
    FSYNC("fsync"),
    FTRUNCATE("ftruncate"),
    GETEUID("geteuid"),
    GETSOCKOPT("getsockopt"),
    KILL("kill"),
    LISTEN("listen"),
    LSEEK("lseek"),
    MADVISE("madvise"),
    MEMFD_CREATE("memfd_create"),
    MMAP("mmap"),
    MUNMAP("munmap"),
    OPEN("open"),
    PIPE("pipe2"),
    POLL("poll"),
    RECV("recv"),
    RECVMSG("recvmsg"),
    SEND("send"),
    SENDMSG("sendmsg"),
    SETSOCKOPT("setsockopt"),
    SHUTDOWN("shutdown"),
    SOCKET("socket"),
    SOCKETPAIR("socketpair"),
    SYNC_RANGE("sync_file_range"),
    SYSCALL("syscall"),
    SPAWN("posix_spawn"),
    SPAWN_ACTIONS_INIT("posix_spawn_file_actions_init"),
    SPAWN_ACTIONS_DESTROY("posix_spawn_file_actions_destroy"),
    SPAWN_ACTIONS_CLOSE("posix_spawn_file_actions_addclose"),
    SPAWN_ACTIONS_CLOSE_FROM("posix_spawn_file_actions_addclosefrom_np"),
    SPAWN_ACTIONS_DUP2("posix_spawn_file_actions_adddup2"),
    SPAWN_ATTRIBUTES_INIT("posix_spawnattr_init"),
    SPAWN_ATTRIBUTES_DESTROY("posix_spawnattr_destroy"),
    SPAWN_ATTRIBUTES_FLAGS("posix_spawnattr_setflags"),
    SPAWN_ATTRIBUTES_DEFAULT("posix_spawnattr_setsigdefault"),
    SPAWN_ATTRIBUTES_MASK("posix_spawnattr_setsigmask"),
    WAITID("waitid"),
    WAITPID("waitpid"),
    WRITE("write");

    private final String function;

    /** Looked up on the first call; never changes afterward. */
    @SuppressWarnings("ImmutableEnumChecker")
    private volatile @Nullable MemorySegment address;

    Libc(String function) {
        this.function = function;
    }

    /** Returns the function's C name. */
    String function() {
        return function;
    }

    /**
     * Calls a function that returns an int.
     *
     * @return the result, or the negated errno if the result is -1
     */
    int call(long... arguments) {
        checkPlatform();
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(Shape.STATE);
            // The upper half of the register is undefined for an int result.
            int answer = (int) invoke(state, arguments);
            return answer == -1 ? -(int) Shape.ERRNO.get(state, 0L) : answer;
        }
    }

    /**
     * Calls a function that returns a long or an address.
     *
     * @return the result, or the negated errno if the result is -1
     */
    long callLong(long... arguments) {
        checkPlatform();
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(Shape.STATE);
            long answer = invoke(state, arguments);
            return answer == -1 ? -(int) Shape.ERRNO.get(state, 0L) : answer;
        }
    }

    private static void checkPlatform() {
        if (!Platform.FIT) {
            throw Platform.unfit(Platform.SYSTEM + " on " + Platform.ARCH);
        }
    }

    private long invoke(MemorySegment state, long... in) {
        try {
            return (long)
                    Shape.HANDLE.invokeExact(
                            address(),
                            state,
                            word(in, 0),
                            word(in, 1),
                            word(in, 2),
                            word(in, 3),
                            word(in, 4),
                            word(in, 5));
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(
                    "native function " + function + " threw an unexpected exception", e);
        }
    }

    private static long word(long[] words, int index) {
        return index < words.length ? words[index] : 0;
    }

    private MemorySegment address() {
        MemorySegment found = address;
        if (found == null) {
            found =
                    Shape.LOOKUP
                            .find(function)
                            .orElseThrow(() -> Platform.unfit("no function " + function));
            address = found;
        }
        return found;
    }

    /** Holds the handle, which is linked on the first call, after the platform check. */
    private static final class Shape {

        static final SymbolLookup LOOKUP;
        static final MethodHandle HANDLE;
        static final MemoryLayout STATE;
        static final VarHandle ERRNO;

        static {
            LOOKUP = Linker.nativeLinker().defaultLookup();
            HANDLE = link();
            STATE = Linker.Option.captureStateLayout();
            ERRNO = STATE.varHandle(MemoryLayout.PathElement.groupElement("errno"));
        }

        private Shape() {}

        // Calling C is this library's purpose; users allow it with --enable-native-access.
        @SuppressWarnings("restricted")
        private static MethodHandle link() {
            ValueLayout.OfLong word = ValueLayout.JAVA_LONG;
            return Linker.nativeLinker()
                    .downcallHandle(
                            FunctionDescriptor.of(word, word, word, word, word, word, word),
                            Linker.Option.captureCallState("errno"));
        }
    }

    /** Detects the platforms on which these calls are known to be correct. */
    static final class Platform {

        static final String SYSTEM = System.getProperty("os.name", "unknown");
        static final String ARCH = System.getProperty("os.arch", "unknown");
        static final boolean FIT = fits(SYSTEM, ARCH);

        private Platform() {}

        static boolean isArm() {
            return ARCH.equals("aarch64");
        }

        /** Returns whether a platform is supported. */
        static boolean fits(String system, String arch) {
            boolean known = arch.equals("amd64") || arch.equals("x86_64") || arch.equals("aarch64");
            return system.equals("Linux") && known;
        }

        static RuninkException unfit(String found) {
            return PosixError.PLATFORM.exception(
                    "found " + found + ", expected Linux on amd64 or aarch64 with glibc >= 2.34",
                    "run Runink on a supported platform");
        }
    }
}
