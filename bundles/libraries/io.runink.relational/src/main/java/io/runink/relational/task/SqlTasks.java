package io.runink.relational.task;

import io.runink.relational.TableUri;
import io.runink.spi.task.Task;
import io.runink.spi.task.TaskContext;
import java.util.List;
import java.util.Optional;

/** Declares and creates the tasks of a database connector. */
public final class SqlTasks {

    public static final String SQL =
            "sql=on:statement long,line long,command string,rows long:Runs a SQL script, exactly"
                    + " once unless its transaction is turned off.";
    public static final String WAIT =
            "wait=on:checks long:Waits until the first value of a read-only query is not null,"
                    + " false or 0.";

    public static final String FILE = "sql.file=file::file that contains the script";
    public static final String SCRIPT = "sql.query=text::the script itself, instead of 'file'";
    public static final String TRANSACTION =
            "sql.transaction=choice:on|off:on (default) runs the script in one transaction; off"
                    + " commits each statement separately";
    public static final String QUERY = "wait.query=text::the query to evaluate";
    public static final String EVERY = "wait.every=duration::time between checks; 30s by default";

    private SqlTasks() {}

    /** Parses the SQL and creates the task, without connecting. */
    public static Task create(TaskContext context, Database database) {
        Optional<String> file = context.source().option("file");
        Optional<String> query = context.source().option("query");
        boolean wait = context.task().equals("wait");
        if (file.isPresent() == query.isPresent()) {
            throw ScriptError.INVALID.exception(
                    "the task requires " + (wait ? "'query'" : "either 'file' or 'query'"),
                    wait ? "add query=\"SELECT ...\"" : "specify exactly one of them");
        }
        List<ScriptStatement> statements =
                ScriptParser.parse(
                        database.syntax(),
                        context.source().option("file.name").orElse("query"),
                        file.or(() -> query).orElseThrow(),
                        context.parameters());
        return wait
                ? new QueryWait(context, database, statements)
                : new ScriptTask(context, database, statements);
    }

    public static void requireDatabase(TableUri address) {
        if (address.hasTable()) {
            throw ScriptError.INVALID.exception(
                    address.place() + " specifies a table", "end 'on' with the database");
        }
    }
}
