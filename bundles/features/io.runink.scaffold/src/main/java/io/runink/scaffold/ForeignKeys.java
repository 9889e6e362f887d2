package io.runink.scaffold;

import io.runink.api.contract.DataType;
import io.runink.api.discover.ColumnProfile;
import io.runink.api.discover.DeclaredColumn;
import io.runink.api.discover.Discovery;
import io.runink.api.error.RuninkException;
import io.runink.api.scheme.DatasetKind;
import io.runink.json.Json;
import io.runink.scaffold.LinkedMasks.Column;
import io.runink.scaffold.LinkedMasks.Link;
import io.runink.scaffold.LinkedMasks.Selected;
import io.runink.service.preview.DatasetPreview.ExternalDataset;
import io.runink.servicekit.dataset.AdHocPipeline;
import io.runink.servicekit.dataset.DatabaseUri;
import io.runink.servicekit.dataset.ExternalCatalog;
import io.runink.servicekit.dataset.ResolvedDataset;
import io.runink.servicekit.dataset.TableSelection;
import io.runink.spi.connector.Catalogue;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Collects the facts from which {@link LinkedMasks} decides. They include the tables that are not
 * selected, so that a string gets the same mask in every pipeline that is generated.
 */
final class ForeignKeys {

    /** Matches the native types whose values are padded with spaces. */
    private static final Pattern PADDED = Pattern.compile("(?i)(n?char|character)(\\(\\d+\\))?");

    /**
     * A selected table.
     *
     * @param name as its catalog or its URI has it
     * @param personal the columns that are personal by their own names or values
     */
    record Table(String name, Inspection inspection, List<String> personal) {}

    private final Endpoint source;
    private final AdHocPipeline pipeline;
    private final Discovery discovery;
    private final Consumer<String> doubts;

    /**
     * Prepares the search.
     *
     * @param doubts receives a sentence for everything that could not be inspected
     */
    ForeignKeys(Endpoint source, Discovery discovery, Consumer<String> doubts) {
        this.source = source;
        this.pipeline = new AdHocPipeline(source.context(), source.location().herd());
        this.discovery = discovery;
        this.doubts = doubts;
    }

    /** Decides the masks of the only dataset that the source names. */
    LinkedMasks masks(Table table) {
        List<Map<String, String>> listed = list();
        List<String> names =
                listed.stream().map(it -> it.getOrDefault(Catalogue.NAME, "")).distinct().toList();
        DatabaseUri database = source.database();
        String written =
                database != null
                        ? database.schema()
                        : source.options().getOrDefault(ExternalCatalog.TABLE, names).stream()
                                .findFirst()
                                .orElse("");
        String own = listedName(written, source.traits().defaultSchema(), names);
        return masks(List.of(table), listed, it -> it.equals(own) ? table.name() : it);
    }

    /** Decides the masks of tables that were selected from the rows of a catalog. */
    LinkedMasks masks(List<Table> tables, List<Map<String, String>> listed) {
        return masks(tables, listed, it -> it);
    }

    /** A URI can omit the schema, and some systems ignore the case of a name. */
    static String listedName(String written, String defaultSchema, List<String> names) {
        String plain = written.replace("\"", "");
        return Stream.<Predicate<String>>of(
                        plain::equals,
                        (defaultSchema + "." + plain)::equals,
                        plain::equalsIgnoreCase,
                        (defaultSchema + "." + plain)::equalsIgnoreCase,
                        it -> TableSelection.table(it).equalsIgnoreCase(plain))
                .flatMap(same -> names.stream().filter(it -> same.test(it.replace("\"", ""))))
                .findFirst()
                .orElse(written);
    }

    /** Returns the catalog of the database or file that contains the source's table, if any. */
    private List<Map<String, String>> list() {
        DatabaseUri database = source.database();
        boolean server = database != null && source.traits().is(DatasetKind.TABLE);
        if (source.options().containsKey("query")
                || !(server || ExternalCatalog.hasTables(pipeline, source.address()))) {
            return List.of();
        }
        try {
            ResolvedDataset all = database == null ? source.address() : located(database.base());
            return ExternalCatalog.rows(pipeline, all, login()).orElse(List.of());
        } catch (RuninkException e) {
            doubts.accept(
                    "The foreign keys were not inspected for personal data (%s)."
                            .formatted(e.problems().getFirst().code()));
            return List.of();
        }
    }

    /** Returns the source's options without those that apply to its own table. */
    private Map<String, List<String>> login() {
        Map<String, List<String>> options = new TreeMap<>(source.options());
        options.keySet().removeAll(Set.of(ExternalCatalog.TABLE, "where", "since", "lag"));
        return options;
    }

