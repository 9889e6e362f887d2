package io.runink.authoring.contract.rule;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.contract.Rule;
import io.runink.api.error.Location;
import io.runink.api.plugin.CheckDescriptor;
import io.runink.authoring.contract.schema.ContractSchema;
import io.runink.authoring.contract.schema.DeclaredRecords;
import io.runink.authoring.contract.schema.SchemaNode;
import io.runink.authoring.contract.source.AnnotationMirrors;
import io.runink.authoring.contract.source.ContractDiagnostics;
import io.runink.authoring.contract.source.ContractError;
import io.runink.authoring.contract.source.SourceAnnotation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import javax.lang.model.type.DeclaredType;

/**
 * Reads foreign keys, and resolves them against their target contracts after all contracts have
 * been read.
 */
public final class ForeignKeys {

    private static final String CONTRACT = "contract";
    private static final String TO = "to";

    private final DeclaredRecords records;
    private final Map<String, Location> places;
    private final AnnotationMirrors mirrors;
    private final ContractDiagnostics diagnostics;

    /**
     * Creates a reader for one compilation.
     *
     * @param places the rule locations, keyed by contract name, a dot and the rule ID
     */
    public ForeignKeys(
            DeclaredRecords records,
            Map<String, Location> places,
            AnnotationMirrors mirrors,
            ContractDiagnostics diagnostics) {
        this.records = records;
        this.places = places;
        this.mirrors = mirrors;
        this.diagnostics = diagnostics;
    }

    /** Creates the rule for an annotation on a record component. */
    Optional<DeclaredRule> on(SchemaNode node, SourceAnnotation annotation, CheckDescriptor check) {
        if (!mirrors.texts(annotation.mirror(), "columns").isEmpty()) {
            diagnostics.error(
                    ContractError.REFERENCE,
                    annotation.place(),
                    annotation.shown() + " on '" + node.path() + "' must not list columns",
                    "move it to the record, or remove the column list");
            return Optional.empty();
        }
        return parameters(annotation)
                .map(it ->
                        DeclaredRule.on(
                                node,
                                "references",
                                check,
                                it,
                                annotation.name(),
                                annotation.place()));
    }

    /** Returns the annotation's target contract and, if specified, the target columns. */
    Optional<SortedMap<String, List<String>>> parameters(SourceAnnotation annotation) {
        Object value = mirrors.value(annotation.mirror(), "value");
        Optional<String> contract =
                value instanceof DeclaredType declared
                        ? records.contractName(declared.asElement())
                        : Optional.empty();
        if (contract.isEmpty()) {
            diagnostics.error(
                    ContractError.REFERENCE,
                    annotation.place(),
                    annotation.shown()
                            + " refers to '"
                            + value
                            + "', which is not a contract in these files",
                    "refer to a record with @Contract, and pass its file with --contract");
            return Optional.empty();
        }
        SortedMap<String, List<String>> parameters = new TreeMap<>();
        parameters.put(CONTRACT, List.of(contract.get()));
        parameters.put(TO, mirrors.texts(annotation.mirror(), TO));
        return Optional.of(parameters);
    }

    /** Returns the contracts with the target columns of every foreign key filled in. */
    public List<Contract> resolved(List<Contract> contracts) {
        return contracts.stream()
                .map(contract -> {
                    List<Rule> rules =
                            contract.rules().stream()
                                    .map(rule ->
                                            rule.parameters().containsKey(CONTRACT)
                                                            && rule.kind().equals("references")
                                                    ? resolved(rule, contract, contracts)
                                                    : rule)
                                    .toList();
                    return contract.withRules(rules);
                })
                .toList();
    }

    private Rule resolved(Rule rule, Contract contract, List<Contract> contracts) {
        String name = rule.parameters().getOrDefault(CONTRACT, List.of("")).getFirst();
        Location place = places.getOrDefault(contract.name() + "." + rule.id(), Location.of(""));
        Optional<Contract> target =
                contracts.stream().filter(it -> it.name().equals(name)).findFirst();
        if (target.isEmpty()) {
            // The error in the target contract has already been reported.
            return rule;
        }
        List<String> listed = rule.parameters().getOrDefault(TO, List.of());
        List<String> to = new ArrayList<>();
        ContractSchema schema = new ContractSchema(name, target.get().fields());
        for (String column : listed.isEmpty() ? target.get().key() : listed) {
            Optional<Field> field = schema.column(column);
            if (field.isEmpty()) {
                fault(
                        place,
                        rule,
                        "refers to '" + column + "', which does not exist in '" + name + "'");
                return rule;
            }
            to.add(field.get().name());
        }
        if (to.isEmpty()) {
            fault(place, rule, "refers to '" + name + "', which has no primary key");
            return rule;
        }
        if (to.size() != rule.columns().size()) {
            fault(
                    place,
                    rule,
                    "has "
                            + rule.columns().size()
                            + " columns, but refers to "
                            + to.size()
                            + " in '"
                            + name
                            + "'");
            return rule;
        }
        if (!key(target.get(), new TreeSet<>(to))) {
            fault(place, rule, "refers to " + to + " of '" + name + "', which is not a unique key");
            return rule;
        }
        for (int i = 0; i < to.size(); i++) {
            DataType from = contract.at(rule.columns().get(i)).orElseThrow().type();
            DataType there = schema.column(to.get(i)).orElseThrow().type();
            if (!from.equals(there)) {
                fault(
                        place,
                        rule,
                        "has type %s, but refers to type %s in '%s'".formatted(from, there, name));
                return rule;
            }
        }
        return leadingTo(rule, to);
    }

    private static Rule leadingTo(Rule rule, List<String> to) {
        SortedMap<String, List<String>> parameters = new TreeMap<>(rule.parameters());
        parameters.put(TO, to);
        return new Rule(
                rule.id(),
                rule.name(),
                rule.kind(),
                rule.category(),
                rule.columns(),
                parameters,
                rule.action(),
                rule.budget());
    }

    private static boolean key(Contract contract, Set<String> columns) {
        return columns.equals(new TreeSet<>(contract.key()))
                || contract.rules().stream()
                        .filter(rule -> rule.kind().equals("unique"))
                        .anyMatch(rule -> columns.equals(new TreeSet<>(rule.columns())));
    }

    private void fault(Location place, Rule rule, String fault) {
        diagnostics.error(
                ContractError.REFERENCE,
                place,
                "the foreign key on '" + String.join("+", rule.columns()) + "' " + fault,
                "refer to the primary key or to unique columns, with matching types");
    }
}
