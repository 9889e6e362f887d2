package io.runink.evolution;

import io.runink.api.contract.FieldPath;
import io.runink.api.contract.Rule;
import io.runink.api.evolution.Example;
import io.runink.evolution.value.Aggregates;
import io.runink.evolution.value.ContractField;
import io.runink.evolution.value.Values;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Determines whether a dataset-level rule rejects a dataset that the other version accepts. */
final class DatasetRules {

    /** Maximum number of rows in an example. For larger datasets, only the count is reported. */
    private static final long ROWS_MAX = 20;

    private final Versions versions;
    private final boolean backward;

    DatasetRules(Versions versions, boolean backward) {
        this.versions = versions;
        this.backward = backward;
    }

    /**
     * Evaluates a rule.
     *
     * @param own the corresponding rule of the accepting version; null if there is none
     */
    Verdict judge(Rule rule, @Nullable Rule own) {
        if (own != null
                && own.parameters().equals(rule.parameters())
                && own.action().equals(rule.action())) {
            return Verdict.YES;
        }
        return switch (rule.kind()) {
            case "row-count" -> count(rule, own);
            case "aggregate" -> aggregate(rule, own);
            case "fresh" -> fresh(rule, own);
            default ->
                    Verdict.undecided(
                            "cannot determine which datasets rule '" + rule.name() + "' accepts");
        };
    }

    private Verdict count(Rule rule, @Nullable Rule own) {
        long ownLeast = own == null ? 0 : bound(own, "min", 0);
        long ownMost = own == null ? Long.MAX_VALUE : bound(own, "max", Long.MAX_VALUE);
        long least = bound(rule, "min", 0);
        long most = bound(rule, "max", Long.MAX_VALUE);
        long rows;
        if (ownLeast < least) {
            rows = Math.min(least - 1, ownMost);
        } else if (ownMost > most) {
            rows = Math.max(most + 1, ownLeast);
        } else {
            return Verdict.YES;
        }
        String number = "only one version accepts a dataset of " + rows + " rows";
        if (rows > ROWS_MAX) {
            return Verdict.no(number);
        }
        List<String> dataset = new ArrayList<>();
        for (int row = 0; row < rows; row++) {
            Optional<String> made = numbered(row);
            if (made.isEmpty()) {
                return Verdict.no(number);
            }
            dataset.add(made.get());
        }
        return Verdict.no(new Example(backward, rule.id(), dataset)).saying(number);
    }

    /** Returns a row whose keys are unique to its row number. */
    private Optional<String> numbered(int row) {
        Map<String, Optional<String>> keys = new LinkedHashMap<>();
        for (Rule key : versions.from(backward).rules()) {
            if (key.kind().equals("unique")) {
                String column = key.columns().getFirst();
                ContractField place =
                        ContractField.of(versions.from(backward), FieldPath.parse(column))
                                .orElseThrow();
                List<String> values = Values.some(place, List.of(), row + 1);
                if (values.size() <= row) {
                    return Optional.empty();
                }
                keys.put(column, Optional.of(values.get(row)));
            }
        }
        return versions.rows(backward).with(keys);
    }

    private static long bound(Rule rule, String name, long otherwise) {
        List<String> values = rule.parameters().getOrDefault(name, List.of());
        return values.isEmpty() || values.getFirst().isEmpty()
                ? otherwise
                : Long.parseLong(values.getFirst());
    }

    /**
     * Evaluates an aggregate rule on a single row, whose sum, average, minimum and maximum all
     * equal its value.
     */
    private Verdict aggregate(Rule rule, @Nullable Rule own) {
        FieldPath path = FieldPath.parse(rule.columns().getFirst());
        Optional<ContractField> place = ContractField.of(versions.from(backward), path);
        if (place.isEmpty()) {
            return Verdict.YES;
        }
        if (own != null && Aggregates.implies(place.get().type(), own, rule)) {
            return Verdict.YES;
        }
        return Aggregates.refused(place.get(), rule, own)
                .map(it ->
                        Versions.shown(
                                backward,
                                rule,
                                versions.rows(backward)
                                        .with(Map.of(path.toString(), Optional.of(it)))))
                .orElseGet(() ->
                        Verdict.undecided(
                                "no single row demonstrates a violation of the aggregate rule"));
    }

    private Verdict fresh(Rule rule, @Nullable Rule own) {
        if (own == null) {
            String old = "2000-01-01";
            FieldPath path = FieldPath.parse(rule.columns().getFirst());
            Optional<ContractField> place = ContractField.of(versions.from(backward), path);
            return place.map(it -> Values.takes(it, old) ? old : old + "T00:00:00Z")
                    .filter(it -> Values.takes(place.get(), it))
                    .map(it ->
                            Versions.shown(
                                    backward,
                                    rule,
                                    versions.rows(backward)
                                            .with(Map.of(path.toString(), Optional.of(it)))))
                    .orElseGet(() -> Verdict.undecided("no sufficiently old row was found"));
        }
        return Aggregates.within(own).compareTo(Aggregates.within(rule)) <= 0
                        && Aggregates.asOf(own).equals(Aggregates.asOf(rule))
                ? Verdict.YES
                : Verdict.no(
                        "only one version accepts rows older than "
                                + rule.value("within")
                                + "; which rows these are depends on the current time");
    }
}
