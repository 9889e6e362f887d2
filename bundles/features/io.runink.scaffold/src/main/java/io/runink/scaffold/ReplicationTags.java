package io.runink.scaffold;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.discover.DeclaredColumn;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.scheme.DatasetKind;
import io.runink.api.table.PostgresTypes;
import io.runink.scaffold.SourceTables.Table;
import io.runink.scaffold.TargetColumns.Renamed;
import io.runink.service.preview.PipelineGenerator.ReplicatedTable;
import io.runink.servicekit.dataset.DatabaseUri;
import io.runink.servicekit.dataset.ScenarioTags;
import io.runink.spi.connector.ColumnNames;
import io.runink.spi.connector.SourceColumns;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Writes the tags that copy each dataset of a replication. */
final class ReplicationTags {

    /** Leaves space for a number and a suffix within the 63 characters of a node's name. */
    private static final int NODE_MAX = 50;

    /** A scenario's limit on the elements of a list. */
    private static final int LIST_MAX = 256;

    private static final Set<String> KEYED = Set.of("upsert", "merge", "history");

    private final ReplicationTagOptions options;
    private final TargetUris uris;
    private final String group;
    private final Set<String> nodes = new HashSet<>(Set.of("dlq"));
    private final StringBuilder tags = new StringBuilder();

    ReplicationTags(ReplicationTagOptions options, TargetUris uris, String group) {
        this.options = options;
        this.uris = uris;
        this.group = group;
    }

    String text() {
        return tags.toString();
    }

    /**
     * Appends the source, the steps and the sink of a dataset.
     *
     * @param proposed the options that its source needs
     * @param doubts receives what the user should know about the copy
     */
    ReplicatedTable add(
            Table table,
            Contract contract,
            Map<String, List<String>> proposed,
            Consumer<String> doubts) {
        String name = table.dataset().name();
        String words = DatabaseUri.words(uris.shortName(name));
        String node = node(words.substring(0, Math.min(words.length(), NODE_MAX)));
        List<String> key = key(table, contract);
        Map<String, List<String>> read =
                options.sourceOptions(table, proposed, !key.isEmpty(), group);
        boolean partial =
                Endpoint.resumes(options.source().connector(), options.source().traits(), read);
        String mode = options.mode(!key.isEmpty(), partial);
        String uri = uris.of(name, mode.equals("append"));
        Map<String, List<String>> written = options.sinkOptions(uri, mode, partial);
        Map<String, Renamed> renamed =
                options.creation().isEmpty()
                        ? Map.of()
                        : options.columns(written).renamed(contract.fields());
        UnaryOperator<String> stored = it -> renamed.containsKey(it) ? renamed.get(it).name() : it;

        read.putAll(Map.of("contract", List.of(contract.name()), "name", List.of(node)));
        tag(ScenarioTags.dataset("source", table.uri(), read));
        String rows = repeatsKeys(mode, partial) ? latest(node, key, contract, doubts) : node;
        written.put("from", List.of(rename(node, mask(node, rows, contract), renamed)));
        written.put("name", List.of(node(node + "-copy")));
        List<String> personal = ScenarioTags.revealed(contract);
        if (!personal.isEmpty()) {
            written.put("reveal", personal.stream().map(stored).toList());
        }
        if (!key.equals(contract.key())) {
            written.put("key", key.stream().map(stored).toList());
        }
        List<String> changes = retainTypes(table, contract, stored, written);
        tag(ScenarioTags.dataset("sink", uri, written));

        describeColumns(table, contract, renamed).forEach(doubts);
        TypeChanges.sentence(changes).forEach(doubts);
        describeMode(mode, partial, uri).forEach(doubts);
        return new ReplicatedTable(
                name,
                uri,
                contract.id(),
                mode.isEmpty() ? "append" : mode,
                key,
                String.join(", ", read.getOrDefault(ConnectorDescriptor.SINCE, List.of())),
                personal,
                ScenarioTags.masked(contract));
    }

