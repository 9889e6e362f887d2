package io.runink.connector.postgres.write;

import io.runink.connector.postgres.server.DatasetUri;
import io.runink.connector.postgres.server.Sql;
import io.runink.connector.postgres.server.Transactions;
import io.runink.relational.CommitLog;
import io.runink.relational.CommitTable;
import io.runink.relational.Connections;
import io.runink.spi.connector.SinkContext;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** Opens the commit log of a target table. */
final class CommitLogs {

    private CommitLogs() {}

    /**
     * Finds or creates the log. Creating it commits the transaction and begins another. No table is
     * created in a database with publications: one might include it, and a subscriber stops at a
     * table that it lacks.
     */
    static CommitLog open(Connection connection, DatasetUri target, SinkContext context)
            throws SQLException {
        CommitView view = CommitView.of(target, context.issuer());
        if (view.exists(connection)) {
            return view;
        }
        if (!Catalog.exists(connection, target.beside(CommitTable.NAME))) {
            if (Connections.any(connection, "SELECT FROM pg_publication")) {
                return view;
            }
            create(connection, target);
            connection.commit();
            Transactions.beginCommit(connection, context.configuration());
        }
        return table(target, context.issuer());
    }

    static void create(Connection connection, DatasetUri target) throws SQLException {
        DatasetUri log = target.beside(CommitTable.NAME);
        // Concurrent creations can fail even with IF NOT EXISTS.
        Connections.run(
                connection,
                Sql.lock(log.sql()),
                "CREATE TABLE IF NOT EXISTS "
                        + log.sql()
                        + " (target text, issuer text, run text NOT NULL,"
                        + " token bigint NOT NULL, committed timestamptz NOT NULL,"
                        + " PRIMARY KEY (target, issuer))",
                "COMMENT ON TABLE "
                        + log.sql()
                        + " IS 'The last run of Runink that each table has'");
    }

    static CommitTable table(DatasetUri target, String issuer) {
        String sql = target.beside(CommitTable.NAME).sql();
        return new CommitTable(
                sql,
                target.table(),
                issuer,
                List.of(
                        "EXPLAIN SELECT FROM " + sql + " FOR UPDATE",
                        "EXPLAIN INSERT INTO " + sql + " VALUES ('', '', '', 0, now())",
                        "EXPLAIN UPDATE " + sql + " SET run = ''"),
                List.of(
                        "INSERT INTO "
                                + sql
                                + " VALUES (?, ?, '', 0, now()) ON CONFLICT DO NOTHING",
                        "SELECT FROM " + sql + CommitTable.WHERE + " FOR UPDATE"));
    }
}
