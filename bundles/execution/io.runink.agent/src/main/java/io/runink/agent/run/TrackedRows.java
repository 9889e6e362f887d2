package io.runink.agent.run;

import io.runink.agent.grant.Grants;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.error.Problem;
import io.runink.api.plan.SlicePlan;
import io.runink.api.run.RunRecord;
import io.runink.api.slice.Endpoint;
import io.runink.json.Json;
import io.runink.support.home.FileKind;
import io.runink.support.run.ContinuousRuns;
import io.runink.support.run.KeyTracking;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Connects the slices of a run with the {@link KeyTracking} service. */
record TrackedRows(KeyTracking.@Nullable Search search, boolean compact) {
    /** Passes the rows that earlier runs have rejected to the slices that may read them again. */
    static TrackedRows begin(
            RunContext context,
            RunRecord run,
            Dag dag,
            List<SlicePlan> slices,
            Grants grants,
            Consumer<Problem> warnings) {
        // Other runs need not wait for the service to start.
        if (dag.nodes(Node.Source.class).allMatch(it -> dag.contract(it.contract()).key().isEmpty())
                || Files.notExists(FileKind.QUARANTINE.in(context.home()))) {
            return new TrackedRows(null, ContinuousRuns.compact(run));
        }
        Map<String, SlicePlan> local = new HashMap<>();
        slices.stream()
                .filter(it -> it.engine() == null)
                .forEach(slice -> slice.nodes().forEach(it -> local.put(it, slice)));
        KeyTracking.Search search =
                context.services()
                        .tracking()
                        .get()
                        .map(it -> it.begin(run, local.keySet(), warnings))
                        .orElse(null);
        if (search != null) {
            search.rows()
                    .forEach((source, rows) ->
                            grants.pass(
                                    Objects.requireNonNull(local.get(source)),
                                    Endpoint.Role.KNOWN_ROWS,
                                    source,
                                    Json.bytes(rows)));
        }
        return new TrackedRows(search, ContinuousRuns.compact(run));
    }

    /** Stores the origins of rows and the keys that were found, after the slices have prepared. */
    void store(RunProcesses processes, Grants grants) {
        // A run that has its own lineage also needs its row index.
        if (!compact
                || processes.slices().stream()
                        .flatMap(it -> it.prepared().stream())
                        .anyMatch(it -> !it.byRule().isEmpty() || !it.holds().isEmpty())) {
            grants.keepOrigins();
        }
        if (search != null) {
            search.store(
                    search.rows().keySet().stream()
                            .flatMap(source ->
                                    processes
                                            .sliceOf(source)
                                            .flatMap(it -> it.recognized(source))
                                            .stream())
                            .toList());
        }
    }
}