    /** A contract that is inferred from rows has no key, but a history can use a unique column. */
    private List<String> key(Table table, Contract contract) {
        List<String> own = contract.key().isEmpty() ? keyInFile(table, contract) : contract.key();
        List<String> given = options.target().options().getOrDefault("key", own);
        if (!given.isEmpty() || !options.request().history()) {
            ColumnNames names = new ColumnNames(contract.fields());
            return given.stream().map(it -> column(contract, names, it)).toList();
        }
        return contract.rules().stream()
                .filter(it -> it.name().equals("unique") && it.columns().size() == 1)
                .map(it -> it.columns().getFirst())
                .filter(contract::required)
                .limit(1)
                .toList();
    }

    /** Returns the primary key of a table in a file, unless it has nulls or is masked. */
    private List<String> keyInFile(Table table, Contract contract) {
        List<DeclaredColumn> declared =
                table.inspection().columns().stream()
                        .filter(it -> it.keyPosition() > 0)
                        .sorted(Comparator.comparingInt(DeclaredColumn::keyPosition))
                        .toList();
        ColumnNames names = new ColumnNames(contract.fields());
        List<String> key =
                declared.stream()
                        .map(it -> names.find(it.name()))
                        .filter(it -> it != SourceColumns.NONE)
                        .map(contract.fields()::get)
                        .filter(it -> contract.required(it.name()) && !it.type().nested())
                        .filter(it -> !ScenarioTags.masked(contract).contains(it.name()))
                        .map(Field::name)
                        .toList();
        return key.size() == declared.size() && options.mergesByDeclaredKey() ? key : List.of();
    }

    private static String column(Contract contract, ColumnNames names, String name) {
        int index = contract.field(name).map(contract.fields()::indexOf).orElse(names.find(name));
        if (index == SourceColumns.NONE) {
            throw ReplicationTagOptions.usage(
                    "the key '%s' is not a column of '%s'".formatted(name, contract.name()),
                    "use one of " + String.join(", ", names.all()));
        }
        return contract.fields().get(index).name();
    }

    /** Unlike a table, a source that resumes can have several versions of a row in one run. */
    private boolean repeatsKeys(String mode, boolean partial) {
        return KEYED.contains(mode)
                && options.missesDeletions(partial)
                && !options.source().traits().is(DatasetKind.TABLE);
    }

    /** Appends the step that keeps the last row of each key, and returns the last node. */
    private String latest(
            String source, List<String> key, Contract contract, Consumer<String> doubts) {
        // The step would count rows without a key as duplicates, instead of rejecting them.
        if (key.isEmpty() || !key.stream().allMatch(contract::required)) {
            doubts.accept(
                    "A run fails if two of its rows have one key. If they can, make the key"
                            + " required, and add the step 'deduplicate'.");
            return source;
        }
        doubts.accept("Of a run's rows with one key, only the last is written.");
        String step = node(source + "-latest");
        Map<String, List<String>> arguments = new TreeMap<>();
        arguments.putAll(Map.of("by", key, "keep", List.of("last")));
        arguments.putAll(Map.of("from", List.of(source), "name", List.of(step)));
        tag(ScenarioTags.dataset("step", "deduplicate", arguments));
        return step;
    }

    /** Appends the step that masks, if it is needed, and returns the last node. */
    private String mask(String source, String input, Contract contract) {
        List<String> masked = ScenarioTags.masked(contract);
        if (masked.isEmpty()) {
            return input;
        }
        String step = node(source + "-masked");
        tag(ScenarioTags.mask(masked, ", from=\"%s\", name=\"%s\"".formatted(input, step)));
        return step;
    }

    /** Appends the steps that rename columns, and returns the last node. */
    private String rename(String source, String input, Map<String, Renamed> renamed) {
        List<String> all = new ArrayList<>();
        renamed.forEach((column, it) -> all.add(it.name() + " = " + column));
        String last = input;
        for (int from = 0; from < all.size(); from += LIST_MAX) {
            Map<String, List<String>> arguments = new TreeMap<>();
            arguments.put("set", all.subList(from, Math.min(from + LIST_MAX, all.size())));
            arguments.put("from", List.of(last));
            last = node(source + "-renamed");
            arguments.put("name", List.of(last));
            tag(ScenarioTags.dataset("step", "rename", arguments));
        }
        return last;
    }

