package io.runink.cel;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * A type-checked subexpression.
 *
 * @param offset the position in the source text, for messages
 */
record TypedExpr(Type type, Node node, int offset) {

    boolean constant() {
        return node instanceof Node.Constant;
    }

    /** Returns the compile-time constant value, or null. */
    @Nullable Object constantValue() {
        return node instanceof Node.Constant it ? it.value() : null;
    }

    /** Returns the exact value of a numeric literal, or null. */
    @Nullable BigDecimal exact() {
        return node instanceof Node.Constant it ? it.exact() : null;
    }
}
