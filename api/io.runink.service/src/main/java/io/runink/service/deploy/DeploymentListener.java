package io.runink.service.deploy;

import io.runink.api.barn.BarnImage;
import io.runink.api.deploy.Deployment;
import io.runink.service.Caller;
import io.runink.service.consumer.ConsumerService.ConsumerRelease;
import java.util.List;
import org.osgi.annotation.versioning.ConsumerType;

/** Reacts to changes of deployments, which have already been authorized and stored. */
@ConsumerType
public interface DeploymentListener {

    /** Warns the caller of the consequences of a pause. */
    void paused(Caller caller, Deployment deployment);

    /**
     * Releases what only the removed deployments used. Failures are warnings.
     *
     * @param before the state with those deployments, and with the connections that they used
     */
    List<ConsumerRelease> removed(Caller caller, List<Deployment> removed, BarnImage before);
}
