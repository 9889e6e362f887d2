package io.runink.servicekit.dataset;

import io.runink.api.contract.DataType;
import io.runink.api.dag.DatasetFiles;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.RemoteUri;
import io.runink.api.discover.DeclaredColumn;
import io.runink.api.error.RuninkException;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.FileFormats;
import io.runink.json.Json;
import io.runink.service.ServiceError;
import io.runink.service.preview.DatasetLocation;
import io.runink.service.preview.DatasetPreview.ExternalDataset;
import io.runink.servicekit.context.ServiceContext;
import io.runink.spi.connector.Catalogue;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * The metadata of a URI in an external system: the datasets below it, or its columns. Both may be
 * empty.
 */
public record ExternalCatalog(List<ExternalDataset> datasets, List<DeclaredColumn> columns) {

    /** A scenario's limit on the elements of a list. */
    private static final int DESCRIBED_MAX = 256;

    /** The source option that selects a table within a file. */
    public static final String TABLE = "table";

    private static final String NO_CATALOG = "RNK-SLICE-031";

    /** Returns the rows of the catalog at a URI; empty if the connector has no catalog. */
    public static Optional<List<Map<String, String>>> rows(
            AdHocPipeline pipeline, ResolvedDataset address, Map<String, List<String>> options) {
        if (address instanceof ProgramOutput) {
            return Optional.empty();
        }
        try {
            return Optional.of(pipeline.catalogue(address, options));
        } catch (RuninkException e) {
            if (e.problems().stream().anyMatch(it -> it.code().equals(NO_CATALOG))) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Returns whether a dataset is a local file that can contain several tables. */
    public static boolean hasTables(AdHocPipeline pipeline, ResolvedDataset address) {
        return address instanceof ResolvedDataset.InFile
                && pipeline.context.plugins().descriptor(address.scheme(), "source").stream()
                        .flatMap(it -> it.sourceOptions().stream())
                        .anyMatch(it -> it.name().equals(TABLE));
    }

    /**
     * Adds the format of files, if their path or URI names none and all of them have the same. For
     * a program, it converts the durations among the options.
     */
    public static DatasetLocation withFormat(ServiceContext context, DatasetLocation given) {
        DatasetLocation location = withScheme(context, given);
        AdHocPipeline pipeline = new AdHocPipeline(context, location.herd());
        ResolvedDataset address =
                ResolvedDataset.inspected(location.uri(), location.options(), context);
        if (address instanceof ProgramOutput program) {
            return program.withDurations(location);
        }
        if (address.files() || !stored(pipeline, address)) {
            return location;
        }
        Function<String, List<String>> files =
                uri ->
                        of(
                                        pipeline.catalogue(
                                                ResolvedDataset.of(
                                                        uri, location.options(), context),
                                                location.options()))
                                .datasets()
                                .stream()
                                .map(ExternalDataset::name)
                                .toList();
        return format(location.uri(), files)
                .map(it -> location.with(FileFormats.OPTION, it))
                .orElse(location);
    }

    /** Adds the scheme to a local directory or pattern whose files all have the same format. */
    public static DatasetLocation withScheme(ServiceContext context, DatasetLocation location) {
        String path = location.uri();
        if (DatasetUri.parse(path).isPresent() || FileFormats.of(path).isPresent()) {
            return location;
        }
        context.workspace().requireLocal("a file");
        Function<String, List<String>> files =
                it ->
                        DatasetFiles.of(context.workspace().directory().resolve(it).normalize())
                                .stream()
                                .map(Path::toString)
                                .toList();
        return format(path, files)
                .map(it ->
                        new DatasetLocation(location.herd(), it + "://" + path, location.options()))
                .orElse(location);
    }

    /**
     * Returns the only format of a dataset's files. Fails if it is a directory that has files only
     * in its subdirectories, which a source would not read.
     *
     * @param files lists the files of a path or URI
     */
    static Optional<String> format(String uri, Function<String, List<String>> files) {
        List<String> own = files.apply(uri);
        if (!own.isEmpty() || uri.matches(".*[*?].*")) {
            return onlyFormat(own);
        }
        String pattern = uri.replaceFirst("/+$", "") + "/**/*";
        Optional<String> known =
                files.apply(pattern).stream()
                        .filter(it -> FileFormats.of(it).isPresent())
                        .findFirst();
        if (known.isPresent()) {
            String name = known.get();
            throw ServiceError.WRONG_USAGE.exception(
                    "'" + uri + "' has files only in its subdirectories",
                    "specify '%s%s'"
                            .formatted(
                                    pattern,
                                    name.substring(FileFormats.unpacked(name).lastIndexOf('.'))));
        }
        return Optional.empty();
    }

    private static Optional<String> onlyFormat(List<String> files) {
        List<Optional<String>> formats = files.stream().map(FileFormats::of).distinct().toList();
        return formats.size() == 1 ? formats.getFirst() : Optional.empty();
    }

    /** Returns whether a dataset consists of remote files, even if their format is unknown. */
    public static boolean stored(AdHocPipeline pipeline, ResolvedDataset address) {
        return pipeline.context
                .plugins()
                .descriptor(address.scheme(), "source")
                .filter(ConnectorDescriptor::storage)
                .isPresent();
    }

    /** Reads the rows of a connector's catalog. */
    public static ExternalCatalog of(List<Map<String, String>> rows) {
        List<ExternalDataset> datasets = new ArrayList<>();
        List<DeclaredColumn> columns = new ArrayList<>();
        for (Map<String, String> row : rows) {
            if (row.get(Catalogue.TYPE) != null) {
                columns.add(column(row));
            } else if (!text(row, Catalogue.KIND).equals(Catalogue.UNREADABLE)) {
                datasets.add(dataset(row));
            }
        }
        return new ExternalCatalog(datasets, columns);
    }

    /** Returns the declared columns of a dataset; none if they must be inferred from rows. */
    public static List<DeclaredColumn> columns(
            AdHocPipeline pipeline, ResolvedDataset address, Map<String, List<String>> options) {
        if (address.files() || stored(pipeline, address)) {
            return List.of();
        }
        ExternalCatalog found =
                rows(pipeline, address, options).map(ExternalCatalog::of).orElse(null);
        if (found == null) {
            return List.of();
        }
        if (found.columns().isEmpty() && !found.isOnly(address)) {
            // The resolved URI lacks the login of a connection.
            String written = address.inScenario(pipeline.context.workspace().root());
            String place =
                    DatabaseUri.find(
                                    pipeline.context,
                                    new DatasetLocation("", written, options),
                                    "source")
                            .filter(_ -> found.datasets().isEmpty())
                            .map(DatabaseUri::base)
                            .orElse(written);
            throw ServiceError.WRONG_USAGE.exception(
                    "'" + written + "' does not match a table or view that has columns",
                    "list the tables and views with 'runi discover %s'%s"
                            .formatted(place, options.isEmpty() ? "" : " and the same login"));
        }
        return found.columns();
    }

    /** Returns the columns of tables of a database, by table name. */
    public static Map<String, List<DeclaredColumn>> describe(
            AdHocPipeline pipeline,
            ResolvedDataset database,
            Map<String, List<String>> options,
            List<String> tables) {
        Map<String, List<DeclaredColumn>> described = new HashMap<>();
        for (int from = 0; from < tables.size(); from += DESCRIBED_MAX) {
            List<String> some = tables.subList(from, Math.min(from + DESCRIBED_MAX, tables.size()));
            List<DeclaredColumn> columns = new ArrayList<>();
            for (Map<String, String> row :
                    pipeline.catalogue(database, describing(options, some))) {
                if (row.get(Catalogue.TYPE) == null) {
                    columns = new ArrayList<>();
                    described.put(text(row, Catalogue.NAME), columns);
                } else {
                    columns.add(column(row));
                }
            }
        }
        return described;
    }

    /** Returns a sentence for each of some tables of which the server hides a part. */
    public static List<String> hidden(List<Map<String, String>> rows, List<String> tables) {
        return rows.stream()
                .filter(it ->
                        it.get(Catalogue.HIDDEN) != null && tables.contains(it.get(Catalogue.NAME)))
                .map(it -> it.get(Catalogue.NAME) + ": " + it.get(Catalogue.HIDDEN))
                .toList();
    }

    public static Map<String, List<String>> describing(
            Map<String, List<String>> options, List<String> tables) {
        Map<String, List<String>> all = new HashMap<>(options);
        all.put(Catalogue.DESCRIBE, tables);
        return all;
    }

    /** Returns whether the metadata only confirms that the dataset exists. */
    public boolean isOnly(ResolvedDataset address) {
        return address instanceof ResolvedDataset.InSystem(RemoteUri uri, _, _)
                && datasets.size() == 1
                && datasets.getFirst().name().equals(uri.name());
    }

    public static ExternalDataset dataset(Map<String, String> row) {
        return new ExternalDataset(
                text(row, Catalogue.NAME),
                text(row, Catalogue.KIND),
                number(row, Catalogue.ROWS, -1),
                number(row, Catalogue.BYTES, -1),
                names(row, Catalogue.KEY),
                names(row, Catalogue.SINCE),
                text(row, Catalogue.COMMENT));
    }

    private static DeclaredColumn column(Map<String, String> row) {
        return new DeclaredColumn(
                text(row, Catalogue.NAME),
                type(text(row, Catalogue.TYPE)),
                text(row, Catalogue.NATIVE_TYPE),
                flag(row, Catalogue.LOCAL),
                flag(row, Catalogue.REQUIRED),
                (int) number(row, Catalogue.KEY_POSITION, 0),
                flag(row, Catalogue.UNIQUE),
                (int) number(row, Catalogue.LENGTH, 0),
                values(text(row, Catalogue.VALUES)),
                text(row, Catalogue.COMMENT));
    }

    private static DataType type(String text) {
        return text.startsWith("list<")
                ? DataType.list(type(text.substring("list<".length(), text.length() - 1)))
                : DataType.parse(text);
    }

    private static String text(Map<String, String> row, String key) {
        return Objects.requireNonNullElse(row.get(key), "");
    }

    private static boolean flag(Map<String, String> row, String key) {
        return text(row, key).equals("true");
    }

    private static long number(Map<String, String> row, String key, long unknown) {
        String digits = text(row, key);
        return digits.isEmpty() ? unknown : Long.parseLong(digits);
    }

    private static List<String> names(Map<String, String> row, String key) {
        String names = text(row, key);
        return names.isEmpty() ? List.of() : List.of(names.split(","));
    }

    private static List<String> values(String json) {
        return json.isEmpty()
                ? List.of()
                : List.of(Json.read(json.getBytes(StandardCharsets.UTF_8), String[].class));
    }
}
