package io.runink.registry.evolution;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.contract.Rule;
import io.runink.api.contract.RuleClass;
import io.runink.api.evolution.Example;
import io.runink.json.Json;
import io.runink.service.DataValue;
import io.runink.service.registry.ContractDifferences.ExampleVerdict;
import io.runink.spi.connector.ColumnNames;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Examples that are verified together. Single-row examples share one dataset per direction; every
 * other example has a separate one.
 *
 * @param from the version that accepts the rows
 * @param by the version that rejects them
 * @param separate whether multi-row rules are checked too
 */
record ExampleDataset(Contract from, Contract by, boolean separate, List<Example> examples) {

    /** Limits the separate datasets per direction: each costs two more slices. */
    private static final int SEPARATE_MAX = 3;

    /** Groups examples into datasets, and omits those above the limit. */
    static List<ExampleDataset> of(Contract before, Contract after, List<Example> examples) {
        List<ExampleDataset> datasets = new ArrayList<>();
        for (boolean backward : new boolean[] {true, false}) {
            Contract from = backward ? before : after;
            Contract by = backward ? after : before;
            List<Example> own = examples.stream().filter(it -> it.backward() == backward).toList();
            List<Example> single = own.stream().filter(it -> singleRow(by, it)).toList();
            if (!single.isEmpty()) {
                datasets.add(new ExampleDataset(from, by, false, single));
            }
            own.stream()
                    .filter(it -> !singleRow(by, it) && !checkedByStep(by, it))
                    .limit(SEPARATE_MAX)
                    .forEach(it -> datasets.add(new ExampleDataset(from, by, true, List.of(it))));
        }
        return datasets;
    }

    private static boolean singleRow(Contract by, Example example) {
        return rules(by, example).allMatch(it -> it.category() == RuleClass.RECORD);
    }

    /** Returns whether the rule is checked by a step, which needs the rows of another contract. */
    private static boolean checkedByStep(Contract by, Example example) {
        return rules(by, example).anyMatch(it -> it.kind().equals("references"));
    }

    private static Stream<Rule> rules(Contract by, Example example) {
        return by.rules().stream().filter(it -> it.id().equals(example.rule()));
    }

    /** Returns the rows as JSON lines. */
    String text() {
        StringBuilder text = new StringBuilder();
        for (Example example : examples) {
            for (String row : example.rows()) {
                text.append(new String(Json.bytes(padded(row)), StandardCharsets.UTF_8))
                        .append('\n');
            }
        }
        return text.toString();
    }

    /**
     * Adds null for each missing column of either version. A file that lacks a required column in
     * all rows would be rejected as a whole, before the rule is checked.
     */
    private Map<String, DataValue> padded(String row) {
        Map<String, DataValue> padded = new LinkedHashMap<>();
        Map<?, ?> members = Json.read(row.getBytes(StandardCharsets.UTF_8), Map.class);
        members.forEach((name, value) -> padded.put(String.valueOf(name), new DataValue(value)));
        for (Contract contract : List.of(from, by)) {
            ColumnNames names = new ColumnNames(contract.fields());
            Set<Integer> present =
                    new HashSet<>(padded.keySet().stream().map(names::find).toList());
            for (int i = 0; i < contract.fields().size(); i++) {
                if (!present.contains(i)) {
                    padded.put(
                            ColumnNames.sourceName(contract.fields().get(i)), new DataValue(null));
                }
            }
        }
        return padded;
    }

    /** Returns a copy of a version whose rules count violations and never stop the run. */
    Contract counting(Contract version, String name) {
        return new Contract(
                name,
                "compared",
                "1.0.0",
                "",
                "Compared",
                version.fields().stream().map(ExampleDataset::plain).toList(),
                version.rules().stream()
                        .filter(it -> !it.kind().equals("references"))
                        .filter(it -> separate || it.category() == RuleClass.RECORD)
                        .map(Rule::counting)
                        .toList(),
                null,
                null,
                null,
                version.key(),
                new TreeMap<>());
    }

    private static Field plain(Field field) {
        return new Field(
                field.name(),
                field.component(),
                field.type(),
                false,
                null,
                null,
                List.of(),
                field.missing(),
                null,
                field.sourceName());
    }

    /** Returns the verdict of each example, given the violations that the run found. */
    Map<Example, ExampleVerdict> outcomes(int number, ExampleVerifier.Violations violations) {
        Map<Example, ExampleVerdict> outcomes = new LinkedHashMap<>();
        int line = 0;
        for (Example example : examples) {
            Set<String> accepting = new HashSet<>();
            Set<String> rejecting = new HashSet<>();
            for (int i = 0; i < example.rows().size(); i++) {
                line++;
                accepting.addAll(
                        violations.rows().getOrDefault("takes-" + number + ":" + line, Set.of()));
                rejecting.addAll(
                        violations.rows().getOrDefault("refuses-" + number + ":" + line, Set.of()));
            }
            if (separate) {
                rejecting.addAll(violations.datasets().getOrDefault("refuses-" + number, Set.of()));
            }
            outcomes.put(
                    example,
                    accepting.isEmpty() && rejecting.contains(example.rule())
                            ? ExampleVerdict.CONFIRMED
                            : ExampleVerdict.DIFFERENT);
        }
        return outcomes;
    }
}
