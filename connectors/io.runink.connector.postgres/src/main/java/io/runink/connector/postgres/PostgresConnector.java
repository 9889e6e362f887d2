package io.runink.connector.postgres;

import io.runink.api.scheme.ConnectorTrait;
import io.runink.api.scheme.DatasetKind;
import io.runink.api.scheme.NameCase;
import io.runink.connector.postgres.change.Prerequisites;
import io.runink.connector.postgres.change.SlotLog;
import io.runink.connector.postgres.erase.PersonRows;
import io.runink.connector.postgres.read.CatalogReader;
import io.runink.connector.postgres.read.Snapshot;
import io.runink.connector.postgres.read.SnapshotSource;
import io.runink.connector.postgres.server.DatasetUri;
import io.runink.connector.postgres.server.DeclaredTypes;
import io.runink.connector.postgres.server.DependentViews;
import io.runink.connector.postgres.server.PostgresConfiguration;
import io.runink.connector.postgres.write.GroupCommit;
import io.runink.connector.postgres.write.ScriptDatabase;
import io.runink.connector.postgres.write.TrialServer;
import io.runink.relational.ConnectionOptions;
import io.runink.relational.SinkOptions;
import io.runink.relational.SourceOptions;
import io.runink.relational.commit.StagingCommitter;
import io.runink.relational.commit.StagingWriter;
import io.runink.relational.table.TableOptions;
import io.runink.relational.table.TrialTables;
import io.runink.relational.task.SqlTasks;
import io.runink.spi.change.ChangeConnector;
import io.runink.spi.change.ChangeLog;
import io.runink.spi.connector.ConnectorPlugin;
import io.runink.spi.connector.SinkCommitter;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.connector.SplitSource;
import io.runink.spi.connector.TextOptions;
import io.runink.spi.connector.TwoPhaseWriter;
import io.runink.spi.erasure.ErasingConnector;
import io.runink.spi.erasure.KeyValue;
import io.runink.spi.erasure.MatchingRows;
import io.runink.spi.erasure.ReadableRows;
import io.runink.spi.group.GroupConnector;
import io.runink.spi.group.SinkGroup;
import io.runink.spi.group.SourceGroup;
import io.runink.spi.storage.SequentialReader;
import io.runink.spi.task.Task;
import io.runink.spi.task.TaskConnector;
import io.runink.spi.task.TaskContext;
import io.runink.spi.trial.TrialConnector;
import io.runink.spi.trial.TrialLocation;
import java.util.List;
import java.util.Optional;

/** Connector for PostgreSQL tables, views and queries. */
@ConnectorPlugin(
        scheme = PostgresConnector.SCHEME,
        directions = {"source", "sink"},
        address = ConnectorPlugin.HOST,
        port = 5432,
        takeover = true,
        kind = DatasetKind.TABLE,
        unquotedNames = NameCase.AS_WRITTEN,
        defaultSchema = "public",
        traits = {
            ConnectorTrait.BOOKMARK_FOLLOWS_COMMITS,
            ConnectorTrait.BINDS_PARAMETERS,
            ConnectorTrait.STANDARD_STRINGS,
            ConnectorTrait.POSTGRES_CLIENTS,
            ConnectorTrait.PARALLEL_READS
        },
        summary = "PostgreSQL tables; sources can also read views and queries.",
        form = "HOST[:PORT]/DATABASE/[SCHEMA.]TABLE",
        delivery =
                "A source is read in one snapshot; with 'since', only the rows that changed since"
                        + " the last committed run. A sink writes the rows of a run in one"
                        + " transaction, exactly once, even if the commit is retried.",
        configuration = {
            PostgresConfiguration.BATCH_ROWS,
            PostgresConfiguration.SPLIT_BLOCKS,
            PostgresConfiguration.COMMIT_IDLE_SECONDS
        },
        sourceOptions = {
            ConnectionOptions.USER,
            ConnectionOptions.TLS,
            ConnectionOptions.CA,
            SourceOptions.QUERY,
            SourceOptions.SINCE,
            SourceOptions.LAG,
            SourceOptions.AGAIN,
            ChangeConnector.OPTION,
            Prerequisites.PUBLICATION,
            SourceGroup.OPTION,
            SourceOptions.EXPECTED,
            SourceOptions.IGNORED,
            TextOptions.ZONE,
            TextOptions.NON_FINITE
        },
        tasks = {SqlTasks.SQL, SqlTasks.WAIT},
        taskOptions = {
            SqlTasks.FILE,
            SqlTasks.SCRIPT,
            SqlTasks.TRANSACTION,
            ScriptDatabase.COMMIT_SCHEMA,
            SqlTasks.QUERY,
            SqlTasks.EVERY
        },
        sinkOptions = {
            ConnectionOptions.USER,
            ConnectionOptions.TLS,
            ConnectionOptions.CA,
            TableOptions.MODE,
            TableOptions.KEY,
            TableOptions.SCHEMA,
            TableOptions.DELETED,
            TableOptions.TRACK,
            TableOptions.AT,
            TableOptions.MOST_DELETED,
            TableOptions.WHERE,
            DeclaredTypes.OPTION,
            DependentViews.OPTION,
            SinkOptions.SKIPPED_ROWS,
            SinkOptions.DRY_RUN
        })
public final class PostgresConnector
        implements TrialConnector,
                TaskConnector,
                GroupConnector,
                ErasingConnector,
                ChangeConnector {

    static final String SCHEME = "postgres";

    @Override
    public String scheme() {
        return SCHEME;
    }

    @Override
    public SourceReader source(SourceContext context) {
        return new SequentialReader(
                PostgresConfiguration.of(context.configuration()).batchRows(),
                () -> SnapshotSource.open(context));
    }

    @Override
    public Optional<SplitSource> splits(SourceContext context) {
        return Optional.of(SnapshotSource.open(context));
    }

    @Override
    public SourceGroup group(List<SourceContext> members) {
        return Snapshot.of(members);
    }

    @Override
    public ChangeLog changes(String consumer) {
        return new SlotLog(consumer);
    }

    @Override
    public Status inspect(String consumer, List<SourceContext> members) {
        return Prerequisites.inspect(consumer, members);
    }

    @Override
    public void release(String consumer, SourceContext member) {
        SlotLog.release(consumer, member);
    }

    @Override
    public SourceReader catalogue(SourceContext context) {
        return CatalogReader.open(context);
    }

    @Override
    public Task task(TaskContext context) {
        return SqlTasks.create(context, new ScriptDatabase(context.source()));
    }

    @Override
    public MatchingRows matching(SinkContext context, List<KeyValue> anyOf) {
        return selecting(context, KeyValue.anyOf(anyOf));
    }

    @Override
    public ReadableRows selecting(SinkContext context, List<List<KeyValue>> anyOf) {
        return new PersonRows(context, anyOf);
    }

    @Override
    public TwoPhaseWriter writer(SinkContext context) {
        return new StagingWriter(context, new GroupCommit());
    }

    @Override
    public Optional<SinkGroup> sinks() {
        return Optional.of(new GroupCommit());
    }

    @Override
    public SinkCommitter committer(SinkContext context) {
        return new StagingCommitter(context, new GroupCommit());
    }

    @Override
    public TrialLocation trialLocation(SourceContext context, String id) {
        DatasetUri base = DatasetUri.parse(context.uri());
        return new TrialTables(new TrialServer(base, context), base, id);
    }
}
