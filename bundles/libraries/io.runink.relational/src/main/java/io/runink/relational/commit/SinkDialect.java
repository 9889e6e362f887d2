package io.runink.relational.commit;

import io.runink.relational.Connections;
import io.runink.relational.Login;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.TwoPhaseWriter.Coverage;
import io.runink.spi.connector.TwoPhaseWriter.Review;
import io.runink.spi.group.SinkGroup;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;

/** The sinks of one database product, behind {@link StagingWriter} and {@link StagingCommitter}. */
public interface SinkDialect extends SinkGroup {
    /** Fills one staging table. The methods correspond to those of {@code TwoPhaseWriter}. */
    interface Loader {
        /** Stages a batch, except for the rows that it rejects. */
        void send(Batch batch) throws SQLException;

        /** Checks the rows as a whole, given the number that was staged, and returns the state. */
        String prepare(long rows) throws SQLException;

        /** Stages keys. One that the columns cannot store matches no row, and is ignored. */
        void keep(VectorSchemaRoot keys) throws SQLException;

        Review review(String prepared, Coverage coverage) throws SQLException;

        /** Cleans up after the writer was closed without being prepared. */
        default void abandon() {}
    }

    Login login(SinkContext context);

    /** Returns the staging table of a run, which may be left over from a crash. */
    Staging staging(SinkContext context);

    Connection connect(SinkContext context);

    /** Takes back a connection, which is idle unless the writer has failed. */
    default void release(SinkContext context, Connection connection, boolean idle) {
        Connections.discard(connection);
    }

    /** Checks the target before the first row, and creates the staging table. */
    Loader begin(StagingWriter sink, Schema rows) throws SQLException;

    /** Groups members by a property of their logins, in order. */
    default Collection<List<Member>> partition(List<Member> members, Function<Login, Object> key) {
        Map<Object, List<Member>> all = new LinkedHashMap<>();
        for (Member it : members) {
            all.computeIfAbsent(key.apply(login(it.context())), _ -> new ArrayList<>()).add(it);
        }
        return all.values();
    }
}
