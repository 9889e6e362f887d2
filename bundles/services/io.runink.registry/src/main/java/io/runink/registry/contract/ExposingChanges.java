package io.runink.registry.contract;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.contract.FieldPath;
import io.runink.api.evolution.Change;
import io.runink.api.evolution.ContractComparer;
import io.runink.service.registry.ContractVersion;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.deploy.PersonalColumns;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Finds the changes between versions that expose data, apart from those that are approved. */
record ExposingChanges(
        ServiceContext context,
        Supplier<ContractComparer> comparer,
        RecordedContracts contracts,
        HerdVersions versions) {

    List<Change> of(Contract before, Contract after) {
        return comparer.get().compare(before, after).exposing();
    }

    List<Change> of(
            SinkMasks masks, List<Field> before, Contract next, List<ContractVersion> approved) {
        Map<String, Field> allowed = new HashMap<>();
        Map<String, Set<String>> covered = new HashMap<>();
        for (ContractVersion version : approved) {
            Map<String, Field> columns = exposedBy(version);
            allowed.putAll(columns);
            covered.computeIfAbsent(version.id(), _ -> new HashSet<>()).addAll(columns.keySet());
        }
        allowed.keySet().removeAll(masks.ambiguous(covered));
        List<Field> references = new ArrayList<>();
        for (Field field : next.fields()) {
            Field reference = masks.reference(field, before);
            Field limit = allowed.get(SinkMasks.column(field));
            references.add(limit == null ? reference : SinkMasks.lowered(reference, limit));
        }
        return of(masks.contract(next.version(), references), next);
    }

    /**
     * Returns the columns that an approval covers, by their names and source names. There are none
     * if the version before it cannot be read.
     */
    private Map<String, Field> exposedBy(ContractVersion approved) {
        List<ContractVersion> history = versions.history(approved.id());
        Optional<Contract> version = contracts.find(approved);
        int index = history.indexOf(approved);
        if (version.isEmpty() || index == 0) {
            return Map.of();
        }
        Contract contract = version.get();
        List<Field> fields =
                contracts
                        .find(history.get(index - 1))
                        .map(previous ->
                                of(previous, contract).stream()
                                        .filter(it -> it.kind() != Change.Kind.DESCRIPTION)
                                        .map(it -> FieldPath.parse(it.subject()).column())
                                        .flatMap(it -> contract.field(it).stream())
                                        .toList())
                        .orElse(List.of());
        Map<String, Field> columns = new HashMap<>();
        for (Field field : fields) {
            columns.put(field.name(), field);
            PersonalColumns.sourceColumns(contract, field).forEach(it -> columns.put(it, field));
        }
        return Collections.unmodifiableMap(columns);
    }
}
