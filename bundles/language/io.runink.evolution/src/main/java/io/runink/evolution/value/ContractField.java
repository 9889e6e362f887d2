package io.runink.evolution.value;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.contract.FieldPath;
import io.runink.api.contract.Rule;
import io.runink.api.contract.RuleClass;
import java.util.List;
import java.util.Optional;

/**
 * A column or nested field in one version of a contract.
 *
 * @param path the field's path
 * @param field the field definition
 * @param rules the row-rejecting rules on only this field, excluding the type rule
 */
public record ContractField(FieldPath path, Field field, List<Rule> rules) {

    public ContractField {
        rules = List.copyOf(rules);
    }

    /** Returns the field at a path, if the contract has one. */
    public static Optional<ContractField> of(Contract contract, FieldPath path) {
        return path.in(contract.fields())
                .map(field ->
                        new ContractField(
                                path,
                                field,
                                contract.rules().stream()
                                        .filter(it -> it.category() == RuleClass.RECORD)
                                        .filter(it -> it.columns().equals(List.of(path.toString())))
                                        .filter(it -> it.action().rejects())
                                        .filter(it -> !it.kind().equals("type"))
                                        .filter(it -> !it.kind().equals("cel"))
                                        .toList()));
    }

    public DataType type() {
        return field.type();
    }

    /** Returns whether a value is required. */
    public boolean required() {
        return rules.stream().anyMatch(it -> it.kind().equals("required"));
    }

    /** Returns a copy without the rule. */
    ContractField without(Rule rule) {
        return new ContractField(
                path, field, rules.stream().filter(it -> !it.id().equals(rule.id())).toList());
    }

    /** Returns whether the field has an equivalent rule. */
    boolean says(Rule rule) {
        return rules.stream()
                .anyMatch(it ->
                        it.kind().equals(rule.kind())
                                && it.name().equals(rule.name())
                                && it.parameters().equals(rule.parameters()));
    }
}
