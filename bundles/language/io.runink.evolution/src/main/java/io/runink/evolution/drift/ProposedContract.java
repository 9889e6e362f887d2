package io.runink.evolution.drift;

import io.runink.api.Masking;
import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.contract.FieldPath;
import io.runink.api.contract.Rule;
import io.runink.api.contract.RuleClass;
import io.runink.api.evolution.DriftDetector.Arrived;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Derives a contract that fits the data. New columns are added, columns with missing values become
 * optional, types are widened, and columns that look personal are marked. Other rules are retained,
 * because a violation is considered a data error until a user decides otherwise.
 */
public final class ProposedContract {

    private final Contract contract;
    private final Arrived arrived;
    private final Map<Field, String> names;
    private final Map<Field, String> inferred;
    private final List<Rule> rules = new ArrayList<>();
    private final Widenings widenings;

    private ProposedContract(Contract contract, Arrived arrived) {
        this.contract = contract;
        this.arrived = arrived;
        this.names = Columns.byName(contract.fields(), arrived.columns());
        this.inferred = Columns.byName(arrived.inferred(), arrived.columns());
        this.widenings = new Widenings(contract, arrived);
        for (Rule rule : contract.rules()) {
            widenings.rules.getOrDefault(rule.id(), Optional.of(rule)).ifPresent(rules::add);
        }
    }

    /** Returns the proposed contract, with the version number unchanged. */
    public static Contract of(Contract contract, Arrived arrived) {
        return new ProposedContract(contract, arrived).propose();
    }

    private Contract propose() {
        List<Field> fields = new ArrayList<>();
        Set<String> taken = new HashSet<>();
        for (Field field : contract.fields()) {
            fields.add(adapted(field));
            taken.add(field.name());
        }
        Set<String> known = new LinkedHashSet<>(names.values());
        inferred.forEach((field, name) -> {
            if (!known.contains(name) && taken.add(field.name())) {
                fields.add(arrived.declared() != null && field.pii() ? redacted(field) : field);
                types(FieldPath.of(field.name()), field.type());
            }
        });
        rules.removeIf(it ->
                it.kind().equals("required") && !contract.key().contains(column(it)) && lacks(it));
        return copy(contract.version(), fields, rules);
    }

    /** A mask keeps a scenario from copying the column, whatever the herd's policy. */
    private static Field redacted(Field field) {
        return new Field(
                field.name(),
                field.component(),
                field.type(),
                true,
                Masking.REDACT,
                null,
                List.of(),
                field.missing(),
                null,
                field.sourceName());
    }

    private static String column(Rule rule) {
        return rule.columns().getFirst();
    }

    /** Returns whether any rows lack a value that the rule requires. */
    private boolean lacks(Rule rule) {
        boolean here =
                names.keySet().stream()
                        .anyMatch(it -> it.name().equals(FieldPath.parse(column(rule)).column()));
        return !here || arrived.broken().getOrDefault(rule.id(), 0L) > 0;
    }

    /** Adapts a column to the data by widening its type and marking it if it looks personal. */
    private Field adapted(Field field) {
        String name = names.get(field);
        if (name == null) {
            return field;
        }
        boolean personal =
                field.pii()
                        || (arrived.declared() == null
                                && arrived.personal().contains(name)
                                && !field.sensitive());
        DataType type = field.type();
        Set<String> missing = new LinkedHashSet<>(field.missing());
        DataType wider = widenings.types.get(field.name());
        if (wider != null) {
            type = wider;
            retype(field, type);
        } else if (arrived.broken().getOrDefault(field.name() + ".type", 0L) > 0
                && !type.nested()) {
            Field found = inferred(name).orElse(null);
            // Strings such as n/a mark missing values regardless of the type.
            missing.addAll(found == null ? List.of() : found.missing());
            if (found == null || found.missing().isEmpty() || !holds(type, found.type())) {
                type = found == null ? DataType.of(DataType.Kind.STRING) : found.type();
                retype(field, type);
            }
        }
        return new Field(
                field.name(),
                field.component(),
                type,
                personal,
                field.masking(),
                field.jsonOf(),
                field.reveal(),
                List.copyOf(missing),
                field.maskKey(),
                field.sourceName(),
                field.maskTo(),
                field.was());
    }

    /** Returns whether a type can represent the values of an inferred type. */
    private static boolean holds(DataType type, DataType found) {
        boolean digits =
                type.kind() == DataType.Kind.DECIMAL
                        && (found.kind() == DataType.Kind.INT64
                                || (found.kind() == DataType.Kind.DECIMAL
                                        && found.scale() <= type.scale()));
        return digits || type.equals(found);
    }

    private Optional<Field> inferred(String name) {
        return inferred.entrySet().stream()
                .filter(it -> it.getValue().equals(name))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Replaces a column's type rule, and drops numeric rules if the new type is not numeric. */
    private void retype(Field field, DataType type) {
        List<String> column = List.of(field.name());
        rules.removeIf(it ->
                it.columns().equals(column)
                        && (it.kind().equals("type")
                                || (!type.kind().numeric()
                                        && Set.of("range", "multiple-of", "aggregate")
                                                .contains(it.kind()))));
        types(FieldPath.of(field.name()), type);
    }

    private void types(FieldPath path, DataType type) {
        rules.add(
                new Rule(
                        path + ".type",
                        "type",
                        "type",
                        RuleClass.RECORD,
                        List.of(path.toString()),
                        new TreeMap<>(Map.of("type", List.of(type.toString())))));
        type.fields().forEach(it -> types(path.member(it.name()), it.type()));
        DataType element = type.element();
        if (element != null) {
            types(type.kind() == DataType.Kind.LIST ? path.elements() : path.values(), element);
        }
    }

    private Contract copy(String version, List<Field> fields, List<Rule> others) {
        return new Contract(
                contract.name(),
                contract.id(),
                version,
                contract.owner(),
                contract.javaClass(),
                fields,
                others,
                contract.decodes(),
                contract.validates(),
                contract.masks(),
                contract.key(),
                contract.labels());
    }

    /** Returns a copy of the contract with another version number. */
    public static Contract numbered(Contract contract, String version) {
        return new Contract(
                contract.name(),
                contract.id(),
                version,
                contract.owner(),
                contract.javaClass(),
                contract.fields(),
                contract.rules(),
                contract.decodes(),
                contract.validates(),
                contract.masks(),
                contract.key(),
                contract.labels());
    }
}
