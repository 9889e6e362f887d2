package io.runink.relational;

import io.runink.api.run.RunReport.Changes;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import java.util.stream.Stream;

/** Records the last committed run, for one table and one issuer of fencing tokens. */
public interface CommitLog {

    /** A committed run. Before the first commit, the token is 0 and the name matches no run. */
    record Entry(String run, long token) {

        /** Reads an entry from the first two columns of a row. */
        public static Entry of(ResultSet row) throws SQLException {
            return new Entry(row.getString(1), row.getLong(2));
        }

        /** Appends counts to the name of the run, so that existing logs need no new column. */
        public Entry with(Changes it) {
            String counts =
                    it.inserted() + " " + it.updated() + " " + it.unchanged() + " " + it.deleted();
            String more = it.differing() == null ? "" : " " + it.differing();
            return new Entry(run + " " + counts + more, token);
        }

        /** Returns the counts, if the commit recorded them. */
        public Optional<Changes> changes() {
            long[] it = Stream.of(run.split(" ", -1)).skip(1).mapToLong(Long::parseLong).toArray();
            Long differing = it.length > 4 ? Long.valueOf(it[4]) : null;
            return it.length == 0
                    ? Optional.empty()
                    : Optional.of(new Changes(it[0], it[1], it[2], it[3], differing));
        }

        private String name() {
            return run.split(" ", 2)[0];
        }
    }

    /** Fails if the user cannot write the log, which must be known before the run is committed. */
    void require(Connection connection) throws SQLException;

    /** Returns the last run, and blocks other commits until the transaction ends. */
    Entry last(Connection connection) throws SQLException;

    void write(Connection connection, Entry entry) throws SQLException;

    /** Locks the log, and returns the run's entry if it is committed. Fails if it is outdated. */
    default Optional<Entry> committed(Connection connection, Entry entry, SinkErrors errors)
            throws SQLException {
        Entry last = last(connection);
        if (last.name().equals(entry.run())) {
            return Optional.of(last);
        }
        if (last.token() > entry.token()) {
            throw errors.outdated(last.name());
        }
        return Optional.empty();
    }
}
