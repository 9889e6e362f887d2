package io.runink.relational.task;

import io.runink.api.error.Location;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.relational.CommitLog;
import io.runink.relational.CommitTable;
import io.runink.relational.task.Database.Cause;
import io.runink.relational.task.Database.Mode;
import io.runink.spi.task.Task;
import io.runink.spi.task.TaskContext;
import io.runink.spi.task.TaskResult;
import io.runink.support.Sha256;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Runs a script. In a transaction, the task's entry in the commit log is locked first, so that a
 * concurrent attempt waits, and is committed with the statements and their row counts.
 *
 * <p>A final query runs afterward on a new connection. It therefore sees the same session whether
 * or not an earlier attempt ran the script.
 */
final class ScriptTask implements Task {

    private static final List<String> COLUMNS = List.of("statement", "line", "command", "rows");

    /** Tokens of the entry. {@code BEGUN} is visible only if the script itself has committed. */
    private static final long BEGUN = -1;

    private static final long COMMITTED = 1;

    private static final String TURN_OFF =
            "add transaction=\"off\" to run the script at most once, without a transaction";

    private final TaskContext context;
    private final Database database;
    private final Session session;
    private final Location file;
    private final boolean transaction;
    private final List<ScriptStatement> statements;
    private final @Nullable ScriptStatement query;
    private final List<String> counts = new ArrayList<>();

    ScriptTask(TaskContext context, Database database, List<ScriptStatement> all) {
        this.context = context;
        this.database = database;
        this.session = new Session(database, context);
        this.file = Location.of(all.getFirst().place().file());
        this.transaction = !context.source().option("transaction").orElse("on").equals("off");
        boolean counted = context.source().contract().inferred();
        ScriptStatement last = all.getLast();
        this.query = counted ? null : last;
        this.statements = counted ? all : all.subList(0, all.size() - 1);
        if (!counted && !database.syntax().query(last)) {
            throw new RuninkException(
                    ScriptError.INVALID.at(
                            last.place(),
                            "the task has a contract, but its last statement is not a query",
                            "end the script with a SELECT%s, or remove 'contract'"
                                    .formatted(
                                            database.syntax() == ScriptSyntax.SQL_SERVER
                                                    ? " after GO"
                                                    : "")));
        }
        List<Problem> problems =
                statements.stream()
                        .filter(it -> transaction && !database.syntax().transactional(it))
                        .map(ScriptTask::notTransactional)
                        .toList();
        if (!problems.isEmpty()) {
            throw new RuninkException(problems);
        }
    }

    private static Problem notTransactional(ScriptStatement statement) {
        return ScriptError.NOT_TRANSACTIONAL.at(
                statement.place(),
                "this %s statement can end the task's transaction, or cannot run in one"
                        .formatted(statement.command()),
                "remove it, or " + TURN_OFF);
    }

    @Override
    public Safety safety() {
        return statements.isEmpty()
                ? Safety.NO_EFFECT
                : transaction ? Safety.REPEATABLE : Safety.ONCE;
    }

    @Override
    public TaskResult run() {
        if (statements.isEmpty()) {
            return result();
        }
        Connection connection;
        try {
            connection = session.open(false);
        } catch (RuninkException e) {
            return new TaskResult.Failed(e.problems().getFirst(), false);
        }
        return transaction ? once(connection) : separately(connection);
    }

    private TaskResult once(Connection connection) {
        boolean committing = false;
        CommitLog log = null;
        try {
            requireTransactionalTables(connection);
            log = log(connection);
            database.begin(connection, Mode.TRANSACTION);
            CommitLog.Entry earlier = log.last(connection);
            if (earlier.token() == BEGUN) {
                return partial();
            }
            if (earlier.token() == COMMITTED) {
                context.log().accept(file + ": skipped; an earlier attempt committed it");
                counts.addAll(Arrays.asList(earlier.run().split(" ", -1)));
            } else {
                log.write(connection, new CommitLog.Entry("-", BEGUN));
                execute(connection);
                committing = true;
                database.commit(connection, log, new CommitLog.Entry(storedCounts(), COMMITTED));
            }
        } catch (SQLException e) {
            if (committing && session.cause(e) == Cause.CONNECTION_LOST) {
                return new TaskResult.Failed(
                        ScriptError.UNCERTAIN.at(
                                file,
                                "the connection was lost during the commit",
                                "use 'runi runs retry', which repeats the script only if it was"
                                        + " not committed"),
                        true);
            }
            Problem problem = session.problem(e, file, "this attempt was rolled back");
            return log != null && rollBack(connection, log) == BEGUN
                    ? partial()
                    : new TaskResult.Failed(problem, false);
        } catch (RuninkException e) {
            return new TaskResult.Failed(e.problems().getFirst(), false);
        }
        return result();
    }

    /** Returns the token that the entry has afterward, or 0 if it cannot be read. */
    private long rollBack(Connection connection, CommitLog log) {
        try {
            if (!connection.getAutoCommit()) {
                connection.rollback();
            }
            // If no statement has completed, the entry may be locked by another attempt.
            return counts.isEmpty() ? 0 : log.last(connection).token();
        } catch (SQLException | RuninkException e) {
            return 0;
        }
    }

