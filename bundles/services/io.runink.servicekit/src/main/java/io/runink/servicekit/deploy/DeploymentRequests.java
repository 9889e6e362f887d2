package io.runink.servicekit.deploy;

import io.runink.api.barn.Barn;
import io.runink.api.dag.Dag;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.error.EditDistance;
import io.runink.api.herd.Herd;
import io.runink.api.parameter.Parameter;
import io.runink.api.parameter.Parameters;
import io.runink.api.run.RunRequest;
import io.runink.api.scenario.WorkflowStep;
import io.runink.service.ServiceError;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.ServiceContext;
import io.runink.support.run.RunAttributes;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Finds a deployment, and builds the requests with which a user runs it. */
public final class DeploymentRequests {
    private DeploymentRequests() {}

    /**
     * Returns a deployment by its name.
     *
     * @param herd empty for any
     * @throws io.runink.api.error.RuninkException unless exactly one deployment matches
     */
    public static Deployed find(ServiceContext context, String herd, String name) {
        Collection<Deployed> all = context.barn().image().automation().deployments().values();
        List<Deployed> found =
                all.stream()
                        .filter(it -> it.deployment().name().equals(name))
                        .filter(it -> herd.isEmpty() || it.deployment().herd().equals(herd))
                        .toList();
        if (found.size() == 1) {
            return found.getFirst();
        }
        if (found.isEmpty()) {
            List<String> names = all.stream().map(it -> it.deployment().name()).toList();
            throw ServiceError.DEPLOYMENT_UNKNOWN.exception(
                    "deployment '" + name + "' does not exist",
                    EditDistance.nearest(name, names)
                            .map(near ->
                                    near.equals(name)
                                            ? "it is in another herd; use --herd or --env"
                                            : "did you mean '" + near + "'?")
                            .orElse("list the deployments with 'runi deployments list'"));
        }
        throw ServiceError.WRONG_USAGE.exception(
                "several herds have a deployment named '" + name + "'",
                "specify the herd, for example --herd " + found.getFirst().deployment().herd());
    }

    /** Returns the request for one scenario, as it is deployed. */
    public static RunRequest of(ServiceContext context, Deployment found, String partition) {
        return RunRequest.builder(
                        DagStore.known(context, found.dagDigest()).inHerd(found.herd()),
                        Path.of(found.workspace()))
                .inputs(found.inputs())
                .outputs(found.outputs())
                .isolation(found.isolation())
                .access(found.access())
                .partition(partition)
                .deployment(found.name())
                .engine(found.engine())
                .task(RunRequest.NEW_TASK)
                .parameters(found.parameters())
                .build();
    }

    /**
     * Returns the attributes of a run with the given parameter values. If those differ from the
     * deployed ones, the run does other work, and must not complete a partition.
     */
    public static RunAttributes attributes(
            ServiceContext context,
            Deployment deployment,
            List<RunRequest> deployed,
            Map<String, String> given) {
        Barn barn = context.platformBarn();
        Herd herd = barn.image().herds().get(deployment.herd());
        // An older node would ignore the attribute, and its state would diverge.
        if (given.isEmpty() || herd == null || !barn.upgraded()) {
            return RunAttributes.NONE;
        }
        for (RunRequest request : deployed) {
            Dag dag = request.archive().dag();
            WorkflowStep step = dag.policy().step();
            List<Parameter> set =
                    dag.parameters().stream()
                            .filter(it ->
                                    given.containsKey(it.name())
                                            && (step == null || !step.items().contains(it.name())))
                            .toList();
            if (!Parameters.resolve(set, Parameters.declared(set, given), Map.of())
                    .equals(
                            Parameters.resolve(
                                    set,
                                    Parameters.declared(set, request.parameters()),
                                    herd.parameters()))) {
                return RunAttributes.NONE.withOtherValues();
            }
        }
        return RunAttributes.NONE;
    }
}
