package io.runink.slice.source;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.slice.source.SourceOpener.DirectoryValues;
import io.runink.spi.connector.Connector;
import io.runink.spi.connector.FileFormat;
import io.runink.spi.connector.Network;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.SinkWriter;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.secret.Secrets;
import io.runink.spi.storage.StoredRows;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes files in a storage through the connector of their format. That connector gets
 * neither the storage's secrets nor its hosts.
 *
 * @param settings the connector's settings
 * @param options the options of the source or sink
 */
public record PluginFormat(
        Connector connector, Map<String, String> settings, Map<String, List<String>> options)
        implements FileFormat, StoredRows.Values {

    @Override
    public String scheme() {
        return connector.scheme();
    }

    @Override
    public SourceReader source(
            String uri, InputStream input, Contract contract, SourceColumns columns) {
        return connector.source(
                new SourceContext(
                        uri,
                        FormatInput.of(connector, uri, input, options, columns),
                        contract,
                        settings,
                        Secrets.NONE,
                        Network.NONE,
                        options,
                        columns));
    }

    @Override
    public SinkWriter sink(String uri, OutputStream output) {
        return connector.sink(
                new SinkContext(uri, output, settings, Secrets.NONE, Network.NONE, options));
    }

    @Override
    public boolean same(@Nullable Field column, String one, String other) {
        return new DirectoryValues(options).same(column, one, other);
    }

    @Override
    public String spelled(Field column, String value) {
        return new DirectoryValues(options).spelled(column, value);
    }

    @Override
    public FileFormat with(String option, String value) {
        Map<String, List<String>> all = new HashMap<>(options);
        all.put(option, List.of(value));
        return new PluginFormat(connector, settings, all);
    }
}
