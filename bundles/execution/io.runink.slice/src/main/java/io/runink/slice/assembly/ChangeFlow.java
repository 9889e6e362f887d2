package io.runink.slice.assembly;

import io.runink.api.contract.Contract;
import io.runink.api.dag.Node;
import io.runink.api.table.SinkColumns;
import io.runink.api.table.Tables;
import io.runink.slice.change.ChangeSources;
import io.runink.slice.deadletter.Rejector;
import io.runink.slice.error.Failures;
import io.runink.slice.error.SliceError;
import io.runink.slice.pipeline.Counters;
import io.runink.slice.routing.DeletedRows;
import io.runink.slice.sink.DeletedKeys;
import io.runink.slice.sink.RemoteSink;
import io.runink.slice.sink.Sink;
import io.runink.spi.change.LogBookmark;
import io.runink.spi.spill.Spill;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the nodes that receive the deletions of a change log in this run, and equips them. */
final class ChangeFlow {

    private final SliceContext context;
    private final EdgeBuilder edges;
    private final SinkColumns columns;
    private final boolean used;

    ChangeFlow(SliceContext context, EdgeBuilder edges) {
        this.context = context;
        this.edges = edges;
        this.columns = new SinkColumns(context.dag());
        this.used = Tables.capturesChanges(context.dag());
    }

    private Optional<LogBookmark> bookmark(String node) {
        return used
                ? columns.changeSource(node)
                        .flatMap(it -> ChangeSources.bookmark(context.claim(), it))
                : Optional.empty();
    }

    /** Returns whether a node may receive deletions. A snapshot has none. */
    boolean deletes(String node) {
        return bookmark(node).filter(it -> !it.position().isEmpty()).isPresent();
    }

    DeletedRows rows(Contract contract, boolean typed, Counters counters, Rejector rejector) {
        DeletedRows.Side output =
                new DeletedRows.Side(contract, columns.sourceKey(counters.node()));
        if (output.key().isEmpty()) {
            throw Failures.claim("node '" + counters.node() + "' loses the key of its changes");
        }
        DeletedRows.Side input =
                edges.into(counters.node()).stream()
                        .map(it ->
                                new DeletedRows.Side(
                                        context.dag().contract(it.contract()),
                                        columns.sourceKey(it.from())))
                        .findFirst()
                        .orElse(output);
        return new DeletedRows(input, output, typed, counters, rejector, context.allocator());
    }

    /** Makes a sink apply deletions. One that cannot already fails the run of the snapshot. */
    void connect(Node.Sink node, @Nullable Sink sink, Spill spill) {
        if (bookmark(node.name()).isEmpty()) {
            return;
        }
        if (!(sink instanceof RemoteSink remote) || !remote.appliesChanges()) {
            throw SliceError.CHANGES_UNFIT.exception(
                    "sink '" + node.name() + "' cannot apply the deletions of changes=\"latest\"",
                    "write to PostgreSQL, MySQL or MariaDB, or append the rows of changes=\"all\"");
        }
        if (deletes(node.name())) {
            remote.deleteWith(new DeletedKeys(columns.key(node), spill, context.allocator()));
        }
    }
}
