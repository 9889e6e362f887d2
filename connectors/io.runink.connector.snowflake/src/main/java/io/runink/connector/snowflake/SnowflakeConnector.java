package io.runink.connector.snowflake;

import io.runink.api.scheme.ConnectorTrait;
import io.runink.api.scheme.DatasetKind;
import io.runink.api.scheme.NameCase;
import io.runink.connector.snowflake.read.QueryReader;
import io.runink.connector.snowflake.server.SnowflakeLogin;
import io.runink.connector.snowflake.write.ScriptDatabase;
import io.runink.connector.snowflake.write.SnowflakeSinks;
import io.runink.connector.snowflake.write.TrialServer;
import io.runink.relational.ConnectionOptions;
import io.runink.relational.SinkOptions;
import io.runink.relational.SourceOptions;
import io.runink.relational.commit.StagingCommitter;
import io.runink.relational.table.TrialTables;
import io.runink.relational.task.SqlTasks;
import io.runink.spi.connector.ConnectorPlugin;
import io.runink.spi.connector.SinkCommitter;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.connector.TextOptions;
import io.runink.spi.connector.TwoPhaseWriter;
import io.runink.spi.task.Task;
import io.runink.spi.task.TaskConnector;
import io.runink.spi.task.TaskContext;
import io.runink.spi.trial.TrialConnector;
import io.runink.spi.trial.TrialLocation;

/** Connector for Snowflake tables, views and queries. */
@ConnectorPlugin(
        scheme = SnowflakeConnector.SCHEME,
        directions = {"source", "sink"},
        address = ConnectorPlugin.HOST,
        port = 443,
        kind = DatasetKind.TABLE,
        unquotedNames = NameCase.UPPER_CASE,
        defaultSchema = "PUBLIC",
        traits = ConnectorTrait.BINDS_PARAMETERS,
        summary =
                "Preview: Snowflake tables and queries. Tested only against the emulator fakesnow"
                        + " 0.11.14 (commit 10f7be4), never against Snowflake; try it on your"
                        + " account with 'runi connections test'.",
        form = "HOST[:PORT]/DATABASE/SCHEMA.TABLE",
        delivery =
                "A source is read in full by one query. A sink writes the rows of a run in one"
                        + " transaction, exactly once, even if the commit is retried.",
        configuration = SnowflakeLogin.RETRIES,
        sourceOptions = {
            ConnectionOptions.USER,
            SnowflakeLogin.WAREHOUSE,
            SnowflakeLogin.ROLE,
            SnowflakeLogin.DEFAULT_SCHEMA,
            ConnectionOptions.TLS,
            SourceOptions.QUERY,
            TextOptions.ZONE
        },
        tasks = {SqlTasks.SQL, SqlTasks.WAIT},
        taskOptions = {
            SqlTasks.FILE,
            SqlTasks.SCRIPT,
            SqlTasks.TRANSACTION,
            SqlTasks.QUERY,
            SqlTasks.EVERY
        },
        sinkOptions = {
            ConnectionOptions.USER,
            SnowflakeLogin.WAREHOUSE,
            SnowflakeLogin.ROLE,
            SnowflakeLogin.DEFAULT_SCHEMA,
            ConnectionOptions.TLS,
            SnowflakeSinks.MODE,
            SnowflakeSinks.KEY,
            SnowflakeSinks.SCHEMA,
            SnowflakeSinks.MOST_DELETED,
            SinkOptions.SKIPPED_ROWS,
            SinkOptions.DRY_RUN
        })
public final class SnowflakeConnector implements TrialConnector, TaskConnector {

    static final String SCHEME = "snowflake";

    public SnowflakeConnector() {}

    @Override
    public String scheme() {
        return SCHEME;
    }

    @Override
    public SourceReader source(SourceContext context) {
        return new QueryReader(context);
    }

    @Override
    public TwoPhaseWriter writer(SinkContext context) {
        return new SnowflakeSinks().writer(context);
    }

    @Override
    public SinkCommitter committer(SinkContext context) {
        return new StagingCommitter(context, new SnowflakeSinks());
    }

    @Override
    public Task task(TaskContext context) {
        return SqlTasks.create(context, new ScriptDatabase(context.source()));
    }

    @Override
    public TrialLocation trialLocation(SourceContext context, String id) {
        SnowflakeLogin login = SnowflakeLogin.of(context);
        return new TrialTables(new TrialServer(login), login.address(), id);
    }
}
