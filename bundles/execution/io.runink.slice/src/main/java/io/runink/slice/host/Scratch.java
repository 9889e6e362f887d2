package io.runink.slice.host;

import java.io.IOException;

/** A random-access file. Thread-safe. */
public interface Scratch {

    /** Writes bytes at a position. */
    void write(long position, byte[] from, int offset, int length) throws IOException;

    /** Reads previously written bytes from a position. */
    void read(long position, byte[] into, int offset, int length) throws IOException;

    /** Starts reading bytes ahead, without blocking. */
    default void expect(long position, int length) {}
}
