package io.runink.scaffold;

import io.runink.api.contract.Field;
import io.runink.api.discover.DeclaredColumn;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.FileFormats;
import io.runink.api.plugin.FormatOption;
import io.runink.api.plugin.Plugins;
import io.runink.api.scheme.ConnectorTrait;
import io.runink.api.table.PostgresTypes;
import io.runink.service.ServiceError;
import io.runink.service.Workspace;
import io.runink.service.preview.PipelineGenerator.Replication;
import io.runink.servicekit.dataset.DatabaseUri;
import io.runink.servicekit.dataset.FileOptions;
import io.runink.servicekit.dataset.ResolvedDataset;
import io.runink.servicekit.dataset.TableSelection;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Chooses the options of the sources and sinks of a generated replication. */
record ReplicationTagOptions(
        Workspace workspace,
        Plugins plugins,
        Replication request,
        Endpoint source,
        Endpoint target) {

    /** The source options that a target on the same server inherits. */
    private static final Set<String> LOGIN =
            Set.of("user", "secrets", "tls", "ca", "login", "host-key", "known-hosts", "region");

    /** The arguments of every sink that a user can choose. */
    private static final Set<String> OF_EVERY_SINK =
            Set.of("secrets", "hosts", "when", "with", "reveal", "contract");

    /** Rejects a request before anything is read. */
    void requireValid() {
        String name = request.name();
        if (!name.isEmpty() && !name.matches("[a-z][a-z0-9-]{0,39}")) {
            throw usage("'" + name + "' is not a valid name", "use up to 40 of a-z, 0-9 and '-'");
        }
        if (source.sameDatabase(target) && targetSchema().isEmpty()) {
            throw usage("the target is the source", "specify another database, or a schema");
        }
        if (request.history() && !modes().contains("history")) {
            throw usage(
                    "connector '" + target.address().scheme() + "' cannot keep a history",
                    "specify a PostgreSQL, MySQL, MariaDB or Iceberg target, or omit --history");
        }
        if (request.changes()) {
            requireCapture();
        }
        requireKnownOptions();
    }

    private void requireCapture() {
        DatabaseUri.requireChangeLog(source.connector());
        if (!List.of("latest").equals(source.options().get("changes"))) {
            throw usage("only changes=\"latest\" can be generated", "write the tags yourself");
        }
        if (request.incremental()) {
            throw usage("--changes and --incremental exclude each other", "omit --incremental");
        }
        // No trait says that a sink applies changes. Those of change-log connectors do.
        if (!target.connector().capturesChanges() || !modes().contains("merge")) {
            throw usage(
                    "connector '" + target.address().scheme() + "' cannot apply captured changes",
                    "specify a PostgreSQL, MySQL or MariaDB target, or omit --changes");
        }
    }

    private void requireKnownOptions() {
        SortedSet<String> known = new TreeSet<>(OF_EVERY_SINK);
        target.connector().sinkOptions().forEach(it -> known.add(it.name()));
        if (target.files()) {
            format().sinkOptions().forEach(it -> known.add(it.name()));
            known.addAll(List.of("mode", "partition"));
        }
        for (String option : target.options().keySet()) {
            if (!known.contains(option)) {
                throw usage(
                        "a sink of '%s' has no option '%s'"
                                .formatted(target.address().scheme(), option),
                        "use one of " + String.join(", ", known));
            }
        }
    }

    static RuntimeException usage(String problem, String remedy) {
        return ServiceError.WRONG_USAGE.exception(problem, remedy);
    }

    /** Returns the connector that converts the target's rows: a file format, or its own. */
    ConnectorDescriptor format() {
        String format = TargetUris.format(target);
        return format.isEmpty()
                ? target.connector()
                : plugins.descriptor(format, "sink")
                        .orElseThrow(() ->
                                usage(
                                        "no installed connector can write '" + format + "' files",
                                        "specify a CSV, JSON or Parquet file"));
    }

    /** Returns the scheme of the connector that parses the source's rows. */
    String sourceFormat() {
        return source.files() ? source.address().format() : source.address().scheme();
    }

    String targetSchema() {
        DatabaseUri database = target.database();
        return database == null ? "" : database.schema();
    }

    /** Returns whether a table of the source is in the schema that receives the copies. */
    boolean isCopy(String table) {
        return source.sameDatabase(target) && TableSelection.schema(table).equals(targetSchema());
    }

    /** Returns the options with which one source reports the tables that are created later. */
    Map<String, List<String>> selection(List<String> omitted) {
        Map<String, List<String>> options = new TreeMap<>();
        List<String> ignored = new ArrayList<>(request.excluded());
        ignored.addAll(omitted);
        if (source.sameDatabase(target)) {
            ignored.add(targetSchema() + ".*");
        }
        options.put(
                "expected-tables", request.tables().isEmpty() ? List.of("*") : request.tables());
        options.put("ignored-tables", ignored);
        options.entrySet().removeIf(it -> it.getValue().isEmpty() || !source.supports(it.getKey()));
        return options;
    }

    /** Returns the PostgreSQL type that the sink declares for a column, to retain it. */
    Optional<String> retainedType(DeclaredColumn column, Field field, boolean key) {
        // A column without a zone receives UTC, so another zone would shift its values.
        boolean utc = source.options().getOrDefault("zone", List.of("UTC")).contains("UTC");
        if (!source.hasPostgresTypes()
                || !target.hasPostgresTypes()
                || !target.supports(PostgresTypes.OPTION)
                || target.options().containsKey(PostgresTypes.OPTION)
                || field.masking() != null
                || (column.local() && !utc)) {
            return Optional.empty();
        }
        return PostgresTypes.ofCopy(column.nativeType(), field.type())
                // A sink cannot merge by an array.
                .filter(it -> !key || !it.endsWith("[]"));
    }

    /**
     * Returns the options of a source.
     *
     * @param proposed the options that its contract needs
     * @param group the name of the snapshot that the sources share
     */
    Map<String, List<String>> sourceOptions(
            SourceTables.Table table,
            Map<String, List<String>> proposed,
            boolean keyed,
            String group) {
        Map<String, List<String>> options = inScenario(source, proposed);
        if (source.connector().groups()) {
            options.putIfAbsent(ConnectorDescriptor.GROUP, List.of(group));
        }
        // A table has these even if it does not need them, because it can gain a column that does.
        if (source.database() != null && source.supports("zone")) {
            options.putIfAbsent("zone", List.of("UTC"));
        }
        if (source.supports("non-finite")) {
            options.putIfAbsent("non-finite", List.of("keep"));
        }
        String cursor =
                request.incremental() && keyed && source.database() != null
                        ? TableSelection.cursor(table.dataset(), table.inspection().columns())
                        : "";
        String since = since(cursor);
        if (!since.isEmpty()) {
            options.putIfAbsent(ConnectorDescriptor.SINCE, List.of(since));
        }
        if (!options.containsKey(ConnectorDescriptor.SINCE)) {
            options.remove("lag");
        } else if (since.equals(cursor)
                && !cursor.isEmpty()
                && source.supports("lag")
                && !source.traits().has(ConnectorTrait.BOOKMARK_FOLLOWS_COMMITS)) {
            // A bookmark that compares values would miss late commits.
            options.putIfAbsent("lag", List.of("5m"));
        }
        return options;
    }

    /** Returns the value that makes a source incremental, or an empty string. */
    private String since(String cursor) {
        if (!request.incremental()) {
            return "";
        }
        FormatOption option = source.option(ConnectorDescriptor.SINCE).orElse(null);
        if (option != null && option.type() == FormatOption.Type.CHOICE) {
            return option.choices().getFirst();
        }
        if (source.files()) {
            return option != null || !source.connector().remote() ? "modified" : "";
        }
        return option == null ? "" : cursor;
    }

    private List<String> modes() {
        return target.files() ? List.of("replace", "append") : target.choices("mode");
    }

    /**
     * Returns the best of the target's modes; empty if it has no suitable one.
     *
     * @param partial whether a run reads only some rows, which must not replace the others
     */
    String mode(boolean keyed, boolean partial) {
        List<String> wanted = new ArrayList<>(target.options().getOrDefault("mode", List.of()));
        if (!wanted.isEmpty()) {
            return wanted.getFirst();
        }
        if (keyed && request.history()) {
            wanted.add("history");
        } else if (keyed) {
            if (missesDeletions(partial) && !target.options().containsKey("deleted")) {
                wanted.add("upsert");
            }
            wanted.add("merge");
        }
        if (!partial && !target.options().containsKey("partition")) {
            wanted.add("replace");
        }
        if (keyed) {
            wanted.add("upsert");
        }
        wanted.add("append");
        return wanted.stream().filter(modes()::contains).findFirst().orElse("");
    }

    /** Returns whether a source's own key would make the sink merge, if the contract has none. */
    boolean mergesByDeclaredKey() {
        // The files of a pattern or directory can repeat a key.
        return source.address() instanceof ResolvedDataset.InFile file
                && Files.isRegularFile(file.uri().path())
                && target.supports("key")
                && Set.of("upsert", "merge", "history").contains(mode(true, false));
    }

    /** Returns whether no run can see that a row was deleted. A change log names such rows. */
    boolean missesDeletions(boolean partial) {
        return partial && !request.changes();
    }

    /** Returns the options of a sink. The source's password is never sent to another server. */
    Map<String, List<String>> sinkOptions(String uri, String mode, boolean partial) {
        Map<String, List<String>> options = new TreeMap<>();
        if (source.sameServer(target) && !target.location().uri().contains("{")) {
            options.putAll(source.options());
            options.keySet()
                    .removeIf(it ->
                            !LOGIN.contains(it)
                                    || !(target.supports(it) || OF_EVERY_SINK.contains(it)));
        }
        options.putAll(target.options());
        if (!mode.isEmpty() && !(target.files() && mode.equals("replace"))) {
            options.put("mode", List.of(mode));
        }
        creation().ifPresent(it -> options.putIfAbsent("schema", List.of(it)));
        if (target.connector().storage("sink") && FileFormats.of(uri).isEmpty()) {
            options.putIfAbsent(FileFormats.OPTION, List.of(format().scheme()));
        }
        String file = FileFormats.unpacked(target.location().uri()).toLowerCase(Locale.ROOT);
        if (file.endsWith(".tsv")
                && format().sinkOptions().stream().anyMatch(it -> it.name().equals("separator"))) {
            options.putIfAbsent("separator", List.of("tab"));
        }
        if (!mode.equals("merge") && !mode.equals("history")) {
            options.keySet().removeAll(Set.of("deleted", "most-deleted"));
        } else if (missesDeletions(partial) && target.supports("most-deleted")) {
            // Otherwise every run would warn that it deletes nothing.
            options.putIfAbsent("most-deleted", List.of("0"));
        }
        return inScenario(target, options);
    }

    /** Returns the value of the option with which the sink creates its table, if it can. */
    Optional<String> creation() {
        return Stream.of("evolve", "create").filter(target.choices("schema")::contains).findFirst();
    }

    /** Returns the rules for the names of the columns that a sink with some options creates. */
    TargetColumns columns(Map<String, List<String>> options) {
        Set<String> managed = new HashSet<>(options.getOrDefault("deleted", List.of()));
        if (options.getOrDefault("mode", List.of()).contains("history")) {
            managed.addAll(List.of("valid_from", "valid_to"));
        }
        Set<String> reserved = target.flatDatabase() ? TargetColumns.INNODB : Set.of();
        return new TargetColumns(
                managed,
                target.hasPostgresTypes() ? TargetColumns.POSTGRES : reserved,
                !source.address().scheme().equals(target.address().scheme()));
    }

    private Map<String, List<String>> inScenario(Endpoint of, Map<String, List<String>> options) {
        return FileOptions.renamed(
                plugins,
                of.address().scheme(),
                options,
                (_, file) -> FileOptions.inScenario(workspace, file));
    }
}
