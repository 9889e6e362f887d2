package io.runink.posix;

/** Asks the kernel to read file data before it is needed. */
public final class ReadAhead {

    private static final long POSIX_FADV_WILLNEED = 3;

    private ReadAhead() {}

    /**
     * Starts reading a file range into the page cache without waiting. Does nothing for files that
     * do not support it.
     */
    public static void begin(int fd, long offset, long length) {
        Libc.ADVISE.call(fd, offset, length, POSIX_FADV_WILLNEED);
    }
}