    /** Adds the option that retains types, and returns the changes of the other columns. */
    private List<String> retainTypes(
            Table table,
            Contract contract,
            UnaryOperator<String> stored,
            Map<String, List<String>> written) {
        Map<Integer, DeclaredColumn> declared =
                TypeChanges.byField(table.inspection().columns(), contract.fields());
        TypeChanges target = TypeChanges.of(options.target(), options.format());
        // An inferred type loses nothing if it is written in the format in which it was read.
        boolean sameFormat =
                options.source().database() == null
                        && options.format().scheme().equals(options.sourceFormat());
        List<String> types = new ArrayList<>();
        List<String> changes = new ArrayList<>();
        for (int i = 0; i < contract.fields().size(); i++) {
            Field field = contract.fields().get(i);
            DeclaredColumn column =
                    declared.getOrDefault(
                            i,
                            new DeclaredColumn(ColumnNames.sourceName(field), field.type(), false));
            Optional<String> retained =
                    options.retainedType(column, field, contract.key().contains(field.name()));
            if (retained.isPresent() && types.size() < LIST_MAX) {
                types.add(stored.apply(field.name()) + " " + retained.get());
            } else if (declared.containsKey(i) || !sameFormat) {
                target.of(column, field.type()).ifPresent(changes::add);
            }
        }
        if (!types.isEmpty()) {
            written.put(PostgresTypes.OPTION, types);
        }
        return changes;
    }

    private List<String> describeColumns(
            Table table, Contract contract, Map<String, Renamed> renamed) {
        List<String> doubts = new ArrayList<>();
        renamed.forEach((column, it) ->
                doubts.add(
                        "Column '%s' is written as '%s', because %s."
                                .formatted(
                                        ColumnNames.sourceName(
                                                contract.field(column).orElseThrow()),
                                        it.name(),
                                        it.reason())));
        Endpoint target = options.target();
        // The proposal for inferred columns reports their names itself.
        if (target.database() == null && table.inspection() instanceof Inspection.Declared) {
            List<Field> fields = new ArrayList<>(contract.fields());
            fields.removeIf(it -> renamed.containsKey(it.name()));
            boolean lake = target.traits().is(DatasetKind.VERSIONED_TABLE);
            TargetColumns.contractNames(fields, lake).ifPresent(doubts::add);
        }
        if (target.flatDatabase() || target.hasPostgresTypes()) {
            TargetColumns.excess(contract.fields(), target.flatDatabase()).ifPresent(doubts::add);
        }
        return doubts;
    }

    private List<String> describeMode(String mode, boolean partial, String uri) {
        List<String> doubts = new ArrayList<>();
        Endpoint target = options.target();
        if (options.request().history() && !mode.equals("history")) {
            doubts.add("It has no key, so no history is kept. Specify --to-option key=COLUMN.");
        }
        if (!partial && (mode.isEmpty() || mode.equals("append"))) {
            doubts.add("Every run adds all rows to the target again.");
        }
        if (KEYED.contains(mode) && options.missesDeletions(partial)) {
            doubts.add("Each run reads only new rows, so deletions are not copied.");
        } else if (options.missesDeletions(partial)
                && options.source().traits().is(DatasetKind.TABLE)) {
            doubts.add("A row is added again whenever it changes, and deletions are not copied.");
        }
        if (mode.equals("replace") && !target.files() && !target.options().containsKey("mode")) {
            doubts.add(
                    "Every run deletes all rows of '"
                            + uri
                            + "', including those that it has now.");
        }
        if (!target.files()
                && target.connector().sinkFormat().isEmpty()
                && options.creation().isEmpty()) {
            doubts.add("The sink has no option to create '" + uri + "'. Make sure that it exists.");
        }
        return doubts;
    }

    private String node(String name) {
        return TargetUris.free(name, "-", nodes::add);
    }

    private void tag(String tag) {
        tags.append("  ").append(tag).append('\n');
    }
}
