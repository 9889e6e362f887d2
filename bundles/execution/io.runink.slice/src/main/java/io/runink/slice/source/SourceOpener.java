package io.runink.slice.source;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.DatasetFiles;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.slice.error.Failures;
import io.runink.slice.error.SliceError;
import io.runink.slice.plugin.SlicePlugins.Provided;
import io.runink.slice.source.ValueNormalizer.Read;
import io.runink.spi.connector.Connector;
import io.runink.spi.connector.FileFormat;
import io.runink.spi.connector.NeededConnector;
import io.runink.spi.connector.Network;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.secret.Secrets;
import io.runink.spi.storage.StoredRows;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Locale;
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

    /**
     * Opens a reader for a file.
     *
     * @param name the part of its path whose {@code name=value} directories supply columns
     */
    public SourceReader open(SourceFiles.Opened file, String name) {
        InputStream input =
                FormatInput.of(
                        connector.service(), file.uri(), file.input(), node.options(), columns);
        boolean chosen = node.options().containsKey(DatasetFiles.COLUMNS_CHOSEN);
        return StoredRows.of(
                columns,
                contract,
                catalogue() ? "" : name,
                (column, one, other) ->
                        chosen || canonical(column, one).equals(canonical(column, other)),
                it -> reader(context(file.uri(), input, it)));
    }

    /** Returns a string that is equal for all formats of a value, such as {@code 01} and 1. */
    private String canonical(int column, String value) {
        Field field = contract.fields().get(column);
        String text =
                switch (new ValueNormalizer(contract.fields(), node.options())
                        .read(column, value)) {
                    case Read.Absent _ -> "";
                    case Read.Text it -> it.text();
                    case Read.Same _, Read.Refused _ ->
                            field.missing().contains(value) ? "" : value;
                };
        DataType.Kind kind = field.type().kind();
        try {
            return switch (kind) {
                case BOOLEAN -> text.toLowerCase(Locale.ROOT);
                case TIME -> LocalTime.parse(text).toString();
                case TIMESTAMP ->
                        OffsetDateTime.parse(text.replace(' ', 'T')).toInstant().toString();
                default ->
                        kind.numeric()
                                ? new BigDecimal(text.strip()).stripTrailingZeros().toString()
                                : text;
            };
        } catch (DateTimeException | NumberFormatException | ArithmeticException _) {
            return text;
        }
    }

    /**
     * Returns the part of a local file's path that can supply columns; empty for other URIs, and if
     * the agent has not specified a directory.
     */
    public static String name(Node.Source source, String uri) {
        String base =
                source.options()
                        .getOrDefault(DatasetFiles.COLUMNS_BELOW, List.of(DatasetFiles.NO_COLUMNS))
                        .getFirst();
        return DatasetUri.file(uri)
                .map(DatasetUri::path)
                .filter(it -> it.startsWith(base))
                .map(it -> Path.of(base).relativize(it).toString())
                .orElse("");
    }

    /** Creates the connector's context. */
    public SourceContext context(String uri, InputStream input) {
        return context(uri, input, columns);
    }

    private SourceContext context(String uri, InputStream input, SourceColumns names) {
        return new SourceContext(
                uri,
                input,
                contract,
                settings,
                secrets,
                network,
                node.options(),
                names,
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
