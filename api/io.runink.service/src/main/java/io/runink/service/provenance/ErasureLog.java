package io.runink.service.provenance;

import io.runink.service.cluster.RestoreListener;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Stores erasures. Row provenance reads it because an erasure moves the remaining rows of a file.
 * It does not authorize, so only other services may use it. In a cluster, readers must synchronize
 * the home first.
 */
public interface ErasureLog extends RestoreListener {

    /** Returns all erasures, oldest first. */
    List<Erasure> all();

    Optional<Erasure> find(String id);

    /** Stores an erasure, replacing its previous state, and returns it. */
    Erasure save(Erasure erasure);

    /** Deletes the record of an erasure, if there is one. */
    void remove(String id);

    /**
     * Returns whether a file had this size and modification time before or after an erasure.
     *
     * @param changed in milliseconds since the epoch
     */
    boolean left(Path file, long bytes, long changed);

    /**
     * Returns the rows erased from a file since a run wrote it; empty if none were erased or if
     * something else has changed the file too.
     *
     * @param written the SHA-256 digest of what the run wrote, in hexadecimal
     */
    Optional<LostRows> lost(Path file, String written) throws IOException;
}
