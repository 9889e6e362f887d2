package io.runink.preview;

import io.runink.api.contract.Contract;
import io.runink.api.contract.ContractFile;
import io.runink.api.contract.ContractReader;
import io.runink.api.contract.Field;
import io.runink.api.dag.DatasetUri;
import io.runink.api.discover.ColumnProfile;
import io.runink.api.discover.DeclaredColumn;
import io.runink.api.discover.Discovery;
import io.runink.api.error.Outcome;
import io.runink.api.evolution.DriftDetector;
import io.runink.api.herd.EnvironmentReader;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.Plugins;
import io.runink.service.Caller;
import io.runink.service.preview.ArrivedData;
import io.runink.service.preview.DatasetProfile;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.dataset.AdHocPipeline;
import io.runink.servicekit.dataset.ExternalCatalog;
import io.runink.servicekit.dataset.FormatDetector;
import io.runink.servicekit.dataset.ResolvedDataset;
import io.runink.servicekit.file.AtomicFile;
import io.runink.servicekit.file.TemporaryFolder;
import io.runink.spi.connector.ColumnNames;
import io.runink.spi.connector.SourceColumns;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Profiles a dataset and counts its contract violations, in slices. */
@Component(service = ArrivedData.class)
public final class DefaultArrivedData implements ArrivedData {

    private final Services services;
    private final Supplier<EnvironmentReader> environmentReader;
    private final Supplier<ContractReader> contracts;
    private final Supplier<Plugins> plugins;
    private final Supplier<Discovery> discovery;

    @Activate
    public DefaultArrivedData(@Reference Services services) {
        this.services = services;
        this.environmentReader = services.lazy(EnvironmentReader.class);
        this.contracts = services.lazy(ContractReader.class);
        this.plugins = services.lazy(Plugins.class);
        this.discovery = services.lazy(Discovery.class);
    }

    @Override
    public DriftDetector.Arrived inspect(Caller caller, Arrival arrival) {
        Map<String, List<String>> recorded = arrival.recorded();
        // The URI of a run was recorded by the server; any other is the caller's.
        ServiceContext context =
                new ServiceContext(
                        services, recorded == null ? caller : caller.at(caller.workspace().root()));
        Map<String, List<String>> options = new TreeMap<>(recorded == null ? Map.of() : recorded);
        Contract contract = arrival.contract();
        boolean replica =
                Discovery.Schema.followedBy(contract)
                        || (arrival.definition() && table(arrival.uri(), options));
        options.remove("group");
        if (replica) {
            options.keySet().removeAll(Set.of("since", "lag", "again-from"));
        }
        Set<String> embedded = new HashSet<>(options.keySet());
        embedded.removeAll(arrival.options().keySet());
        options.putAll(arrival.options());
        AdHocPipeline pipeline = new AdHocPipeline(context, arrival.herd(), embedded);
        long rows = Objects.requireNonNullElse(arrival.rows(), AdHocPipeline.ALL_ROWS);
        ResolvedDataset address = ResolvedDataset.of(arrival.uri(), options, context);
        FormatDetector.Detected detected =
                new FormatDetector(
                                pipeline,
                                address,
                                rows,
                                hidden(context, environmentReader, contract, address))
                        .detect(options);
        DatasetProfile profile = detected.profile();
        List<ColumnProfile> columns = asInRun(contract, profile);
        Discovery.Proposal proposal =
                discovery.get().propose(detected.describe(address, rows == AdHocPipeline.ALL_ROWS));
        Optional<Contract> declared =
                replica && !address.files()
                        ? declared(pipeline, address, options)
                        : Optional.empty();
        return new DriftDetector.Arrived(
                profile.rows(),
                profile.malformed(),
                columns,
                new ContractEnforcement(context, pipeline)
                        .violations(
                                address, detected.options(), contract, present(contract, columns)),
                declared.or(() -> read(proposal)).map(Contract::fields).orElse(List.of()),
                proposal.personal(),
                arrival.accepted(),
                declared.orElse(null));
    }

    /** The connectors that read groups of tables also describe them. */
    private boolean table(String uri, Map<String, List<String>> options) {
        return !options.containsKey("query")
                && DatasetUri.parse(uri)
                        .flatMap(it -> plugins.get().descriptor(it.scheme(), "source"))
                        .filter(ConnectorDescriptor::groups)
                        .isPresent();
    }

    /** Returns the contract that would be generated for a table today. */
    private Optional<Contract> declared(
            AdHocPipeline pipeline, ResolvedDataset address, Map<String, List<String>> options) {
        List<DeclaredColumn> columns =
                ExternalCatalog.columns(
                        pipeline,
                        address,
                        ExternalCatalog.describing(options, List.of(address.name())));
        Discovery.Schema schema = new Discovery.Schema(address.name(), options, columns, true);
        return columns.isEmpty() ? Optional.empty() : read(discovery.get().propose(schema));
    }

    /** Returns the columns that the contract or a scenario marks as personal or masked. */
    private static List<String> hidden(
            ServiceContext context,
            Supplier<EnvironmentReader> environmentReader,
            Contract contract,
            ResolvedDataset address) {
        Set<String> hidden =
                new TreeSet<>(
                        new SensitiveColumns(context, environmentReader).of(address).hidden());
        hidden.addAll(SensitiveColumns.of(contract));
        return List.copyOf(hidden);
    }

    /** Restores repeated names, which a preview numbers, unless the contract has the number. */
    private static List<ColumnProfile> asInRun(Contract contract, DatasetProfile profile) {
        if (profile.warnings().stream().noneMatch(it -> it.code().equals("RNK-SOURCE-010"))) {
            return profile.columns();
        }
        ColumnNames names = new ColumnNames(contract.fields());
        return profile.columns().stream()
                .map(it ->
                        names.find(it.name()) == SourceColumns.NONE
                                ? it.named(it.name().replaceFirst(" \\([0-9]+\\)$", ""))
                                : it)
                .toList();
    }

    private static Set<Field> present(Contract contract, List<ColumnProfile> columns) {
        ColumnNames names = new ColumnNames(contract.fields());
        Set<Field> present = new HashSet<>();
        for (ColumnProfile column : columns) {
            int found = names.find(column.name());
            if (found != SourceColumns.NONE) {
                present.add(contract.fields().get(found));
            }
        }
        return present;
    }

    private Optional<Contract> read(Discovery.Proposal proposal) {
        try (TemporaryFolder folder = TemporaryFolder.make()) {
            String file = proposal.record() + ".java";
            Files.writeString(folder.path().resolve(file), proposal.java());
            return contracts.get().read(List.of(file), folder.path())
                            instanceof Outcome.Done<ContractFile> done
                    ? Optional.of(done.value().contracts().getLast())
                    : Optional.empty();
        } catch (IOException e) {
            throw AtomicFile.unwritable("a temporary directory", e);
        }
    }
}
