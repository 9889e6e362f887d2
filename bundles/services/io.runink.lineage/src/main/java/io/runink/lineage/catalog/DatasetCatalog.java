package io.runink.lineage.catalog;

import io.runink.api.access.Action;
import io.runink.api.dag.RemoteUri;
import io.runink.api.lineage.DatasetName;
import io.runink.api.scheme.ConnectorTrait;
import io.runink.api.scheme.DatasetKind;
import io.runink.api.scheme.DatasetTraits;
import io.runink.api.scheme.Schemes;
import io.runink.api.secret.SecretProvider;
import io.runink.dataset.Content;
import io.runink.dataset.DatasetRecords;
import io.runink.dataset.Periods;
import io.runink.lineage.catalog.Use.Basis;
import io.runink.service.Page;
import io.runink.service.PageRequest;
import io.runink.service.catalog.DatasetDetail;
import io.runink.service.catalog.PipelineCatalog.Dataset;
import io.runink.service.catalog.PipelineCatalog.DatasetColumn;
import io.runink.service.catalog.PipelineCatalog.DatasetUse;
import io.runink.service.lineage.Trace;
import io.runink.service.refresh.DatasetStates;
import io.runink.servicekit.context.ServiceContext;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes the datasets that one caller may see. It must not outlive a request. */
public final class DatasetCatalog {

    /** The first part of {@code database.schema.table}. */
    private static final Pattern DATABASE = Pattern.compile("^[^.]+\\.(?=[^.]+\\.[^.]+$)");

    private final ServiceContext context;
    private final Schemes schemes;
    private final DatasetRecords records;
    private final List<CatalogEntry> entries;
    private final List<DatasetName> outputs;
    private final LastRuns runs;
    private final RecentChanges changes;
    private final Map<DatasetName, DatasetName> spellings = new HashMap<>();
    private final Map<String, Boolean> contracts = new HashMap<>();

    DatasetCatalog(
            ServiceContext context,
            DatasetRecords records,
            List<PipelineState> pipelines,
            List<CatalogEntry> entries,
            Endpoints endpoints,
            PipelineParts parts) {
        this.context = context;
        this.schemes = context.plugins().schemes();
        this.records = records;
        this.entries = entries;
        this.outputs =
                entries.stream()
                        .filter(it -> it.writers().findAny().isPresent())
                        .map(CatalogEntry::name)
                        .distinct()
                        .toList();
        this.runs = new LastRuns(context, records, pipelines, endpoints, parts);
        this.changes = new RecentChanges(context, records, endpoints, parts);
        entries.forEach(entry ->
                entry.names().forEach(it -> spellings.put(it.qualified(schemes), entry.name())));
    }

    /** Returns a page of the datasets. */
    public Page<Dataset> page(PageRequest request) {
        Page<CatalogEntry> page = request.of(entries, it -> it.herd() + "/" + it.name().uri());
        runs.load(page.items());
        return new Page<>(
                page.items().stream().map(this::describe).toList(), page.total(), page.next());
    }

    /** Returns the URIs of the datasets that a pipeline currently reads or writes. */
    public List<String> usedBy(PipelineState pipeline, boolean writes) {
        return entries.stream()
                .filter(entry -> entry.herd().equals(pipeline.herd))
                .filter(entry ->
                        entry.uses().stream()
                                .anyMatch(it ->
                                        it.pipeline().equals(pipeline.name)
                                                && it.writes() == writes
                                                && it.basis() != Basis.FORMER))
                .map(it -> it.name().uri())
                .toList();
    }

    /** Returns the one dataset that a user's name denotes. */
    public Dataset dataset(String name) {
        return describe(find(name));
    }

    /** Likewise, with its record. */
    public DatasetDetail detail(
            String name, Supplier<DatasetStates> states, Supplier<SecretProvider> secrets) {
        CatalogEntry entry = find(name);
        boolean readable = readsContracts(entry.herd());
        StoredColumns columns =
                new StoredColumns(
                        context,
                        records,
                        entry,
                        it -> context.may(Action.RUN_READ, it) && readsContracts(it),
                        secrets);
        return new DatasetDetail(
                describe(entry, covering(entry)),
                readable ? columns.contents() : StoredColumns.HIDDEN,
                readable ? columns.columns() : List.of(),
                StateRanges.of(context.caller(), states, entry, readable),
                derived(entry),
                changes.of(entry, readable));
    }

    private CatalogEntry find(String name) {
        CatalogEntry entry = new EntryLookup(context, entries, name).one();
        runs.load(List.of(entry));
        return entry;
    }

    /** Returns the other patterns and directories that include a written dataset. */
    private List<CatalogEntry> covering(CatalogEntry entry) {
        return entries.stream()
                .filter(it -> it.herd().equals(entry.herd()) && !it.equals(entry))
                .filter(it ->
                        outputs.contains(entry.name())
                                && Trace.consumes(it.name(), entry.name(), schemes))
                .toList();
    }

    private List<String> derived(CatalogEntry input) {
        return entries.stream()
                .filter(it -> it.herd().equals(input.herd()))
                .filter(entry ->
                        entry.writers()
                                .filter(it -> it.basis() != Basis.FORMER)
                                .map(it -> respelled(it.inputs()))
                                .anyMatch(it -> it != null && it.contains(input.name().uri())))
                .map(it -> it.name().uri())
                .toList();
    }

