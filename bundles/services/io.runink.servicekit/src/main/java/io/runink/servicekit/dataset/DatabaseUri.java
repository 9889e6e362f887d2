package io.runink.servicekit.dataset;

import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.RemoteUri;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.scheme.ConnectorTrait;
import io.runink.api.scheme.DatasetKind;
import io.runink.api.scheme.DatasetTraits;
import io.runink.service.ServiceError;
import io.runink.service.preview.DatasetLocation;
import io.runink.servicekit.context.ServiceContext;
import java.util.Locale;
import java.util.Optional;

/**
 * The source or target of a replication: a database or catalog, and optionally one of its schemas.
 *
 * @param base the URI without the schema, as the user specified it
 * @param database empty for a catalog, which has only namespaces
 * @param schema empty if the URI names none
 */
public record DatabaseUri(
        ConnectorDescriptor connector, RemoteUri uri, String base, String database, String schema) {

    /** Parses the URI of a database, and rejects any other. */
    public static DatabaseUri of(
            ServiceContext context, DatasetLocation location, String direction) {
        DatabaseUri found =
                find(context, location, direction)
                        .orElseThrow(() ->
                                ServiceError.WRONG_USAGE.exception(
                                        "the " + direction + " is not a database",
                                        "specify a URI such as postgres://HOST/DATABASE"));
        if (!found.schema.isEmpty() && !found.hasSchemas()) {
            throw found.notADatabase(location.uri());
        }
        return found;
    }

    /** Parses a URI whose connector has tables. Its {@link #schema} may be a table's name. */
    public static Optional<DatabaseUri> find(
            ServiceContext context, DatasetLocation location, String direction) {
        String written = location.uri().replaceFirst("(?<=[^/:])/+$", "");
        Optional<ConnectorDescriptor> connector =
                DatasetUri.parse(written)
                        .flatMap(it -> context.plugins().descriptor(it.scheme(), direction))
                        .filter(it -> it.remote() && hasTables(it));
        if (connector.isEmpty()
                || !(ResolvedDataset.of(written, location.options(), context, direction)
                        instanceof ResolvedDataset.InSystem(RemoteUri uri, _, _))) {
            return Optional.empty();
        }
        String[] path = uri.name().split("/", 2);
        boolean catalog = isCatalog(connector.get());
        String schema = catalog ? uri.name() : path.length > 1 ? path[1] : "";
        // The text is split as written, because some connectors normalize the names in a URI.
        int slash =
                written.endsWith("/" + schema)
                        ? written.length() - schema.length() - 1
                        : written.lastIndexOf('/');
        String base = written;
        if (!schema.isEmpty() && slash > written.indexOf("://") + 2) {
            base = written.substring(0, slash);
            schema = written.substring(slash + 1);
        }
        DatabaseUri found =
                new DatabaseUri(connector.get(), uri, base, catalog ? "" : path[0], schema);
        if (!catalog && path[0].isEmpty()) {
            throw found.notADatabase(written);
        }
        return Optional.of(found);
    }

    /** The form of its URIs decides for a connector that declares no kind. */
    private static boolean hasTables(ConnectorDescriptor connector) {
        DatasetTraits traits = connector.datasets();
        return switch (traits.kind()) {
            case TABLE, VERSIONED_TABLE -> !traits.has(ConnectorTrait.PATH_NAMES);
            case UNKNOWN -> connector.description().form().endsWith("TABLE");
            case FILES, TOPIC, WEB, PROGRAM -> false;
        };
    }

    /** No trait says whether a path begins with a database, so a declared form takes precedence. */
    private static boolean isCatalog(ConnectorDescriptor connector) {
        String form = connector.description().form();
        return form.isEmpty()
                ? connector.datasets().is(DatasetKind.VERSIONED_TABLE)
                : !form.matches(".*/.*/.*");
    }

    public RuntimeException notADatabase(String written) {
        return ServiceError.WRONG_USAGE.exception(
                "'" + written + "' is not the URI of a database",
                "specify " + uri.scheme() + "://HOST/DATABASE");
    }

    /** A catalog can have namespaces although none is the default, which only its form shows. */
    public boolean hasSchemas() {
        String schema = connector.datasets().defaultSchema();
        if (!schema.isEmpty() && !schema.equals(DatasetTraits.NO_SCHEMAS)) {
            return true;
        }
        String form = connector.description().form();
        return database.isEmpty()
                ? form.isEmpty() || form.matches(".*\\.]?TABLE")
                : schema.isEmpty() && form.matches(".*\\.]?TABLE");
    }

    public void requireChangeLog() {
        requireChangeLog(connector);
    }

    public static void requireChangeLog(ConnectorDescriptor source) {
        if (!source.capturesChanges()) {
            throw ServiceError.WRONG_USAGE.exception(
                    "connector '" + source.scheme() + "' cannot read a change log",
                    "omit --changes, or specify a PostgreSQL, MySQL or MariaDB source");
        }
    }

    public boolean sameDatabase(DatabaseUri other) {
        return uri.scheme().equals(other.uri.scheme())
                && uri.endpoint().equals(other.uri.endpoint())
                && database.equals(other.database);
    }

    /** Returns a name for files, which is the same in every environment if it has a connection. */
    public String name() {
        return words(
                DatasetUri.connection(base).orElse(database.isEmpty() ? uri.scheme() : database));
    }

    /** Returns a name in kebab case that starts with a letter. */
    public static String words(String text) {
        String words =
                text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
        return words.matches("[a-z].*") ? words : ("data-" + words).replaceFirst("-$", "");
    }
}
