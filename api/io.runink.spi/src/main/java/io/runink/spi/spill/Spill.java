package io.runink.spi.spill;

import java.util.Optional;

/**
 * Anonymous scratch space on disk for one slice, released when the slice exits. No space is used
 * until a file is created. Used by one thread at a time.
 */
public interface Spill {

    /**
     * Creates an empty file.
     *
     * @throws io.runink.api.error.RuninkException if the slice was granted no scratch space
     */
    SpillFile create();

    /**
     * Creates a directory, for a library that needs named files. Its limit is taken from the same
     * scratch space. Returns empty if the slice has no scratch directory.
     */
    default Optional<SpillDirectory> directory() {
        return Optional.empty();
    }
}
