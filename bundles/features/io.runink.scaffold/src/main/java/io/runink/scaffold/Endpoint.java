package io.runink.scaffold;

import io.runink.api.dag.DatasetUri;
import io.runink.api.lineage.DatasetOverlap;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.FormatOption;
import io.runink.api.plugin.Plugins;
import io.runink.api.scheme.ConnectorTrait;
import io.runink.api.scheme.DatasetKind;
import io.runink.api.scheme.DatasetTraits;
import io.runink.service.ServiceError;
import io.runink.service.preview.DatasetLocation;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.dataset.DatabaseUri;
import io.runink.servicekit.dataset.ProgramOutput;
import io.runink.servicekit.dataset.ResolvedDataset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The source or the target of a replication. All that is known about its connector is what that
 * declares, so a connector behaves the same under any scheme.
 *
 * @param direction {@code source} or {@code sink}
 * @param database null unless its connector has tables
 */
record Endpoint(
        DatasetLocation location,
        String direction,
        ResolvedDataset address,
        ConnectorDescriptor connector,
        ServiceContext context,
        @Nullable DatabaseUri database) {

    static Endpoint of(ServiceContext context, DatasetLocation location, String direction) {
        ResolvedDataset address =
                direction.equals("source")
                        ? ResolvedDataset.inspected(location.uri(), location.options(), context)
                        : ResolvedDataset.of(
                                location.uri(), location.options(), context, direction);
        return new Endpoint(
                location,
                direction,
                address,
                context.plugins()
                        .descriptor(address.scheme(), direction)
                        .orElseThrow(() -> missing(context.plugins(), address.scheme(), direction)),
                context,
                DatabaseUri.find(context, location, direction).orElse(null));
    }

    private static RuntimeException missing(Plugins plugins, String scheme, String direction) {
        List<String> schemes =
                plugins.installed().stream()
                        .flatMap(it -> it.connectors().stream())
                        .filter(it -> it.directions().contains(direction) && !it.tasksOnly())
                        .map(ConnectorDescriptor::scheme)
                        .sorted()
                        .toList();
        return ServiceError.WRONG_USAGE.exception(
                "no installed connector can %s '%s://'"
                        .formatted(direction.equals("sink") ? "write to" : "read", scheme),
                Plugins.optionalRemedy(scheme)
                        .orElse("install its plugin, or use one of " + String.join(", ", schemes)));
    }

    DatasetTraits traits() {
        return context.plugins().schemes().of(address.scheme());
    }

    /** Returns whether its dataset is in an external system, and includes a dataset of a target. */
    boolean includes(Endpoint target, String uri) {
        return address instanceof ResolvedDataset.InSystem own
                && ResolvedDataset.of(uri, target.options(), context, "sink")
                        instanceof ResolvedDataset.InSystem other
                && DatasetOverlap.exists(
                        own.uri().toString(), other.uri().toString(), context.plugins().schemes());
    }

    Map<String, List<String>> options() {
        return location.options();
    }

    Optional<FormatOption> option(String name) {
        return connector.options(direction).stream()
                .filter(it -> it.name().equals(name))
                .findFirst();
    }

    boolean supports(String name) {
        return option(name).isPresent();
    }

    /** Returns the values of an option that is a choice; none for any other. */
    List<String> choices(String name) {
        return option(name)
                .filter(it -> it.type() == FormatOption.Type.CHOICE)
                .map(FormatOption::choices)
                .orElse(List.of());
    }

    /** Returns whether its datasets are local or remote files. */
    boolean files() {
        return address instanceof ResolvedDataset.InFile || connector.storage(direction);
    }

    /** Returns whether its system has PostgreSQL's types and system columns. */
    boolean hasPostgresTypes() {
        return traits().has(ConnectorTrait.POSTGRES_CLIENTS);
    }

    /** Returns whether it is a database that has no schemas, as in the MySQL family. */
    boolean flatDatabase() {
        return database != null && !database.database().isEmpty() && !database.hasSchemas();
    }

    boolean sameServer(Endpoint other) {
        return address instanceof ResolvedDataset.InSystem one
                && other.address instanceof ResolvedDataset.InSystem two
                && one.scheme().equals(two.scheme())
                && one.uri().endpoint().equals(two.uri().endpoint());
    }

    boolean sameDatabase(Endpoint other) {
        return database != null && other.database != null && database.sameDatabase(other.database);
    }

    /** Returns a name for files, which is the same in every environment if it has a connection. */
    String name() {
        return database != null
                ? database.name()
                : DatabaseUri.words(DatasetUri.connection(location.uri()).orElse(address.scheme()));
    }

    /** Returns a sentence for an incremental program, which may have no use for its state. */
    static Optional<String> stateDoubt(ResolvedDataset source) {
        return source instanceof ProgramOutput program
                ? Optional.of(
                        "Every run adds the rows that the program yields. If it does not resume"
                                + " from its state, generate the scenario with --option "
                                + program.fullLoad()
                                + "=true instead.")
                : Optional.empty();
    }

    /** Returns whether a source with some options reads only what is new since the last run. */
    static boolean resumes(
            ConnectorDescriptor source, DatasetTraits traits, Map<String, List<String>> options) {
        // A topic resumes at its offsets, although its connector has no option for that.
        return source.incremental(options.keySet()) || traits.is(DatasetKind.TOPIC);
    }
}
