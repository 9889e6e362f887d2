package io.runink.scaffold;

import static io.runink.scaffold.ReplicationTagOptions.usage;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.runink.api.dag.DatasetFiles;
import io.runink.api.dag.DatasetUri;
import io.runink.api.plugin.FileFormats;
import io.runink.api.scheme.DatasetKind;
import io.runink.api.scheme.FileEncoding;
import io.runink.servicekit.dataset.DatabaseUri;
import io.runink.servicekit.dataset.ResolvedDataset;
import io.runink.servicekit.dataset.TableSelection;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Gives each dataset of a replication its own URI in the target. */
final class TargetUris {

    /** Schemas that add nothing to a table's name. */
    private static final Set<String> USUAL_SCHEMAS = Set.of("", "public", "dbo");

    /** The format of remote files whose URI names none. It retains the most types. */
    private static final String DEFAULT_ENDING = FileEncoding.PARQUET.scheme();

    /** Leaves space for a number within {@link TargetColumns#NAME_BYTES_MAX}. */
    private static final int SHORTENED_BYTES = 58;

    private final Endpoint source;
    private final Endpoint target;
    private final Path workspace;
    private final boolean single;
    private final boolean severalSchemas;
    private final List<String> datasets;

    /** The name of each dataset's copy, unless the target's URI has it. */
    private final Map<String, String> copies = new HashMap<>();

    /** The copies that were requested and do not have the name of their dataset. */
    private final List<String> renamed = new ArrayList<>();

    TargetUris(Endpoint source, Endpoint target, Path workspace, SourceTables.Found found) {
        this.source = source;
        this.target = target;
        this.workspace = workspace;
        this.single = found.single();
        this.datasets = found.tables().stream().map(it -> it.dataset().name()).toList();
        this.severalSchemas = datasets.stream().map(this::schema).distinct().count() > 1;
    }

    /** Returns the scheme of the connector that formats a target's rows, or an empty string. */
    static String format(Endpoint target) {
        if (!target.connector().remote()) {
            return target.address().scheme();
        }
        return target.connector()
                .format("sink", target.location().uri(), target.options())
                .orElse(target.files() ? DEFAULT_ENDING : "");
    }

    /** Only in a database does a period separate a schema from a table. */
    private String schema(String name) {
        return source.database() == null ? "" : TableSelection.schema(name);
    }

    private String table(String name) {
        return source.database() == null ? name : TableSelection.table(name);
    }

    /** Returns the name of a dataset, with its schema only if that is informative. */
    String shortName(String name) {
        return (USUAL_SCHEMAS.contains(schema(name)) ? table(name) : name).replace("\"", "");
    }

    /**
     * Returns the URI of a dataset's copy.
     *
     * @param appended whether each run adds rows, so that a file must become a directory
     */
    String of(String name, boolean appended) {
        DatabaseUri database = target.database();
        if (database != null) {
            return inDatabase(database, name);
        }
        String uri = target.files() ? file(name, appended) : other(name);
        requireOther(uri);
        return uri;
    }

    /** Returns a sentence about the copies whose names differ from those of their datasets. */
    Optional<String> renaming() {
        return renamed.isEmpty() || single
                ? Optional.empty()
                : Optional.of("These copies get another name: " + String.join("; ", renamed) + ".");
    }

    /** Returns the name of a dataset in a target that has no schemas. */
    private String flatName(String name) {
        String own = severalSchemas ? shortName(name) : table(name);
        if (target.database() != null) {
            return source.database() == null ? tableName(own) : own;
        }
        return target.traits().is(DatasetKind.TOPIC) ? snakeCase(own) : tableName(own);
    }

