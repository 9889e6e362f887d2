package io.runink.slice.validation;

import io.runink.api.contract.Field;
import io.runink.api.contract.FieldPath;
import io.runink.api.contract.RuleClass;
import io.runink.spi.contract.CheckBatch;
import java.util.ArrayList;
import java.util.List;

/**
 * A contract's rules, grouped by validation phase. Rules on repeated paths are excluded because
 * they are evaluated while the JSON is read.
 *
 * @param types the type rules on the contract's columns
 * @param innerTypes the type rules on single values inside nested columns
 * @param records the single-row rules
 * @param keyed the rules on keys
 */
record RulePhases(
        List<PhasedRule> types,
        List<PhasedRule> innerTypes,
        List<PhasedRule> records,
        List<PhasedRule> keyed) {

    /**
     * A rule and its position in the contract.
     *
     * @param index the rule's index
     * @param singleValue the flattened column that is the rule's only input, or -1; the rule
     *     ignores rows in which that value's parent is missing
     */
    record PhasedRule(int index, BoundRule bound, int singleValue) {

        /** Evaluates the rule on a batch and records the violations. */
        void evaluate(CheckBatch batch, NestedColumns nested, BatchViolations violations) {
            boolean rejects = bound.rule().action().rejects();
            bound.evaluate(
                    batch,
                    row -> {
                        if (singleValue < 0 || nested.hasParent(singleValue, row)) {
                            violations.add(row, index, 0, rejects);
                        }
                    });
        }
    }

    static RulePhases of(List<BoundRule> rules, NestedColumns nested) {
        RulePhases phases =
                new RulePhases(
                        new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        List<String> singleValues = nested.singleValues().stream().map(Field::name).toList();
        for (int i = 0; i < rules.size(); i++) {
            BoundRule bound = rules.get(i);
            List<String> columns = bound.rule().columns();
            if (columns.stream().anyMatch(it -> FieldPath.parse(it).repeated())) {
                continue;
            }
            int singleValue = columns.size() == 1 ? singleValues.indexOf(columns.getFirst()) : -1;
            phases.list(bound, singleValue >= 0).add(new PhasedRule(i, bound, singleValue));
        }
        return phases;
    }

    private List<PhasedRule> list(BoundRule bound, boolean inner) {
        if (bound.ofType()) {
            return inner ? innerTypes : types;
        }
        return switch (bound.rule().category()) {
            case RECORD -> records;
            case KEYED_SET -> keyed;
            // DatasetRules evaluates these.
            case DATASET -> new ArrayList<>();
        };
    }

    static boolean dataset(BoundRule bound) {
        return bound.rule().category() == RuleClass.DATASET;
    }
}
