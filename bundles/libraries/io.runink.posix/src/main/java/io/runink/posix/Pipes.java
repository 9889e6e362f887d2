package io.runink.posix;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;

/** Pipes for the standard streams of programs, which reopen them as {@code /dev/stdout}. */
public final class Pipes {

    private static final int O_CLOEXEC = 0x8_0000;

    private Pipes() {}

    /**
     * Creates a pipe that a program can reopen in the direction of its own end, even as another
     * user. A socket cannot be reopened.
     *
     * @param programWrites whether the program gets the write end
     * @return the read end and the write end, which the caller must close
     */
    public static int[] open(boolean programWrites) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment ends = arena.allocate(ValueLayout.JAVA_INT, 2);
            int answer = Libc.PIPE.call(ends.address(), O_CLOEXEC);
            if (answer < 0) {
                throw Errno.refusal("pipe2", -answer);
            }
            int[] pipe = ends.toArray(ValueLayout.JAVA_INT);
            Libc.FCHMOD.call(pipe[0], programWrites ? 0222 : 0444);
            return pipe;
        }
    }
}
