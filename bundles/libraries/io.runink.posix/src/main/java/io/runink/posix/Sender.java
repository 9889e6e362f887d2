package io.runink.posix;

/**
 * A message's sender as reported by the kernel, with IDs from this process's namespaces.
 *
 * @param pid the process ID
 * @param uid the user ID
 */
public record Sender(int pid, int uid) {}