    /**
     * Returns the name of a dataset's copy. No copy takes a name that another dataset has itself,
     * and no numbered name is one that another dataset would get.
     *
     * @param wanted returns the name that a dataset gets if there is no conflict
     */
    private String copy(String name, UnaryOperator<String> wanted) {
        if (copies.isEmpty()) {
            Set<String> taken = new HashSet<>();
            List<String> numbered = new ArrayList<>();
            Comparator<String> changed =
                    Comparator.comparing((String it) -> !keeps(it, wanted.apply(it)))
                            // With several schemas, every name may get a prefix.
                            .thenComparing(it -> !wanted.apply(it).endsWith(table(it)))
                            .thenComparing(it -> !it.equals(it.toLowerCase(Locale.ROOT)));
            for (String it : datasets.stream().sorted(changed).toList()) {
                copies.put(it, wanted.apply(it));
                if (!taken.add(wanted.apply(it).toLowerCase(Locale.ROOT))) {
                    numbered.add(it);
                }
            }
            numbered.forEach(it -> copies.put(it, free(wanted.apply(it), "_", taken::add)));
        }
        String copy = Objects.requireNonNull(copies.get(name));
        if (!keeps(name, copy)) {
            renamed.add("'" + name + "' becomes '" + copy + "'");
        }
        return copy;
    }

    private boolean keeps(String name, String copy) {
        return table(name)
                .replaceAll("^\"|\"$", "")
                .equals(copy.substring(copy.lastIndexOf('.') + 1));
    }

    private static String snakeCase(String name) {
        return DatabaseUri.words(name).replace('-', '_');
    }

