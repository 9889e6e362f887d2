package io.runink.service.cluster;

import java.util.List;
import org.osgi.annotation.versioning.ConsumerType;

/** Keeps erasures in effect when a backup from before them is restored. */
@ConsumerType
public interface RestoreListener {

    /** Makes runs fail until {@link #recover}, because a restore may be killed before that. */
    void beginRestore();

    /**
     * Completes a restore: copies the erasures that the backup lacks, and their suppressed keys,
     * from the files that were replaced. Idempotent.
     *
     * @return the IDs of those that must be repeated
     */
    List<String> recover();
}
