package io.runink.provenance.row;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.origin.RowIndex;
import io.runink.api.origin.RowOrigin;
import io.runink.api.plan.InternalPurpose;
import io.runink.api.plugin.Plugin;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunRequest;
import io.runink.service.preview.RowSearch;
import io.runink.servicekit.context.InternalRuns;
import io.runink.servicekit.context.PastRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.TemporaryFolder;
import io.runink.support.run.RunAttributes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Determines how far rows get by repeating a run without outputs. The whole run is repeated,
 * because the outcome of one row may depend on others.
 *
 * @param source contains the rows
 * @param scope the nodes to consider
 */
record RowTrace(
        ServiceContext context,
        DagArchive archive,
        RunOrigin origin,
        Node.Source source,
        Set<String> scope) {

    /**
     * Determines where rows stop.
     *
     * @param fates updated for the rows that were neither written nor rejected
     * @throws io.runink.api.error.RuninkException if the run does not complete
     */
    void explain(Map<RowSearch.Found, SourceRowOutcome> fates) throws IOException {
        Dag dag = archive.dag();
        TracedDag traced = TracedDag.of(dag, scope);
        Collection<Plugin> plugins = context.plugins().installed();
        try (TemporaryFolder folder = InternalRuns.scratch(context.kernel())) {
            InternalRuns runs = new InternalRuns(context, InternalPurpose.COMPARISON);
            Path queue = folder.path().resolve("rejected.json");
            RunReport report =
                    runs.complete(
                            request(runs.derive(archive, traced.dag(), folder.path()), queue));
            RowIndex index = new PastRuns(context).rowIndex(report.run());
            List<RowSearch.Found> found = List.copyOf(fates.keySet());
            RunRows rows =
                    RunRows.of(dag, source, found, report.run(), index, context.barn().id(), queue);
            Set<String> incomplete = incomplete(traced, index, report);
            for (RowSearch.Found row : found) {
                SourceRowOutcome fate = fates.get(row);
                RowOrigin place = rows.origins().get(row);
                if (fate == null || fate.known()) {
                    continue;
                }
                if (place == null && source.readsNewFiles()) {
                    // A run that is no longer stored has read the file.
                    fates.put(
                            row,
                            fate.unchanged().lost(RowLosses.notRepeatable(dag, source, scope)));
                } else if (place != null) {
                    RejectedRow rejected = rows.rejected(row);
                    fates.put(
                            row,
                            rejected == null
                                    ? fate.lost(
                                            RowLosses.of(
                                                    dag,
                                                    scope,
                                                    reached(traced, index, place),
                                                    incomplete,
                                                    report,
                                                    plugins))
                                    : fate.rejected(rejected));
                }
            }
            context.files().delete(index.file());
        }
    }

    private RunRequest request(DagArchive traced, Path queue) {
        // Earlier versions recognize an internal run by an output in a temporary directory.
        Map<String, String> outputs = new HashMap<>();
        archive.dag()
                .nodes(Node.Dlq.class)
                .forEach(it -> outputs.put(it.name(), new DatasetUri("json", queue).toString()));
        return new RunRequest(
                        traced,
                        origin.inputs(),
                        outputs,
                        origin.isolation(),
                        false,
                        true,
                        queue,
                        Path.of(origin.workspace()))
                        .rereading(RunAttributes.of(origin).entries())
                        .partitioned(origin.partition())
                        .inZone(origin.zone())
                        .toBuilder()
                        // The URI of --input may refer to a connection, whose address may
                        // have changed.
                        .connections(origin.connections())
                        .build();
    }

    /** Returns the nodes whose rows exceed the size limit of the index. */
    private static Set<String> incomplete(TracedDag traced, RowIndex index, RunReport report)
            throws IOException {
        Set<String> incomplete = new HashSet<>();
        for (Map.Entry<String, Integer> tap : traced.taps().entrySet()) {
            String sink = traced.dag().nodes().get(tap.getValue()).name();
            AtomicLong known = new AtomicLong();
            boolean _ =
                    index.visit(
                            tap.getValue(),
                            run -> {
                                known.addAndGet(run.count());
                                return true;
                            });
            if (report.steps().stream()
                    .anyMatch(it -> it.step().equals(sink) && it.rowsIn() > known.get())) {
                incomplete.add(tap.getKey());
            }
        }
        return incomplete;
    }

    /** Returns the nodes that passed a row on, or would write it. */
    private Set<String> reached(TracedDag traced, RowIndex index, RowOrigin row)
            throws IOException {
        Set<String> reached = new HashSet<>();
        for (Node node : archive.dag().nodes()) {
            Integer tap = traced.taps().get(node.name());
            boolean here =
                    tap == null
                            ? node instanceof Node.Source || comesFrom(node, reached)
                            : !index.rows(tap, row).isEmpty();
            if (scope.contains(node.name()) && here) {
                reached.add(node.name());
            }
        }
        return reached;
    }

    private boolean comesFrom(Node node, Set<String> reached) {
        return archive.dag().edges().stream()
                .anyMatch(it -> it.to().equals(node.name()) && reached.contains(it.from()));
    }
}
