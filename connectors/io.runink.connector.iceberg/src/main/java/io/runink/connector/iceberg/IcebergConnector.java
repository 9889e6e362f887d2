package io.runink.connector.iceberg;

import io.runink.api.scheme.ConnectorTrait;
import io.runink.api.scheme.DatasetKind;
import io.runink.api.scheme.NameCase;
import io.runink.connector.iceberg.read.CatalogReader;
import io.runink.connector.iceberg.read.SnapshotSource;
import io.runink.connector.iceberg.read.SourceOptions;
import io.runink.connector.iceberg.table.CatalogOptions;
import io.runink.connector.iceberg.table.IcebergConfiguration;
import io.runink.connector.iceberg.write.SnapshotCommitter;
import io.runink.connector.iceberg.write.StagingWriter;
import io.runink.connector.iceberg.write.TableErasure;
import io.runink.relational.table.TableOptions;
import io.runink.spi.connector.Connector;
import io.runink.spi.connector.ConnectorPlugin;
import io.runink.spi.connector.NeedsConnector;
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
import io.runink.spi.storage.StorageOptions;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Connector for Apache Iceberg tables. */
@NeedsConnector("parquet")
@ConnectorPlugin(
        scheme = IcebergConnector.SCHEME,
        directions = {"source", "sink"},
        address = ConnectorPlugin.HOST,
        takeover = true,
        port = 443,
        needs = {"parquet", "storage=s3"},
        kind = DatasetKind.VERSIONED_TABLE,
        unquotedNames = NameCase.EXACT,
        defaultSchema = ConnectorPlugin.NO_SCHEMAS,
        catalogOptions = {"path", "warehouse"},
        traits = {
            ConnectorTrait.BOOKMARK_FOLLOWS_COMMITS,
            ConnectorTrait.PARALLEL_READS,
            ConnectorTrait.PARALLEL_WRITES
        },
        summary = "Apache Iceberg tables in a REST catalog, with their files in an object store.",
        form = "CATALOG-HOST[:PORT]/NAMESPACE.TABLE",
        delivery =
                "A source reads one snapshot; with 'since', only the rows appended since the last"
                        + " committed run. A sink adds its files to the table in one snapshot,"
                        + " exactly once, even if the commit is retried.",
        configuration = {IcebergConfiguration.FILE_BYTES, IcebergConfiguration.OPEN_BYTES},
        sourceOptions = {
            SourceOptions.SNAPSHOT,
            SourceOptions.AT,
            SourceOptions.SINCE,
            CatalogOptions.PATH,
            CatalogOptions.WAREHOUSE,
            CatalogOptions.CLIENT,
            CatalogOptions.SCOPE,
            CatalogOptions.TOKENS,
            CatalogOptions.STORAGE,
            CatalogOptions.STORE,
            CatalogOptions.STORE_SECRET,
            CatalogOptions.USER,
            CatalogOptions.PROFILE,
            StorageOptions.ASSUME_ROLE,
            CatalogOptions.DELEGATION,
            CatalogOptions.REGION,
            CatalogOptions.ADDRESSING,
            CatalogOptions.TLS,
            CatalogOptions.CA,
            TextOptions.ZONE,
            TextOptions.NON_FINITE
        },
        sinkOptions = {
            TableOptions.MODE,
            TableOptions.KEY,
            TableOptions.SCHEMA,
            TableOptions.DELETED,
            TableOptions.TRACK,
            TableOptions.AT,
            TableOptions.MOST_DELETED,
            TableOptions.WHERE,
            CatalogOptions.PATH,
            CatalogOptions.WAREHOUSE,
            CatalogOptions.CLIENT,
            CatalogOptions.SCOPE,
            CatalogOptions.TOKENS,
            CatalogOptions.STORAGE,
            CatalogOptions.STORE,
            CatalogOptions.STORE_SECRET,
            CatalogOptions.USER,
            CatalogOptions.PROFILE,
            StorageOptions.ASSUME_ROLE,
            CatalogOptions.DELEGATION,
            CatalogOptions.REGION,
            CatalogOptions.ADDRESSING,
            CatalogOptions.TLS,
            CatalogOptions.CA,
            CatalogOptions.ENCRYPTION,
            CatalogOptions.KMS_KEY
        })
public final class IcebergConnector implements Connector, ErasingConnector {

    static final String SCHEME = "iceberg";

    @Override
    public String scheme() {
        return SCHEME;
    }

    @Override
    public Optional<SplitSource> splits(SourceContext context) throws IOException {
        return Optional.of(SnapshotSource.open(context));
    }

    @Override
    public SourceReader catalogue(SourceContext context) {
        return CatalogReader.open(context);
    }

    @Override
    public TwoPhaseWriter writer(SinkContext context) {
        return new StagingWriter(context);
    }

    @Override
    public SinkCommitter committer(SinkContext context) {
        return new SnapshotCommitter(context);
    }

    @Override
    public MatchingRows matching(SinkContext context, List<KeyValue> anyOf) {
        return selecting(context, KeyValue.anyOf(anyOf));
    }

    @Override
    public ReadableRows selecting(SinkContext context, List<List<KeyValue>> anyOf) {
        return new TableErasure(context, anyOf);
    }
}
