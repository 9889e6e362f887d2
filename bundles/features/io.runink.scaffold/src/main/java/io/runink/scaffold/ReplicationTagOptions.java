package io.runink.scaffold;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.discover.DeclaredColumn;
import io.runink.api.plugin.Plugins;
import io.runink.api.table.PostgresTypes;
import io.runink.service.ServiceError;
import io.runink.service.Workspace;
import io.runink.service.preview.PipelineGenerator.Replication;
import io.runink.servicekit.dataset.DatabaseUri;
import io.runink.servicekit.dataset.FileOptions;
import io.runink.spi.connector.ColumnNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Chooses the options of the sources and sinks of a generated replication. */
record ReplicationTagOptions(
        Workspace workspace,
        Plugins plugins,
        Replication request,
        DatabaseUri source,
        DatabaseUri target,
        String name) {

    /** The source options that a target on the same server inherits. */
    private static final Set<String> LOGIN = Set.of("user", "secrets", "tls", "ca");

    /** A scenario's limit on the elements of a list. Further columns get the default types. */
    private static final int TYPES_MAX = 256;

    /** The targets that can apply deletions from a change log. */
    private static final Set<String> CHANGE_TARGETS = Set.of("postgres", "mysql", "mariadb");

    /** Rejects a request before anything is read. */
    void requireValid() {
        if (!request.name().isEmpty() && !name.matches("[a-z][a-z0-9-]{0,39}")) {
            throw usage("'" + name + "' is not a valid name", "use up to 40 of a-z, 0-9 and '-'");
        }
        if (!source.schema().isEmpty()) {
            throw usage(
                    "'" + request.source().uri() + "' is not the URI of a database",
                    "specify " + source.base() + ", and select tables with --table");
        }
        if (!target.evolvesTables()) {
            throw usage(
                    "connector '" + target.uri().scheme() + "' cannot create and alter tables",
                    "specify a PostgreSQL, MySQL, MariaDB or Iceberg target");
        }
        if (sameDatabase() && target.schema().isEmpty()) {
            throw usage("the target is the source", "specify another database, or a schema");
        }
        if (request.changes()) {
            requireCapture();
        }
    }

    private void requireCapture() {
        source.requireChangeLog();
        if (!List.of("latest").equals(request.source().options().get("changes"))) {
            throw usage("only changes=\"latest\" can be generated", "write the tags yourself");
        }
        if (request.incremental()) {
            throw usage("--changes and --incremental exclude each other", "omit --incremental");
        }
        if (!CHANGE_TARGETS.contains(target.uri().scheme())) {
            throw usage(
                    "connector '" + target.uri().scheme() + "' cannot apply captured changes",
                    "specify a PostgreSQL, MySQL or MariaDB target, or omit --changes");
        }
    }

    static RuntimeException usage(String problem, String remedy) {
        return ServiceError.WRONG_USAGE.exception(problem, remedy);
    }

    boolean sameDatabase() {
        return source.sameServer(target) && source.database().equals(target.database());
    }

    /** Returns the options with which one source reports the tables that are created later. */
    Map<String, List<String>> selection(List<String> omitted) {
        Map<String, List<String>> options = new TreeMap<>();
        List<String> ignored = new ArrayList<>(request.excluded());
        ignored.addAll(omitted);
        if (sameDatabase()) {
            ignored.add(target.schema() + ".*");
        }
        options.put(
                "expected-tables", request.tables().isEmpty() ? List.of("*") : request.tables());
        options.put("ignored-tables", ignored);
        options.entrySet().removeIf(it -> it.getValue().isEmpty() || !source.supports(it.getKey()));
        return options;
    }

    /** Returns the sink option that retains PostgreSQL types, if a table needs it. */
    Map<String, List<String>> types(List<DeclaredColumn> columns, Contract contract) {
        if (!source.uri().scheme().equals("postgres") || !target.supports(PostgresTypes.OPTION)) {
            return Map.of();
        }
        // A column without a zone receives UTC, so another zone would shift its values.
        boolean utc =
                request.source().options().getOrDefault("zone", List.of("UTC")).contains("UTC");
        ColumnNames names = new ColumnNames(contract.fields());
        List<String> types = new ArrayList<>();
        for (DeclaredColumn column : columns) {
            int index = names.find(column.name());
            Field field = index < 0 ? null : contract.fields().get(index);
            if (field != null && field.masking() == null && (utc || !column.local())) {
                PostgresTypes.ofCopy(column.nativeType(), field.type())
                        // A sink cannot merge by an array.
                        .filter(it -> !it.endsWith("[]") || !contract.key().contains(field.name()))
                        .ifPresent(it -> types.add(field.name() + " " + it));
            }
        }
        return types.isEmpty()
                ? Map.of()
                : Map.of(PostgresTypes.OPTION, types.stream().limit(TYPES_MAX).toList());
    }

    Map<String, List<String>> sourceOptions(String since) {
        Map<String, List<String>> options = inScenario(source, request.source().options());
        // Every table has these, because it can gain a column that needs them.
        Map.of("group", name, "zone", "UTC", "non-finite", "keep")
                .forEach((option, value) -> {
                    if (source.supports(option)) {
                        options.putIfAbsent(option, List.of(value));
                    }
                });
        if (since.isEmpty()) {
            options.remove("lag");
            return options;
        }
        options.put("since", List.of(since));
        // Only PostgreSQL finds late commits by transaction ID.
        if (!source.uri().scheme().equals("postgres")) {
            options.putIfAbsent("lag", List.of("5m"));
        }
        return options;
    }

    /** The source's password is never sent to another server. */
    Map<String, List<String>> sinkOptions() {
        Map<String, List<String>> options = new TreeMap<>();
        if (source.sameServer(target) && !target.base().contains("{")) {
            options.putAll(request.source().options());
            options.keySet().retainAll(LOGIN);
        }
        options.putAll(request.target().options());
        return inScenario(target, options);
    }

    private Map<String, List<String>> inScenario(
            DatabaseUri of, Map<String, List<String>> options) {
        return FileOptions.renamed(
                plugins,
                of.uri().scheme(),
                options,
                (_, file) -> FileOptions.inScenario(workspace, file));
    }

    /** Fails if the target cannot tell two columns apart, as MySQL ignores the case of names. */
    void requireDistinct(String table, List<DeclaredColumn> columns) {
        Map<String, String> names = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (DeclaredColumn column : target.hasSchemas() ? List.<DeclaredColumn>of() : columns) {
            String other = names.put(column.name(), column.name());
            if (other != null) {
                throw ServiceError.WRONG_USAGE.exception(
                        "the target treats the columns '%s' and '%s' of '%s' as the same"
                                .formatted(other, column.name(), table),
                        "omit the table with --exclude, or replicate a view that renames one");
            }
        }
    }
}
