package io.runink.slice.sink;

import io.runink.api.error.Problem;
import io.runink.api.run.RunReport.Changes;
import io.runink.slice.error.Failures;
import io.runink.spi.connector.Connector;
import io.runink.spi.connector.ConnectorPlugin;
import io.runink.spi.connector.SinkCommitter;
import io.runink.spi.connector.SinkContext;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Performs the second phase of a commit in an external system, either in the slice that wrote the
 * dataset or in a later one.
 */
public record PreparedSink(Connector connector, SinkContext context) {

    /** The file sink option that lists the partition columns. */
    private static final String PARTITION = "partition";

    /** The stored state of a sink for which a log had no changes. No connector receives it. */
    static final String UNCHANGED = "$unchanged";

    /** An operation on a committer. */
    private interface Act {
        void of(SinkCommitter committer) throws IOException;
    }

    /**
     * Returns the columns that name partition directories; usually empty. Connectors for other
     * external systems interpret the partition option themselves.
     */
    public static List<String> folders(Connector connector, Map<String, List<String>> options) {
        ConnectorPlugin plugin = connector.getClass().getAnnotation(ConnectorPlugin.class);
        return plugin != null && plugin.address().equals(ConnectorPlugin.HOST)
                ? List.of()
                : options.getOrDefault(PARTITION, List.of());
    }

    /**
     * Makes the rows visible, and returns the changes if the connector counts them. Idempotent.
     *
     * @param warnings receives the connector's warnings
     */
    public Optional<Changes> commit(String prepared, long token, List<Problem> warnings) {
        if (prepared.equals(UNCHANGED)) {
            return Optional.empty();
        }
        if (folders(connector, context.options()).isEmpty()) {
            try (SinkCommitter committer = connector.committer(context)) {
                committer.commit(prepared, token);
                warnings.addAll(committer.commitWarnings());
                return committer.changes();
            } catch (IOException e) {
                throw Failures.remoteOutput(context.uri(), e);
            }
        }
        for (PreparedParts.Part part : PreparedParts.parse(prepared)) {
            with(
                    PreparedParts.context(context, part.folder(), part.number()),
                    committer -> {
                        committer.commit(part.prepared(), token);
                        warnings.addAll(committer.commitWarnings());
                    });
        }
        return Optional.empty();
    }

    /** Prevents a commit by another node; see {@link SinkCommitter#revoke}. */
    public void revoke(String prepared) {
        if (prepared.equals(UNCHANGED)) {
            return;
        }
        if (folders(connector, context.options()).isEmpty()) {
            with(context, it -> it.revoke(prepared));
            return;
        }
        for (PreparedParts.Part part : PreparedParts.parse(prepared)) {
            with(
                    PreparedParts.context(context, part.folder(), part.number()),
                    it -> it.revoke(part.prepared()));
        }
    }

    /** Removes the data that a writer left behind. Idempotent. */
    public void abort() {
        with(context, SinkCommitter::abort);
    }

    private void with(SinkContext granted, Act act) {
        try (SinkCommitter committer = connector.committer(granted)) {
            act.of(committer);
        } catch (IOException e) {
            throw Failures.remoteOutput(granted.uri(), e);
        }
    }
}