    /** Unlike a topic, a table or file can be named in any script. */
    private static String tableName(String name) {
        String words =
                name.toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\p{L}\\p{M}\\p{N}]+", "_")
                        .replaceAll("^_|_$", "");
        return words.matches("\\p{L}.*") ? words : snakeCase(name);
    }

    /** Keeps the source's schemas, unless the target has none or its URI names one. */
    private String inDatabase(DatabaseUri database, String name) {
        String given = database.schema();
        // Only a catalog can nest its namespaces.
        boolean dotted = !TableSelection.schema(given).isEmpty();
        boolean oneTable =
                !given.isEmpty()
                        && (!database.hasSchemas()
                                || (dotted && (single || !database.database().isEmpty()))
                                || (single
                                        && !database.database().isEmpty()
                                        && given.equalsIgnoreCase(plain(flatName(name)))));
        if (oneTable && !single) {
            throw database.notADatabase(target.location().uri());
        }
        if (oneTable) {
            requireOtherTable(name, given);
            return target.location().uri();
        }
        String path = copy(name, it -> path(database, it));
        requireOtherTable(name, path);
        return database.base() + "/" + path;
    }

    private String path(DatabaseUri database, String name) {
        String given = database.schema();
        String schema = given.isEmpty() && database.hasSchemas() ? keptSchema(name) : given;
        boolean flat = schema.isEmpty() || !given.isEmpty() || source.database() == null;
        return (schema.isEmpty() ? "" : schema + ".")
                + shortened(plain(flat ? flatName(name) : table(name)));
    }

    /** Only a sink that evolves tables is known to create schemas. */
    private String keptSchema(String name) {
        DatabaseUri from = source.database();
        DatabaseUri to = target.database();
        if (!target.choices("schema").contains("evolve")) {
            return "";
        }
        if (!schema(name).isEmpty()) {
            return plain(schema(name));
        }
        if (from != null && source.flatDatabase()) {
            return plain(from.database());
        }
        // A catalog has no default namespace.
        return to != null && to.database().isEmpty() ? snakeCase(source.name()) : "";
    }

    private void requireOtherTable(String name, String path) {
        String one = plain(schema(name)).toLowerCase(Locale.ROOT);
        String two = plain(TableSelection.schema(path)).toLowerCase(Locale.ROOT);
        if (source.sameDatabase(target)
                && plain(table(name)).equalsIgnoreCase(plain(TableSelection.table(path)))
                && (one.equals(two) || USUAL_SCHEMAS.containsAll(List.of(one, two)))) {
            throw usage("the target is the source", "specify another database, schema or table");
        }
    }

    private String file(String name, boolean appended) {
        String uri = target.address().inScenario(workspace);
        String path = uri.substring(uri.indexOf("://") + "://".length());
        String last = path.substring(path.lastIndexOf('/') + 1);
        // The only segment of a remote URI is a host or a bucket.
        boolean named =
                !DatasetUri.folder(target.location().uri())
                        && last.matches(".+\\.\\w+")
                        && (path.contains("/") || !target.connector().remote());
        if (!named) {
            return uri.replaceFirst("(?<!:/)/+$", "").replaceFirst("(?<!://)$", "/")
                    + copy(name, this::flatName)
                    + (appended ? "/" : "." + format(target));
        }
        requireCompressible(uri, appended);
        if (!single) {
            throw usage(
                    "'" + uri + "' is one file, but the source has tables",
                    "specify a directory such as %s://DIRECTORY/, or the URI of one table"
                            .formatted(target.address().scheme()));
        }
        return appended ? uri.replaceFirst("\\.\\w+$", "") + "/" : uri;
    }

    /** Only the sink of one remote file compresses it, and only with gzip. */
    private void requireCompressible(String uri, boolean appended) {
        String plain = FileFormats.unpacked(uri);
        boolean remote = target.connector().remote();
        if (plain.equals(uri) || (remote && !appended && uri.equals(plain + ".gz"))) {
            return;
        }
        if (remote && !appended) {
            throw usage(
                    "a sink compresses a file only if its name ends in '.gz'",
                    "specify '" + plain + ".gz'");
        }
        throw usage(
                remote
                        ? "each run adds a file to a directory, and a sink does not compress those"
                        : "a sink does not compress local files",
                "specify '" + plain + "'");
    }

    /** A URI that ends in a slash, or has no path, is a place for datasets. */
    private String other(String name) {
        String uri = target.location().uri();
        boolean place = DatasetUri.folder(uri) || uri.matches("[^/]*//[^/]*");
        if (single && (!place || !target.connector().sinkFormat().isEmpty())) {
            return uri;
        }
        boolean paths = place || !target.traits().is(DatasetKind.TOPIC);
        return uri.replaceFirst("/+$", "") + (paths ? "/" : ".") + copy(name, this::flatName);
    }

    /** A later run would read its own output. */
    private void requireOther(String uri) {
        boolean same =
                source.address() instanceof ResolvedDataset.InFile from
                        ? target.address() instanceof ResolvedDataset.InFile
                                && DatasetUri.parse(uri)
                                        .map(it -> it.resolve(workspace).path())
                                        .filter(it -> DatasetFiles.means(from.uri().path(), it))
                                        .isPresent()
                        : source.sameServer(target)
                                && (source.files()
                                        ? source.includes(target, uri)
                                        : uri.equals(source.location().uri()));
        if (same) {
            throw usage("the source includes the target '" + uri + "'", "specify another target");
        }
    }

    /** Replaces the characters that connectors quote differently. */
    private static String plain(String name) {
        return name.replace("\"", "").replaceAll("[./]", "_");
    }

    /** A database might truncate a longer name, and so give two tables the same one. */
    private static String shortened(String name) {
        if (name.getBytes(UTF_8).length <= TargetColumns.NAME_BYTES_MAX) {
            return name;
        }
        String shorter = name;
        while (shorter.getBytes(UTF_8).length > SHORTENED_BYTES) {
            shorter = shorter.substring(0, shorter.offsetByCodePoints(shorter.length(), -1));
        }
        return shorter;
    }

    /** Returns the first of a name and its numbered variants that can be claimed in lowercase. */
    static String free(String name, String separator, Predicate<String> claim) {
        String free = name;
        for (int number = 2; !claim.test(free.toLowerCase(Locale.ROOT)); number++) {
            free = name + separator + number;
        }
        return free;
    }
}
