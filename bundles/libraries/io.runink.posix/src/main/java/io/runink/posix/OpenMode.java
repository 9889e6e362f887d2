package io.runink.posix;

/** The ways to open a file. Every descriptor is close-on-exec. */
public enum OpenMode {
    /** Reads an existing file. */
    READ,
    /** Reads an existing file that is not a symbolic link, without blocking on a pipe or device. */
    READ_NO_LINK,
    /** Reads and writes an existing file that is not a symbolic link. */
    BOTH,
    /** Creates a file for writing, with mode 0600. Fails even if only a dangling link exists. */
    CREATE_NEW,
    /** Creates a file like {@link #CREATE_NEW}, for both reading and writing. */
    CREATE_NEW_BOTH,
    /**
     * Creates an unnamed file in a directory for reading and writing, with mode 0600. It is deleted
     * when its last descriptor is closed. Not every file system supports this.
     */
    UNNAMED,
    /** Appends to a file that is not a symbolic link, creating it with mode 0600 if necessary. */
    APPEND
}
