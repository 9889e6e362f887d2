package io.runink.slice.source;

import io.runink.api.contract.Contract;
import io.runink.api.dag.Node;
import io.runink.slice.error.Failures;
import io.runink.slice.error.SliceError;
import io.runink.slice.plugin.SlicePlugins.Provided;
import io.runink.spi.connector.Connector;
import io.runink.spi.connector.FileFormat;
import io.runink.spi.connector.NeededConnector;
import io.runink.spi.connector.Network;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.secret.Secrets;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * Creates the readers of a source.
 *
 * @param columns the matcher for the column names of all files
 * @param bookmark the position to resume from, or empty to read everything
 * @param format the file format, if the source is in a storage
 * @param needed the connectors that the source's connector depends on
 */
public record SourceOpener(
        Node.Source node,
        Contract contract,
        Provided<Connector> connector,
        Map<String, String> settings,
        Secrets secrets,
        Network network,
        SourceColumns columns,
        String bookmark,
        FileFormat format,
        Map<String, NeededConnector> needed) {

    /** Opens a reader for a file. */
    public SourceReader open(SourceFiles.Opened file) {
        return reader(
                context(
                        file.uri(),
                        FormatInput.of(
                                connector.service(),
                                file.uri(),
                                file.input(),
                                node.options(),
                                columns)));
    }

    /** Creates the connector's context. */
    public SourceContext context(String uri, InputStream input) {
        return new SourceContext(
                uri,
                input,
                contract,
                settings,
                secrets,
                network,
                node.options(),
                columns,
                bookmark,
                format,
                needed);
    }

    /** Opens a reader for the dataset, or for the catalog if that is requested. */
    public SourceReader reader(SourceContext context) {
        if (!catalogue()) {
            return connector.service().source(context);
        }
        try {
            return connector.service().catalogue(context);
        } catch (UnsupportedOperationException e) {
            throw SliceError.CATALOGUE_MISSING.exception(
                    "the connector of '" + context.uri() + "' has no catalog",
                    "specify a dataset in an external system, or inspect its rows instead");
        }
    }

    /** Returns whether the catalog is requested instead of the dataset. */
    public boolean catalogue() {
        return PreviewRows.catalogue(node.options());
    }

    /**
     * Validates a connector's final bookmark and returns it keyed by source.
     *
     * @param answered the bookmark, or empty if the next run should read everything
     */
    public Map<String, String> bookmarks(String uri, String answered) {
        int bytes = answered.getBytes(StandardCharsets.UTF_8).length;
        if (bytes > SourceReader.BOOKMARK_BYTES_MAX) {
            throw Failures.connector(
                    uri,
                    "returned a bookmark of " + bytes + " bytes",
                    "at most " + SourceReader.BOOKMARK_BYTES_MAX);
        }
        return answered.isEmpty() ? Map.of() : Map.of(node.name(), answered);
    }
}
