package io.runink.agent.report;

import io.runink.agent.error.AgentError;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.dag.RemoteUri;
import io.runink.api.error.Problem;
import io.runink.api.plan.Assignment;
import io.runink.api.plugin.IncrementalFlow;
import io.runink.api.plugin.Plugins;
import io.runink.api.run.Bindings;
import io.runink.api.scheme.Schemes;
import io.runink.api.table.SinkColumns;
import io.runink.api.table.Tables;
import io.runink.dataset.DeletingWrites;
import io.runink.spi.change.LogBookmark;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides which sinks receive their complete dataset. When in doubt, a sink does not, and deletes
 * nothing. Has no side effects.
 *
 * @param complete the names of those sinks
 * @param warnings the reasons why other sinks delete nothing
 */
public record SinkCoverage(Set<String> complete, List<Problem> warnings) {

    /**
     * Determines the coverage of a run.
     *
     * @param compiled the DAG with its placeholders
     * @param logs the positions of the sources whose changes the run captures
     */
    public static SinkCoverage of(
            Assignment run, Dag compiled, Plugins plugins, Map<String, LogBookmark> logs) {
        return compiled.nodes(Node.Sink.class).anyMatch(Tables::counted)
                ? of(
                        run,
                        compiled,
                        IncrementalFlow.of(compiled.nodes(), compiled.edges(), plugins).keySet(),
                        logs,
                        plugins.schemes())
                : new SinkCoverage(Set.of(), List.of());
    }

    static SinkCoverage of(
            Assignment run,
            Dag compiled,
            Set<String> incremental,
            Map<String, LogBookmark> logs,
            Schemes schemes) {
        List<Node.Sink> sinks = compiled.nodes(Node.Sink.class).filter(Tables::counted).toList();

        SinkColumns columns = new SinkColumns(compiled);
        Set<String> complete = new TreeSet<>();
        Map<String, List<String>> partial = new LinkedHashMap<>();
        for (Node.Sink sink : sinks) {
            Optional<LogBookmark> log =
                    logs.isEmpty()
                            ? Optional.empty()
                            : columns.changeSource(sink.name()).map(it -> logs.get(it.name()));
            if (log.isPresent()) {
                // A snapshot has all rows, and a log names the deleted ones.
                if (log.get().position().isEmpty()) {
                    complete.add(sink.name());
                }
                continue;
            }
            Optional<String> reason =
                    replay(run)
                            .or(() ->
                                    DeletingWrites.partial(
                                            compiled,
                                            sink,
                                            Bindings.of(run),
                                            incremental,
                                            schemes));
            if (reason.isEmpty()) {
                complete.add(sink.name());
            } else if (Tables.followsDeletes(sink)
                    && !expectsNoDeletions(sink)
                    && RemoteUri.parse(run.uris().getOrDefault(sink.name(), "")).isPresent()) {
                partial.computeIfAbsent(reason.get(), _ -> new ArrayList<>()).add(sink.name());
            }
        }
        List<Problem> warnings = new ArrayList<>();
        partial.forEach((reason, names) ->
                warnings.add(
                        AgentError.NOTHING_DELETED.problem(
                                "no rows are deleted by sink '%s'%s, because %s"
                                        .formatted(
                                                names.getFirst(),
                                                names.size() == 1
                                                        ? ""
                                                        : " and " + (names.size() - 1) + " more",
                                                reason),
                                "to apply deletions, run a scenario that reads all rows")));
        return new SinkCoverage(complete, warnings);
    }

    private static boolean expectsNoDeletions(Node.Sink sink) {
        return List.of("0").equals(sink.options().get("most-deleted"));
    }

    /** Returns the reason why other runs of the scenario may write other rows to a sink's table. */
    public static Optional<String> shared(Assignment run, Dag compiled, Node.Sink sink) {
        return replay(run).or(() -> DeletingWrites.shared(compiled, sink, Bindings.of(run)));
    }

    private static Optional<String> replay(Assignment run) {
        return Optional.of("the run is a replay").filter(_ -> run.replay() != null);
    }
}
