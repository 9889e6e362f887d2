package io.runink.registry.contract;

import io.runink.api.Masking;
import io.runink.api.contract.Contract;
import io.runink.api.contract.ContractFile;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.contract.Rule;
import io.runink.api.discover.Discovery;
import io.runink.api.flow.AppliedMask;
import io.runink.api.flow.ColumnMarks;
import io.runink.service.ServiceError;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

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
        return AppliedMask.required(field).isPresent() || !plain(field.type()).equals(field.type());
    }

    private static Contract derive(Contract contract) {
        SortedMap<String, String> labels = new TreeMap<>(contract.labels());
        labels.remove(Discovery.Schema.OWNER_LABEL);
        // A search for a person's key would silently find nothing in a masked column.
        if (contract.field(labels.getOrDefault("subject-key", ""))
                .filter(MaskedContracts::hasMask)
                .isPresent()) {
            labels.remove("subject-key");
        }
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
                contract.fields().stream().map(MaskedContracts::plain).toList(),
                rules,
                null,
                null,
                null,
                keyed ? contract.key() : List.of(),
                labels);
    }

    /** Returns whether a column's mask preserves a rule. */
    private static boolean holds(Contract contract, Rule rule, String path) {
        Field field = contract.at(path).orElse(null);
        Masking mask =
                field == null
                        ? null
                        : AppliedMask.required(field).map(AppliedMask::method).orElse(null);
        if (field == null || mask == null) {
            return true;
        }
        return switch (rule.name()) {
            case "type" -> true;
            case "required" ->
                    mask == Masking.GENERALIZE
                            || (mask != Masking.NULL
                                    && field.type().kind() == DataType.Kind.STRING);
            case "unique", "primary-key" -> mask.keyed();
            default -> false;
        };
    }

    /** Masked values remain marked, because pseudonyms and partial values are personal data. */
    private static Field plain(Field field) {
        return new Field(
                field.name(),
                field.component(),
                plain(field.type()),
                ColumnMarks.mayBePersonal(field),
                null,
                null,
                List.of(),
                field.missing(),
                null,
                field.sourceName(),
                null,
                field.was());
    }

    private static DataType plain(DataType type) {
        DataType element = type.element();
        if (element != null) {
            return type.kind() == DataType.Kind.LIST
                    ? DataType.list(plain(element))
                    : DataType.map(plain(element));
        }
        return type.nested()
                ? DataType.struct(type.fields().stream().map(MaskedContracts::plain).toList())
                : type;
    }
}
