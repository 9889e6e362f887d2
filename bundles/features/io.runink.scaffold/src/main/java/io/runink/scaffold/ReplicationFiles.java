package io.runink.scaffold;

import static io.runink.scaffold.ReplicationTagOptions.usage;

import io.runink.api.contract.AnnotationTerms;
import io.runink.api.contract.Contract;
import io.runink.api.contract.ContractFormats.Notation;
import io.runink.api.contract.ContractReader;
import io.runink.api.discover.ColumnProfile;
import io.runink.api.discover.DeclaredColumn;
import io.runink.api.discover.Discovery;
import io.runink.api.discover.Discovery.Protection;
import io.runink.api.herd.Herd;
import io.runink.service.preview.DatasetPreview.ExternalDataset;
import io.runink.service.preview.PipelineGenerator.GeneratedReplication;
import io.runink.service.preview.PipelineGenerator.ReplicatedTable;
import io.runink.service.preview.PipelineGenerator.Replication;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.dataset.AdHocPipeline;
import io.runink.servicekit.dataset.DatabaseUri;
import io.runink.servicekit.dataset.ExternalCatalog;
import io.runink.servicekit.dataset.ResolvedDataset;
import io.runink.servicekit.dataset.ScenarioTags;
import io.runink.servicekit.dataset.TableSelection;
import io.runink.servicekit.file.AtomicFile;
import io.runink.servicekit.file.TemporaryFolder;
import io.runink.spi.connector.Catalogue;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Writes the contracts and the scenario that replicate a database. Existing files are kept. */
final class ReplicationFiles {

    /** Schemas that add nothing to a table's name. */
    private static final Set<String> USUAL_SCHEMAS = Set.of("", "public", "dbo");

    /** Leaves space for a number and a suffix within the 63 characters of a node's name. */
    private static final int NODE_MAX = 50;

    /** A selected table, with its proposed contract. */
    private record Table(
            ExternalDataset dataset, List<DeclaredColumn> columns, Discovery.Proposal proposal) {

        boolean keyed() {
            return columns.stream().anyMatch(it -> it.keyPosition() > 0);
        }
    }

    private final ServiceContext context;
    private final ScaffoldServices services;
    private final Replication request;
    private final Path root;
    private final DatabaseUri source;
    private final DatabaseUri target;
    private final String name;
    private final ReplicationTagOptions tagOptions;
    private final Set<String> nodes = new HashSet<>(Set.of("dlq"));
    private final Set<String> targets = new HashSet<>();
    private final List<String> created = new ArrayList<>();
    private final List<String> kept = new ArrayList<>();
    private final List<String> doubts = new ArrayList<>();
    private final List<String> keyless = new ArrayList<>();

    ReplicationFiles(ServiceContext context, ScaffoldServices services, Replication request) {
        this.context = context;
        this.services = services;
        this.request = request;
        this.root = context.workspace().root();
        this.source = DatabaseUri.of(context, request.source(), "source");
        this.target = DatabaseUri.of(context, request.target(), "sink");
        this.name = request.name().isEmpty() ? source.name() : request.name();
        this.tagOptions =
                new ReplicationTagOptions(
                        context.workspace(), context.plugins(), request, source, target, name);
        tagOptions.requireValid();
    }

