package io.runink.authoring.contract.rule;

import io.runink.api.PrimaryKey;
import io.runink.api.contract.FieldPath;
import io.runink.api.contract.Rule;
import io.runink.api.plugin.CheckDescriptor;
import io.runink.authoring.contract.schema.ContractSchema;
import io.runink.authoring.contract.schema.MaskValidator;
import io.runink.authoring.contract.schema.SchemaNode;
import io.runink.authoring.contract.source.ContractDiagnostics;
import io.runink.authoring.contract.source.ContractError;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Collects a contract's column, record and primary key rules. */
public final class RuleSet {

    private static final String REQUIRED = "required";

    private final ContractSchema schema;
    private final InstalledChecks checks;
    private final ContractDiagnostics diagnostics;
    private final Map<String, List<DeclaredRule>> byColumn = new LinkedHashMap<>();
    private final Map<String, SchemaNode> columns = new HashMap<>();
    private final List<DeclaredRule> ofRecord = new ArrayList<>();

    public RuleSet(ContractSchema schema, InstalledChecks checks, ContractDiagnostics diagnostics) {
        this.schema = schema;
        this.checks = checks;
        this.diagnostics = diagnostics;
    }

    public ContractSchema schema() {
        return schema;
    }

    /** Adds the rules of a column and its nested fields. */
    public void add(SchemaNode column, List<DeclaredRule> rules) {
        columns.put(column.fieldOrThrow().name(), column);
        byColumn.put(column.fieldOrThrow().name(), new ArrayList<>(rules));
        MaskValidator.fault(column, required(column.fieldOrThrow().name()))
                .ifPresent(diagnostics::error);
    }

    /** Adds the record-level rules. */
    public void add(List<DeclaredRule> rules) {
        ofRecord.addAll(rules);
    }

    /**
     * Returns all rules, after making the primary key columns required and checking that IDs are
     * unique.
     */
    public List<DeclaredRule> complete() {
        keys().stream().findFirst().ifPresent(this::requireKey);
        List<DeclaredRule> all = new ArrayList<>();
        byColumn.values().forEach(all::addAll);
        all.addAll(ofRecord);
        Map<String, DeclaredRule> seen = new HashMap<>();
        for (DeclaredRule declared : all) {
            DeclaredRule first = seen.putIfAbsent(declared.rule().id(), declared);
            if (first != null && (declared.path() == null || first.path() == null)) {
                diagnostics.error(
                        ContractError.DUPLICATE_RULE,
                        declared.place(),
                        "contract '"
                                + schema.name()
                                + "' has two rules named '"
                                + declared.rule().id()
                                + "', the first at "
                                + first.place(),
                        "remove or rename one");
            }
        }
        return all;
    }

    /** Returns the primary key columns, or an empty list if there is no primary key. */
    public List<String> key() {
        List<DeclaredRule> keys = keys();
        for (DeclaredRule other : keys.subList(Math.min(1, keys.size()), keys.size())) {
            diagnostics.error(
                    ContractError.KEY,
                    other.place(),
                    "contract '" + schema.name() + "' has more than one primary key",
                    "list all key columns in one @PrimaryKey on the record");
        }
        return keys.isEmpty() ? List.of() : keys.getFirst().rule().columns();
    }

    private List<DeclaredRule> keys() {
        List<DeclaredRule> all = new ArrayList<>();
        byColumn.values().forEach(all::addAll);
        all.addAll(ofRecord);
        return all.stream()
                .filter(declared -> declared.annotationType().equals(PrimaryKey.class.getName()))
                .toList();
    }

    private void requireKey(DeclaredRule key) {
        Optional<CheckDescriptor> check = checks.forKind(REQUIRED);
        for (String column : key.rule().columns()) {
            SchemaNode node = columns.get(column);
            if (node == null || required(column)) {
                continue;
            }
            if (check.isEmpty()) {
                diagnostics.error(
                        InstalledChecks.missing(
                                key.place(),
                                "column '" + column + "'",
                                REQUIRED,
                                checks.inCatalogue(REQUIRED)));
                return;
            }
            rules(column)
                    .add(
                            DeclaredRule.on(
                                    node, REQUIRED, check.get(), new TreeMap<>(), "", key.place()));
            MaskValidator.fault(node, true).ifPresent(diagnostics::error);
        }
    }

    private List<DeclaredRule> rules(String column) {
        return byColumn.computeIfAbsent(column, _ -> new ArrayList<>());
    }

    private boolean required(String column) {
        FieldPath path = FieldPath.of(column);
        return rules(column).stream()
                .filter(declared -> path.equals(declared.path()))
                .map(DeclaredRule::rule)
                .map(Rule::kind)
                .anyMatch(REQUIRED::equals);
    }
}
