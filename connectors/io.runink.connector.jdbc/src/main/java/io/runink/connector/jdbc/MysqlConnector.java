package io.runink.connector.jdbc;

import io.runink.api.scheme.ConnectorTrait;
import io.runink.api.scheme.DatasetKind;
import io.runink.api.scheme.NameCase;
import io.runink.connector.jdbc.dialect.MysqlDialects;
import io.runink.connector.jdbc.read.SharedSnapshot;
import io.runink.connector.jdbc.server.JdbcConfiguration;
import io.runink.relational.ConnectionOptions;
import io.runink.relational.SinkOptions;
import io.runink.relational.SourceOptions;
import io.runink.relational.table.TableOptions;
import io.runink.relational.task.SqlTasks;
import io.runink.spi.change.ChangeConnector;
import io.runink.spi.connector.ConnectorPlugin;
import io.runink.spi.connector.TextOptions;
import io.runink.spi.group.SourceGroup;

/** Connector for MySQL tables, views and queries. */
@ConnectorPlugin(
        scheme = MysqlConnector.SCHEME,
        directions = {"source", "sink"},
        address = ConnectorPlugin.HOST,
        port = 3306,
        takeover = true,
        kind = DatasetKind.TABLE,
        unquotedNames = NameCase.AS_WRITTEN,
        defaultSchema = ConnectorPlugin.NO_SCHEMAS,
        traits = {
            ConnectorTrait.BINDS_PARAMETERS,
            ConnectorTrait.BACKSLASH_STRINGS,
            ConnectorTrait.PARALLEL_LOCKED_READS
        },
        summary = "MySQL tables; sources can also read views and queries. You install the driver.",
        form = "HOST[:PORT]/DATABASE/TABLE",
        delivery = JdbcConnector.DELIVERY,
        configuration = {
            JdbcConfiguration.BATCH_ROWS,
            JdbcConfiguration.SPLIT_KEYS,
            JdbcConfiguration.COMMIT_IDLE_SECONDS
        },
        sourceOptions = {
            ConnectionOptions.USER,
            ConnectionOptions.TLS,
            ConnectionOptions.CA,
            SourceOptions.QUERY,
            SourceOptions.SINCE,
            SourceOptions.LAG,
            SourceOptions.AGAIN,
            SharedSnapshot.READERS,
            SharedSnapshot.LOCK,
            SourceGroup.OPTION,
            ChangeConnector.OPTION,
            SourceOptions.EXPECTED,
            SourceOptions.IGNORED,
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
            SinkOptions.SKIPPED_ROWS,
            SinkOptions.DRY_RUN
        })
public final class MysqlConnector extends MysqlFamilyConnector {

    static final String SCHEME = "mysql";

    public MysqlConnector() {
        super(SCHEME, MysqlDialects.MYSQL);
    }
}