    /**
     * Reads the catalog and writes the files.
     *
     * @param quiet a context without a listener, since row counts of the catalog mean nothing
     */
    GeneratedReplication write(ServiceContext quiet) {
        AdHocPipeline pipeline = new AdHocPipeline(quiet, request.source().herd());
        Map<String, List<String>> options = request.source().options();
        ResolvedDataset database = ResolvedDataset.of(source.base(), options, context);
        List<Map<String, String>> listed = pipeline.catalogue(database, options);
        List<ExternalDataset> all =
                listed.stream()
                        .filter(it -> it.get(Catalogue.TYPE) == null)
                        .map(ExternalCatalog::dataset)
                        .filter(it ->
                                !tagOptions.sameDatabase()
                                        || !TableSelection.schema(it.name())
                                                .equals(target.schema()))
                        .toList();
        TableSelection selection = TableSelection.of(all, request.tables(), request.excluded());
        List<String> names = selection.tables().stream().map(ExternalDataset::name).toList();
        doubts.addAll(ExternalCatalog.hidden(listed, names));
        Map<String, List<DeclaredColumn>> described =
                ExternalCatalog.describe(pipeline, database, options, names);
        Function<String, ResolvedDataset> located =
                it -> ResolvedDataset.of(source.base() + "/" + it, options, context);
        Map<ResolvedDataset, List<ColumnProfile>> samples =
                new TableSamples(pipeline, options)
                        .of(
                                names.stream().map(located).toList(),
                                source.supports("group"),
                                doubts::add);
        Map<String, Table> tables = new LinkedHashMap<>();

        for (ExternalDataset dataset : selection.tables()) {
            ResolvedDataset address = located.apply(dataset.name());
            List<DeclaredColumn> columns = described.getOrDefault(dataset.name(), List.of());
            if (columns.isEmpty()) {
                // The connector describes one table at a time.
                columns = ExternalCatalog.columns(pipeline, address, options);
            }
            tagOptions.requireDistinct(dataset.name(), columns);
            Protection protection =
                    new Protection(secret(), samples.getOrDefault(address, List.of()));
            Table table =
                    propose(
                            dataset,
                            TableSelection.keyed(dataset, columns),
                            protection,
                            tables.keySet());
            if (request.changes() && !table.keyed()) {
                keyless.add(dataset.name());
            } else {
                tables.put(table.proposal().record().toLowerCase(Locale.ROOT), table);
            }
        }
        return write(List.copyOf(tables.values()), selection.skipped());
    }

    /** Unless the request chooses, personal columns are masked in a herd that requires it. */
    private String secret() {
        Herd herd = context.barn().image().herds().get(context.herd(request.source().herd()));
        boolean required = herd != null && herd.masksPersonalData();
        return Objects.requireNonNullElse(request.mask(), required) ? PseudonymSecret.NAME : "";
    }

    /** Contract IDs are shared by the herd, so they start with the replication's name. */
    private Table propose(
            ExternalDataset dataset,
            List<DeclaredColumn> columns,
            Protection protection,
            Set<String> taken) {
        for (int number = 1; ; number++) {
            // The number comes early, because long names are truncated.
            String words = name + (number > 1 ? " " + number : "") + " " + shortName(dataset);
            Discovery.Proposal proposal =
                    services.discovery()
                            .get()
                            .propose(
                                    new Discovery.Schema(
                                            words, request.source().options(), columns, true),
                                    protection);
            if (!taken.contains(proposal.record().toLowerCase(Locale.ROOT))) {
                return new Table(dataset, columns, proposal);
            }
            if (number > taken.size()) {
                throw usage("name '" + name + "' is too long", "specify a shorter one with --name");
            }
        }
    }

    private static String shortName(ExternalDataset dataset) {
        boolean usual = USUAL_SCHEMAS.contains(TableSelection.schema(dataset.name()));
        return (usual ? TableSelection.table(dataset.name()) : dataset.name()).replace("\"", "");
    }

