package io.runink.spi.storage;

import io.runink.spi.connector.SplitSource;
import java.io.InputStream;

/**
 * The files of a source in a storage, each a split. Whoever has them read elsewhere copies their
 * bytes, and gets the same rows of the copies by {@link StoredRows}.
 */
public interface StoredFiles extends SplitSource {

    /** Rows of file n have the positions from n times this on, so that people can read them. */
    long POSITIONS = 1_000_000_000_000L;

    /** The address of a file. */
    String uri(int split);

    /** Its name in the storage, with its folders. */
    String name(int split);

    /** Its bytes; may be called by several threads at a time. */
    InputStream bytes(int split);
}
