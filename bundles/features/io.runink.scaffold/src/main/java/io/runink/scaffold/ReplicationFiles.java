package io.runink.scaffold;

import static io.runink.scaffold.ReplicationTagOptions.usage;

import io.runink.api.contract.AnnotationTerms;
import io.runink.api.contract.Contract;
import io.runink.api.contract.ContractFormats.Notation;
import io.runink.api.contract.ContractReader;
import io.runink.api.discover.DeclaredColumn;
import io.runink.api.discover.Discovery;
import io.runink.api.herd.Herd;
import io.runink.service.preview.PipelineGenerator.GeneratedReplication;
import io.runink.service.preview.PipelineGenerator.ReplicatedTable;
import io.runink.service.preview.PipelineGenerator.Replication;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.dataset.DatabaseUri;
import io.runink.servicekit.dataset.ExternalCatalog;
import io.runink.servicekit.dataset.ScenarioTags;
import io.runink.servicekit.dataset.TableSelection;
import io.runink.servicekit.file.AtomicFile;
import io.runink.servicekit.file.TemporaryFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Writes the contracts and the scenario that replicate a dataset, or the tables of a database.
 * Existing files are kept. The contracts do not depend on the target, so several can share them.
 */
final class ReplicationFiles {

    /** The limit on a name that the user chooses also applies to a derived one. */
    private static final int NAME_MAX = 40;

    /** A selected table, with its proposed contract. */
    private record Table(SourceTables.Table source, Discovery.Proposal proposal) {}

    private final ServiceContext context;
    private final ScaffoldServices services;
    private final Replication request;
    private final Path root;
    private final ReplicationTagOptions tagOptions;
    private final SourceTables.Found found;
    private final List<Map<String, String>> listing;
    private final TargetUris uris;
    private final String name;
    private final List<String> created = new ArrayList<>();
    private final List<String> kept = new ArrayList<>();
    private final List<String> doubts = new ArrayList<>();

    /** The selected tables that cannot be copied, with the reasons. */
    private final Map<String, String> omitted = new LinkedHashMap<>();

    /**
     * Inspects the source.
     *
     * @param context has no listener, since the row counts of a catalog mean nothing
     */
    ReplicationFiles(ServiceContext context, ScaffoldServices services, Replication request) {
        this.context = context;
        this.services = services;
        this.request = request;
        this.root = context.workspace().root();
        Endpoint target = Endpoint.of(context, request.target(), "sink");
        Endpoint source =
                Endpoint.of(
                        context, ExternalCatalog.withFormat(context, request.source()), "source");
        this.tagOptions =
                new ReplicationTagOptions(
                        context.workspace(), context.plugins(), request, source, target);
        tagOptions.requireValid();
        SourceTables search = new SourceTables(context, source, request, doubts, omitted);
        this.found = search.find(tagOptions::isCopy);
        this.listing = search.listing();
        this.uris = new TargetUris(source, target, root, found);
        this.name = request.name().isEmpty() ? derivedName(source) : request.name();
    }

    private String derivedName(Endpoint source) {
        if (!found.single() && !source.files()) {
            return source.name();
        }
        String words =
                DatabaseUri.words(
                        found.single()
                                ? uris.shortName(found.tables().getFirst().dataset().name())
                                : source.address().name());
        return DatabaseUri.words(words.substring(0, Math.min(words.length(), NAME_MAX)));
    }

    GeneratedReplication write() {
        LinkedMasks masks = secret().isEmpty() ? LinkedMasks.NONE : linkedMasks();
        Map<String, Table> tables = new LinkedHashMap<>();
        for (SourceTables.Table table : found.tables()) {
            List<DeclaredColumn> key =
                    table.inspection().columns().stream()
                            .filter(it -> it.keyPosition() > 0)
                            .toList();
            if (request.changes() && key.isEmpty()) {
                omitted.put(table.dataset().name(), "no key");
            } else if (request.changes() && key.stream().anyMatch(it -> it.type().nested())) {
                omitted.put(table.dataset().name(), "an array in its key");
            } else {
                Discovery.Proposal proposal = propose(table, masks, tables.keySet());
                tables.put(proposal.record().toLowerCase(Locale.ROOT), new Table(table, proposal));
            }
        }
        return write(List.copyOf(tables.values()));
    }

    private LinkedMasks linkedMasks() {
        List<ForeignKeys.Table> tables = new ArrayList<>();
        for (SourceTables.Table it : found.tables()) {
            List<String> personal = propose(it, LinkedMasks.NONE, Set.of()).personal();
            tables.add(new ForeignKeys.Table(it.dataset().name(), it.inspection(), personal));
        }
        ForeignKeys keys =
                new ForeignKeys(tagOptions.source(), services.discovery().get(), doubts::add);
        return listing.isEmpty() ? keys.masks(tables.getFirst()) : keys.masks(tables, listing);
    }

