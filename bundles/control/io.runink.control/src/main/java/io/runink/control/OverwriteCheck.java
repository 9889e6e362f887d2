package io.runink.control;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.plugin.IncrementalFlow;
import io.runink.api.plugin.Plugins;
import io.runink.api.run.RunRequest;
import io.runink.control.error.ControlError;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * Checks that a recurring run does not replace earlier output when its sources read only new rows.
 * The compiler has checked the scenario, but a request may specify other outputs.
 */
final class OverwriteCheck {

    private OverwriteCheck() {}

    /**
     * Checks a request.
     *
     * @param uris the URIs from {@link DatasetResolver}
     * @throws RuninkException listing every output that would lose rows
     */
    static void check(RunRequest request, SortedMap<String, String> uris, Plugins plugins) {
        Dag dag = request.archive().dag();
        // An overridden source is read in full if each run replaces a sink.
        List<Node> nodes =
                dag.nodes().stream()
                        .filter(it -> !request.inputs().containsKey(it.name()))
                        .toList();
        Map<String, String> reached = IncrementalFlow.of(nodes, dag.edges(), plugins);
        List<Problem> problems =
                dag.nodes(Node.Sink.class)
                        .filter(it -> reached.containsKey(it.name()))
                        .filter(it -> replaced(it, uris.getOrDefault(it.name(), ""), plugins))
                        .map(it ->
                                ControlError.ROWS_LOST.problem(
                                        "each run replaces output '%s', but source '%s' reads only"
                                                        .formatted(
                                                                it.name(), reached.get(it.name()))
                                                + " new rows, so the rows of earlier runs"
                                                + " would be lost",
                                        "use a sink with mode=\"append\" and a directory, such as"
                                                + " --output "
                                                + it.name()
                                                + "=csv://out/all/"))
                        .toList();
        if (!problems.isEmpty()) {
            throw new RuninkException(problems);
        }
    }

    private static boolean replaced(Node.Sink sink, String uri, Plugins plugins) {
        return DatasetUri.parse(uri)
                .flatMap(it -> plugins.descriptor(it.scheme(), "sink"))
                .filter(it -> it.replaces(uri, sink.options().getOrDefault("mode", List.of())))
                .isPresent();
    }
}
