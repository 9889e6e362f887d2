package io.runink.cel;

import org.jspecify.annotations.Nullable;

/** An expression bound to columns. Not thread-safe. */
public interface Evaluation {

    /**
     * Evaluates the expression for a row, as the Java class for {@link CelExpression#type()}.
     *
     * @param row the zero-based row index
     * @return the value, or null if it is unknown because an input is null
     * @throws CelEvaluationException on overflow, division by zero or an unparsable string
     */
    @Nullable Object value(int row);
}
