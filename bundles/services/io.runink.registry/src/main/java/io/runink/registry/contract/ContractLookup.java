package io.runink.registry.contract;

import io.runink.api.contract.Contract;
import io.runink.api.contract.ContractFile;
import io.runink.api.contract.ContractReader;
import io.runink.service.InputFile;
import io.runink.service.ServiceError;
import io.runink.service.Workspace;
import io.runink.service.registry.ContractRegistry;
import io.runink.servicekit.context.ServiceContext;
import java.util.List;
import java.util.function.Supplier;

/**
 * Finds contracts in files, or among the recorded versions.
 *
 * @param herd of recorded versions; empty for all
 */
public record ContractLookup(
        ServiceContext context, Supplier<ContractReader> contractReader, String herd) {

    /**
     * Returns the specified contract.
     *
     * @param defaultId selects the contract if the file declares several; empty for none
     */
    public Contract find(ContractRegistry.ContractSource source, String defaultId) {
        String named = source.id();
        InputFile file = source.file();
        if (file == null) {
            RecordedContracts recorded = new RecordedContracts(context, herd);
            return recorded.contract(recorded.version(named));
        }
        int hash = named.indexOf('#');
        String id = hash < 0 ? defaultId : named.substring(hash + 1);
        List<Contract> all = read(List.of(file)).contracts();
        List<Contract> matching = all.stream().filter(it -> it.id().equals(id)).toList();
        if (matching.isEmpty() && hash < 0 && all.size() == 1) {
            matching = all;
        }
        if (matching.size() != 1) {
            throw ServiceError.CONTRACT_UNKNOWN.exception(
                    "'"
                            + named
                            + "' declares several contracts: "
                            + String.join(", ", all.stream().map(Contract::id).toList()),
                    "specify one, for example " + file.name() + "#" + all.getFirst().id());
        }
        return matching.getFirst();
    }

    /** Reads contract files together. */
    public ContractFile read(List<InputFile> files) {
        Workspace workspace = context.workspace();
        return context.value(
                contractReader
                        .get()
                        .read(files.stream().map(workspace::relative).toList(), workspace.root()));
    }
}