    private GeneratedReplication write(List<Table> tables, List<String> unselected) {
        TableSelection.requireKeyed(tables);
        List<String> skipped = new ArrayList<>(unselected);
        keyless.forEach(it -> skipped.add(it + " (no key)"));
        Notation wanted =
                Objects.requireNonNullElseGet(
                        request.notation(),
                        () ->
                                ContractNotation.ofWorkspace(
                                        context.workspace(), services.herdReader()));
        Notation notation =
                Stream.of(wanted, Notation.JAVA, Notation.ODCS)
                        .filter(it -> Files.exists(root.resolve(contractFile(it))))
                        .findFirst()
                        .orElse(wanted);
        String file = contractFile(notation);
        String java = java(tables);
        String text =
                notation == Notation.JAVA
                        ? java
                        : ContractNotation.odcs(
                                context,
                                services.formats(),
                                services.contractReader(),
                                "Tables.java",
                                java);
        List<Contract> contracts = contracts(file, text);
        StringBuilder tags = new StringBuilder();
        List<ReplicatedTable> replicated = new ArrayList<>();
        boolean several =
                tables.stream()
                                .map(it -> TableSelection.schema(it.dataset().name()))
                                .distinct()
                                .count()
                        > 1;
        for (Table table : tables) {
            String its = table.dataset().name();
            Contract contract =
                    contracts.stream()
                            .filter(it -> it.name().equals(table.proposal().record()))
                            .findFirst()
                            .orElseThrow(() ->
                                    usage(
                                            "'"
                                                    + file
                                                    + "' exists, and has no contract for '"
                                                    + its
                                                    + "'",
                                            "delete it, or specify --name and --table"));
            replicated.add(tags(table, contract, targetUri(table.dataset(), several), tags));
            table.proposal().doubts().stream()
                    .map(AnnotationTerms.of(List.of(file))::translate)
                    .forEach(it -> doubts.add(its + ": " + it));
        }
        write(file, text);
        PseudonymSecret.provide(context, services.secretStore(), request.source().herd(), contracts)
                .ifPresent(doubts::add);
        String scenario = writeScenario(file, tags.toString());
        return new GeneratedReplication(replicated, skipped, created, kept, doubts, scenario);
    }

    /** Returns the path of the scenario. */
    private String writeScenario(String file, String tags) {
        String title =
                request.name().isEmpty()
                        ? DatabaseUri.words(name + " to " + target.name() + " " + target.schema())
                        : name;
        String scenario = "features/" + title + ".dsl";
        if (request.changes()) {
            doubts.add(
                    "Before the first run, check the source's settings: runi doctor --changes"
                            + " --connect '%s', with the same login and tables."
                                    .formatted(source.base()));
        }
        // Without environments, nothing else selects the herd.
        String herd =
                Files.isDirectory(root.resolve("environments")) ? "" : request.source().herd();
        write(
                scenario,
                (herd.isEmpty() ? "" : "@herd(" + ScenarioTags.quoted(herd) + ")\n")
                        + (request.changes() ? "@continuous\n" : "")
                        + "@contract("
                        + ScenarioTags.quoted(file)
                        + ")\nScenario: "
                        + title
                        + "\n"
                        + tags
                        + "  @dlq(\"json://"
                        + OutputDirectories.of(
                                context.caller(), services.herds(), "rejected", doubts)
                        + "/"
                        + title
                        + "-rejected/\", mode=\"append\")\n");
        return scenario;
    }

    private String contractFile(Notation notation) {
        return "contracts/"
                + name
                + (notation == Notation.JAVA ? "-tables.java" : "-tables.odcs.yaml");
    }

    /** Joins the proposals, which have the same imports and introductory comment. */
    private static String java(List<Table> tables) {
        StringBuilder java = new StringBuilder();
        for (Table table : tables) {
            String own = table.proposal().java();
            java.append(
                    java.isEmpty() ? own : own.substring(Math.max(0, own.indexOf("\n@Contract("))));
        }
        return java.toString();
    }

    /** Returns the contracts that a run would use, without writing into the workspace. */
    private List<Contract> contracts(String file, String text) {
        ContractReader reader = services.contractReader().get();
        if (Files.exists(root.resolve(file))) {
            return reader.read(List.of(file), root).orThrow().contracts();
        }
        try (TemporaryFolder folder = TemporaryFolder.make()) {
            AtomicFile.write(folder.path().resolve(file), file, text);
            return reader.read(List.of(file), folder.path()).orThrow().contracts();
        }
    }

