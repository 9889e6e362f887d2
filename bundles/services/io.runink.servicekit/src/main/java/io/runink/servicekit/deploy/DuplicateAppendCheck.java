package io.runink.servicekit.deploy;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetFiles;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.RemoteUri;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Partition;
import io.runink.api.error.Problem;
import io.runink.api.herd.Herd;
import io.runink.api.run.Bindings;
import io.runink.service.ServiceError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Warns of a deployment that would append all files of an inbox whenever one arrives. It is not
 * rejected, because another program may remove the files that were loaded.
 */
public final class DuplicateAppendCheck {

    private DuplicateAppendCheck() {}

    public static List<Problem> warnings(Deployment deployment, Dag dag, Herd herd) {
        if (deployment.trigger().arrivals().isEmpty()
                || deployment.rules().partition() != Partition.NONE
                || dag.nodes(Node.Sink.class).noneMatch(Node::appends)) {
            return List.of();
        }
        return Bindings.of(herd, dag, deployment.parameters(), deployment.inputs(), Map.of())
                .effective(dag)
                .nodes(Node.Source.class)
                .filter(it -> !it.readsNewFiles())
                .filter(it -> several(it.uri(), Path.of(deployment.workspace())))
                .map(it ->
                        ServiceError.FILES_REPEATED.problem(
                                ("each run reads all files of source '%s' and a sink appends, so"
                                                + " earlier files are loaded again")
                                        .formatted(it.name()),
                                "add since=\"modified\" to the source"))
                .toList();
    }

    private static boolean several(String uri, Path workspace) {
        return RemoteUri.parse(uri).isEmpty()
                && DatasetUri.parse(uri)
                        .map(it -> it.resolve(workspace).path())
                        .filter(it ->
                                DatasetUri.folder(uri)
                                        || DatasetFiles.pattern(it)
                                        || Files.isDirectory(it))
                        .isPresent();
    }
}
