package io.runink.posix;

/**
 * The termination status of a process.
 *
 * @param status the exit status, or 0 if a signal terminated it
 * @param signal the terminating signal, or 0 if it exited normally
 */
public record Exit(int status, int signal) {}
