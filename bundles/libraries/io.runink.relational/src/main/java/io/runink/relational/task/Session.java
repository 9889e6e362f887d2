package io.runink.relational.task;

import io.runink.api.error.Location;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.relational.Connections;
import io.runink.relational.task.Database.Cause;
import io.runink.relational.task.Database.Diagnosis;
import io.runink.spi.task.TaskContext;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Runs statements on one connection at a time, and cancels them on request. */
final class Session implements AutoCloseable {

    private static final int FETCH_ROWS = 1000;
    private static final Duration CANCEL_INTERVAL = Duration.ofMillis(200);

    /** Consumes a result, and returns its number of rows. */
    interface Reader {
        long read(ResultSet rows) throws SQLException;
    }

    private final Database database;
    private final TaskContext context;
    private @Nullable Connection connection;
    private @Nullable ScriptStatement current;
    private volatile @Nullable Statement running;
    private volatile boolean cancelled;
    private boolean exact;

    Session(Database database, TaskContext context) {
        this.database = database;
        this.context = context;
    }

    /** Replaces the connection, optionally with one from {@link Database#openExact}. */
    Connection open(boolean exact) {
        this.exact = exact;
        close();
        current = null;
        connection = exact ? database.openExact() : database.open();
        return connection;
    }

    /** Runs a statement, and returns the number of rows that it changed or returned. */
    long execute(Connection on, ScriptStatement sql, Reader reader) throws SQLException {
        current = sql;
        long rows = 0;
        try (Statement statement =
                (!exact && sql.values().isEmpty())
                        ? on.createStatement()
                        : on.prepareStatement(sql.sql())) {
            running = statement;
            requireNotCancelled();
            statement.setFetchSize(FETCH_ROWS);
            // A later result of a batch or procedure can be an error, so all must be read.
            for (boolean query = start(statement, sql); ; query = statement.getMoreResults()) {
                long count = query ? read(statement, reader) : statement.getLargeUpdateCount();
                if (count < 0) {
                    break;
                }
                rows += count;
            }
            for (SQLWarning it = statement.getWarnings(); it != null; it = it.getNextWarning()) {
                context.log().accept(sql.place() + ": " + it.getMessage());
            }
            // A canceled statement can succeed, as MySQL's SLEEP does.
            requireNotCancelled();
        } finally {
            running = null;
        }
        current = null;
        return rows;
    }

    private boolean start(Statement statement, ScriptStatement sql) throws SQLException {
        if (!exact && sql.values().isEmpty()) {
            statement.setEscapeProcessing(false);
            return statement.execute(sql.sql());
        }
        PreparedStatement prepared = (PreparedStatement) statement;
        for (int i = 0; i < sql.values().size(); i++) {
            database.bind(prepared, i + 1, sql.values().get(i));
        }
        return prepared.execute();
    }

    private static long read(Statement statement, Reader reader) throws SQLException {
        try (ResultSet rows = statement.getResultSet()) {
            return reader.read(rows);
        }
    }

    private void requireNotCancelled() throws SQLException {
        if (cancelled) {
            throw new SQLException("canceled");
        }
    }

    /** Stops the running statement, and prevents further ones. */
    void cancel() {
        cancelled = true;
        try {
            // A request that arrives before its statement has no effect.
            for (Statement it = running; it != null; it = running) {
                database.cancel(it);
                Thread.sleep(CANCEL_INTERVAL);
            }
        } catch (SQLException | RuninkException e) {
            // The statement has ended, or the server is unreachable and will roll back the work.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    Cause cause(SQLException e) {
        return database.diagnose(e, current).cause();
    }

    /**
     * Describes a failure. The server's message can contain row values, so it goes only to the
     * run's output.
     *
     * @param file the place to report if none of the script's statements was running
     * @param consequence the state in which the database is left
     */
    Problem problem(SQLException e, Location file, String consequence) {
        ScriptStatement statement = current;
        Diagnosis found = database.diagnose(e, statement);
        Location place =
                statement == null
                        ? file
                        : new Location(file.file(), statement.place().line() + found.lines(), 0);
        context.log().accept(place + ": " + e.getMessage());
        String reason = cancelled ? "the statement was canceled" : found.reason();
        return found.cause() == Cause.PERMANENT && !cancelled
                ? ScriptError.FAILED.at(
                        place,
                        reason + "; " + consequence,
                        "correct the SQL or the data; 'runi runs logs' shows the server's message")
                : ScriptError.INTERRUPTED.at(
                        place, reason + "; " + consequence, "repeat it with 'runi runs retry'");
    }

    @Override
    public void close() {
        Optional.ofNullable(connection).ifPresent(Connections::discard);
        connection = null;
    }
}
