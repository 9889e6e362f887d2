package io.runink.slice.validation;

import io.runink.api.contract.Action;
import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.contract.FieldPath;
import io.runink.api.contract.Rule;
import io.runink.api.dag.Dag;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.ColumnMarks;
import io.runink.slice.error.Failures;
import io.runink.slice.error.SliceError;
import io.runink.slice.pipeline.QualityReport;
import io.runink.spi.contract.CheckBatch;
import java.util.List;
import java.util.Optional;
import org.apache.arrow.memory.OutOfMemoryException;

/** The dataset rules of one node. They observe the accepted rows and are decided at the end. */
public final class DatasetRules {

    private final String node;
    private final Dag dag;
    private final List<Field> fields;
    private final List<BoundRule> rules;
    private final QualityReport report;

    public DatasetRules(
            Dag dag, String node, Contract contract, List<BoundRule> rules, QualityReport report) {
        this.dag = dag;
        this.node = node;
        this.fields = ColumnLabels.of(dag).marked(node, contract).fields();
        this.rules = rules.stream().filter(RulePhases::dataset).toList();
        this.report = report;
    }

    boolean isEmpty() {
        return rules.isEmpty();
    }

    /** Passes accepted rows to the rules. */
    void look(CheckBatch batch) {
        for (BoundRule rule : rules) {
            // A dataset rule never reports individual rows.
            rule.evaluate(batch, row -> {});
        }
    }

    /** Decides the rules and applies their actions, after all rows were seen. */
    public void conclude() {
        for (BoundRule bound : rules) {
            Optional<String> found = conclusion(bound);
            if (found.isEmpty()) {
                continue;
            }
            Rule rule = bound.rule();
            report.violated(node, rule.id(), rule.action(), 1);
            Problem problem =
                    SliceError.DATASET_BROKEN.problem(
                            "rule '"
                                    + rule.id()
                                    + "' of node '"
                                    + node
                                    + "' found "
                                    + (sensitive(rule) ? "another value" : found.get())
                                    + ", expected "
                                    + bound.check().expected(),
                            "correct the input, or the rule in the contract");
            if (rule.action() == Action.WARN) {
                report.warn(problem);
            } else if (rule.action() == Action.HOLD_PUBLISH) {
                report.hold(problem);
            } else {
                throw new RuninkException(problem);
            }
        }
    }

    private static Optional<String> conclusion(BoundRule rule) {
        try {
            return rule.check().conclude();
        } catch (RuninkException | OutOfMemoryException e) {
            throw e;
        } catch (RuntimeException e) {
            throw Failures.plugin("the check of rule '" + rule.rule().id() + "'", e);
        }
    }

    /** Returns whether a rule's result may contain a sensitive value. */
    private boolean sensitive(Rule rule) {
        return rule.columns().stream()
                .anyMatch(it ->
                        FieldPath.parse(it)
                                .in(fields)
                                .map(field -> ColumnMarks.personal(field, dag.contracts()))
                                .orElse(true));
    }
}
