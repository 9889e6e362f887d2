package io.runink.scaffold;

import static io.runink.scaffold.ReplicationTagOptions.usage;

import io.runink.api.discover.ColumnProfile;
import io.runink.api.discover.DeclaredColumn;
import io.runink.service.preview.DatasetPreview.ExternalDataset;
import io.runink.service.preview.PipelineGenerator.Replication;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.dataset.AdHocPipeline;
import io.runink.servicekit.dataset.DatabaseUri;
import io.runink.servicekit.dataset.ExternalCatalog;
import io.runink.servicekit.dataset.ProgramOutput;
import io.runink.servicekit.dataset.ResolvedDataset;
import io.runink.servicekit.dataset.TableSelection;
import io.runink.spi.connector.Catalogue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Finds and inspects the datasets that the source of a replication names. */
final class SourceTables {

    /**
     * A dataset to copy.
     *
     * @param uri as a scenario specifies it
     */
    record Table(ExternalDataset dataset, String uri, Inspection inspection) {}

    /**
     * The datasets to copy.
     *
     * @param single whether the source names one dataset, and not a place that has datasets
     * @param skipped the datasets that are omitted, with the reasons
     */
    record Found(List<Table> tables, boolean single, List<String> skipped) {}

    private final ServiceContext context;
    private final AdHocPipeline pipeline;
    private final Endpoint source;
    private final Replication request;
    private final List<String> doubts;
    private final Map<String, String> omitted;
    private List<Map<String, String>> listing = List.of();

    /**
     * Prepares the search.
     *
     * @param doubts receives a sentence for everything that could not be inspected
     * @param omitted receives the selected tables that have nothing to copy, with the reasons
     */
    SourceTables(
            ServiceContext context,
            Endpoint source,
            Replication request,
            List<String> doubts,
            Map<String, String> omitted) {
        this.omitted = omitted;
        this.context = context;
        this.pipeline = new AdHocPipeline(context, request.source().herd());
        this.source = source;
        this.request = request;
        this.doubts = doubts;
    }

    /**
     * Reads the catalog if there is one, and the rows of the datasets that it does not describe.
     *
     * @param copies tests whether a table's name is among those that the replication writes
     */
    Found find(Predicate<String> copies) {
        ResolvedDataset address = source.address();
        if (ExternalCatalog.hasTables(pipeline, address)) {
            return inFile();
        }
        if (source.files() || address instanceof ProgramOutput) {
            return single(address.name(), sampled(address, source.options()));
        }
        DatabaseUri database = source.database();
        boolean whole = database != null && database.schema().isEmpty();
        String name = database == null || whole ? lastSegment() : database.schema();
        Optional<List<Map<String, String>>> listed =
                ExternalCatalog.rows(
                        pipeline,
                        address,
                        // With this option, a database chooses the types by the values.
                        database == null || whole
                                ? source.options()
                                : ExternalCatalog.describing(source.options(), List.of(name)));
        ExternalCatalog catalog = listed.map(ExternalCatalog::of).orElse(null);
        if (catalog == null || (!whole && catalog.isOnly(address))) {
            return single(name, sampled(address, source.options()));
        }
        if (!catalog.columns().isEmpty()) {
            List<DeclaredColumn> columns =
                    TableSelection.keyed(described(name, List.of()), catalog.columns());
            List<ColumnProfile> samples =
                    samples(List.of(address)).getOrDefault(address, List.of());
            return single(name, new Inspection.Declared(columns, source.options(), samples));
        }
        return inSystem(listed.orElseThrow(), copies);
    }

    /** Returns the catalog from which {@link #find} has selected; empty if it used none. */
    List<Map<String, String>> listing() {
        return listing;
    }

    private String lastSegment() {
        String path = source.address().toString().replaceFirst("\\?.*", "").replaceFirst("/+$", "");
        return path.substring(path.lastIndexOf('/') + 1);
    }

    private Inspection.Sampled sampled(ResolvedDataset address, Map<String, List<String>> options) {
        return known(address, Inspection.Sampled.of(pipeline, address, options, request.rows()));
    }

    private static Inspection.Sampled known(ResolvedDataset address, Inspection.Sampled sampled) {
        if (sampled.unknown()) {
            throw usage(
                    "'" + address + "' has neither a schema nor rows, so its columns are unknown",
                    "repeat the command when it has rows");
        }
        return sampled;
    }

    private Map<ResolvedDataset, List<ColumnProfile>> samples(List<ResolvedDataset> tables) {
        return new TableSamples(pipeline, source.options())
                .of(tables, source.connector().groups(), doubts::add);
    }

    private Found single(String name, Inspection inspection) {
        if (!request.tables().isEmpty() || !request.excluded().isEmpty()) {
            throw usage(
                    "'" + source.location().uri() + "' is one dataset, and has no tables to select",
                    "omit --table and --exclude");
        }
        String uri = source.address().inScenario(context.workspace().root());
        Table table = new Table(described(name, inspection.columns()), uri, inspection);
        return new Found(List.of(table), true, List.of());
    }

