package io.runink.servicekit.deploy;

import io.runink.api.contract.Contract;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.Node;
import io.runink.api.error.Problem;
import io.runink.api.herd.Herd;
import io.runink.service.Caller;
import io.runink.service.lineage.ColumnProtection;
import io.runink.service.registry.ContractVersion;
import io.runink.service.registry.DagRegistry.AdmissionRequest;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * The registry's decisions, for services that deploy into a herd whose next state is not stored
 * yet. The calling service must have authorized the caller to read the herd.
 */
public interface Admissions {

    /** Returns the missing approvals. It records nothing but the requested proposals. */
    List<Problem> review(Caller caller, AdmissionRequest request, Herd next, boolean propose);

    /** Returns the warnings, or throws if an approval is missing and policies exist. */
    List<Problem> admit(Caller caller, AdmissionRequest request, Herd next);

    /** Admits a trial, which neither proposes a version nor becomes the baseline of masks. */
    void admitTrial(Caller caller, DagArchive archive);

    /** Records a stored DAG and its contracts, and returns the warnings. */
    List<Problem> register(Caller caller, Dag dag, String digest);

    /**
     * Like {@link #review}, for the deployments that use other datasets in the next environment.
     *
     * @param replaced the deployments that the same change replaces or removes
     */
    List<Problem> reviewEnvironment(
            Caller caller, Herd next, Set<String> replaced, boolean propose);

    /** Admits the deployments of {@link #reviewEnvironment}. Warnings go to the listener. */
    void admitEnvironment(Caller caller, Herd next, Set<String> replaced);

    /** Returns the content of a version; empty if no reachable node stores it. */
    Optional<Contract> recorded(Caller caller, ContractVersion version);

    /** Returns what {@code runi lineage} would show for each column of a pipeline's sinks. */
    BiFunction<Node.Sink, String, List<ColumnProtection>> protections(
            Caller caller, BoundPipeline pipeline);
}