    private ResolvedDataset located(String uri) {
        return ResolvedDataset.of(uri, source.options(), source.context());
    }

    private LinkedMasks masks(
            List<Table> tables, List<Map<String, String>> listed, UnaryOperator<String> named) {
        List<Link> links = listed.stream().flatMap(it -> links(it, named)).distinct().toList();
        Map<Column, Selected> selected = new HashMap<>();
        Set<Column> detected = new HashSet<>();
        Set<Column> recognizable = new HashSet<>();
        for (Table table : tables) {
            table.personal().forEach(it -> detected.add(new Column(table.name(), it)));
            for (DeclaredColumn it : table.inspection().read()) {
                Column column = new Column(table.name(), it.name());
                boolean text = it.type().kind() == DataType.Kind.STRING;
                int padding = PADDED.matcher(it.nativeType()).matches() ? it.length() : 0;
                selected.put(column, new Selected(text, it.keyPosition() > 0, padding));
                // Only strings are recognized by their values, and a UUID never is.
                if (text && !it.nativeType().matches("(?i)uuid|uniqueidentifier")) {
                    recognizable.add(column);
                }
            }
        }
        Map<String, List<Column>> others = new TreeMap<>();
        Set<String> sampled = new TreeSet<>();
        for (Set<Column> group : LinkedMasks.groups(links)) {
            if (group.stream().noneMatch(selected::containsKey)) {
                continue;
            }
            boolean values = group.stream().anyMatch(recognizable::contains);
            for (Column column : group.stream().filter(it -> !selected.containsKey(it)).toList()) {
                others.computeIfAbsent(column.table(), _ -> new ArrayList<>()).add(column);
                if (values) {
                    sampled.add(column.table());
                }
            }
        }
        Set<Column> unknown = new HashSet<>();
        Map<String, List<ColumnProfile>> samples =
                samples(
                        ExternalCatalog.of(listed).datasets().stream()
                                .map(ExternalDataset::name)
                                .distinct()
                                .filter(sampled::contains)
                                .toList());
        others.forEach((table, columns) -> {
            List<ColumnProfile> own = samples.getOrDefault(table, List.of());
            personal(table, columns, own).forEach(it -> detected.add(new Column(table, it)));
            if (own.isEmpty() && sampled.contains(table)) {
                unknown.addAll(columns);
            }
        });
        return new LinkedMasks(links, selected, detected, unknown);
    }

    private static Stream<Link> links(Map<String, String> table, UnaryOperator<String> named) {
        String child = named.apply(table.getOrDefault(Catalogue.NAME, ""));
        byte[] json =
                Objects.requireNonNullElse(table.get(Catalogue.REFERENCES), "[]")
                        .getBytes(StandardCharsets.UTF_8);
        return Stream.of(Json.read(json, Catalogue.Reference[].class))
                .map(it ->
                        new Link(
                                new Column(child, it.column()),
                                new Column(named.apply(it.table()), it.referenced()),
                                it.exact()));
    }

    /** A table that cannot be read has no profiles, which {@link LinkedMasks} reports. */
    private Map<String, List<ColumnProfile>> samples(List<String> tables) {
        Map<String, List<ColumnProfile>> samples = new HashMap<>();
        DatabaseUri database = source.database();
        if (database == null) {
            for (String table : tables) {
                Map<String, List<String>> options = login();
                options.put(ExternalCatalog.TABLE, List.of(table));
                new TableSamples(pipeline, options)
                        .of(List.of(source.address()), false, _ -> {})
                        .values()
                        .forEach(it -> samples.put(table, it));
            }
            return samples;
        }
        Map<ResolvedDataset, String> names = new LinkedHashMap<>();
        tables.stream()
                .filter(TableSelection::addressable)
                .forEach(it -> names.put(located(database.base() + "/" + it), it));
        Map<ResolvedDataset, List<ColumnProfile>> read =
                new TableSamples(pipeline, login())
                        .of(List.copyOf(names.keySet()), source.connector().groups(), _ -> {});
        names.forEach(
                (address, table) -> samples.put(table, read.getOrDefault(address, List.of())));
        return samples;
    }

    /** Returns the personal columns of a table that is not selected. */
    private List<String> personal(String table, List<Column> linked, List<ColumnProfile> samples) {
        List<DeclaredColumn> columns =
                Stream.concat(
                                samples.stream().map(ColumnProfile::name),
                                linked.stream().map(Column::name))
                        .distinct()
                        .map(it -> new DeclaredColumn(it, DataType.of(DataType.Kind.STRING), false))
                        .toList();
        return discovery
                .propose(
                        new Discovery.Schema(table.replace("\"", ""), Map.of(), columns),
                        new Discovery.Protection("", samples))
                .personal();
    }
}