    /** Returns the entry of a dataset that no catalog has listed. */
    private static ExternalDataset described(String name, List<DeclaredColumn> columns) {
        List<String> names = columns.stream().map(DeclaredColumn::name).toList();
        return new ExternalDataset(name, "table", -1, -1, List.of(), names, "");
    }

    private Found inFile() {
        List<String> named = source.options().getOrDefault(ExternalCatalog.TABLE, List.of());
        if (!named.isEmpty()) {
            return single(named.getFirst(), known(source.address(), tableOfFile(named.getFirst())));
        }
        Optional<List<Map<String, String>>> listed =
                ExternalCatalog.rows(pipeline, source.address(), source.options());
        if (listed.isEmpty()) {
            return single(source.address().name(), sampled(source.address(), source.options()));
        }
        listing = listed.get();
        // Every file that matches a pattern lists its own tables.
        List<ExternalDataset> all =
                ExternalCatalog.of(listing).datasets().stream().distinct().toList();
        TableSelection selection = TableSelection.of(all, request.tables(), request.excluded());
        String uri = source.address().inScenario(context.workspace().root());
        List<Table> tables =
                selection.tables().stream()
                        .map(it -> new Table(it, uri, tableOfFile(it.name())))
                        .toList();
        return found(tables, all.size() == 1, selection);
    }

    private Inspection.Sampled tableOfFile(String table) {
        Map<String, List<String>> options = new TreeMap<>(source.options());
        options.put(ExternalCatalog.TABLE, List.of(table));
        return Inspection.Sampled.of(pipeline, source.address(), options, request.rows())
                .declaring(
                        ExternalCatalog.rows(pipeline, source.address(), options)
                                .map(it -> ExternalCatalog.of(it).columns())
                                .orElse(List.of()));
    }

    private Found inSystem(List<Map<String, String>> listed, Predicate<String> copies) {
        listing = listed;
        Map<String, List<String>> options = source.options();
        List<ExternalDataset> all =
                listed.stream()
                        .filter(it -> it.get(Catalogue.TYPE) == null)
                        .map(ExternalCatalog::dataset)
                        .filter(it -> !copies.test(it.name()))
                        .toList();
        TableSelection selection = TableSelection.of(all, request.tables(), request.excluded());
        List<String> names = selection.tables().stream().map(ExternalDataset::name).toList();
        doubts.addAll(ExternalCatalog.hidden(listed, names));
        Map<String, List<DeclaredColumn>> described =
                ExternalCatalog.describe(pipeline, source.address(), options, names);
        for (String name : names) {
            if (described.getOrDefault(name, List.of()).isEmpty()) {
                // The connector describes one table at a time.
                ExternalCatalog own =
                        ExternalCatalog.of(pipeline.catalogue(located(name), options));
                described.put(name, own.columns());
                if (own.columns().isEmpty() && !own.isOnly(located(name))) {
                    omitted.put(name, "no columns");
                }
            }
        }
        Map<ResolvedDataset, List<ColumnProfile>> samples =
                samples(
                        names.stream()
                                .filter(it -> !described.getOrDefault(it, List.of()).isEmpty())
                                .map(this::located)
                                .toList());
        List<Table> tables = new ArrayList<>();
        for (ExternalDataset dataset : selection.tables()) {
            if (omitted.containsKey(dataset.name())) {
                continue;
            }
            ResolvedDataset address = located(dataset.name());
            List<DeclaredColumn> columns = described.getOrDefault(dataset.name(), List.of());
            Inspection inspection =
                    columns.isEmpty()
                            ? Inspection.Sampled.of(pipeline, address, options, request.rows())
                            : new Inspection.Declared(
                                    TableSelection.keyed(dataset, columns),
                                    options,
                                    samples.getOrDefault(address, List.of()));
            tables.add(new Table(dataset, uri(dataset.name()), inspection));
        }
        return found(tables, false, selection);
    }

    /** One dataset whose columns are unknown does not prevent the copies of the others. */
    private Found found(List<Table> selected, boolean single, TableSelection selection) {
        List<Table> tables = new ArrayList<>();
        for (Table table : selected) {
            if (table.inspection() instanceof Inspection.Sampled it && it.unknown()) {
                omitted.put(table.dataset().name(), "neither a schema nor rows");
            } else {
                tables.add(table);
            }
        }
        if (tables.isEmpty()) {
            throw usage(
                    "the columns of all selected datasets are unknown: " + omitted.keySet(),
                    "repeat the command when they have columns or rows");
        }
        return new Found(tables, single, selection.skipped());
    }

    private ResolvedDataset located(String name) {
        return ResolvedDataset.of(uri(name), source.options(), context);
    }

    /** A database lists its tables with their schemas. */
    private String uri(String name) {
        DatabaseUri database = source.database();
        return database != null && database.hasSchemas()
                ? database.base() + "/" + name
                : source.location().uri().replaceFirst("/+$", "") + "/" + name;
    }
}
