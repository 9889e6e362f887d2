package io.runink.spi.group;

import io.runink.api.error.Problem;
import io.runink.api.run.RunReport;
import io.runink.spi.connector.Connector;
import io.runink.spi.connector.SinkCommitter;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.TwoPhaseWriter;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * The sinks of one connector in one slice. They have the same hosts and secrets, but may write to
 * different databases or as different users. Their writers can share connections, and can run
 * concurrently. Data is aborted by each sink's {@link SinkCommitter}.
 */
public interface SinkGroup extends AutoCloseable {
    /**
     * A sink whose rows are prepared.
     *
     * @param prepared the string that {@link SinkCommitter#commit} would receive
     */
    record Member(SinkContext context, String prepared) {}

    /** Creates the writer of a member, instead of {@link Connector#writer}. */
    TwoPhaseWriter writer(SinkContext context);

    /**
     * Fails if the members could not be committed together, for example because of a foreign key
     * between them. Called after all writers are closed, and before the run is committed or held.
     */
    default void check(List<Member> members) throws IOException {}

    /** Returns the warnings of {@link #check}, which the run then reports. */
    default List<Problem> checkWarnings() {
        return List.of();
    }

    /**
     * Commits the members, in one transaction for each database and user. It must be idempotent
     * like {@link SinkCommitter#commit}, and may be called in a later slice, without writers.
     *
     * @return the changes by {@link SinkContext#run}, for the members that count them
     */
    Map<String, RunReport.Changes> commitAll(List<Member> members, long token) throws IOException;

    /** Closes idle connections. The group remains usable. */
    @Override
    void close();
}
