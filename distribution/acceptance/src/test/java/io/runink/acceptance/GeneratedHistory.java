package io.runink.acceptance;

import java.sql.SQLException;

/** A random project, and random events in it. The same seed always yields the same history. */
interface GeneratedHistory extends AutoCloseable {

    void play() throws Exception;

    /** Returns whether it ended with a certificate of an erasure. */
    boolean certified();

    /** Returns the project and the events so far. */
    String describe();

    /** Removes what would slow down later histories on the same servers. */
    @Override
    void close() throws SQLException;
}
