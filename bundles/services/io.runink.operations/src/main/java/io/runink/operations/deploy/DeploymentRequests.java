package io.runink.operations.deploy;

import io.runink.api.barn.Barn;
import io.runink.api.dag.Dag;
import io.runink.api.deploy.Deployment;
import io.runink.api.herd.Herd;
import io.runink.api.parameter.Parameter;
import io.runink.api.parameter.Parameters;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRequest;
import io.runink.api.scenario.WorkflowStep;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.ServiceContext;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Builds the requests with which a user runs a deployment. */
public final class DeploymentRequests {
    private DeploymentRequests() {}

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
     * Returns the reserved entries of a run with the given parameter values. If those differ from
     * the deployed ones, the run does other work, and must not complete a partition.
     */
    public static Map<String, String> marks(
            ServiceContext context,
            Deployment deployment,
            List<RunRequest> deployed,
            Map<String, String> given) {
        Barn barn = context.platformBarn();
        Herd herd = barn.image().herds().get(deployment.herd());
        // An older node would ignore the entry, and its state would diverge.
        if (given.isEmpty() || herd == null || !barn.upgraded()) {
            return Map.of();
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
                return Map.of(RunOrigin.OTHER_VALUES, "");
            }
        }
        return Map.of();
    }
}
