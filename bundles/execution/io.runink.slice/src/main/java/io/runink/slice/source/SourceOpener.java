package io.runink.slice.source;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.DataType.Kind;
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
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.Temporal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
        return StoredRows.of(
                columns,
                contract,
                catalogue() ? "" : name,
                new DirectoryValues(node.options()),
                List.of("true").equals(node.options().get(DatasetFiles.COLUMNS_CHOSEN)),
                it -> reader(context(file.uri(), input, it)));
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

    /**
     * Relates the values of {@code name=value} directories to those of a source's files.
     * Placeholders and partitioned sinks write canonical text into a directory's name, whatever
     * formats files have.
     *
     * @param options the options of the source
     */
    record DirectoryValues(Map<String, List<String>> options) implements StoredRows.Values {

        /** A preview knows no types, so it tries each one that has several formats. */
        private static final List<Field> UNTYPED =
                Stream.of(Kind.FLOAT64, Kind.BOOLEAN, Kind.DATE, Kind.TIME, Kind.TIMESTAMP)
                        .map(it -> new Field("value", "value", DataType.of(it), false, null, null))
                        .toList();

        @Override
        public boolean same(@Nullable Field column, String one, String other) {
            return column == null
                    ? UNTYPED.stream()
                            .anyMatch(
                                    it -> same(it, one, other) || same(it, one, spelled(it, other)))
                    : read(column, one).equals(read(column, other));
        }

        @Override
        public String spelled(Field column, String value) {
            Kind kind = column.type().kind();
            String read = read(column, value);
            if (read.isEmpty()) {
                // It is a marker of a missing value.
                return value;
            }
            String meant = canonical(kind, value);
            return spellings(kind, value)
                    .filter(it -> read(column, it).equals(meant))
                    .findFirst()
                    .orElse(value);
        }

        /**
         * Returns candidates in the source's formats; none unless the value is valid as it stands.
         */
        private Stream<String> spellings(Kind kind, String value) {
            if (kind.numeric()) {
                return kind.integer()
                        ? Stream.empty()
                        : option("decimal").map(mark -> value.replace(".", mark));
            }
            return time(kind, value).stream()
                    .flatMap(time -> option("dates").flatMap(it -> formatted(time, it)));
        }

        private Stream<String> option(String name) {
            return options.getOrDefault(name, List.of()).stream();
        }

        private static Stream<String> formatted(Temporal time, String pattern) {
            try {
                return Stream.of(DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH).format(time));
            } catch (DateTimeException _) {
                // The pattern is for another type.
                return Stream.empty();
            }
        }

        /**
         * Returns the canonical text of a value in the source's formats; empty if it is missing.
         */
        private String read(Field column, String value) {
            return canonical(
                    column.type().kind(),
                    switch (new ValueNormalizer(List.of(column), options).read(0, value)) {
                        case Read.Absent _ -> "";
                        case Read.Text it -> it.text();
                        case Read.Same _, Read.Refused _ ->
                                column.missing().contains(value) ? "" : value;
                    });
        }

        /** Returns a string that is equal for all forms of a value, such as {@code 01} and 1. */
        private static String canonical(Kind kind, String text) {
            if (kind == Kind.BOOLEAN) {
                String lower = text.toLowerCase(Locale.ROOT);
                return lower.equals("true") || lower.equals("false") ? lower : text;
            }
            if (!kind.numeric()) {
                return time(kind, text)
                        .map(it -> it instanceof OffsetDateTime at ? at.toInstant() : it)
                        .map(Object::toString)
                        .orElse(text);
            }
            try {
                return new BigDecimal(text.strip()).stripTrailingZeros().toString();
            } catch (NumberFormatException | ArithmeticException _) {
                return text;
            }
        }

        private static Optional<Temporal> time(Kind kind, String text) {
            try {
                return switch (kind) {
                    case DATE -> Optional.of(LocalDate.parse(text));
                    case TIME -> Optional.of(LocalTime.parse(text));
                    case TIMESTAMP -> Optional.of(OffsetDateTime.parse(text.replace(' ', 'T')));
                    default -> Optional.empty();
                };
            } catch (DateTimeException _) {
                return Optional.empty();
            }
        }
    }
}
