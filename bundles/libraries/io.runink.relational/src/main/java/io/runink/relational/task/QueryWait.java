package io.runink.relational.task;

import io.runink.api.error.ErrorType;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.spi.task.Task;
import io.runink.spi.task.TaskContext;
import io.runink.spi.task.TaskResult;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;

/** Evaluates a query once. The state is the number of checks and of consecutive failures. */
final class QueryWait implements Task {

    private static final Duration EVERY = Duration.ofSeconds(30);

    /** Outlasts a restart or failover at the default interval. */
    private static final int FAILURES_MAX = 10;

    private static final Pattern UNSET = Pattern.compile("(?i)|f|false|0+(\\.0*)?");

    private static final String UNSET_TEXT = "NULL, false, zero or empty";

    private final TaskContext context;
    private final Database database;
    private final ScriptStatement query;
    private final Session session;

    /** The kind of result that did not end the wait. It never contains a value. */
    private String returned = "no rows";

    QueryWait(TaskContext context, Database database, List<ScriptStatement> statements) {
        this.context = context;
        this.database = database;
        this.query = statements.getLast();
        this.session = new Session(database, context);
        if (statements.size() > 1 || !database.syntax().query(query)) {
            throw new RuninkException(
                    ScriptError.INVALID.at(
                            query.place(),
                            "'wait' requires exactly one SELECT",
                            "move other statements into a 'sql' task"));
        }
    }

    @Override
    public Safety safety() {
        return Safety.NO_EFFECT;
    }

    @Override
    public TaskResult run() {
        String[] state = (context.state().isEmpty() ? "0 0" : context.state()).split(" ", -1);
        long checks = Long.parseLong(state[0]) + 1;
        Problem problem;
        try {
            Connection connection = session.open(false);
            database.begin(connection, Database.Mode.READ_ONLY);
            return session.execute(connection, query, this::holds) > 0
                    ? new TaskResult.Done(
                            List.of("checks"), List.of(List.of(Long.toString(checks))))
                    : again(
                            checks,
                            0,
                            "returned "
                                    + returned
                                    + ", expected a first value other than "
                                    + UNSET_TEXT);
        } catch (SQLException e) {
            problem = session.problem(e, query.place(), "the task has stopped waiting");
        } catch (RuninkException e) {
            problem = e.problems().getFirst();
            context.log().accept(problem.text());
        }
        int failures = Integer.parseInt(state[1]) + 1;
        return problem.type() == ErrorType.EXTERNAL && failures < FAILURES_MAX
                ? again(
                        checks,
                        failures,
                        "failed with %s (failure %d of %d)"
                                .formatted(problem.code(), failures, FAILURES_MAX))
                : new TaskResult.Failed(problem, false);
    }

    private long holds(ResultSet rows) throws SQLException {
        if (!rows.next()) {
            return 0;
        }
        String value = QueryRows.text(database.syntax(), rows, 1);
        if (value == null || value.isEmpty()) {
            returned = value == null ? "NULL" : "an empty string";
        } else if (UNSET.matcher(value).matches()) {
            returned = value.startsWith("0") ? "zero" : "false";
        } else {
            return 1;
        }
        return 0;
    }

    private TaskResult again(long checks, int failures, String found) {
        Duration every = context.source().option("every").map(Duration::parse).orElse(EVERY);
        return new TaskResult.Wait(
                Instant.now().plus(every),
                checks + " " + failures,
                "in check " + checks + ", the query " + found);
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