    private boolean readsContracts(String herd) {
        return contracts.computeIfAbsent(herd, _ -> context.may(Action.CONTRACT_READ, herd));
    }

    private Dataset describe(CatalogEntry entry) {
        return describe(entry, List.of());
    }

    private Dataset describe(CatalogEntry entry, List<CatalogEntry> covering) {
        DatasetName name = entry.name();
        DatasetSchema schema =
                readsContracts(entry.herd()) ? schema(entry) : DatasetSchema.merge(List.of());
        List<DatasetUse> readers = uses(entry, false);
        return new Dataset(
                entry.herd(),
                name.uri(),
                name.type(schemes),
                schema.contract(),
                uses(entry, true),
                Stream.concat(
                                readers.stream(),
                                covering.stream().flatMap(it -> uses(it, false).stream()))
                        .toList(),
                schema.columns(),
                readers.isEmpty() ? List.of() : included(name),
                Stream.concat(name.aliases(schemes).stream(), entry.names())
                        .filter(it -> !it.equals(name))
                        .map(DatasetName::uri)
                        .distinct()
                        .toList(),
                entry.locations()
                        .filter(it -> RemoteUri.parse(it).isPresent())
                        .findFirst()
                        .orElse(null),
                table(name, schemes.of(name.namespace())));
    }

    /**
     * The columns have the names of contracts, as in lineage. The record adds what they inherit.
     */
    private DatasetSchema schema(CatalogEntry entry) {
        // The contract of a writer takes precedence over that of a reader.
        DatasetSchema declared =
                DatasetSchema.merge(
                        entry.uses().stream()
                                .sorted(Comparator.comparing(Use::writes).reversed())
                                .flatMap(it -> runs.endpoint(entry, it).stream())
                                .map(Endpoint::schema)
                                .filter(Objects::nonNull)
                                .distinct()
                                .toList());
        Content stored =
                entry.in(records).stream()
                        .map(it -> records.content(it, Periods.ALL))
                        .reduce(Content.UNKNOWN, Content::plus);
        Stream<DatasetColumn> columns =
                declared.columns().isEmpty()
                                && entry.writers().allMatch(it -> it.inputs() == null)
                                && listed(entry)
                        ? stored.columns().stream().map(it -> new DatasetColumn(it.name(), false))
                        : declared.columns().stream();
        return new DatasetSchema(
                declared.contract(),
                columns.map(it ->
                                new DatasetColumn(
                                        it.name(), it.personal() || personal(stored, it.name())))
                        .toList());
    }

    private boolean listed(CatalogEntry entry) {
        return entry.in(records).stream()
                .allMatch(it -> records.content(it, Periods.ALL).kind() == Content.Kind.LISTED);
    }

    private static boolean personal(Content content, String column) {
        return content.column(column)
                .filter(it -> it.personal() == Content.Personal.YES)
                .isPresent();
    }

    /** Returns each node once, even if several versions of its pipeline have it. */
    private List<DatasetUse> uses(CatalogEntry entry, boolean writes) {
        return entry.uses().stream()
                .filter(it -> it.writes() == writes)
                .sorted(Comparator.comparing(Use::basis))
                .collect(
                        Collectors.groupingBy(
                                Use::nodeKey, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(it -> use(entry, it))
                .toList();
    }

    private DatasetUse use(CatalogEntry entry, List<Use> versions) {
        Use use = versions.getFirst();
        Optional<Endpoint> endpoint = runs.endpoint(entry, use);
        Optional<LastRuns.Run> last = runs.of(entry, use);
        List<String> inputs = respelled(use.inputs());
        boolean reported = endpoint.isEmpty() && use.basis() != Basis.FORMER;
        return new DatasetUse(
                use.pipeline(),
                endpoint.map(it -> it.definition().dag())
                        .orElseGet(() -> reported ? runs.dag(entry, use) : ""),
                use.node(),
                endpoint.map(Endpoint::declared).orElse(reported ? use.location() : null),
                last.map(LastRuns.Run::id).orElse(null),
                last.map(LastRuns.Run::started).orElse(null),
                inputs,
                versions.stream()
                        .map(Use::deployment)
                        .filter(it -> !it.isEmpty())
                        .distinct()
                        .toList(),
                use.basis() == Basis.FORMER);
    }

    /** Replaces the URIs of reported inputs with those of their datasets. */
    private @Nullable List<String> respelled(@Nullable List<String> inputs) {
        return inputs == null
                ? null
                : inputs.stream()
                        .flatMap(it -> DatasetName.of(it).stream())
                        .map(it -> spellings.getOrDefault(it.qualified(schemes), it).uri())
                        .distinct()
                        .toList();
    }

    private List<String> included(DatasetName input) {
        return outputs.stream()
                .filter(it -> !it.equals(input) && Trace.consumes(input, it, schemes))
                .map(DatasetName::uri)
                .toList();
    }

    private static @Nullable String table(DatasetName name, DatasetTraits traits) {
        boolean table = traits.is(DatasetKind.TABLE) || traits.is(DatasetKind.VERSIONED_TABLE);
        return table && !traits.has(ConnectorTrait.PATH_NAMES)
                ? DATABASE.matcher(name.name()).replaceFirst("")
                : null;
    }
}