    /** Keeps the source's schemas, unless the target has none or its URI names one. */
    private String targetUri(ExternalDataset dataset, boolean severalSchemas) {
        String own = TableSelection.schema(dataset.name());
        boolean flat = !target.hasSchemas() || !target.schema().isEmpty();
        String table =
                flat && severalSchemas ? shortName(dataset) : TableSelection.table(dataset.name());
        String schema = flat ? target.schema() : plain(own.isEmpty() ? source.database() : own);
        String path =
                free((schema.isEmpty() ? "" : schema + ".") + plain(table), "_", targets::add);
        return target.base() + "/" + path;
    }

    /** Replaces the characters that connectors quote differently. */
    private static String plain(String name) {
        return name.replace("\"", "").replaceAll("[./]", "_");
    }

    /** Returns the first of a name and its numbered variants that can be claimed in lowercase. */
    private static String free(String name, String separator, Predicate<String> claim) {
        String free = name;
        for (int number = 2; !claim.test(free.toLowerCase(Locale.ROOT)); number++) {
            free = name + separator + number;
        }
        return free;
    }

    /** Appends the source and the sink of a table. */
    private ReplicatedTable tags(Table table, Contract contract, String uri, StringBuilder tags) {
        String words = DatabaseUri.words(shortName(table.dataset()));
        String node = free(words.substring(0, Math.min(words.length(), NODE_MAX)), "-", nodes::add);
        boolean keyed = !contract.key().isEmpty();
        String since =
                keyed && request.incremental() && source.supports("since")
                        ? TableSelection.cursor(table.dataset(), table.columns())
                        : "";
        String mode = !keyed ? "replace" : request.history() ? "history" : "merge";
        List<String> personal = ScenarioTags.revealed(contract);
        Map<String, List<String>> read = tagOptions.sourceOptions(since);
        if (tags.isEmpty()) {
            read.putAll(tagOptions.selection(keyless));
        }
        read.putAll(Map.of("contract", List.of(contract.name()), "name", List.of(node)));
        String from = source.base() + "/" + table.dataset().name();
        tags.append("  ").append(ScenarioTags.dataset("source", from, read)).append('\n');
        String input = node;
        List<String> masked = ScenarioTags.masked(contract);
        if (!masked.isEmpty()) {
            input = free(node + "-masked", "-", nodes::add);
            String arguments = ", from=\"%s\", name=\"%s\"".formatted(node, input);
            tags.append("  ").append(ScenarioTags.mask(masked, arguments)).append('\n');
        }
        Map<String, List<String>> written = tagOptions.sinkOptions();
        tagOptions.types(table.columns(), contract).forEach(written::putIfAbsent);
        written.putIfAbsent("schema", List.of("evolve"));
        written.put("mode", List.of(mode));
        written.put("from", List.of(input));
        written.put("name", List.of(free(node + "-copy", "-", nodes::add)));
        if (!keyed) {
            written.keySet().removeAll(Set.of("deleted", "most-deleted"));
        }
        if (!personal.isEmpty()) {
            written.put("reveal", personal);
        }
        tags.append("  ").append(ScenarioTags.dataset("sink", uri, written)).append('\n');
        return new ReplicatedTable(
                table.dataset().name(),
                uri,
                contract.id(),
                mode,
                contract.key(),
                since,
                personal,
                masked);
    }

    private void write(String file, String draft) {
        String text = ScenarioTags.formatted(services.style(), file, draft);
        Path path = root.resolve(file);
        String shown = context.workspace().shown(path);
        if (!Files.exists(path)) {
            AtomicFile.write(path, file, text);
            created.add(shown);
            return;
        }
        kept.add(shown);
        if (!PipelineFiles.contains(path, text)) {
            String remedy =
                    file.endsWith(".dsl")
                            ? "To replace it, delete it and generate it again."
                            : "If a table has changed, run 'runi contract drift --adopt'.";
            doubts.add("The existing " + shown + " differs from this proposal. " + remedy);
        }
    }
}
