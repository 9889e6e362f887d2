package io.runink.registry.dag;

import io.runink.api.barn.BarnImage;
import io.runink.api.dag.DagArchive;
import io.runink.api.deploy.Deployment;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.evolution.ContractComparer;
import io.runink.api.herd.Herd;
import io.runink.registry.contract.Admission;
import io.runink.registry.contract.Destination;
import io.runink.service.ServiceError;
import io.runink.service.registry.DagRegistry.AdmissionRequest;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.deploy.BoundPipeline;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The deployments that use other datasets after a change of their environment. Scheduled runs are
 * not admitted individually, so every change of connections or defaults must admit these first.
 */
public final class RedirectedDeployments {

    /** A scenario of a deployment, in the deployment's workspace. */
    private record Redirected(ServiceContext context, AdmissionRequest request) {}

    private final Supplier<ContractComparer> comparer;
    private final Herd next;
    private final List<Redirected> all = new ArrayList<>();
    private final List<Problem> unchecked = new ArrayList<>();

    /**
     * Compares the stored herd with its next state.
     *
     * @param replaced the deployments that the same change replaces or removes
     */
    public RedirectedDeployments(
            ServiceContext context,
            Supplier<ContractComparer> comparer,
            Herd next,
            Set<String> replaced) {
        this.comparer = comparer;
        this.next = next;
        BarnImage image = context.platformBarn().image();
        Herd stored = image.herds().get(next.name());
        if (stored != null && !Objects.equals(stored.environment(), next.environment())) {
            image.automation().deployments(next.name()).stream()
                    .filter(it -> !replaced.contains(it.name()))
                    .flatMap(it -> it.members().stream())
                    .forEach(it -> compare(context, stored, it));
        }
    }

    private void compare(ServiceContext context, Herd stored, Deployment it) {
        Path jar = DagStore.fetched(context.kernel(), context.files(), it.dagDigest());
        if (!(context.compiler().open(it.dagDigest(), jar)
                instanceof Outcome.Done<DagArchive> done)) {
            unchecked.add(
                    ServiceError.DAG_UNKNOWN.problem(
                            "the masks of deployment '"
                                    + it.name()
                                    + "' were not checked: its DAG cannot be read",
                            "deploy it again, or remove it"));
            return;
        }
        DagArchive archive = done.value().inHerd(next.name());
        BoundPipeline before = BoundPipeline.of(context, stored, it.name(), archive, it);
        BoundPipeline after = BoundPipeline.of(context, next, it.name(), archive, it);
        if (!after.datasets().sameAs(before.datasets(), after.datasets().uris().keySet())) {
            all.add(
                    new Redirected(
                            context.at(Path.of(it.workspace())), AdmissionRequest.of(archive, it)));
        }
    }

    /** Returns the missing approvals. It records nothing but the requested proposals. */
    public List<Problem> review(boolean propose) {
        List<Problem> problems = new ArrayList<>();
        for (Redirected it : all) {
            DagArchive archive = it.request().archive();
            Destination to = Destination.of(next, it.request());
            problems.addAll(
                    Admission.review(
                            it.context(), comparer, archive.dag(), archive.digest(), to, propose));
        }
        return problems;
    }

    /** Returns the warnings, or throws if an approval is missing and policies exist. */
    public List<Problem> admit() {
        List<Problem> warnings = new ArrayList<>(unchecked);
        all.forEach(it ->
                warnings.addAll(DagRecorder.admit(it.context(), comparer, it.request(), next)));
        return warnings;
    }
}
