package io.runink.registry.contract;

import io.runink.api.contract.Contract;
import io.runink.api.contract.ContractFile;
import io.runink.api.contract.Field;
import io.runink.api.contract.Rule;
import io.runink.api.discover.Discovery;
import io.runink.api.flow.AppliedMask;
import io.runink.api.flow.ColumnMarks;
import io.runink.api.flow.SubjectScope;
import io.runink.service.ServiceError;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Derives the contracts that rows satisfy after their masks have been applied. */
public final class MaskedContracts {

    private MaskedContracts() {}

    /** Returns a contract named {@code NameMasked} for each one that declares a mask. */
    public static ContractFile of(ContractFile file) {
        List<Contract> masked =
                file.contracts().stream()
                        .filter(it -> it.fields().stream().anyMatch(MaskedContracts::hasMask))
                        .map(MaskedContracts::derive)
                        .toList();
        if (masked.isEmpty()) {
            throw ServiceError.WRONG_USAGE.exception(
                    "no contract declares a mask", "omit --masked");
        }
        return new ContractFile(masked, List.of(), Map.of(), new TreeMap<>(), new TreeMap<>());
    }

    private static boolean hasMask(Field field) {
        return AppliedMask.required(field).isPresent()
                || !ColumnMarks.withoutMasks(field.type()).equals(field.type());
    }

    private static Contract derive(Contract contract) {
        SortedMap<String, String> labels = new TreeMap<>(contract.labels());
        labels.remove(Discovery.Schema.OWNER_LABEL);
        Map<String, AppliedMask.Stored> masks = AppliedMask.Stored.claimedBy(contract);
        for (Field field : contract.fields()) {
            AppliedMask.required(field)
                    .ifPresent(it -> masks.put(field.name(), new AppliedMask.Stored(it, false)));
        }
        labels.put(AppliedMask.Stored.LABEL, AppliedMask.Stored.label(masks));
        // Other masks give several persons the same value, so that a search would find nothing.
        labels.put(
                "subject-key",
                SubjectScope.declared(contract).stream()
                        .map(Field::name)
                        .filter(it -> !masks.containsKey(it) || masks.get(it).searchable())
                        .collect(Collectors.joining(", ")));
        labels.remove(AppliedMask.Stored.LABEL, "");
        labels.remove("subject-key", "");

        // A foreign key refers to a contract that the result does not contain.
        List<Rule> rules =
                contract.rules().stream()
                        .filter(rule ->
                                !rule.kind().equals("references")
                                        && rule.columns().stream()
                                                .allMatch(it -> holds(contract, rule, it)))
                        .toList();
        boolean keyed = rules.stream().anyMatch(it -> it.name().equals("primary-key"));
        return new Contract(
                contract.name() + "Masked",
                contract.id() + "-masked",
                contract.version(),
                contract.owner(),
                contract.javaClass() + "Masked",
                contract.fields().stream().map(ColumnMarks::withoutMasks).toList(),
                rules,
                null,
                null,
                null,
                keyed ? contract.key() : List.of(),
                labels);
    }

    /** Returns whether a column's mask preserves a rule. */
    private static boolean holds(Contract contract, Rule rule, String path) {
        return contract.at(path).flatMap(AppliedMask::required).stream()
                .allMatch(it -> it.preserves(rule));
    }
}
