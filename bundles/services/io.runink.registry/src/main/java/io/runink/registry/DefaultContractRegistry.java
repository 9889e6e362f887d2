package io.runink.registry;

import io.runink.api.access.Action;
import io.runink.api.contract.Contract;
import io.runink.api.contract.ContractFile;
import io.runink.api.contract.ContractFormats;
import io.runink.api.contract.ContractReader;
import io.runink.api.error.Outcome;
import io.runink.api.evolution.ContractComparer;
import io.runink.registry.contract.Approvals;
import io.runink.registry.contract.ContractLookup;
import io.runink.registry.contract.MaskedContracts;
import io.runink.registry.contract.RecordedContracts;
import io.runink.registry.evolution.ContractDiff;
import io.runink.service.Caller;
import io.runink.service.InputFile;
import io.runink.service.Page;
import io.runink.service.ProblemDetail;
import io.runink.service.registry.ContractDifferences;
import io.runink.service.registry.ContractRegistry;
import io.runink.service.registry.ContractVersion;
import io.runink.service.registry.DriftService;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.TextFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Implements {@link ContractRegistry}. The caller's view of the Barn filters what is read. */
@Component(service = ContractRegistry.class)
public final class DefaultContractRegistry implements ContractRegistry {

    private final Services services;
    private final Supplier<ContractReader> contractReader;
    private final Supplier<ContractFormats> formats;
    private final Supplier<ContractComparer> comparer;

    @Activate
    public DefaultContractRegistry(@Reference Services services) {
        this.services = services;
        this.contractReader = services.lazy(ContractReader.class);
        this.formats = services.lazy(ContractFormats.class);
        this.comparer = services.lazy(ContractComparer.class);
    }

    private ServiceContext context(Caller caller) {
        return new ServiceContext(services, caller);
    }

    @Override
    public ContractList list(Caller caller, ContractQuery request) {
        Function<ContractVersion, String> key = it -> it.id() + "/" + it.herd();
        Map<String, ContractVersion> latest = new HashMap<>();
        ContractVersion.all(context(caller).barn().image()).stream()
                .filter(it -> request.herd().isEmpty() || it.herd().equals(request.herd()))
                .filter(it -> !it.proposed() && !ContractVersion.ofScenario(it.id()))
                .forEach(it -> latest.put(key.apply(it), it));
        Page<ContractVersion> page = request.page().of(latest.values(), key);
        return new ContractList(page.items(), page.total(), page.next());
    }

    @Override
    public ContractHistory history(Caller caller, ContractRef request) {
        return new ContractHistory(
                request.id(),
                new RecordedContracts(context(caller), request.herd()).versions(request.id()));
    }

    @Override
    public ContractDetail show(Caller caller, ContractRef request) {
        RecordedContracts recorded = new RecordedContracts(context(caller), request.herd());
        ContractVersion version = recorded.version(request.name());
        return new ContractDetail(version, recorded.contract(version));
    }

    @Override
    public ApprovedContract approve(Caller caller, ContractRef request) {
        ServiceContext context = context(caller);
        ContractVersion approved = Approvals.approve(context, request.name(), request.herd());
        return new ApprovedContract(
                approved, new RecordedContracts(context, approved.herd()).contract(approved));
    }

    @Override
    public ConvertedContract export(Caller caller, ContractExport request) {
        List<Contract> contracts = List.of(show(caller, request.contract()).contract());
        ContractFile file =
                new ContractFile(contracts, List.of(), Map.of(), new TreeMap<>(), new TreeMap<>());
        return convert(caller, request.format(), it -> it.write(file, request.format()));
    }

    @Override
    public ConvertedContract exportFiles(Caller caller, ContractFileExport request) {
        return convertFiles(caller, request, UnaryOperator.identity());
    }

    @Override
    public ConvertedContract exportMasked(Caller caller, ContractFileExport request) {
        return convertFiles(caller, request, MaskedContracts::of);
    }

    private ConvertedContract convertFiles(
            Caller caller, ContractFileExport request, UnaryOperator<ContractFile> derive) {
        List<InputFile> files =
                Stream.concat(Stream.of(request.file()), request.others().stream()).toList();
        ContractLookup lookup = new ContractLookup(context(caller), contractReader, "");
        return convert(
                caller,
                request.format(),
                it -> it.write(derive.apply(lookup.read(files)), request.format()));
    }

    @Override
    public ConvertedContract importFile(Caller caller, ContractImport request) {
        InputFile file = request.file();
        ContractFormats.Notation to =
                Objects.requireNonNullElse(request.to(), ContractFormats.Notation.JAVA);
        return convert(
                caller,
                request.format(),
                it ->
                        it.read(
                                request.format(),
                                file.name(),
                                TextFile.read(file.path(), file.name()),
                                to,
                                other -> neighbor(file, other)));
    }

    private static String neighbor(InputFile file, String name) {
        if (!file.local()) {
            throw new IllegalArgumentException(
                    "'" + name + "' is not available, because only one file was uploaded");
        }
        Path path = file.path().resolveSibling(name);
        if (!Files.isRegularFile(path)) {
            throw new IllegalArgumentException("it refers to '" + name + "', which is not a file");
        }
        return TextFile.read(path, name);
    }

    private ConvertedContract convert(
            Caller caller, String format, Function<ContractFormats, Outcome<String>> conversion) {
        ServiceContext context = context(caller);
        // A user who may not read any contract must not use the node's resources.
        context.requireSomewhere(Action.CONTRACT_READ);
        Outcome.Done<String> done = context.done(conversion.apply(formats.get()));
        return new ConvertedContract(format, null, done.value(), ProblemDetail.of(done.warnings()));
    }

    @Override
    public ContractDifferences diff(Caller caller, DiffRequest request) {
        return ContractDiff.of(context(caller), comparer, contractReader, request);
    }

    @Override
    public Contract find(Caller caller, DriftService.DriftRequest request) {
        return new ContractLookup(context(caller), contractReader, request.herd())
                .find(request.contract(), "");
    }
}
