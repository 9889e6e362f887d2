package io.runink.spi.spill;

/** A scratch file that supports appending and random-access reads. Used by one thread at a time. */
public interface SpillFile extends AutoCloseable {

    /**
     * Appends bytes.
     *
     * @throws io.runink.api.error.RuninkException if the space is exhausted or the write fails
     */
    void append(byte[] bytes, int offset, int length);

    /**
     * Reads previously appended bytes.
     *
     * @param position the offset of the first byte
     * @throws io.runink.api.error.RuninkException if the read fails
     */
    void read(long position, byte[] into, int offset, int length);

    /**
     * Hints that a range will be read soon, so that several ranges can be prefetched together.
     * Never blocks or fails.
     *
     * @param position the offset of the first byte
     */
    default void expect(long position, int length) {}

    /** Returns the number of bytes appended. */
    long length();

    /** Releases the disk space. */
    @Override
    void close();
}
