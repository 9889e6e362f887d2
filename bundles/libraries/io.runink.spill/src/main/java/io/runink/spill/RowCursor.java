package io.runink.spill;

/** Iterates over rows and their keys. Accessor results are valid until {@link #next} is called. */
public interface RowCursor extends AutoCloseable {

    /** Advances to the next row; returns false if there is none. */
    boolean next();

    /** Returns the array that contains the key and the row. */
    byte[] bytes();

    /** Returns the offset of the key. */
    int key();

    /** Returns the length of the key. */
    int keyLength();

    /** Returns the offset of the row. */
    int row();

    /** Returns the length of the row. */
    int rowLength();

    @Override
    void close();
}
