package io.runink.slice.validation;

import io.runink.api.contract.Rule;
import io.runink.api.error.RuninkException;
import io.runink.slice.error.Failures;
import io.runink.spi.contract.Check;
import io.runink.spi.contract.CheckBatch;
import io.runink.spi.contract.Violations;
import java.util.List;
import org.apache.arrow.memory.OutOfMemoryException;

/** A rule with the check that executes it. */
public record BoundRule(Rule rule, Check check) {

    private static final String TYPE = "type";

    /** Returns whether this is a type rule, which runs before all other rules. */
    boolean ofType() {
        return rule.kind().equals(TYPE);
    }

    /** Returns whether the rule reads only the given column. */
    boolean reads(String column) {
        return rule.columns().equals(List.of(column));
    }

    /** Evaluates the rule on a batch. */
    void evaluate(CheckBatch batch, Violations violations) {
        try {
            check.evaluate(batch, violations);
        } catch (RuninkException | OutOfMemoryException e) {
            throw e;
        } catch (RuntimeException e) {
            throw Failures.plugin("the check of rule '" + rule.id() + "'", e);
        }
    }
}
