package io.runink.agent.report;

import io.runink.agent.error.AgentError;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.error.Problem;
import io.runink.api.slice.SliceMessage.Figures;
import io.runink.api.table.SinkColumns;
import java.util.List;
import java.util.Map;

/**
 * Finds the changes that a replay has filtered. A read of the log would delete their keys, but a
 * replay deletes nothing, and the log does not deliver them again. Has no side effects.
 */
final class FilteredChanges {

    private FilteredChanges() {}

    /** Returns a reason to hold the replay for each node that has filtered changes. */
    static List<Problem> of(Dag dag, Map<String, Figures> figures) {
        SinkColumns columns = new SinkColumns(dag);
        return figures.values().stream()
                .filter(it -> it.filtered() > 0 && !(dag.node(it.node()) instanceof Node.Sink))
                .filter(it -> columns.changeSource(it.node()).isPresent())
                .map(it ->
                        AgentError.CHANGES_FILTERED.problem(
                                ("'%s' filtered %d of the replayed changes, but a replay cannot"
                                                + " delete their earlier versions from the target")
                                        .formatted(it.node(), it.filtered()),
                                "discard the run, and correct the rows in the source; or publish"
                                        + " it, and delete those versions yourself"))
                .toList();
    }
}
