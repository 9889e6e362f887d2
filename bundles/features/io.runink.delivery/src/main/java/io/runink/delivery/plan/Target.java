package io.runink.delivery.plan;

import io.runink.api.deploy.Deployment;
import io.runink.service.plan.ProjectBundle;
import io.runink.servicekit.deploy.BoundPipeline;
import org.jspecify.annotations.Nullable;

/**
 * A deployment that the project specifies, and the one that it replaces.
 *
 * @param deployed null if the deployment is new
 * @param before null if the deployment is new, or if no reachable node stores its DAG
 */
record Target(
        ProjectBundle.Member member,
        BoundPipeline after,
        @Nullable Deployment deployed,
        @Nullable BoundPipeline before) {

    String name() {
        return member.deployment();
    }

    /** Returns the name of the deployment that is replaced, which differs after a rename. */
    String replaces() {
        return deployed == null ? name() : deployed.name();
    }

    /** Returns whether runs will use another DAG, or other datasets or values. */
    boolean differs() {
        return before == null
                || !before.archive().digest().equals(member.dag())
                || !before.bound().equals(after.bound())
                || !before.datasets().uris().equals(after.datasets().uris());
    }
}
