package io.runink.api.deploy;

import io.runink.api.access.Principal;
import io.runink.api.dag.DagArchive;
import io.runink.api.error.Problem;
import io.runink.api.herd.Herd;
import io.runink.api.plan.Assignment;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Deploys pipelines, which a server then runs on a schedule or when triggered. */
public interface Deployments {

    /**
     * Creates or updates a deployment.
     *
     * @param who the caller, who must be allowed to start runs in the herd
     * @param name the name, unique within the herd
     * @param request the template for each run
     * @param said the caller's settings. Unset values fall back to earlier explicit settings, then
     *     to the scenario's proposal
     * @param anew whether to discard earlier explicit settings
     * @return the new state of the deployment
     * @throws io.runink.api.error.RuninkException if its runs would be rejected, or it has no
     *     trigger
     */
    Deployed deploy(Principal who, String name, RunRequest request, Settings said, boolean anew);

    /** Creates or updates a deployment, given one request or those of a workflow in order. */
    default Deployed deploy(
            Principal who, String name, List<RunRequest> requests, Settings said, boolean anew) {
        return deploy(who, name, only(requests), said, anew);
    }

    /**
     * Creates or updates a deployment unless its herd has changed.
     *
     * @param revision a prefix of the digest of {@code BarnImage.basis(herd)}; null for any state
     */
    default Deployed deploy(
            Principal who,
            String name,
            List<RunRequest> requests,
            Settings said,
            boolean anew,
            @Nullable String revision) {
        if (revision != null) {
            throw new UnsupportedOperationException("this implementation has no revisions");
        }
        return deploy(who, name, requests, said, anew);
    }

    private static RunRequest only(List<RunRequest> requests) {
        if (requests.size() != 1) {
            throw new UnsupportedOperationException("this implementation has no workflows");
        }
        return requests.getFirst();
    }

    /**
     * A deployment that is not stored yet, and a run that it would start.
     *
     * @param run a pending run whose ID is the name of the deployment
     */
    record Preview(Deployment deployment, RunRecord run, Assignment assignment) {}

    /**
     * Makes all checks of {@link #deploy} for several deployments, and stores nothing. Triggers and
     * rules are those that the scenarios propose.
     *
     * @param herd the herd as it will be when they are stored
     * @param requests the template of each deployment's runs, by name
     * @param removed the names of deployments that will no longer exist, and so close no cycle
     * @return the previews by name
     * @throws io.runink.api.error.RuninkException with the problems of all deployments
     */
    default SortedMap<String, Preview> preview(
            Principal who,
            Herd herd,
            String project,
            Map<String, RunRequest> requests,
            Set<String> removed) {
        throw new UnsupportedOperationException("this implementation has no projects");
    }

    /** Like {@link #preview}, with a request and a preview for each scenario of a workflow. */
    default SortedMap<String, List<Preview>> previewAll(
            Principal who,
            Herd herd,
            String project,
            Map<String, List<RunRequest>> requests,
            Set<String> removed) {
        Map<String, RunRequest> single = new TreeMap<>();
        requests.forEach((name, all) -> single.put(name, only(all)));
        SortedMap<String, List<Preview>> previews = new TreeMap<>();
        preview(who, herd, project, single, removed)
                .forEach((name, it) -> previews.put(name, List.of(it)));
        return previews;
    }

    /**
     * Makes the checks of {@link #preview} for deployments that were stored before.
     *
     * @return the deployments, with their triggers resolved for this herd's connections
     * @throws io.runink.api.error.RuninkException with the problems of all deployments
     */
    default List<Deployment> verify(
            Principal who, Herd herd, List<Deployment> deployments, Set<String> removed) {
        throw new UnsupportedOperationException("this implementation has no projects");
    }

    /**
     * Returns the nodes that can access a deployment's files, and so execute its runs.
     *
     * @return the node names; empty if there is no cluster
     */
    default List<String> nodes(Deployed deployed) {
        return List.of();
    }

    /**
     * Calls a hook. Each deployment that uses the hook starts one run per key, even if the call is
     * repeated.
     *
     * @param who the caller, who must be allowed to start runs in the herd
     * @param again whether to treat a repeated key as a new call
     * @return the call with that key, by deployment name
     * @throws io.runink.api.error.RuninkException if no deployment in the herd uses the hook
     */
    SortedMap<String, News.Call> call(
            Principal who, String herd, String hook, String key, boolean again);

    /** Explains why a deployment waits for a lost node, as "waits for…"; empty if it does not. */
    default Optional<String> obstacle(Deployment deployment) {
        return Optional.empty();
    }

    /**
     * The findings about a deployment's trigger that do not prevent deploying it.
     *
     * @param waits a sentence for each input that its triggered runs would have to wait for
     */
    record Review(List<Problem> warnings, List<String> waits) {}

    /**
     * Examines the triggers of checked deployments, together with those that remain.
     *
     * @param before the deployments by key, before these are stored
     * @param archives their DAGs that the home may lack
     * @param removed the names of the herd's deployments that will no longer exist
     * @return the reviews by name
     */
    default Map<String, Review> review(
            Map<String, Deployed> before,
            Herd herd,
            List<Deployment> deployments,
            List<DagArchive> archives,
            Set<String> removed) {
        return Map.of();
    }
}