    private TaskResult partial() {
        return new TaskResult.Failed(
                ScriptError.NOT_TRANSACTIONAL.at(
                        file,
                        "the script ended the task's transaction, so a part of it is committed",
                        "see 'runi runs logs' and check the database, then start a new run"),
                true);
    }

    private void requireTransactionalTables(Connection connection) throws SQLException {
        String all = String.join("\n", statements.stream().map(ScriptStatement::sql).toList());
        for (String table : database.nonTransactionalTables(connection, all)) {
            Pattern name = Pattern.compile("(?iU)(?<!\\w)" + Pattern.quote(table) + "(?!\\w)");
            for (ScriptStatement it : statements) {
                if (table.equals(CommitTable.NAME)
                        || (!it.command().equals("SELECT") && name.matcher(it.sql()).find())) {
                    throw new RuninkException(
                            ScriptError.NOT_TRANSACTIONAL.at(
                                    it.place(),
                                    "the storage engine of '" + table + "' has no transactions",
                                    "convert the table to InnoDB, or " + TURN_OFF));
                }
            }
        }
    }

    private CommitLog log(Connection connection) throws SQLException {
        String key = context.key();
        try {
            return database.log(
                    connection, key.length() > database.entryLength() ? Sha256.hex(key) : key);
        } catch (SQLException e) {
            Database.Diagnosis found = database.diagnose(e, null);
            if (found.cause() != Cause.PERMANENT) {
                throw e;
            }
            throw ScriptError.COMMIT_LOG.exception(
                    "cannot create or write '" + CommitTable.NAME + "': " + found.reason(),
                    "grant the privileges listed in docs/errors/script.md");
        }
    }

    /** Returns as many counts as the entry can store. */
    private String storedCounts() {
        String all = String.join(" ", counts);
        int limit = database.entryLength();
        return all.length() <= limit ? all : all.substring(0, all.lastIndexOf(' ', limit));
    }

    private TaskResult separately(Connection connection) {
        try {
            database.begin(connection, Mode.AUTO_COMMIT);
        } catch (SQLException e) {
            return new TaskResult.Failed(session.problem(e, file, "nothing was run"), false);
        }
        try {
            execute(connection);
            if (database.inTransaction(connection)) {
                return new TaskResult.Failed(
                        ScriptError.FAILED.at(
                                statements.getLast().place(),
                                "the script leaves a transaction open, which was rolled back",
                                "add COMMIT"),
                        true);
            }
        } catch (SQLException e) {
            String progress =
                    "%s of %s statements had completed".formatted(counts.size(), statements.size());
            if (session.cause(e) == Cause.CONNECTION_LOST) {
                int index = Math.min(counts.size(), statements.size() - 1);
                throw new RuninkException(
                        ScriptError.UNCERTAIN.at(
                                statements.get(index).place(),
                                "the connection was lost when " + progress,
                                "check in the database whether this statement took effect"));
            }
            return new TaskResult.Failed(
                    session.problem(e, file, progress + ", which a retry would repeat"), true);
        }
        return result();
    }

    private void execute(Connection connection) throws SQLException {
        for (ScriptStatement statement : statements) {
            long rows = session.execute(connection, statement, ScriptTask::count);
            counts.add(Long.toString(rows));
            context.log().accept(statement.place() + ": " + statement.command() + " " + rows);
        }
    }

    private static long count(ResultSet rows) throws SQLException {
        long count = 0;
        while (rows.next()) {
            count++;
        }
        return count;
    }

    private TaskResult result() {
        if (query != null) {
            return rows(query);
        }
        List<List<@Nullable String>> rows = new ArrayList<>();
        for (int i = 0; i < statements.size(); i++) {
            List<@Nullable String> row = new ArrayList<>();
            row.add(Integer.toString(i + 1));
            row.add(Integer.toString(statements.get(i).place().line()));
            row.add(statements.get(i).command());
            row.add(i < counts.size() ? counts.get(i) : null);
            rows.add(row);
        }
        return new TaskResult.Done(COLUMNS, rows);
    }

    private TaskResult rows(ScriptStatement select) {
        boolean changed = !statements.isEmpty();
        try {
            QueryRows rows = read(select, false);
            return (rows.hasRoundedFloats() ? read(select, true) : rows).result();
        } catch (SQLException e) {
            String state = changed ? "the preceding statements are committed" : "nothing changed";
            return new TaskResult.Failed(session.problem(e, file, state), changed);
        } catch (RuninkException e) {
            return new TaskResult.Failed(e.problems().getFirst(), changed);
        }
    }

    private QueryRows read(ScriptStatement select, boolean exact) throws SQLException {
        Connection connection = session.open(exact);
        database.begin(connection, Mode.READ_ONLY);
        QueryRows rows =
                new QueryRows(
                        database.syntax(), context.source().contract().fields(), select.place());
        session.execute(connection, select, rows);
        return rows;
    }

    @Override
    public void cancel() {
        session.cancel();
    }

    @Override
    public void close() {
        session.close();
    }
}
