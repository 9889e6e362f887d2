package io.runink.posix;

/** Compares the descriptor tables of other processes' threads with {@code kcmp(2)}. */
public final class DescriptorTables {

    private static final int KCMP_X86 = 312;
    private static final int KCMP_ARM = 272;
    private static final int KCMP_FILES = 2;

    private DescriptorTables() {}

    /** Returns whether two threads share one table; false if the call fails. */
    public static boolean shared(long thread, long other) {
        int call = Libc.Platform.isArm() ? KCMP_ARM : KCMP_X86;
        return Libc.SYSCALL.callLong(call, thread, other, KCMP_FILES) == 0;
    }
}
