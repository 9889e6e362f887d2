package io.runink.audit.check;

import io.runink.api.Masking;
import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.contract.Rule;
import io.runink.api.dag.Node;
import io.runink.api.evolution.ContractComparer;
import io.runink.api.evolution.Kept;
import io.runink.api.flow.AppliedMask;
import io.runink.api.flow.ColumnFlow;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Finds the rules that the values of a masked column cannot satisfy. */
record MaskedValues(ContractComparer comparer, AppliedMask mask) {

    /** Pseudonyms are random, so a rule that rejects both of these rejects practically all. */
    private static final List<String> PSEUDONYMS =
            List.of("0123456789abcdef".repeat(4), "fedcba9876543210".repeat(4));

    /** Returns the last mask that is applied to a column in all rows that reach a node. */
    static Optional<AppliedMask> applied(ColumnFlow flow, Node node, String column) {
        List<Node> inputs = flow.inputs(node);
        return flow.mask(node, column)
                .or(() ->
                        inputs.size() == 1
                                ? flow.copied(node, column)
                                        .flatMap(it -> applied(flow, inputs.getFirst(), it))
                                : Optional.empty());
    }

    /** Returns the IDs of the reader's rules that reject every value of the column. */
    List<String> violated(Contract reader, Field field) {
        return reader.rules().stream()
                .filter(it -> it.action().rejects() && it.columns().equals(List.of(field.name())))
                .filter(it -> rejectsAll(it, field))
                .map(Rule::id)
                .toList();
    }

    private boolean rejectsAll(Rule rule, Field field) {
        boolean text = mask.type().kind() == DataType.Kind.STRING;
        return switch (mask.method()) {
            case NULL -> rule.kind().equals("required");
            case REDACT ->
                    (text && !field.missing().contains("***"))
                            ? rejects(rule, field, "***")
                            : rule.kind().equals("required");
            case PSEUDONYM -> PSEUDONYMS.stream().allMatch(it -> rejects(rule, field, it));
            case TOKENIZE -> rule.name().equals("format") && !rule.value("value").equals("URI");
            // These values depend on the original.
            case PARTIAL, GENERALIZE -> false;
        };
    }

    private boolean rejects(Rule rule, Field field, String value) {
        return switch (rule.name()) {
            case "type" ->
                    !Set.of(DataType.Kind.STRING, DataType.Kind.BYTES)
                            .contains(field.type().kind());
            case "format" -> true;
            case "length" ->
                    value.length() < Long.parseLong(rule.value("min"))
                            || value.length() > Long.parseLong(rule.value("max"));
            case "one-of", "enum" ->
                    rule.parameters().getOrDefault("value", List.of()).stream()
                            .noneMatch(it ->
                                    mask.method() == Masking.PSEUDONYM
                                            ? it.matches("[0-9a-f]{64}")
                                            : it.equals(value));
            case "pattern" -> excludes(rule, field, value);
            default -> false;
        };
    }

    /** The comparer evaluates a pattern as the check does, and without backtracking. */
    private boolean excludes(Rule pattern, Field field, String value) {
        Rule only =
                Rule.on(
                        field.name(),
                        "one-of",
                        "enum",
                        new TreeMap<>(Map.of("value", List.of(value))));
        Contract written =
                new Contract(
                        "Masked",
                        "masked",
                        "1.0.0",
                        "",
                        "Masked",
                        List.of(field),
                        List.of(only),
                        null,
                        null,
                        null);
        return comparer
                .compare(written, written.withRules(List.of(only, pattern)))
                .changes()
                .stream()
                .anyMatch(it -> it.backward() == Kept.NO);
    }
}
