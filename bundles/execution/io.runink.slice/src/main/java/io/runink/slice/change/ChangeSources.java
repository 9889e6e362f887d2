package io.runink.slice.change;

import io.runink.api.dag.Node;
import io.runink.api.error.Problem;
import io.runink.api.slice.Claim;
import io.runink.slice.split.WholeSource;
import io.runink.spi.change.ChangeConnector;
import io.runink.spi.change.LogBookmark;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SplitSource;
import io.runink.spi.group.GroupConnector;
import io.runink.spi.group.SourceGroup;
import io.runink.spi.spill.Spill;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Opens the sources that have the option {@code changes}. Only a run that has received a {@link
 * LogBookmark} from the agent accesses the log; any other reads the tables.
 *
 * @param holds the receiver of reasons to hold the run
 */
public record ChangeSources(
        Claim claim, ChangeConnector connector, Spill spill, Consumer<Problem> holds) {

    /** Returns the bookmark of a source if this run captures its changes. */
    public static Optional<LogBookmark> bookmark(Claim claim, Node.Source source) {
        return LogBookmark.parse(claim.bookmarks().getOrDefault(source.name(), ""));
    }

    /** Opens one or more sources of a database. */
    public SourceGroup group(List<SourceContext> members) throws IOException {
        if (members.stream().anyMatch(it -> LogBookmark.parse(it.bookmark()).isPresent())) {
            return new LogRead(
                    it -> OpenLogs.take(claim, connector, it),
                    (it, log) -> OpenLogs.release(claim, it, log),
                    members,
                    spill,
                    holds);
        }
        SourceGroup shared =
                members.size() > 1 && connector instanceof GroupConnector it
                        ? it.group(members)
                        : null;
        return new SourceGroup() {
            @Override
            public SplitSource open(SourceContext member) throws IOException {
                ChangeColumns columns = new ChangeColumns(member);
                columns.connect(member.columns());
                SourceContext context = columns.context("");
                SplitSource rows =
                        shared == null
                                ? connector
                                        .splits(context)
                                        .orElseGet(
                                                () -> new WholeSource(connector::source, context))
                                : shared.open(context);
                return new SnapshotRows(rows, columns, "");
            }

            @Override
            public void close() throws IOException {
                if (shared != null) {
                    shared.close();
                }
            }
        };
    }
}
