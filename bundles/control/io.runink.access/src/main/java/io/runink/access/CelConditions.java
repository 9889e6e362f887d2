package io.runink.access;

import io.runink.api.access.AccessRequest;
import io.runink.cel.CelEvaluationException;
import io.runink.cel.CelException;
import io.runink.cel.CelExpression;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Evaluates the CEL conditions of policy rules, and caches the compiled expressions. */
final class CelConditions {

    /** Cache size limit, far above the number of conditions in a cluster's policies. */
    private static final int COMPILED_MAX = 4096;

    private final Map<String, CelExpression> compiled = new ConcurrentHashMap<>();

    /** Returns the value of a condition, or empty if it cannot be evaluated. */
    Optional<Boolean> holds(String condition, AccessRequest request) {
        try {
            if (compiled.size() > COMPILED_MAX) {
                compiled.clear();
            }
            CelExpression expression =
                    compiled.computeIfAbsent(
                            condition, it -> CelExpression.compile(it, AccessRequest.VARIABLES));
            return expression.value(request.values()) instanceof Boolean answer
                    ? Optional.of(answer)
                    : Optional.empty();
        } catch (CelException | CelEvaluationException e) {
            return Optional.empty();
        }
    }
}
