package io.runink.api.node;

import java.util.Map;
import org.osgi.annotation.versioning.ConsumerType;

/** Applies the shared settings of a cluster to this home. */
@ConsumerType
public interface SettingsReplica {

    /**
     * Applies all changes that have been acknowledged. Does nothing in a standalone home.
     *
     * @return the reason for each key that could not be applied
     * @throws io.runink.api.error.RuninkException if the Barn or the home cannot be read
     */
    Map<String, String> sync();
}
