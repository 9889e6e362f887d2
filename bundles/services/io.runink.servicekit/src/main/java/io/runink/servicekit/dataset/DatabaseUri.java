package io.runink.servicekit.dataset;

import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.RemoteUri;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.service.ServiceError;
import io.runink.service.preview.DatasetLocation;
import io.runink.servicekit.context.ServiceContext;
import java.util.Locale;
import java.util.Optional;

/**
 * The source or target of a replication: a database or catalog, and optionally one of its schemas.
 *
 * @param direction {@code source} or {@code sink}
 * @param base the URI without the schema, as the user specified it
 * @param database empty for a catalog, which has only namespaces
 * @param schema empty if the URI names none
 */
public record DatabaseUri(
        ConnectorDescriptor connector,
        String direction,
        RemoteUri uri,
        String base,
        String database,
        String schema) {

    public static DatabaseUri of(
            ServiceContext context, DatasetLocation location, String direction) {
        String written = location.uri().replaceFirst("(?<=[^/:])/+$", "");
        Optional<ConnectorDescriptor> connector =
                DatasetUri.parse(written)
                        .flatMap(it -> context.plugins().descriptor(it.scheme(), direction))
                        .filter(it -> it.remote() && it.description().form().endsWith("TABLE"));
        if (connector.isEmpty()
                || !(ResolvedDataset.of(written, location.options(), context)
                        instanceof ResolvedDataset.InSystem(RemoteUri uri, _, _))) {
            throw ServiceError.WRONG_USAGE.exception(
                    "the "
                            + (direction.equals("sink") ? "target" : "source")
                            + " is not a database",
                    "specify a URI such as postgres://HOST/DATABASE");
        }
        String[] path = uri.name().split("/", 2);
        boolean catalog = !connector.get().description().form().matches(".*/.*/.*");
        String schema = catalog ? uri.name() : path.length > 1 ? path[1] : "";
        String base =
                schema.isEmpty() || !written.endsWith("/" + schema)
                        ? written
                        : written.substring(0, written.length() - schema.length() - 1);
        DatabaseUri found =
                new DatabaseUri(
                        connector.get(), direction, uri, base, catalog ? "" : path[0], schema);
        if ((!catalog && path[0].isEmpty()) || (!schema.isEmpty() && !found.hasSchemas())) {
            throw ServiceError.WRONG_USAGE.exception(
                    "'" + written + "' is not the URI of a database",
                    "specify " + uri.scheme() + "://HOST/DATABASE");
        }
        return found;
    }

    public boolean hasSchemas() {
        return connector.description().form().matches(".*\\.]?TABLE");
    }

    public boolean supports(String option) {
        return connector.options(direction).stream().anyMatch(it -> it.name().equals(option));
    }

    public boolean evolvesTables() {
        return connector.options(direction).stream()
                .anyMatch(it -> it.name().equals("schema") && it.bounds().contains("evolve"));
    }

    public void requireChangeLog() {
        if (!connector.capturesChanges()) {
            throw ServiceError.WRONG_USAGE.exception(
                    "connector '" + uri.scheme() + "' cannot read a change log",
                    "omit --changes, or specify a PostgreSQL, MySQL or MariaDB source");
        }
    }

    public boolean sameServer(DatabaseUri other) {
        return uri.scheme().equals(other.uri.scheme())
                && uri.endpoint().equals(other.uri.endpoint());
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
