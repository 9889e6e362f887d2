package io.runink.slice.routing;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.Edge;
import io.runink.cel.CelEvaluationException;
import io.runink.cel.CelException;
import io.runink.cel.CelExpression;
import io.runink.cel.Evaluation;
import io.runink.slice.deadletter.Violation;
import io.runink.slice.error.Failures;
import java.util.stream.Collectors;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.jspecify.annotations.Nullable;

/** The condition that a row must satisfy to be routed along an edge. */
public final class RouteCondition {

    private final String rule;
    private final CelExpression when;

    private RouteCondition(String rule, CelExpression when) {
        this.rule = rule;
        this.when = when;
    }

    /** Compiles the condition of a conditional edge. */
    public static RouteCondition of(Edge edge, Contract contract) {
        CelExpression when;
        try {
            when =
                    CelExpression.compile(
                            edge.when(),
                            contract.fields().stream()
                                    .collect(Collectors.toMap(Field::name, Field::type)));
        } catch (CelException e) {
            throw unreadable(edge);
        }
        if (when.type().kind() != DataType.Kind.BOOLEAN) {
            throw unreadable(edge);
        }
        return new RouteCondition(edge.to() + ".when", when);
    }

    private static RuntimeException unreadable(Edge edge) {
        return Failures.claim(
                "the condition of the edge from '"
                        + edge.from()
                        + "' to '"
                        + edge.to()
                        + "' is invalid");
    }

    /**
     * Evaluates the condition for a batch.
     *
     * @param left the array that is set to true for each row that does not match
     * @param unanswered the array that receives a violation for each row on which evaluation fails
     */
    void choose(VectorSchemaRoot batch, boolean[] left, @Nullable Violation[] unanswered) {
        Evaluation evaluation = when.over(batch::getVector);
        for (int row = 0; row < left.length; row++) {
            try {
                left[row] = !Boolean.TRUE.equals(evaluation.value(row));
            } catch (CelEvaluationException e) {
                left[row] = true;
                unanswered[row] =
                        Violation.of(
                                rule, "", "a condition that can be evaluated: " + e.getMessage());
            }
        }
    }
}
