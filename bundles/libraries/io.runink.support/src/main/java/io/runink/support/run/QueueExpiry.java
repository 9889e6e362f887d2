package io.runink.support.run;

import java.util.Collection;
import org.osgi.annotation.versioning.ConsumerType;

/** Learns which rejected rows retention is about to delete, because some may still be open. */
@ConsumerType
public interface QueueExpiry {

    /**
     * Records the datasets that will lack changes for good.
     *
     * @param files the names of files in the quarantine directory
     * @throws io.runink.api.error.RuninkException if that fails, so the files must remain
     */
    void expiring(Collection<String> files);
}
