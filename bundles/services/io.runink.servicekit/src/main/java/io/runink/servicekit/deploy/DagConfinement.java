package io.runink.servicekit.deploy;

import io.runink.api.access.Action;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.Placeholders;
import io.runink.api.dag.Program;
import io.runink.api.dag.Proposal;
import io.runink.api.dag.RemoteUri;
import io.runink.api.dag.TaskNode;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.Connection;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.Plugins;
import io.runink.service.ServiceError;
import io.runink.servicekit.context.ServiceContext;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Limits a DAG that was compiled elsewhere to external systems and to the directory of its herd,
 * {@code herds/NAME} in the workspace.
 */
public final class DagConfinement {

    private final ServiceContext context;
    private final Path workspace;
    private final Path folder;

    private DagConfinement(ServiceContext context, String herd) {
        this.context = context;
        this.workspace = context.kernel().workspace();
        this.folder = workspace.resolve("herds").resolve(herd);
    }

    /**
     * Rejects a DAG whose datasets or file triggers are outside its herd's directory. Connections
     * may be anywhere, because defining one requires the permission to change the herd.
     *
     * @param commandFiles whether the files of commands must also be in the directory
     */
    public static void confine(ServiceContext context, Dag dag, boolean commandFiles) {
        new DagConfinement(context, dag.herd()).rejectOutside(dag, commandFiles);
    }

    private void rejectOutside(Dag dag, boolean commandFiles) {
        List<Problem> problems = new ArrayList<>();
        for (Node node : dag.nodes()) {
            String uri = Placeholders.uri(node);
            boolean file = !uri.isEmpty() && !remote(node, uri) && !DatasetUri.program(uri);
            // The compiler adds a discarding sink to a task.
            boolean added =
                    node instanceof Node.Sink
                            && TaskNode.of(dag).isPresent()
                            && DatasetUri.parse(uri).filter(DatasetUri::discards).isPresent();
            if (file && !added && !within(uri) && !connected(dag, uri)) {
                problems.add(outside("'" + node.name() + "'", uri));
            }
            TaskNode.of(node).stream()
                    .flatMap(task ->
                            task.datasetOptions().stream().flatMap(it -> task.values(it).stream()))
                    .filter(it ->
                            RemoteUri.parse(it).isEmpty() && !within(it) && !connected(dag, it))
                    .forEach(it -> problems.add(outside("a dataset of '" + node.name() + "'", it)));
            commandFiles(node).stream()
                    .filter(it -> commandFiles && !within("file://" + it))
                    .forEach(it -> problems.add(outside("a file of '" + node.name() + "'", it)));
        }
        Proposal proposal = dag.proposal();
        if (proposal != null) {
            proposal.files().keySet().stream()
                    .filter(it -> !within(it) && !connected(dag, it))
                    .forEach(it -> problems.add(outside("a file trigger", it)));
        }
        if (!problems.isEmpty()) {
            throw context.denied(
                    Action.CONTRACT_WRITE.text(), dag.herd(), new RuninkException(problems));
        }
    }

    private static List<String> commandFiles(Node node) {
        return Program.of(node).map(Program::files).orElse(List.of());
    }

    private Problem outside(String what, String path) {
        Path shown = workspace.relativize(folder);
        return ServiceError.FORBIDDEN.problem(
                "%s of an uploaded DAG is at '%s', expected a path under '%s'"
                        .formatted(what, path, shown),
                "use a path like %s/orders.csv, and compile it again".formatted(shown));
    }

    private static boolean connected(Dag dag, String uri) {
        return dag.connection(uri).isPresent() && !Connection.escapes(uri);
    }

    private boolean within(String uri) {
        return DatasetUri.parse(uri)
                .filter(it -> it.resolve(workspace).path().startsWith(folder))
                .isPresent();
    }

    /**
     * Returns whether a URI begins with a host, which the herd must be granted. The direction
     * matters: a run treats the URI as a path if the connector cannot read, or cannot write.
     */
    private boolean remote(Node node, String uri) {
        String direction = node instanceof Node.Source ? "source" : "sink";
        Plugins plugins = context.plugins();
        return DatasetUri.parse(uri)
                .flatMap(it -> plugins.descriptor(it.scheme(), direction))
                .filter(ConnectorDescriptor::remote)
                .isPresent();
    }
}
