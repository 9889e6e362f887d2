package io.runink.servicekit.deploy;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.deploy.Deployment;
import io.runink.api.error.Problem;
import io.runink.api.herd.Herd;
import io.runink.api.run.Bindings;
import io.runink.api.scheme.Schemes;
import io.runink.service.ServiceError;
import io.runink.servicekit.context.DatasetUris;
import io.runink.servicekit.context.ServiceContext;
import io.runink.support.run.DatasetTriggers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Warns of a deployment that writes in a dataset that triggers it. It would have been rejected if
 * each run started another.
 */
public final class OwnOutputCheck {

    private OwnOutputCheck() {}

    public static List<Problem> warnings(
            ServiceContext context, Deployment deployment, Dag dag, Herd herd) {
        List<String> awaited = deployment.trigger().datasets();
        if (awaited.isEmpty()) {
            return List.of();
        }
        Dag bound =
                Bindings.of(
                                herd,
                                dag,
                                deployment.parameters(),
                                deployment.inputs(),
                                deployment.outputs())
                        .effective(dag);
        Schemes schemes = context.plugins().schemes();
        List<Problem> warnings = new ArrayList<>();
        new DatasetUris(context.at(Path.of(deployment.workspace())))
                .of(bound)
                .forEach((node, uri) ->
                        awaited.stream()
                                .filter(_ -> !(bound.node(node) instanceof Node.Source))
                                .filter(it -> DatasetTriggers.fires(uri, it, schemes))
                                .forEach(it -> warnings.add(own(it, node))));
        return List.copyOf(warnings);
    }

    private static Problem own(String awaited, String node) {
        return ServiceError.OWN_OUTPUT.problem(
                ("the deployment is triggered by '%s', which its own '%s' also writes; that"
                                + " alone starts no run")
                        .formatted(awaited, node),
                "trigger it on a dataset that only others write, or write the output elsewhere");
    }
}