    /** Unless the request chooses, personal columns are masked in a herd that requires it. */
    private String secret() {
        Herd herd = context.barn().image().herds().get(context.herd(request.source().herd()));
        boolean required = herd != null && herd.masksPersonalData();
        return Objects.requireNonNullElse(request.mask(), required) ? PseudonymSecret.NAME : "";
    }

    /** Contract IDs are shared by the herd, so they start with the replication's name. */
    private Discovery.Proposal propose(
            SourceTables.Table table, LinkedMasks masks, Set<String> taken) {
        Discovery.Protection protection = masks.protection(table.dataset().name(), secret());
        String own = uris.shortName(table.dataset().name());
        for (int number = 1; ; number++) {
            // The number comes early, because long names are truncated.
            String words =
                    found.single() && request.name().isEmpty()
                            ? name + " copy"
                            : name + (number > 1 ? " " + number : "") + " " + own;
            Discovery.Proposal proposal =
                    table.inspection().propose(services.discovery().get(), words, protection, true);
            if (!taken.contains(proposal.record().toLowerCase(Locale.ROOT))) {
                return Inspection.with(proposal, masks.doubts(table.dataset().name()));
            }
            if (number > taken.size()) {
                throw usage("name '" + name + "' is too long", "specify a shorter one with --name");
            }
        }
    }

    private GeneratedReplication write(List<Table> tables) {
        TableSelection.requireKeyed(tables);
        List<String> skipped = new ArrayList<>(found.skipped());
        omitted.forEach((table, reason) -> skipped.add(table + " (" + reason + ")"));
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
        ReplicationTags tags = new ReplicationTags(tagOptions, uris, name);
        List<ReplicatedTable> replicated = new ArrayList<>();
        for (Table table : tables) {
            String its = table.source().dataset().name();
            Map<String, List<String>> options = new TreeMap<>(table.proposal().options());
            if (replicated.isEmpty() && !found.single()) {
                options.putAll(tagOptions.selection(List.copyOf(omitted.keySet())));
            }
            List<String> notes = new ArrayList<>(table.proposal().doubts());
            notes.replaceAll(AnnotationTerms.of(List.of(file))::translate);
            Contract contract = contract(table, contracts, file);
            replicated.add(tags.add(table.source(), contract, options, notes::add));
            Endpoint source = tagOptions.source();
            if (replicated.getLast().mode().equals("append")
                    && source.connector().incremental(options.keySet())) {
                Endpoint.stateDoubt(source.address()).ifPresent(notes::add);
            }
            notes.forEach(it -> doubts.add(its + ": " + it));
        }
        uris.renaming().ifPresent(doubts::add);
        write(file, text);
        PseudonymSecret.provide(context, services.secretStore(), request.source().herd(), contracts)
                .ifPresent(doubts::add);
        String scenario = writeScenario(file, tags.text());
        return new GeneratedReplication(replicated, skipped, created, kept, doubts, scenario);
    }

    private static Contract contract(Table table, List<Contract> contracts, String file) {
        return contracts.stream()
                .filter(it -> it.name().equals(table.proposal().record()))
                .findFirst()
                .orElseThrow(() ->
                        usage(
                                "'%s' exists, and has no contract for '%s'"
                                        .formatted(file, table.source().dataset().name()),
                                "delete it, or specify another name with --name"));
    }

    /** Returns the path of the scenario. */
    private String writeScenario(String file, String tags) {
        String target = tagOptions.target().name();
        String title =
                request.name().isEmpty()
                        ? DatabaseUri.words(
                                name + " to " + target + " " + tagOptions.targetSchema())
                        : name;
        String scenario = "features/" + title + ".dsl";
        if (request.changes()) {
            doubts.add(
                    "Before the first run, check the source's settings: runi doctor --changes"
                            + " --connect '%s', with the same login and tables."
                                    .formatted(request.source().uri()));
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
            java.append(java.isEmpty() ? table.proposal().java() : declarations(table.proposal()));
        }
        return java.toString();
    }

    /** Nested records go into a separate class, because other tables may have the same. */
    private static String declarations(Discovery.Proposal proposal) {
        String java = proposal.java();
        int contract = Math.max(0, java.indexOf("\n@Contract("));
        int nested = java.indexOf("\nrecord ");
        return nested < 0 || nested > contract
                ? java.substring(contract)
                : "\nclass %sTypes {\n%s}\n"
                        .formatted(proposal.record(), java.substring(nested + 1).indent(4));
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
                    file.endsWith(".dsl") || tagOptions.source().database() == null
                            ? "To replace it, delete it and generate it again."
                            : "If a table has changed, run 'runi contract drift --adopt'.";
            doubts.add("The existing " + shown + " differs from this proposal. " + remedy);
        }
    }
}
