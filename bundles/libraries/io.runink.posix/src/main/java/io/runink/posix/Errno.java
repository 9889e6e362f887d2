package io.runink.posix;

import io.runink.api.error.RuninkException;

/** Linux error numbers, which are the same on x86-64 and aarch64. */
final class Errno {

    static final int ESRCH = 3;
    static final int EINTR = 4;
    static final int EAGAIN = 11;
    static final int ENOMEM = 12;
    static final int EINVAL = 22;
    static final int ENFILE = 23;
    static final int EMFILE = 24;
    static final int ENOSPC = 28;
    static final int EPIPE = 32;
    static final int ECONNRESET = 104;
    static final int ENOBUFS = 105;

    private Errno() {}

    /** Returns the name and description of an expected error number, or else just the number. */
    static String text(int errno) {
        return switch (errno) {
            case 1 -> "EPERM, not permitted";
            case 2 -> "ENOENT, no such file or directory";
            case ESRCH -> "ESRCH, no such process";
            case 5 -> "EIO, input or output error";
            case 9 -> "EBADF, bad file descriptor";
            case 10 -> "ECHILD, no child processes";
            case EAGAIN -> "EAGAIN, try again";
            case ENOMEM -> "ENOMEM, out of memory";
            case 13 -> "EACCES, permission denied";
            case 17 -> "EEXIST, file exists";
            case 20 -> "ENOTDIR, not a directory";
            case 21 -> "EISDIR, is a directory";
            case EINVAL -> "EINVAL, invalid argument";
            case ENFILE -> "ENFILE, too many open files in system";
            case EMFILE -> "EMFILE, too many open files";
            case ENOSPC -> "ENOSPC, no space left";
            case 30 -> "EROFS, file system is read-only";
            case EPIPE -> "EPIPE, broken pipe";
            case 40 -> "ELOOP, symbolic link not allowed or nested too deeply";
            case 90 -> "EMSGSIZE, message too long";
            case 98 -> "EADDRINUSE, address in use";
            case 99 -> "EADDRNOTAVAIL, address not available on this machine";
            case ECONNRESET -> "ECONNRESET, connection reset by peer";
            default -> "errno " + errno;
        };
    }

    /** Creates the error for a failed call, distinguishing resource exhaustion from defects. */
    static RuninkException refusal(String call, int errno) {
        return refusal(
                PosixError.CALL, call, errno, "report this error and describe what you were doing");
    }

    /** Creates an error of the given kind, unless the cause is resource exhaustion. */
    static RuninkException refusal(PosixError kind, String what, int errno, String remedy) {
        return switch (errno) {
            case ENOMEM, ENFILE, EMFILE, ENOSPC, ENOBUFS ->
                    PosixError.EXHAUSTED.exception(
                            what + ": " + text(errno),
                            "free up resources, or raise the limit (ulimit -n, memory, disk)");
            default -> kind.exception(what + ": " + text(errno), remedy);
        };
    }
}
