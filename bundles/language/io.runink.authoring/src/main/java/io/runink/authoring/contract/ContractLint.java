package io.runink.authoring.contract;

import io.runink.api.contract.Contract;
import io.runink.api.contract.ContractFile;
import io.runink.api.contract.ContractLinter.Finding;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.contract.FieldPath;
import io.runink.api.contract.Rule;
import io.runink.api.error.Location;
import io.runink.authoring.odcs.record.OdcsMessageTranslator;
import io.runink.authoring.text.ProblemOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds constructs in a contract that are valid but probably mistakes. */
public final class ContractLint {

    /** Words in a column name that suggest a monetary amount. */
    private static final Set<String> MONEY =
            Set.of(
                    "amount",
                    "amt",
                    "balance",
                    "cash",
                    "charge",
                    "cost",
                    "fee",
                    "fees",
                    "money",
                    "notional",
                    "payment",
                    "premium",
                    "price",
                    "proceeds",
                    "revenue",
                    "salary",
                    "tax",
                    "total",
                    "wage");

    /** Rule kinds that limit the length of a string. */
    private static final Set<String> BOUNDING = Set.of("length", "enum", "format");

    private final ContractFile file;
    private final Set<Finding> findings = new LinkedHashSet<>();

    public ContractLint(ContractFile file) {
        this.file = file;
    }

    /** Returns the findings, sorted by file, line and column. */
    public List<Finding> findings() {
        file.contracts().forEach(this::contract);
        List<Finding> sorted = new ArrayList<>(findings);
        sorted.sort(
                (one, other) -> ProblemOrder.BY_LOCATION.compare(one.problem(), other.problem()));
        return List.copyOf(sorted);
    }

    private void contract(Contract contract) {
        if (contract.owner().isEmpty()) {
            find(
                    ContractLintFinding.NO_OWNER,
                    place(contract, ""),
                    "contract '" + contract.id() + "' has no owner",
                    "specify one with @Contract(owner = \"…\")");
        }
        if (contract.key().isEmpty()
                && contract.rules().stream().noneMatch(rule -> rule.kind().equals("unique"))) {
            find(
                    ContractLintFinding.NO_KEY,
                    place(contract, ""),
                    "contract '" + contract.id() + "' has no key that identifies its rows",
                    "mark the identifying columns with @PrimaryKey or @Unique");
        }
        for (Field field : contract.fields()) {
            if (field.pii() && field.masking() == null) {
                find(
                        ContractLintFinding.UNMASKED,
                        place(contract, field.name()),
                        "'" + field.name() + "' is personal data and reaches sinks unmasked",
                        "mask it with @Mask, or confirm that every sink may receive it");
            }
            fields(contract, FieldPath.of(field.name()), field);
        }
        contract.rules().forEach(rule -> rule(contract, rule));
    }

    /** Checks a column and its nested fields. */
    private void fields(Contract contract, FieldPath path, Field field) {
        DataType type = field.type();
        FieldPath at = path;
        DataType element = type.element();
        while (element != null) {
            at = type.kind() == DataType.Kind.LIST ? at.elements() : at.values();
            type = element;
            element = type.element();
        }
        boolean real = type.kind() == DataType.Kind.FLOAT32 || type.kind() == DataType.Kind.FLOAT64;
        if (real && Arrays.stream(field.name().split("_", -1)).anyMatch(MONEY::contains)) {
            find(
                    ContractLintFinding.INEXACT_MONEY,
                    place(contract, path.toString()),
                    "'"
                            + path
                            + "' looks like a monetary amount, but its type "
                            + type
                            + " causes rounding errors",
                    "use BigDecimal with @Decimal");
        }
        if (type.kind() == DataType.Kind.STRING) {
            text(contract, at, field);
        }
        for (Field member : type.fields()) {
            fields(contract, at.member(member.name()), member);
        }
    }

    private void text(Contract contract, FieldPath path, Field field) {
        List<Rule> rules =
                contract.rules().stream()
                        .filter(rule -> rule.columns().equals(List.of(path.toString())))
                        .toList();
        boolean bounded =
                field.jsonOf() != null
                        || rules.stream()
                                .anyMatch(rule ->
                                        BOUNDING.contains(rule.kind()) || boundedPattern(rule));
        if (!bounded) {
            find(
                    ContractLintFinding.UNBOUNDED_TEXT,
                    place(contract, path.toString()),
                    "'" + path + "' has no maximum length",
                    "add @Length(max = …) if there is a limit");
        }
    }

    private static boolean boundedPattern(Rule rule) {
        if (!rule.kind().equals("pattern")) {
            return false;
        }
        String pattern = value(rule);
        return !pattern.contains("*") && !pattern.contains("+") && !pattern.contains(",}");
    }

    private void rule(Contract contract, Rule rule) {
        switch (rule.kind()) {
            case "unique" -> {
                for (String column : rule.columns()) {
                    if (!required(contract, column)) {
                        find(
                                ContractLintFinding.OPTIONAL_KEY,
                                place(contract, rule.id()),
                                "'"
                                        + column
                                        + "' is optional, so rule '"
                                        + rule.id()
                                        + "' does not apply to rows without it",
                                "add @Required if every row has a value");
                    }
                }
            }
            case "pattern" -> {
                String pattern = value(rule);
                if (pattern.startsWith(".*") || pattern.endsWith(".*")) {
                    find(
                            ContractLintFinding.UNANCHORED,
                            place(contract, rule.id()),
                            "pattern '" + pattern + "' accepts any characters at its start or end",
                            "specify the allowed characters, because a pattern must match the"
                                    + " whole string");
                }
            }
            case "enum" ->
                    contract.at(rule.columns().getFirst())
                            .map(Field::missing)
                            .ifPresent(missing -> missingAllowed(contract, rule, missing));
            default -> {
                // Other rule kinds have no lint checks.
            }
        }
    }

    private void missingAllowed(Contract contract, Rule rule, List<String> missing) {
        for (String text : rule.parameters().getOrDefault("value", List.of())) {
            if (missing.contains(text)) {
                find(
                        ContractLintFinding.MISSING_ALLOWED,
                        place(contract, rule.id()),
                        "'"
                                + text
                                + "' marks a missing value, but rule '"
                                + rule.id()
                                + "' lists it as a value",
                        "remove it from @Missing or from the list");
            }
        }
    }

    private static boolean required(Contract contract, String column) {
        return contract.rules().stream()
                .anyMatch(
                        rule -> rule.kind().equals("required") && rule.columns().contains(column));
    }

    private static String value(Rule rule) {
        List<String> values = rule.parameters().getOrDefault("value", List.of());
        return values.isEmpty() ? "" : values.getFirst();
    }

    private @Nullable Location place(Contract contract, String name) {
        String shown = name.replaceAll("(\\[]|\\{})+$", "");
        return file.places().get(shown.isEmpty() ? contract.name() : contract.name() + "." + shown);
    }

    private void find(
            ContractLintFinding code, @Nullable Location place, String message, String remedy) {
        findings.add(
                new Finding(
                        code.advice(),
                        OdcsMessageTranslator.remedied(code.at(place, message, remedy))));
    }
}
